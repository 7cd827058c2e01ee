// The readers of ballot files. Whatever the text is, each of them gives a result or a problem.
#include "server/formats/ballot_format.hpp"
#include "server/formats/count_file.hpp"

#include <sawt/ballot_box.hpp>
#include <sawt/canonical.hpp>
#include <sawt/text_input.hpp>

#include <cstdlib>

namespace {

using nlohmann::json;
using namespace sawt;

// Null for a problem. What is printed must be UTF-8, or dump() throws.
json counted_as(const std::string& text, const formats::count_choices& choices) {
    const auto counted = formats::count_file(text, "-", choices);
    if (const auto* why = std::get_if<formats::file_problem>(&counted)) {
        if (json(why->text).dump().size() <= 2) std::abort();
        return nullptr;
    }
    const auto& [result, warnings] = std::get<formats::counted_file>(counted);
    (void)json{result, warnings}.dump();
    return result;
}

// Parsing in batches accepts exactly the cases that parsing the whole text accepts.
void compare_with_whole_case(const std::string& text) {
    json whole;
    if (const auto file = parse_json(text)) {
        auto counted = count_case(*file);
        if (auto* result = std::get_if<json>(&counted)) whole = std::move(*result);
    }
    if (counted_as(text, {.format = "json"}) != whole) std::abort();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    constexpr std::size_t input_bytes_max = 16 * 1024;
    const auto decoded = decode_text({reinterpret_cast<const char*>(data), std::min(size, input_bytes_max)});
    const auto* text = std::get_if<std::string>(&decoded);
    if (text == nullptr) return 0;
    compare_with_whole_case(*text);
    counted_as(*text, {});
    // One method for each form of ballot.
    for (const formats::ballot_format& format : formats::ballot_formats())
        for (const char* method : {"plurality", "approval", "dots", "borda", "score"})
            counted_as(*text, {std::string(format.name), method});
    return 0;
}
