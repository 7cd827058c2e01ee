// What Windows does when another program holds a file, or wants our port.
#include "server/platform/file.hpp"
#include "server/platform/rename.hpp"
#include "server/platform/socket_options.hpp"
#include "server/platform/windows/system.hpp"
#include "tests/catch.hpp"

#include <fstream>
#include <thread>

namespace {

namespace platform = sawt::platform;
namespace fs = std::filesystem;

struct folder_with_file {
    folder_with_file() { std::ofstream(written) << "new"; }
    ~folder_with_file() { fs::remove_all(path); }

    const fs::path path = platform::make_scratch_folder();
    const fs::path written = path / "written";
    const fs::path target = path / "target";
};

// As a virus scanner opens a file: without allowing it to be renamed.
platform::unique_handle hold(const fs::path& file) {
    auto held =
        platform::owned(::CreateFileW(file.c_str(), GENERIC_READ, FILE_SHARE_READ, nullptr, OPEN_EXISTING, 0, nullptr));
    REQUIRE(held != nullptr);
    return held;
}

std::jthread hold_briefly(const fs::path& file) {
    return std::jthread([held = hold(file)]() mutable {
        ::Sleep(100);
        held.reset();
    });
}

std::string first_word(const fs::path& file) {
    std::string word;
    std::ifstream(file) >> word;
    return word;
}

}  // namespace

TEST_CASE("a rename waits for a program that holds the file or its target") {
    const folder_with_file folder;
    std::ofstream(folder.target) << "old";
    const auto scanner = hold_briefly(GENERATE(true, false) ? folder.written : folder.target);
    CHECK_FALSE(platform::rename(folder.written, folder.target));
    CHECK(first_word(folder.target) == "new");
    CHECK_FALSE(fs::exists(folder.written));
}

TEST_CASE("adopting a file waits for a program that holds it") {
    const folder_with_file folder;
    const auto scanner = hold_briefly(folder.written);
    const auto adopted = platform::file::adopt(folder.written.string());
    REQUIRE(adopted.has_value());
    CHECK(adopted->size() == 3);
}

TEST_CASE("a rename moves a folder, and gives up with the cause if a file stays held") {
    const folder_with_file folder;
    fs::create_directory(folder.path / "inner");
    CHECK_FALSE(platform::rename(folder.path / "inner", folder.path / "moved"));
    CHECK(fs::is_directory(folder.path / "moved"));
    CHECK(platform::rename(folder.path / "missing", folder.target).value() == ENOENT);

    const auto held = hold(folder.written);
    CHECK(platform::rename(folder.written, folder.target).value() == EBUSY);
    CHECK(first_word(folder.written) == "new");
}

TEST_CASE("a port that is claimed on all addresses cannot be taken on loopback") {
    WSADATA started;
    REQUIRE(::WSAStartup(MAKEWORD(2, 2), &started) == 0);
    const SOCKET server = ::socket(AF_INET, SOCK_STREAM, 0), other = ::socket(AF_INET, SOCK_STREAM, 0);
    CHECK(sawt::net::claim_port_exclusively(static_cast<int>(server)));
    sockaddr_in address{};
    address.sin_family = AF_INET;
    int size = sizeof address;
    auto* const name = reinterpret_cast<sockaddr*>(&address);
    REQUIRE(::bind(server, name, size) == 0);
    REQUIRE(::listen(server, 1) == 0);
    REQUIRE(::getsockname(server, name, &size) == 0);
    address.sin_addr.s_addr = ::htonl(INADDR_LOOPBACK);
    CHECK(::bind(other, name, size) == SOCKET_ERROR);
    CHECK(::WSAGetLastError() == WSAEACCES);  // without the claim, Windows allows it and Wine says "in use"
    ::closesocket(other);
    ::closesocket(server);
    ::WSACleanup();
}
