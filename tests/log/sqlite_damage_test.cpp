// What becomes of a log whose file was damaged, shortened or written by an earlier version.
#include "server/log/log_writer.hpp"
#include "tests/log/sqlite_folder.hpp"
#include "tests/sampling.hpp"

#include <fstream>

using namespace sawt;
using namespace sawt::log;
using namespace sawt::log::test;

namespace errc = boost::system::errc;

namespace {

struct damage {
    const char* sql;
    std::size_t sound;  // entries before it
};

}  // namespace

TEST_CASE("damage that somebody did with SQL is found by follow, after the sound entries before it") {
    scratch_folder folder;
    fill(*opened(folder.path), "482913", 20);
    const auto done = GENERATE(values<damage>({
        {"update entry set body = cast(replace(body, 'voter-1', 'voter-2') as blob) where entry = 5", 4},
        {"update entry set leaf = zeroblob(32) where entry = 7", 6},
        {"update entry set leaf = zeroblob(3) where entry = 7", 6},
        {"delete from entry where entry = 9", 8},
        {"delete from entry where entry = 1", 0},
        {"delete from entry where entry > 15", 15},
        {"update entry set entry = 99 where entry = 21", 20},
        {"update entry set body = (select body from entry where entry = 4), leaf = (select leaf from entry where entry = 4) where entry = 6",
            5},
        {"update workshop set last = 25", 21},
        {"update workshop set last = 15", 21},
        {"update workshop set code = '482914'", 21},
        {"delete from workshop", 21},
    }));
    INFO(done.sql);
    run_sql(folder.path, done.sql);
    std::filesystem::remove(folder.path / "sawt.progress");  // the database alone must show the damage
    const auto log = opened(folder.path);
    std::size_t given = 0;
    const auto count = log->follow("482913", 1, UINT64_MAX, [&](stored_entry&& e) { REQUIRE(e.number == ++given); });
    REQUIRE(count.error() == errc::illegal_byte_sequence);
    REQUIRE(given == done.sound);
}

TEST_CASE("a workshop that is lost is not taken for one that never was") {
    scratch_folder folder;
    fill(*opened(folder.path), "482913", 3);
    fill(*opened(folder.path), "100001", 3);
    REQUIRE(opened(folder.path)->workshops().value().size() == 2);
    const auto spoilt = GENERATE("delete from workshop where code = '482913'",
        "update workshop set code = '482912' where code = '482913'", "delete from workshop");
    run_sql(folder.path, spoilt);
    std::filesystem::remove(folder.path / "sawt.progress");  // the database alone must show the damage
    REQUIRE(opened(folder.path)->workshops().error() == errc::illegal_byte_sequence);
}

TEST_CASE("nothing is added to a log that lost its tail, and its neighbours go on") {
    scratch_folder folder;
    {
        const auto log = opened(folder.path);
        fill(*log, "100000", 20);
        fill(*log, "200000", 20);
    }
    run_sql(folder.path, "delete from entry where workshop = '100000' and entry > 15");
    const auto log = opened(folder.path);
    log_writer writer(*log);
    std::vector<boost::system::error_code> answers;
    const auto note = [&](boost::system::result<std::vector<placed>> places) {
        answers.push_back(places.has_error() ? places.error() : boost::system::error_code{});
    };
    writer.submit({ballot("100000", "new-ballot")}, note);
    writer.submit({ballot("200000", "new-ballot")}, note);
    writer.stop();
    REQUIRE(answers.at(0) == errc::illegal_byte_sequence);
    REQUIRE_FALSE(answers.at(1));
    REQUIRE(entries(*log, "200000").size() == 22);
}

TEST_CASE("a flipped bit anywhere in the file never changes or shortens a log unnoticed") {
    scratch_folder folder, damaged;
    reading sound;
    {
        const auto log = opened(folder.path);
        fill(*log, "482913", 12);
        fill(*log, "100000", 3);
        sound = read_all(*log, "482913");
        REQUIRE(sound.lines.size() == 13);
    }
    const std::string bytes = read_file(folder.path / "sawt.db");
    const std::size_t step = 17;                             // every seventeenth byte, each time another bit
    const std::size_t stride = sampling::is_full() ? 1 : 5;  // a short run tries one in five of them
    std::size_t noticed = 0;
    for (std::size_t at = sampling::seed() % stride * step; at < bytes.size(); at += stride * step) {
        std::string flipped = bytes;
        flipped[at] = static_cast<char>(flipped[at] ^ (1 << (at / step) % 8));
        std::ofstream(damaged.path / "sawt.db", std::ios::binary) << flipped;
        const auto log = open_sqlite_log(damaged.path, access::read_only);
        reading r;
        if (const auto* open = std::get_if<std::unique_ptr<event_log>>(&log))
            r = read_all(**open, "482913");
        else
            r.damaged = true;
        INFO("byte " << at);
        REQUIRE(std::equal(r.lines.begin(), r.lines.end(), sound.lines.begin(),
            sound.lines.begin() + static_cast<std::ptrdiff_t>(r.lines.size())));
        if (!r.damaged) REQUIRE(r.lines.size() == sound.lines.size());
        noticed += r.damaged;
    }
    REQUIRE(noticed * stride > 100);  // the lines and leaves alone are a few thousand bytes
}

TEST_CASE("a flipped byte in a line is found") {
    scratch_folder folder;
    fill(*opened(folder.path), "482913", 12);
    std::string bytes = read_file(folder.path / "sawt.db");
    const std::size_t at = bytes.find("\"ballot-7\"");
    REQUIRE(at != std::string::npos);
    bytes[at + 8] = '9';
    std::ofstream(folder.path / "sawt.db", std::ios::binary) << bytes;
    const auto log = opened(folder.path);
    std::size_t given = 0;
    REQUIRE(
        log->follow("482913", 1, UINT64_MAX, [&](stored_entry&&) { ++given; }).error() == errc::illegal_byte_sequence);
    REQUIRE(given == 8);  // the workshop and ballots 0 to 6
}

TEST_CASE("entries that came in a crowd share rows, and are found, answered and guarded each for itself") {
    scratch_folder folder;
    fill(*opened(folder.path), "482913", 600);
    const auto sound = entries(*opened(folder.path, access::read_only), "482913");
    REQUIRE(sound.size() == 601);
    SECTION("a repeat is answered with its place, after a restart and beside entries of its own batch") {
        const auto log = opened(folder.path);
        std::vector<proposal> batch{ballot("482913", "ballot-0"), ballot("482913", "ballot-599"),
            ballot("482913", "new-ballot"), ballot("482913", "ballot-300"), ballot("482913", "new-ballot")};
        for (int i = 0; i < 40; ++i) batch.push_back(ballot("482913", "later-" + std::to_string(i)));
        batch.push_back(ballot("482913", "later-7"));
        const auto places = log->append(batch).value();
        const auto all = entries(*log, "482913");
        REQUIRE(all.size() == 642);
        const std::size_t expected[] = {2, 601, 602, 302, 602};
        for (std::size_t i = 0; i < places.size(); ++i) {
            REQUIRE(places[i].at.leaf == all[places[i].at.number - 1].leaf);
            if (i < std::size(expected)) REQUIRE(places[i].at.number == expected[i]);
            REQUIRE(places[i].repeated == (i != 2 && (i < 5 || i == 45)));
        }
        REQUIRE(places[45].at.number == 610);
    }
    SECTION("a line, a leaf or the tail of a row that is damaged ends the reading after the sound entries before it") {
        const auto done = GENERATE(values<damage>({
            {"update entry set body = cast(replace(body, '\"ballot-99\"', '\"ballot-98\"') as blob)", 100},
            {"update entry set leaf = zeroblob(length(leaf)) where entry = 2", 1},
            {"update entry set leaf = substr(leaf, 1, 320) where entry = 2", 10},
            {"update entry set leaf = substr(leaf, 1, 325) where entry = 2", 10},
            {"update entry set body = substr(body, 1, 1000) where entry = 2", 5},
            {"delete from entry where entry = 2", 1},
            {"update entry set entry = entry + 1 where entry > 2", 0},
        }));
        INFO(done.sql);
        run_sql(folder.path, done.sql);
        const auto log = opened(folder.path);
        const reading read = read_all(*log, "482913");
        REQUIRE(read.damaged);
        if (done.sound > 0) REQUIRE(read.lines.size() >= done.sound - 1);
        REQUIRE(read.lines.size() < sound.size());
        for (std::size_t i = 0; i < read.lines.size(); ++i) REQUIRE(read.lines[i] == sound[i].line);
    }
}

// Folders of the first format have a row for each entry, its key beside it and an index of the keys.
TEST_CASE("a folder of the first format is read, and goes on") {
    scratch_folder folder;
    fill(*opened(folder.path), "482913", 5);
    run_sql(folder.path, R"(
        create table former(workshop text not null, entry integer not null, once text, body blob not null, leaf blob not null, primary key(workshop, entry)) strict, without rowid;
        insert into former select workshop, entry, case when entry > 1 then 'b/voter-1/ballot-' || (entry - 2) end, body, leaf from entry;
        drop table entry;
        alter table former rename to entry;
        create unique index entry_once on entry(workshop, once) where once is not null;
        pragma user_version = 1)");
    REQUIRE(entries(*opened(folder.path, access::read_only), "482913").size() == 6);
    {
        const auto log = opened(folder.path);
        const auto places =
            log->append(std::vector{ballot("482913", "ballot-3"), ballot("482913", "new-ballot")}).value();
        REQUIRE(places[0].repeated);
        REQUIRE(places[0].at.number == 5);
        REQUIRE(places[1].at.number == 7);
        std::vector<proposal> crowd;
        for (int i = 0; i < 100; ++i) crowd.push_back(ballot("482913", "later-" + std::to_string(i)));
        REQUIRE(log->append(crowd).value().back().at.number == 107);
    }
    REQUIRE(entries(*opened(folder.path), "482913").size() == 107);
    REQUIRE(read_file(folder.path / "sawt.db").substr(60, 4) ==
        std::string("\0\0\0\2", 4));  // earlier versions of the program keep off
}
