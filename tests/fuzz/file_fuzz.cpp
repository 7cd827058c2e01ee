// The reader of workshop files. Whatever it accepts can be imported, and a whole workshop is then stored as it was.
#include "server/zip/zip_output.hpp"
#include "server/transfer/importer.hpp"
#include "server/transfer/manifest.hpp"

#include <boost/algorithm/string/split.hpp>

#include <cstdint>
#include <cstdlib>

namespace {

// The archive's checksums and the manifest's hashes would stop nearly every mutation. So an input that begins with a
// null byte is the members alone, each after a null byte and its name, and gets a sound archive around them.
sawt::platform::file archive_of(const std::string& input) {
    using namespace sawt::transfer;
    if (!input.starts_with('\0')) {
        auto bytes = sawt::platform::file::scratch().value();
        bytes.write(input);
        if (bytes.finish()) std::abort();
        return bytes;
    }
    std::vector<std::string> parts;
    boost::split(parts, input, [](char letter) { return letter == '\0'; });
    sawt::hall::zip_output zip({});
    manifest listed;
    for (const std::string& part : parts)
        for (const char* name : {log_member, agenda_member, secrets_member, roster_member, transfers_member}) {
            if (!part.starts_with(name)) continue;
            const std::string content = part.substr(std::string_view(name).size());
            zip.add(name, content);
            if (std::string_view(name) != log_member) listed.digests[name] = sawt::to_hex(sawt::sha256(content));
        }
    listed.is_template = listed.digests.contains(agenda_member);
    zip.add(manifest_member, to_json_text(listed));
    return std::move(zip).finish().value();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace sawt::transfer;
    const auto bytes = std::make_shared<sawt::platform::file>(archive_of(std::string(data, data + size)));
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
