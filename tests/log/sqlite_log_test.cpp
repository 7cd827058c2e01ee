// What the log on disk keeps to beyond the contract of every log: the folder, the file, other processes, damage.
#include "tests/catch.hpp"
#include "tests/log/sqlite_folder.hpp"

#include "server/log/data_folder.hpp"

#include <array>
#include <cstdio>
#include <fstream>
#include <iterator>
#include <thread>

#include <sys/stat.h>
#include <unistd.h>

using namespace sawt;
using namespace sawt::log;
using namespace sawt::log::test;
namespace errc = boost::system::errc;
namespace fs = std::filesystem;

namespace {

bool says(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

unsigned mode(const fs::path& of) {
    struct stat about {};
    REQUIRE(::stat(of.c_str(), &about) == 0);
    return about.st_mode & 07777u;
}

// Another process opens the folder and says how that went (tests/log/open_log.cpp).
std::string elsewhere(const fs::path& folder, const std::string& how) {
    const std::string command = std::string("exec '") + SAWT_OPEN_LOG + "' '" + folder.string() + "' " + how;
    std::FILE* output = ::popen(command.c_str(), "r");
    REQUIRE(output != nullptr);
    std::string said;
    std::array<char, 512> part{};
    while (const std::size_t count = std::fread(part.data(), 1, part.size(), output)) said.append(part.data(), count);
    ::pclose(output);
    return said;
}

}  // namespace

TEST_CASE("folder and files are made for their owner alone") {
    scratch_folder scratch;
    const fs::path folder = scratch.path / "deep" / "data";
    const auto before = ::umask(0);
    const auto log = opened(folder);
    fill(*log, "482913", 3);
    ::umask(before);
    REQUIRE(mode(folder) == 0700);
    for (const auto& file : fs::directory_iterator(folder)) {
        INFO(file.path());
        REQUIRE(mode(file.path()) == 0600);
    }
    REQUIRE(fs::exists(folder / "sawt.db-wal"));
}

// A round's key that was destroyed must not be found by whoever gets the laptop afterwards.
TEST_CASE("replaced secrets are kept after a restart, and the old ones are in no file of the folder") {
    scratch_folder folder;
    const std::string old = "the key of the round before";
    const auto renewed = [](const std::string&) { return std::string("new"); };
    const auto holding_it = [&] {
        std::vector<std::string> names;
        for (const auto& file : fs::directory_iterator(folder.path))
            if (says(read_file(file.path()), old)) names.push_back(file.path().filename());
        return names;
    };
    {
        const auto log = opened(folder.path);
        log->found({"100000", old}, sample_workshop("100000"), morning).value();
        fill(*log, "200000", 300);
        for (int i = 0; i < 300; ++i)  // each moves the workshop's row, and leaves what it leaves
            log->append(std::vector{ballot("100000", "ballot-" + std::to_string(i))}).value();
        REQUIRE_FALSE(holding_it().empty());

        SECTION("at once") {
            REQUIRE(log->change_secrets("100000", renewed).has_value());
            REQUIRE(holding_it().empty());
        }
        SECTION("though somebody was reading: when they have ended, and the log goes on") {
            log->follow(
                   "200000", 1, 1, [&](stored_entry&&) { REQUIRE(log->change_secrets("100000", renewed).has_value()); })
                .value();
            std::this_thread::sleep_for(std::chrono::milliseconds(1100));  // the writer's own patience
            log->append(std::vector{ballot("100000", "one more")}).value();
            REQUIRE(holding_it().empty());
        }
    }
    const auto records = opened(folder.path)->workshops().value();
    REQUIRE(records.at(0).secrets == "new");
    REQUIRE(holding_it().empty());
}

TEST_CASE("reopening keeps workshops, entries, positions and repeats") {
    scratch_folder folder;
    std::vector<stored_entry> before;
    {
        const auto log = opened(folder.path);
        fill(*log, "100000", 50);
        fill(*log, "200000", 7);
        before = entries(*log, "100000");
    }
    const auto log = opened(folder.path);
    REQUIRE(log->workshops().value().size() == 2);
    const auto after = entries(*log, "100000");
    REQUIRE(after.size() == before.size());
    for (std::size_t i = 0; i < after.size(); ++i) REQUIRE(after[i].line == before[i].line);

    const auto places = log->append(std::vector{ballot("100000", "ballot-7"), ballot("100000", "new-ballot"),
                                        ballot("200000", "new-ballot")})
                            .value();
    REQUIRE(places[0].repeated);
    REQUIRE(places[0].at.leaf == before[8].leaf);
    REQUIRE(places[0].at.number == 9);
    REQUIRE(places[1].at.number == 52);
    REQUIRE(places[2].at.number == 9);
    REQUIRE(log->found({"200000", "{}"}, sample_workshop("200000"), morning).error() == errc::file_exists);
}

TEST_CASE("a second server is refused with a sentence that names the folder, in this process and in another") {
    scratch_folder scratch;
    const fs::path folder = scratch.path / "hall data";
    {
        const auto log = opened(folder);
        for (const std::string& text : {problem_of(folder), elsewhere(folder, "write")}) {
            INFO(text);
            REQUIRE(says(text,
                "another server is running on the data folder " + folder.string() + " (process " +
                    std::to_string(::getpid()) + ")"));
            REQUIRE(says(text, "--data"));
        }
        REQUIRE(log->found({"482913", "{}"}, sample_workshop("482913"), morning).has_value());
    }
    REQUIRE(elsewhere(folder, "write") == "opened: 1 workshops\n");
}

TEST_CASE("the lock of a server that was killed is gone with it") {
    scratch_folder folder;
    REQUIRE(elsewhere(folder.path, "die") == "opened: 0 workshops\n");
    REQUIRE(fs::exists(folder.path / "sawt.lock"));
    REQUIRE(problem_of(folder.path).empty());
}

TEST_CASE("a log that is only read stands beside a running server and cannot write") {
    scratch_folder folder;
    const auto server = opened(folder.path);
    fill(*server, "482913", 5);
    const auto reading = opened(folder.path, access::read_only);
    REQUIRE(entries(*reading, "482913").size() == 6);
    REQUIRE(reading->append(std::vector{ballot("482913", "ballot-x")}).error() == errc::read_only_file_system);
    REQUIRE(
        reading->found({"100000", "{}"}, sample_workshop("100000"), morning).error() == errc::read_only_file_system);

    server->append(std::vector{ballot("482913", "ballot-x")}).value();
    REQUIRE(entries(*reading, "482913").size() == 7);
    REQUIRE(elsewhere(folder.path, "read") == "opened: 1 workshops\n");
}

TEST_CASE("a log is read after a crash, before any server has put it in order") {
    scratch_folder folder, copy;
    const auto server = opened(folder.path);
    fill(*server, "482913", 5);
    for (const char* name : {"sawt.db", "sawt.db-wal"}) fs::copy_file(folder.path / name, copy.path / name);
    REQUIRE(fs::file_size(copy.path / "sawt.db-wal") > 0);
    REQUIRE(entries(*opened(copy.path, access::read_only), "482913").size() == 6);
    REQUIRE(entries(*opened(copy.path), "482913").size() == 6);
}

TEST_CASE("what was left in the write-ahead log is in the file before a server starts on it") {
    scratch_folder folder, copy;
    const auto server = opened(folder.path);
    fill(*server, "482913", 5);
    for (const char* name : {"sawt.db", "sawt.db-wal"}) fs::copy_file(folder.path / name, copy.path / name);
    const auto again = opened(copy.path);
    scratch_folder only_file;
    fs::copy_file(copy.path / "sawt.db", only_file.path / "sawt.db");
    REQUIRE(entries(*opened(only_file.path), "482913").size() == 6);
}

TEST_CASE("a slow download keeps nobody from appending, and sees the log as it was when it began") {
    scratch_folder folder;
    const auto log = opened(folder.path);
    fill(*log, "482913", 2500);
    std::uint64_t given = 0;
    const auto count = log->follow("482913", 1, UINT64_MAX, [&](stored_entry&&) {
        if (++given % 500 == 0)
            log->append(std::vector{ballot("482913", "while-reading-" + std::to_string(given))}).value();
    });
    REQUIRE(count.value() == 2501);
    REQUIRE(entries(*log, "482913").size() == 2506);
}

TEST_CASE("folders that hold no log of ours are refused in a sentence that says why") {
    scratch_folder folder;
    const fs::path file = folder.path / "sawt.db";
    const std::string name = file.string();
    SECTION("there is nothing to read") {
        REQUIRE(
            says(problem_of(folder.path, access::read_only), "there is no log in the folder " + folder.path.string()));
        REQUIRE_FALSE(fs::exists(file));
        REQUIRE(says(problem_of(folder.path / "none", access::read_only), "there is no log in the folder"));
        REQUIRE_FALSE(fs::exists(folder.path / "none"));
    }
    SECTION("a file of that name is an empty one, which only a writer may fill") {
        std::ofstream(file).close();
        REQUIRE(problem_of(folder.path, access::read_only) ==
            name + " has no log yet: give a server's data folder with --data");
        REQUIRE(problem_of(folder.path) == "");
    }
    SECTION("it is not a folder") {
        std::ofstream(folder.path / "file").close();
        REQUIRE(problem_of(folder.path / "file") ==
            (folder.path / "file").string() + " is not a folder: choose another with --data");
        REQUIRE(says(problem_of(folder.path / "file" / "data"), "cannot create the"));
    }
    SECTION("the file is no database") {
        std::ofstream(file) << std::string(5000, 'x');
        for (const auto how : {access::write, access::read_only})
            REQUIRE(says(problem_of(folder.path, how), name + " is not a Sawt log"));
        REQUIRE(read_file(file) == std::string(5000, 'x'));
    }
    SECTION("it is another program's database") {
        run_sql(folder.path, "create table shoes(size integer)");
        for (const auto how : {access::write, access::read_only})
            REQUIRE(problem_of(folder.path, how) == name + " is not a Sawt log: choose another folder with --data");
        run_sql(folder.path, "pragma application_id = 7");
        REQUIRE(problem_of(folder.path) == name + " is not a Sawt log: choose another folder with --data");
    }
    SECTION("a newer version wrote it") {
        fill(*opened(folder.path), "482913", 3);
        run_sql(folder.path, "pragma user_version = 5");
        for (const auto how : {access::write, access::read_only})
            REQUIRE(problem_of(folder.path, how) ==
                name + " was written by a newer version of Sawt (format 5, this one supports 4): run that version");
        run_sql(folder.path, "pragma user_version = 2");
        REQUIRE(entries(*opened(folder.path), "482913").size() == 4);
    }
}

TEST_CASE("where a server has been, a log that is empty or gone is not begun anew") {
    scratch_folder folder;
    const fs::path file = folder.path / "sawt.db";
    fill(*opened(folder.path), "482913", 3);
    REQUIRE_FALSE(write_private_file(admin_key_file(folder.path), "a key\n"));
    REQUIRE(read_file(admin_key_file(folder.path)) == "a key\n");
    REQUIRE(mode(admin_key_file(folder.path)) == 0600);
    REQUIRE(problem_of(folder.path).empty());
    SECTION("empty") {
        fs::resize_file(file, 0);
        REQUIRE(says(problem_of(folder.path), "sawt.db there is empty or missing: keep this folder"));
        REQUIRE(fs::file_size(file) == 0);
    }
    SECTION("gone") {
        fs::remove(file);
        REQUIRE(says(problem_of(folder.path), "sawt.db there is empty or missing: keep this folder"));
        REQUIRE_FALSE(fs::exists(file));
    }
}

TEST_CASE("the file says what it is, to file(1) and to later versions") {
    scratch_folder folder;
    fill(*opened(folder.path), "482913", 1);
    const std::string head = read_file(folder.path / "sawt.db").substr(0, 100);
    REQUIRE(head.substr(68, 4) == "SAWT");
    REQUIRE(head.substr(60, 4) == std::string("\0\0\0\2", 4));
}
