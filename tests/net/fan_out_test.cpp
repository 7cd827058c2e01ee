#include "tests/catch.hpp"
#include "tests/net/raw_client.hpp"
#include "tests/net/running_server.hpp"
#include "tests/net/tls_client.hpp"

#include <openssl/ssl.h>

using namespace sawt;
using namespace sawt::test;

namespace {

struct listener {
    explicit listener(std::uint16_t port, int receive_buffer = 0, std::string_view way = "/ws/all")
        : client(port, receive_buffer), ws(client, way) {
        REQUIRE(ws.open());
    }
    void follow(const std::string& topic) {
        ws.send("follow " + topic);
        REQUIRE(ws.next()->payload == "following");
    }
    raw_client client;
    ws_client ws;
};

}  // namespace

TEST_CASE("everybody is told the same, in order, with or without io_uring") {
    net::http_limits limits;
    limits.io_uring = GENERATE(true, false);
    running_server running(limits);
    std::vector<std::unique_ptr<listener>> all;
    for (int i = 0; i < 600; ++i) all.push_back(std::make_unique<listener>(running.port()));  // more than two slices
    REQUIRE(running.site().wait_until([](const auto& h) { return h.opened == 600; }));
    for (int i = 0; i < 5; ++i) all.front()->ws.send(":news " + std::to_string(i));
    for (const auto& one : all)
        for (int i = 0; i < 5; ++i) REQUIRE(one->ws.next()->payload == "news " + std::to_string(i));
}

TEST_CASE("who does not read skips to the newest, and misses nothing that must be read") {
    net::http_limits limits;
    limits.io_uring = GENERATE(true, false);
    running_server running(limits);
    listener talking(running.port());
    listener slow(running.port(), 4096);
    REQUIRE(running.site().wait_until([](const auto& h) { return h.opened == 2; }));
    const std::string filling(8000, '.');
    const int many = 400;
    for (int i = 0; i < many; ++i) {
        talking.ws.send("tally:" + std::to_string(i) + filling);
        if (i % 100 == 50) talking.ws.send(":change " + std::to_string(i));
        // Reads all, so that each tally is told before the next is said.
        while (talking.ws.next()->payload != std::to_string(i) + filling) {
        }
    }
    talking.ws.send(":end");
    int tallies = 0;
    std::string last;
    std::vector<std::string> changes;
    for (;;) {
        const auto next = slow.ws.next_but_pings();
        REQUIRE(next);
        if (next->payload == "end") break;
        if (next->payload.starts_with("change"))
            changes.push_back(next->payload);
        else
            last = next->payload.substr(0, next->payload.find('.')), ++tallies;
    }
    CHECK(last == std::to_string(many - 1));
    CHECK(changes == std::vector<std::string>{"change 50", "change 150", "change 250", "change 350"});
    CHECK(tallies < many / 2);
}

// Each answer once brought a whole tally with it, so that a phone which voted over a weak link had a queue of old ones
// to read.
TEST_CASE("who reads nothing and talks gets its answers and the newest tally, not all between") {
    running_server running;
    listener talking(running.port());
    listener slow(running.port(), 4096);
    REQUIRE(running.site().wait_until([](const auto& h) { return h.opened == 2; }));
    const std::string filling(8000, '.');
    for (int i = 0; i < 200; ++i) {
        talking.ws.send("tally:" + std::to_string(i) + filling);
        while (talking.ws.next()->payload != std::to_string(i) + filling) {
        }
        slow.client.send(masked(text, "answer me"));
    }
    talking.ws.send(":end");
    int tallies = 0, answers = 0;
    for (bool ended = false; !ended || answers < 200;) {
        const auto next = slow.ws.next();
        REQUIRE(next);
        if (next->payload == "answer")
            ++answers;
        else if (next->payload == "end")
            ended = true;
        else
            ++tallies;
    }
    CHECK(tallies < 100);
}

TEST_CASE("tallies keep their pace, and what must be read does not wait for it") {
    running_server running;
    listener talking(running.port()), other(running.port());
    REQUIRE(running.site().wait_until([](const auto& h) { return h.opened == 2; }));
    talking.ws.send("one round an hour");
    talking.ws.send("tally:first");
    CHECK(other.ws.next()->payload == "first");
    CHECK(talking.ws.next()->payload == "first");
    for (int i = 0; i < 50; ++i) talking.ws.send("tally:" + std::to_string(i));
    // Its own answers bring nobody a tally before its time.
    talking.ws.send("answer me");
    CHECK(talking.ws.next()->payload == "answer");
    talking.ws.send(":change");
    for (listener* one : {&talking, &other}) {
        CHECK(one->ws.next()->payload == "49");
        CHECK(one->ws.next()->payload == "change");
    }
}

TEST_CASE("the last tally comes in its turn when nothing follows it") {
    running_server running;
    std::vector<std::unique_ptr<listener>> all;
    for (int i = 0; i < 300; ++i) all.push_back(std::make_unique<listener>(running.port()));
    REQUIRE(running.site().wait_until([](const auto& h) { return h.opened == 300; }));
    all.front()->ws.send("many rounds a second");
    for (int i = 0; i <= 500; ++i) all.front()->ws.send("tally:" + std::to_string(i));
    for (const auto& one : all) {
        int last = -1;
        while (last < 500) {
            const auto next = one->ws.next();
            REQUIRE(next);
            const int tally = std::stoi(next->payload);
            REQUIRE(tally > last);
            last = tally;
        }
    }
}

// A newcomer took a step of the walk that was under way, so the walk ended before it had reached everybody: of ten
// thousand phones that came while the room was told something, hundreds that read well were sent away as too slow.
TEST_CASE("who comes during a round takes nothing from the others") {
    running_server running;
    std::vector<std::unique_ptr<listener>> all;
    for (int i = 0; i < 400; ++i) all.push_back(std::make_unique<listener>(running.port()));
    REQUIRE(running.site().wait_until([](const auto& h) { return h.opened == 400; }));
    for (int round = 0; round < 20; ++round) {
        auto late = std::make_unique<listener>(running.port(), 0, "/ws/late");
        late->ws.send(":" + std::to_string(round));
        for (const auto& one : all) {
            const auto heard = one->ws.next();
            REQUIRE(heard);
            REQUIRE(heard->payload == std::to_string(round));
        }
        all.push_back(std::move(late));
    }
}

TEST_CASE("who leaves during a round takes nothing from the others") {
    running_server running;
    std::vector<std::unique_ptr<listener>> all;
    for (int i = 0; i < 400; ++i) all.push_back(std::make_unique<listener>(running.port()));
    REQUIRE(running.site().wait_until([](const auto& h) { return h.opened == 400; }));
    for (int round = 0; round < 20; ++round) {
        all.front()->ws.send(":" + std::to_string(round));
        for (std::size_t i = 0; i < 10; ++i) {
            const std::size_t gone = 1 + (static_cast<std::size_t>(round) * 7 + i * 13) % (all.size() - 1);
            all[gone]->client.reset();
            all.erase(all.begin() + static_cast<std::ptrdiff_t>(gone));
        }
        for (const auto& one : all) REQUIRE(one->ws.next()->payload == std::to_string(round));
    }
}

TEST_CASE("who missed what must be read is told to start anew") {
    running_server running;
    listener talking(running.port());
    listener slow(running.port(), 4096);
    REQUIRE(running.site().wait_until([](const auto& h) { return h.opened == 2; }));
    for (int i = 0; i < 700; ++i) {
        talking.ws.send(":" + std::string(8000, 'c'));
        REQUIRE(talking.ws.next()->payload.size() == 8000);
    }
    for (;;) {
        const auto next = slow.ws.next_but_pings();
        REQUIRE(next);
        if (next->opcode == text) continue;
        CHECK(next->close_code() == 4413);
        break;
    }
    CHECK(running.site().seen().behind == 1);
}

TEST_CASE("over TLS everybody is told as well") {
    const tls_folder folder;
    const net::tls_files files{folder.file("cert.pem"), folder.file("key.pem")};
    running_server running({}, 1, &files);
    tls_client first(running.port(), TLS1_3_VERSION), second(running.port(), TLS1_3_VERSION);
    ws_client one(first, "/ws/all", ""), other(second, "/ws/all", "");
    REQUIRE(one.open());
    REQUIRE(other.open());
    for (const std::string words : {"a", "b", "c"}) {
        one.send("tally:" + words);
        CHECK(one.next()->payload == words);
        CHECK(other.next()->payload == words);
    }
}

// Of the last one a part goes out or nothing at all, as its size has it.
TEST_CASE("the tally that finds a phone's line full comes later, and who has left is not behind") {
    const std::size_t bytes = GENERATE(508, 1020, 2044, 3000);
    const bool leaves = GENERATE(false, true);
    running_server running;
    listener talking(running.port()), slow(running.port(), 4096);
    REQUIRE(running.site().wait_until([](const auto& h) { return h.opened == 2; }));
    const auto answer_to = [&](const std::string& words) {
        talking.ws.send(words);
        return talking.ws.next_but_pings().value().payload;
    };
    std::string last;
    for (int i = 0; answer_to("who is behind") == "0"; ++i) {
        REQUIRE(i < 50'000);
        last = std::to_string(i);
        last.resize(bytes, '.');
        answer_to("tally:" + last);
    }
    if (leaves) {
        slow.client.reset();
        REQUIRE(running.site().wait_until([](const auto& h) { return h.closed == 1; }));
        CHECK(answer_to("who is behind") == "0");
    } else {
        while (slow.ws.next().value().payload != last) {
        }
    }
}

TEST_CASE("under load a round is spread out, but only as far as everybody has been warned") {
    running_server running;
    std::vector<std::unique_ptr<listener>> all(200);
    for (auto& one : all) one = std::make_unique<listener>(running.port());
    REQUIRE(running.site().wait_until([](const auto& h) { return h.opened == 200; }));
    ws_client& talking = all.front()->ws;
    const auto interval_ms = [&] {
        talking.send("interval");
        return talking.next()->payload;
    };
    const auto all_read = [&](const std::string& text) {
        for (const auto& one : all) REQUIRE(one->ws.next()->payload == text);
    };

    talking.send("overload");
    talking.send("limit 150");
    CHECK(interval_ms() == "0");
    talking.send("pace:warning");
    all_read("warning");
    CHECK(interval_ms() == "150");

    talking.send("limit 100");
    CHECK(interval_ms() == "100");
    talking.send("limit 5000");
    talking.send("pace:second warning");
    all_read("second warning");
    CHECK(interval_ms() == "200");  // all that the load asks for

    // A change overtakes the pause between two slices, and everybody gets each message once.
    talking.send("tally:spread");
    talking.send(":change");
    all_read("spread");
    all_read("change");
    talking.send("tally:last");
    all_read("last");
}

TEST_CASE("followers get the newest notice of their own topic after the common ones, and others get none") {
    net::http_limits limits;
    limits.io_uring = GENERATE(true, false);
    running_server running(limits);
    std::vector<std::unique_ptr<listener>> all(600);  // more than two slices
    for (auto& one : all) one = std::make_unique<listener>(running.port());
    const std::size_t topics = GENERATE(2, 40);  // also more than one slice has different messages for
    const auto topic_of = [&](std::size_t at) { return "topic " + std::to_string(at / 2 % topics); };
    for (std::size_t at = 1; at < all.size(); at += 2) all[at]->follow(topic_of(at));

    ws_client& talking = all.front()->ws;
    talking.send("one round an hour");
    for (const std::string version : {"first", "second", "third"})
        for (std::size_t at = 0; at < 2 * topics; at += 2) talking.send(topic_of(at) + ">" + version + topic_of(at));
    talking.send(":change");
    for (std::size_t at = 0; at < all.size(); ++at) {
        const bool follows = at % 2 == 1;
        std::string heard = all[at]->ws.next()->payload;
        while (follows && heard != "change") {
            REQUIRE(heard.ends_with(topic_of(at)));
            if (heard.starts_with("third")) break;
            heard = all[at]->ws.next()->payload;
        }
        const std::string last = "third" + topic_of(at);
        if (follows) REQUIRE(all[at]->ws.next()->payload == (heard == last ? "change" : last));
        if (!follows) REQUIRE(heard == "change");
    }
    talking.send(":end");
    for (const auto& one : all) REQUIRE(one->ws.next()->payload == "end");
}

TEST_CASE("a new follower gets the current notice and the next one at once, and later ones in the rounds") {
    running_server running;
    listener talking(running.port()), phone(running.port());
    REQUIRE(running.site().wait_until([](const auto& h) { return h.opened == 2; }));
    const auto say = [&](const std::string& words) {
        talking.ws.send(words);
        talking.ws.send("answer me");
        REQUIRE(talking.ws.next()->payload == "answer");
    };
    say("one round an hour");
    say("vote>current");
    phone.ws.send("follow vote");
    CHECK(phone.ws.next()->payload == "current");
    CHECK(phone.ws.next()->payload == "following");
    say("vote>with its own ballot");
    CHECK(phone.ws.next()->payload == "with its own ballot");
    say("vote>skipped");
    say("vote>newest");
    talking.ws.send(":change");
    CHECK(phone.ws.next()->payload == "change");
    CHECK(phone.ws.next()->payload == "newest");
}

TEST_CASE("a common notice removes the topic's notice of its subject, also while nobody listens") {
    running_server running;
    const bool is_empty = GENERATE(false, true);
    if (is_empty) {  // this one is in the ring only after it has told a common notice
        listener late(running.port(), 0, "/ws/late");
        for (const char* words : {"vote>result", "vote:hidden", "answer me"}) late.ws.send(words);
        REQUIRE(late.ws.next()->payload == "answer");
    }
    listener phone(running.port());
    if (!is_empty) {
        for (const char* words : {"vote>result", "vote:hidden"}) phone.ws.send(words);
        REQUIRE(phone.ws.next()->payload == "hidden");
    }
    phone.follow("vote");
    phone.ws.send(":end");
    CHECK(phone.ws.next()->payload == "end");
}

TEST_CASE("a follower who does not read skips to the newest notice of its topic") {
    running_server running;
    listener talking(running.port()), slow(running.port(), 4096);
    talking.follow("vote");
    slow.follow("vote");
    const std::string filling(8000, '.');
    const int many = 400;
    for (int i = 0; i < many; ++i) {
        talking.ws.send("vote>" + std::to_string(i) + filling);
        REQUIRE(talking.ws.next_but_pings()->payload == std::to_string(i) + filling);
    }
    int tallies = 0;
    while (std::stoi(slow.ws.next_but_pings().value().payload) != many - 1) ++tallies;
    CHECK(tallies < many / 2);
}
