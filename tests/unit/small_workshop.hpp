// A slide and two votes, and a workshop that folds them.
#pragma once

#include "tests/catch.hpp"

#include <sawt/workshop.hpp>

#include <functional>

namespace sawt::small {

inline constexpr const char* plan =
    R"({"groups":[{"id":"designers","name":"المصممون"},{"id":"tanneries","name":"المدابغ"}],"items":[
  {"id":"hello","kind":"slide","title":"أهلا"},
  {"id":"priorities","kind":"vote","method":"dots","options":[{"id":"a","text":"أ"},{"id":"b","text":"ب"}],"params":{"cap":3,"dots":5},"title":"أولويات"},
  {"id":"live","kind":"vote","method":"plurality","options":[{"id":"y","text":"نعم"},{"id":"n","text":"لا"}],"results":"live","title":"حيّ"}],
  "languages":["ar","en"],"sawt":1,"settings":{"group_limit":1},"title":"ورشة"})";

// A workshop and the log it is the fold of, so that a test can play the log again.
struct running {
    workshop state;
    std::vector<entry> log;

    explicit running(const char* from = plan) { does(workshop_made{"482913", from}); }

    applied does(event what) {
        const entry next{state.last() + 1, 1795507200, std::move(what)};
        log.push_back(next);
        return state.apply(next, leaf_hash(to_line(next)));
    }
    applied acts(deed what, const std::string& item = "", const std::function<void(act&)>& with = {}) {
        act done;
        done.what = what;
        done.item = item;
        if (with) with(done);
        return does(done);
    }
    applied votes(const std::string& voter, const std::string& ballot, const std::string& id = "",
        round_number round = 1, const std::string& item = "priorities", const std::string& group = "tanneries") {
        return does(ballot_cast{
            id.empty() ? "id-" + std::to_string(log.size()) : id, item, round, voter, group, "phone", ballot});
    }
    const vote_round& now(const std::string& item = "priorities") const { return state.find(item)->now(); }
    rational score(std::size_t option, const std::string& item = "priorities") const {
        return *state.count(*state.find(item), now(item)).total.scores.at(option);
    }
};

inline reason refused_for(const applied& did) {
    REQUIRE(did.refused);
    return did.refused->why;
}

}  // namespace sawt::small
