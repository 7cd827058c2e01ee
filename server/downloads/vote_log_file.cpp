#include "server/downloads/vote_log_file.hpp"

namespace sawt::hall {

boost::system::result<platform::file> vote_log_csv_file(const exporting::voice& in,
    const exporting::chronicle& replayed, const exporting::minutes& told, exporting::csv_dialect dialect) {
    auto file = platform::file::scratch();
    if (!file) return file.error();
    exporting::write_vote_log_csv({in, replayed, told}, dialect, [&](std::string_view line) { file->write(line); });
    if (const auto failed = file->finish()) return failed;
    return file;
}

}  // namespace sawt::hall
