// What every event_log keeps to. Each case runs against each implementation; another one joins by a line in
// `log_under_test`. Where SAWT_TEST_DATABASE names a database (tests/nodes starts one), they run against that.
#include "server/log/postgres_log.hpp"
#include "tests/catch.hpp"
#include "tests/log/scratch.hpp"

#include <sawt/entry.hpp>

#include <algorithm>
#include <atomic>
#include <thread>

using namespace sawt;
using namespace sawt::log;
using namespace sawt::log::test;
namespace errc = boost::system::errc;

namespace {

// A node on tables of this test's own.
std::unique_ptr<event_log> node_in(const scratch_folder& own) {
    const std::string schema = "test_" + to_hex(sha256(own.path.string())).substr(0, 12);
    auto log = open_postgres_log({std::getenv("SAWT_TEST_DATABASE"), key_seed{1}, false, schema}, access::write);
    if (const auto* problem = std::get_if<open_problem>(&log)) FAIL(problem->text);
    return std::get<std::unique_ptr<event_log>>(std::move(log));
}

struct log_under_test {
    scratch_folder folder;
    std::unique_ptr<event_log> log;

    log_under_test() {
        if (std::getenv("SAWT_TEST_DATABASE") != nullptr) {
            log = node_in(folder);
            return;
        }
        const std::string kind = GENERATE(as<std::string>{}, "memory", "sqlite");
        log = kind == "memory" ? make_memory_log() : opened(folder.path / "data");
        UNSCOPED_INFO("log: " << kind);
    }
    event_log* operator->() const { return log.get(); }
    event_log& operator*() const { return *log; }
};

std::vector<placed> append(event_log& to, std::vector<proposal> batch) { return to.append(batch).value(); }

}  // namespace

TEST_CASE("founding a workshop makes its entry 1") {
    log_under_test log;
    const auto first = log->found({"482913", R"({"key":"secret"})"}, sample_workshop("482913"), morning).value();

    REQUIRE(first.number == 1);
    REQUIRE(first.line ==
        R"({"agenda":{"sample":true,"sawt":1,"title":"Sample"},"at":"2026-11-24T08:00:00Z","code":"482913","entry":1,"type":"workshop"})");
    REQUIRE(first.leaf == leaf_hash(first.line));
    const auto all = entries(*log, "482913");
    REQUIRE(all.size() == 1);
    REQUIRE(all[0].line == first.line);
}

TEST_CASE("a code that is taken is refused and its workshop stays as it was") {
    log_under_test log;
    log->found({"482913", "first"}, sample_workshop("482913"), morning).value();

    REQUIRE(log->found({"482913", "second"}, sample_workshop("482913"), morning).error() == errc::file_exists);
    REQUIRE(log->workshops().value().size() == 1);
    REQUIRE(log->workshops().value()[0].secrets == "first");
    REQUIRE(entries(*log, "482913").size() == 1);
}

TEST_CASE("workshops come back with their secrets, in the order they were founded") {
    log_under_test log;
    for (const char* code : {"700000", "100000", "400000"})
        log->found({code, std::string("secret of ") + code}, sample_workshop(code), morning).value();

    const auto all = log->workshops().value();
    REQUIRE(all.size() == 3);
    REQUIRE(all[0].code == "700000");
    REQUIRE(all[1].code == "100000");
    REQUIRE(all[2].code == "400000");
    REQUIRE(all[2].secrets == "secret of 400000");
}

TEST_CASE("the secrets of a workshop can be changed, and nothing else of it changes") {
    log_under_test log;
    for (const char* code : {"100000", "200000"}) log->found({code, "first"}, sample_workshop(code), morning).value();
    append(*log, {ballot("100000", "ballot-1")});

    const auto and_more = [](const std::string& before) { return before + ", and more"; };
    REQUIRE(log->change_secrets("100000", and_more).has_value());
    REQUIRE(log->change_secrets("999999", and_more).error() == errc::no_such_file_or_directory);

    const auto all = log->workshops().value();
    REQUIRE(all.size() == 2);
    REQUIRE(all[0].secrets == "first, and more");
    REQUIRE(all[1].secrets == "first");
    REQUIRE(entries(*log, "100000").size() == 2);
    REQUIRE(append(*log, {ballot("100000", "ballot-2")}).at(0).at.number == 3);
}

TEST_CASE("of two who change the secrets at once neither loses what the other wrote") {
    log_under_test log;
    log->found({"482913", ""}, sample_workshop("482913"), morning).value();
    const auto add = [&](char mine) {
        for (int i = 0; i < 50; ++i)
            log->change_secrets("482913", [mine](const std::string& before) { return before + mine; }).value();
    };
    std::thread one(add, 'a'), two(add, 'b');
    one.join();
    two.join();
    const std::string both = log->workshops().value().at(0).secrets;
    REQUIRE(std::count(both.begin(), both.end(), 'a') == 50);
    REQUIRE(std::count(both.begin(), both.end(), 'b') == 50);
}

TEST_CASE("the directory starts empty, and concurrent changes to it are all kept") {
    const log_under_test log;
    REQUIRE(log->directory().value().empty());
    const auto add = [&](char mine) {
        for (int i = 0; i < 10; ++i)
            log->change_directory([mine](const std::string& before) { return before + mine; }).value();
    };
    std::thread one(add, 'a'), two(add, 'b');
    one.join();
    two.join();
    const std::string both = log->directory().value();
    REQUIRE(std::count(both.begin(), both.end(), 'a') == 10);
    REQUIRE(std::count(both.begin(), both.end(), 'b') == 10);
}

TEST_CASE("entries get the positions 2, 3, 4 without gaps, in the order of the batch") {
    log_under_test log;
    log->found({"482913", "{}"}, sample_workshop("482913"), morning).value();
    entry_number next = 2;
    for (int batch = 0; batch < 20; ++batch) {
        std::vector<proposal> several;
        for (int i = 0; i <= batch; ++i)
            several.push_back(ballot("482913", "ballot-" + std::to_string(batch) + "-" + std::to_string(i)));
        const auto places = append(*log, several);
        REQUIRE(places.size() == several.size());
        for (std::size_t i = 0; i < places.size(); ++i) {
            REQUIRE_FALSE(places[i].repeated);
            REQUIRE(places[i].at.number == next);
            REQUIRE(places[i].at.leaf == leaf_hash(to_line({next, several[i].at, several[i].what->what()})));
            ++next;
        }
    }
    const auto all = entries(*log, "482913");
    REQUIRE(all.size() == next - 1);
    for (std::size_t i = 0; i < all.size(); ++i) REQUIRE(all[i].number == i + 1);
}

TEST_CASE("an empty batch is appended as nothing") {
    log_under_test log;
    REQUIRE(log->append({}).value().empty());
}

TEST_CASE("a repeat is answered with the first entry and adds nothing") {
    log_under_test log;
    log->found({"482913", "{}"}, sample_workshop("482913"), morning).value();
    const auto first = append(*log, {ballot("482913", "same-id-1")}).at(0);

    ballot_cast other = std::get<ballot_cast>(ballot("482913", "same-id-1").what->what());
    other.ballot = R"({"choice":"B"})";
    auto later = propose("482913", other);
    later.at += 120;
    const auto repeat = append(*log, {later}).at(0);
    REQUIRE(repeat.repeated);
    REQUIRE(repeat.at.number == first.at.number);
    REQUIRE(repeat.at.leaf == first.at.leaf);
    REQUIRE(entries(*log, "482913").size() == 2);
}

TEST_CASE("repeats inside one batch are answered with its first, and the positions close up behind them") {
    log_under_test log;
    log->found({"482913", "{}"}, sample_workshop("482913"), morning).value();
    const auto places = append(*log,
        {ballot("482913", "id-aaaaa"), ballot("482913", "id-bbbbb"), ballot("482913", "id-aaaaa"),
            ballot("482913", "id-ccccc")});

    REQUIRE(places[0].at.number == 2);
    REQUIRE(places[1].at.number == 3);
    REQUIRE(places[2].repeated);
    REQUIRE(places[2].at.number == 2);
    REQUIRE(places[2].at.leaf == places[0].at.leaf);
    REQUIRE(places[3].at.number == 4);
    REQUIRE(ids(*log, "482913") == std::vector<std::string>{"id-aaaaa", "id-bbbbb", "id-ccccc"});
}

TEST_CASE("the same id of two voters, or in two workshops, is two entries") {
    log_under_test log;
    for (const char* code : {"100000", "200000"}) log->found({code, "{}"}, sample_workshop(code), morning).value();
    const auto places = append(*log,
        {ballot("100000", "same-id-1", "voter-1"), ballot("100000", "same-id-1", "voter-2"),
            ballot("200000", "same-id-1", "voter-1")});

    for (const auto& p : places) REQUIRE_FALSE(p.repeated);
    REQUIRE(places[1].at.number == 3);
    REQUIRE(places[2].at.number == 2);
}

TEST_CASE("events without a key may repeat") {
    log_under_test log;
    log->found({"482913", "{}"}, sample_workshop("482913"), morning).value();
    const auto came = propose("482913", participant_joined{"someone-1", "tanneries"});
    REQUIRE(came.what->once().empty());
    const auto places = append(*log, {came, came});
    REQUIRE_FALSE(places[1].repeated);
    REQUIRE(places[1].at.number == 3);
}

TEST_CASE("workshops have positions of their own in one batch") {
    log_under_test log;
    for (const char* code : {"100000", "200000"}) log->found({code, "{}"}, sample_workshop(code), morning).value();
    const auto places = append(*log,
        {ballot("100000", "ballot-1"), ballot("200000", "ballot-2"), ballot("100000", "ballot-3"),
            ballot("200000", "ballot-4")});

    REQUIRE(places[0].at.number == 2);
    REQUIRE(places[1].at.number == 2);
    REQUIRE(places[2].at.number == 3);
    REQUIRE(places[3].at.number == 3);
    REQUIRE(ids(*log, "100000") == std::vector<std::string>{"ballot-1", "ballot-3"});
    REQUIRE(ids(*log, "200000") == std::vector<std::string>{"ballot-2", "ballot-4"});
}

TEST_CASE("a batch with an unknown workshop is refused whole") {
    log_under_test log;
    log->found({"482913", "{}"}, sample_workshop("482913"), morning).value();
    const std::vector<proposal> batch{ballot("482913", "ballot-1"), ballot("999999", "ballot-2")};

    REQUIRE(log->append(batch).error() == errc::no_such_file_or_directory);
    REQUIRE(entries(*log, "482913").size() == 1);
    REQUIRE(append(*log, {ballot("482913", "ballot-1")}).at(0).at.number == 2);
}

TEST_CASE("an event that has no text form is refused and takes its batch with it") {
    log_under_test log;
    log->found({"482913", "{}"}, sample_workshop("482913"), morning).value();
    act broken;
    broken.what = deed::add;
    broken.id = "act-00001";
    broken.body = "{not json";
    const std::vector<proposal> batch{ballot("482913", "ballot-1"), propose("482913", broken)};

    REQUIRE(log->append(batch).error() == errc::invalid_argument);
    REQUIRE(log->found({"100000", "{}"}, {"100000", "{not json"}, morning).error() == errc::invalid_argument);
    REQUIRE(log->workshops().value().size() == 1);
    const auto after = append(*log, {ballot("482913", "ballot-1")}).at(0);
    REQUIRE_FALSE(after.repeated);
    REQUIRE(after.at.number == 2);
}

TEST_CASE("follow begins where it is asked to and gives no more than it is asked for") {
    log_under_test log;
    log->found({"482913", "{}"}, sample_workshop("482913"), morning).value();
    std::vector<proposal> batch;
    for (int i = 0; i < 3000; ++i) batch.push_back(ballot("482913", "ballot-" + std::to_string(i)));
    append(*log, batch);  // 3001 entries: more than one helping of any log

    const auto [from, most, expected] = GENERATE(
        table<entry_number, std::uint64_t, std::uint64_t>({{1, UINT64_MAX, 3001}, {0, UINT64_MAX, 3001}, {1, 0, 0},
            {1, 1, 1}, {1000, 1500, 1500}, {2990, 100, 12}, {3001, 5, 1}, {3002, 5, 0}, {UINT64_MAX, UINT64_MAX, 0}}));
    std::vector<stored_entry> given;
    const auto count =
        log->follow("482913", from, most, [&](stored_entry&& e) { given.push_back(std::move(e)); }).value();
    REQUIRE(count == expected);
    REQUIRE(given.size() == expected);
    for (std::size_t i = 0; i < given.size(); ++i) {
        REQUIRE(given[i].number == (from == 0 ? 1 : from) + i);
        REQUIRE(given[i].leaf == leaf_hash(given[i].line));
    }
}

TEST_CASE("an unknown workshop has no entries") {
    log_under_test log;
    REQUIRE(log->follow("999999", 1, UINT64_MAX, [](stored_entry&&) { FAIL("an entry of nothing"); }).value() == 0);
}

TEST_CASE("readers see whole, growing prefixes while the log is written") {
    log_under_test log;
    log->found({"482913", "{}"}, sample_workshop("482913"), morning).value();
    std::atomic<entry_number> acknowledged{1};
    std::atomic<bool> finished{false};
    std::atomic<int> wrong{0};
    std::atomic<int> passes{0};

    const auto read = [&] {
        bool last_pass = false;
        while (!last_pass) {
            last_pass = finished;
            const entry_number at_least = acknowledged;
            entry_number next = 1;
            const auto count = log->follow("482913", 1, UINT64_MAX, [&](stored_entry&& e) {
                if (e.number != next++) ++wrong;
            });
            if (count.has_error() || *count < at_least) ++wrong;
            ++passes;
        }
    };
    std::thread one(read), two(read);
    for (int batch = 0; batch < 60; ++batch) {
        std::vector<proposal> several;
        for (int i = 0; i < 25; ++i) several.push_back(ballot("482913", "ballot-" + std::to_string(batch * 25 + i)));
        acknowledged = append(*log, several).back().at.number;
    }
    finished = true;
    one.join();
    two.join();
    REQUIRE(wrong == 0);
    REQUIRE(passes >= 2);
    REQUIRE(entries(*log, "482913").size() == 1501);
}

TEST_CASE("a workshop can be founded while another thread appends") {
    log_under_test log;
    log->found({"482913", "{}"}, sample_workshop("482913"), morning).value();
    std::thread appending([&] {
        for (int i = 0; i < 100; ++i) append(*log, {ballot("482913", "ballot-" + std::to_string(i))});
    });
    for (int i = 0; i < 20; ++i) {
        const std::string code = std::to_string(100000 + i);
        log->found({code, "{}"}, sample_workshop(code), morning).value();
    }
    appending.join();
    REQUIRE(log->workshops().value().size() == 21);
    REQUIRE(entries(*log, "482913").size() == 101);
}

TEST_CASE("a workshop that is taken out is gone, and the others stay") {
    log_under_test log;
    for (const char* code : {"482913", "100000"}) log->found({code, "{}"}, sample_workshop(code), morning).value();
    append(*log, {ballot("482913", "ballot-1-1"), ballot("100000", "ballot-1-1")});
    REQUIRE_FALSE(log->take_out("482913"));
    CHECK(log->take_out("482913") == errc::no_such_file_or_directory);
    CHECK(entries(*log, "482913").empty());
    REQUIRE(log->workshops().value().size() == 1);
    CHECK(entries(*log, "100000").size() == 2);
    const proposal late[] = {ballot("482913", "ballot-1-2")};
    CHECK(log->append(late).error() == errc::no_such_file_or_directory);
    CHECK(append(*log, {ballot("100000", "ballot-1-2")}).front().at.number == 3);
    CHECK(log->found({"482913", "{}"}, sample_workshop("482913"), morning).value().number == 1);
}

TEST_CASE("blobs are stored, listed, replaced and erased, each in its own workshop") {
    log_under_test log;
    for (const char* code : {"482913", "100000"}) log->found({code, "key"}, sample_workshop(code), morning).value();
    CHECK(log->list_blobs("482913").value().empty());
    CHECK_FALSE(log->get_blob("482913", "b").value().bytes);
    CHECK(log->erase_blob("482913", "b").has_value());

    std::string binary(700'000, '\0');
    for (std::size_t i = 0; i < binary.size(); ++i) binary[i] = static_cast<char>(i * 7);
    log->put_blob("482913", "b", "first").value();
    log->put_blob("482913", "b", binary).value();
    log->put_blob("482913", "a", "").value();
    log->put_blob("100000", "b", "other").value();
    CHECK((log->get_blob("482913", "b").value().bytes == binary));
    CHECK(log->get_blob("482913", "a").value().bytes == "");
    CHECK(log->get_blob("482913", "a").value().secrets == "key");
    const auto all = log->list_blobs("482913").value();
    REQUIRE(all.size() == 2);
    CHECK((all[0].name == "a" && all[0].size == 0 && all[1].name == "b" && all[1].size == binary.size()));

    log->erase_blob("482913", "b").value();
    CHECK_FALSE(log->get_blob("482913", "b").value().bytes);
    CHECK(log->get_blob("100000", "b").value().bytes == "other");
    CHECK(log->put_blob("999999", "b", "bytes").error() == errc::no_such_file_or_directory);
    CHECK(log->erase_blob("999999", "b").error() == errc::no_such_file_or_directory);
    CHECK(log->get_blob("999999", "b").error() == errc::no_such_file_or_directory);
    CHECK(append(*log, {ballot("482913", "ballot-1")}).at(0).at.number == 2);

    REQUIRE_FALSE(log->take_out("482913"));
    log->found({"482913", "key"}, sample_workshop("482913"), morning).value();
    CHECK(log->list_blobs("482913").value().empty());
    CHECK(log->list_blobs("100000").value().size() == 1);
}

TEST_CASE("a blob and the secrets change together, and no change is lost") {
    log_under_test log;
    log->found({"482913", ""}, sample_workshop("482913"), morning).value();
    const auto second_node = log->shared() != nullptr ? node_in(log.folder) : nullptr;
    const auto add = [](event_log* at, char mine) {
        const auto append_to_both = [mine](blob_state& state) {
            state = {state.secrets + mine, state.bytes.value_or("") + mine};
        };
        for (int i = 0; i < 20; ++i) at->change_blob("482913", "list", append_to_both).value();
    };
    std::thread one(add, &*log, 'a'), two(add, second_node ? second_node.get() : &*log, 'b');
    bool always_fit = true;
    for (int i = 0; i < 200; ++i) {
        const blob_state seen = log->get_blob("482913", "list").value();
        always_fit = always_fit && seen.secrets == seen.bytes.value_or("");
    }
    one.join();
    two.join();
    CHECK(always_fit);
    log->change_blob("482913", "list", [](blob_state&) {}).value();
    const blob_state last = log->get_blob("482913", "list").value();
    CHECK(last.secrets.size() == 40);
    CHECK(last.bytes == last.secrets);
    CHECK(log->workshops().value().at(0).secrets == last.secrets);
}

TEST_CASE("nodes that write the same ballots at once keep each once, and have one stream without a gap", "[.shared]") {
    const scratch_folder own;
    const std::array nodes{node_in(own), node_in(own), node_in(own)};
    std::array<std::vector<hash>, 3> streams;
    for (std::size_t i = 0; i < nodes.size(); ++i)
        nodes[i]->shared()->listen({[&stream = streams[i]](news&& heard) {
            for (const placed& one : heard.entries) stream.push_back(one.at.leaf);
        }});
    nodes[0]->found({"482913", "{}", "the agenda"}, sample_workshop("482913"), morning).value();
    CHECK(nodes[1]->found({"100000", "{}", "the agenda"}, sample_workshop("100000"), morning).error() ==
        errc::file_exists);
    const auto write = [&](std::size_t node) {
        for (int i = 0; i < 100; ++i) {
            const std::string id = "ballot-" + std::to_string(i);
            for (const placed& one :
                append(*nodes[node], {ballot("482913", id), ballot("482913", id, "own-" + std::to_string(node))}))
                if (!one.repeated) streams[node].push_back(one.at.leaf);
        }
    };
    std::thread one(write, 0), two(write, 1);
    one.join();
    two.join();
    CHECK(entries(*nodes[2], "482913").empty());  // it has confirmed none of it
    for (const auto& node : nodes) REQUIRE_FALSE(node->shared()->look(false));
    std::vector<hash> leaves;
    for (const stored_entry& kept : entries(*nodes[2], "482913")) leaves.push_back(kept.leaf);
    CHECK(leaves.size() == 301);
    for (const auto& stream : streams) CHECK(stream == leaves);
    CHECK(nodes[0]->take_out("482913") == errc::device_or_resource_busy);
}
