#include "server/core/sealing.hpp"
#include "tests/catch.hpp"
#include "tests/core/running.hpp"

#include <set>

using namespace sawt;
using namespace sawt::core;

namespace {

constexpr const char* plan =
    R"({"items":[{"id":"ideas","kind":"vote","method":"words","params":{"max_words":2},"secrecy":"secret","title":"T"}],
  "languages":["en"],"sawt":1,"settings":{"group_limit":1},"title":"W"})";

const sealing_key key{1, 2, 3};

struct secret_vote : tests::running {
    unsigned char nonces = 0;

    secret_vote() : running(plan) {
        act open;
        open.what = deed::open;
        open.item = "ideas";
        open.sealed = true;
        does(open);
    }
    ballot_sealed sealed(const std::string& voter, const std::string& id, const std::string& ballot) {
        const ballot_cast cast{id, "ideas", 1, voter, "", "phone", ballot};
        return seal(state.find("ideas")->plan, cast, "once-" + id, key, sealing_nonce{++nonces});
    }
    std::vector<ballot_opened> closed() {
        acts(deed::close, "ideas");
        return unseal(*copy_sealed(*state.find("ideas"), state.find("ideas")->now(), {{{"ideas", 1}, key}}));
    }
};

}  // namespace

TEST_CASE("what is sealed is opened as it was, by code and of nobody, and its length says nothing") {
    secret_vote vote;
    const std::vector<std::pair<std::string, std::string>> said{{"id-00000001", "{}"},
        {"id-00000002", R"({"words":["مختبر"]})"},
        {"id-00000003", R"({"words":["a\u0000b","a longer one, much longer"]})"}};
    std::set<std::size_t> lengths;
    std::set<std::string> texts;
    for (const auto& [id, ballot] : said) {
        const ballot_sealed one = vote.sealed("voter-of-" + id, id, ballot);
        lengths.insert(one.sealed.size());
        texts.insert(one.sealed);
        CHECK(vote.does(one).counted_item == "ideas");
    }
    CHECK(lengths.size() == 1);
    CHECK(texts.size() == said.size());
    const auto opened = vote.closed();
    REQUIRE(opened.size() == said.size());
    for (const auto& [id, ballot] : said)
        CHECK(std::count_if(opened.begin(), opened.end(),
                  [&](const ballot_opened& one) { return one.code == code_of(id) && one.ballot == ballot; }) == 1);
    for (std::size_t i = 0; i < opened.size(); ++i) {
        CHECK(opened[i].place == i + 1);
        CHECK(vote.does(opened[i]).opened == (i + 1 == opened.size()));
    }
    CHECK(vote.state.find("ideas")->now().box->cast().ballots == said.size());
}

TEST_CASE("a sealed ballot that was put in another voter's place is none, and is told as invalid") {
    secret_vote vote;
    ballot_sealed one = vote.sealed("v1", "id-00000001", R"({"words":["x"]})");
    vote.does(one);
    one.voter = "v2";
    vote.does(one);
    const auto opened = vote.closed();
    REQUIRE(opened.size() == 2);
    for (const ballot_opened& each : opened) vote.does(each);
    CHECK(vote.state.find("ideas")->now().box->cast().counted() == 1);
    CHECK(vote.state.find("ideas")->now().box->cast().invalid == 1);
}
