// The reader of workshop files. Whatever it accepts can be imported, and a whole workshop is then stored as it was.
#include "server/transfer/importer.hpp"

#include <cstdint>
#include <cstdlib>

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace sawt::transfer;
    auto bytes = std::make_shared<sawt::platform::file>(sawt::platform::file::scratch().value());
    bytes->write(std::string_view(reinterpret_cast<const char*>(data), size));
    if (bytes->finish()) std::abort();
    const auto checked = check_workshop_file(bytes, "");  // deriving a key would take all the time
    const auto* file = std::get_if<checked_file>(&checked);
    if (file == nullptr) return 0;

    const auto stored = sawt::log::make_memory_log();
    const auto imported = import_file(*stored, *file, {});
    if (file->is_template()) return 0;
    const auto* result = std::get_if<import_result>(&imported);
    if (result == nullptr || stored->workshops().value().at(0).last != file->replayed->state().last()) std::abort();
    if (std::get<import_result>(import_file(*stored, *file, {})).outcome != import_outcome::unchanged) std::abort();
    import_options as_copy;
    as_copy.as_copy = true;
    (void)import_file(*stored, *file, as_copy);
    return 0;
}
