#include "server/platform/clock.hpp"
#include "server/platform/file.hpp"
#include "server/platform/file_system.hpp"
#include "server/platform/resolver.hpp"
#include "tests/catch.hpp"

#include <fstream>
#include <thread>

namespace {

using namespace sawt::platform;
namespace fs = std::filesystem;
namespace errc = boost::system::errc;

struct scratch_folder {
    const fs::path path = make_scratch_folder();
    ~scratch_folder() { fs::remove_all(path); }
};

std::string content_of(const file& from) {
    std::string text(from.size(), '\0');
    text.resize(from.read(text.data(), text.size(), 0));
    return text;
}

}  // namespace

TEST_CASE("a narrow path is UTF-8") {
    const std::string name = "ورشة 🗳";
    CHECK(fs::path(name).native() == L"ورشة 🗳");
    CHECK(fs::path(name).string() == name);

    const scratch_folder folder;
    std::ofstream(folder.path.string() + "/" + name) << "text";
    CHECK(fs::directory_iterator(folder.path)->path().filename() == L"ورشة 🗳");
}

TEST_CASE("a file keeps its bytes, and reading does not move its end") {
    auto made = file::scratch();
    REQUIRE(made.has_value());
    made->write("one\n\x1a");
    REQUIRE_FALSE(made->finish());
    char first = 0;
    CHECK(made->read(&first, 1, 0) == 1);
    made->write("two\r\n");
    REQUIRE_FALSE(made->sync());
    CHECK(content_of(*made) == "one\n\x1atwo\r\n");
}

TEST_CASE("failures are errno values") {
    const scratch_folder folder;
    REQUIRE(file::open(folder.path / "a", file::mode::create_new).has_value());
    CHECK(file::open(folder.path / "a", file::mode::create_new).error().value() == EEXIST);
    CHECK(file::open(folder.path / "no" / "a", file::mode::create_new).error().value() == ENOENT);
    CHECK(make_private_folder(folder.path).value() == EEXIST);
}

TEST_CASE("a lock has one holder, whose file can still be read") {
    const scratch_folder folder;
    auto second = file::open(folder.path / "lock", file::mode::open_or_create);
    {
        auto first = file::open(folder.path / "lock", file::mode::open_or_create);
        REQUIRE_FALSE(first->try_lock());
        first->write("42");
        first->finish();
        CHECK(second->try_lock() == errc::operation_would_block);
        second->measure();
        CHECK(content_of(*second) == "42");
    }
    CHECK_FALSE(second->try_lock());
}

TEST_CASE("an adopted file leaves its folder empty") {
    const scratch_folder folder;
    std::ofstream(folder.path / "book") << "sheets";
    const auto adopted = file::adopt((folder.path / "book").string());
    REQUIRE(adopted.has_value());
    CHECK(fs::is_empty(folder.path));
    CHECK(content_of(*adopted) == "sheets");
}

TEST_CASE("a thread's clock counts its work, and ends with it") {
    std::optional<thread_clock> clock;
    std::thread([&] {
        clock = this_thread_clock();
        while (time_used(clock.value()).value() < std::chrono::milliseconds(20)) {
        }
    }).join();
    CHECK_FALSE(time_used(clock.value()));
}

TEST_CASE("a local folder is writable and no network share") {
    const scratch_folder folder;
    CHECK(is_writable(folder.path));
    CHECK_FALSE(network_file_system(folder.path / "not" / "yet"));
}

TEST_CASE("a numeric host resolves to itself") {
    CHECK(resolve_host("127.0.0.1") == std::vector<std::string>{"127.0.0.1"});
}
