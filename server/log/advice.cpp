#include "server/log/advice.hpp"

namespace sawt::log {

namespace errc = boost::system::errc;

std::string advice(const boost::system::error_code& why) {
    if (why == errc::no_space_on_device || why == errc::file_too_large) return "free some disk space, then try again";
    if (why == errc::read_only_file_system || why == errc::permission_denied || why == errc::operation_not_permitted)
        return "give this user write permission, or choose another folder with --data";
    if (why == errc::illegal_byte_sequence) return "keep this folder, and restart the server from a backup";
    if (why == errc::protocol_not_supported) return "install the version that wrote it, or a later one";
    if (why == errc::device_or_resource_busy)
        return "another program has the log open: close it, then restart the server";
    if (why == errc::not_connected || why == errc::timed_out || why == errc::connection_aborted)
        return "check that the database has a primary and a standby, then try again";
    if (why == errc::not_enough_memory || why == errc::too_many_files_open ||
        why == errc::too_many_files_open_in_system)
        return "close other programs, then restart the server";
    return "restart the server; if it fails again, copy the data folder to another disk and use that with --data";
}

std::string sentence(const std::string& what_failed, const boost::system::error_code& why) {
    if (why == errc::protocol_not_supported)
        return what_failed + ": the log needs a newer version of Sawt: " + advice(why);
    return what_failed + ": " + (why == errc::illegal_byte_sequence ? "it is damaged" : why.message()) + ": " +
        advice(why);
}

}  // namespace sawt::log
