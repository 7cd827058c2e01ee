// Every majority and quorum that the editor offers, for every total up to 60, against integer arithmetic.
// web/test/unit/recount_majorities.test.js does the same for the independent recount, and checks these lists.
#include "tests/catch.hpp"

#include <sawt/verdict.hpp>

#include <nlohmann/json.hpp>

namespace sawt::tests {

namespace {

struct assembly_room {
    std::uint64_t in_favour = 0, against = 0, blank = 0, silent = 0, absent = 0;
};

// A share of one-digit numbers, such as "2/3" or ">=2/3".
struct offered_share {
    std::string text;

    std::string fraction() const { return text.substr(text.size() - 3); }
    bool is_inclusive() const { return text.starts_with(">="); }
    std::uint64_t least_of(std::uint64_t total, bool may_equal) const {
        const std::uint64_t p = std::stoul(fraction()), q = std::stoul(fraction().substr(2));
        std::uint64_t votes = 0;
        while (may_equal ? votes * q < total * p : votes * q <= total * p) ++votes;
        return votes;
    }
};

item motion_under(const nlohmann::json& rules) {
    auto file = nlohmann::json::parse(R"({"id":"m","kind":"vote","title":"?","method":"plurality","in_favour":"a",
        "options":[{"id":"a","text":"For"},{"id":"b","text":"Against"}],"params":{"eligible":"cards"}})");
    file["params"].update(rules);
    return std::get<item>(read_item(file, {}));
}

vote_round assembly_round(const item& motion, const assembly_room& room) {
    vote_round held;
    held.box = std::make_unique<ballot_box>(motion.rule, motion.weighting, motion.entitled);
    held.box->add(motion.rule->read({{"choice", "a"}}), "", room.in_favour);
    held.box->add(motion.rule->read({{"choice", "b"}}), "", room.against);
    held.box->add(motion.rule->read(nlohmann::json::object()), "", room.blank);
    held.box->set_non_voters(room.silent);
    held.box->set_eligible(room.in_favour + room.against + room.blank + room.silent + room.absent);
    return held;
}

// The other two bases differ from `total` wherever they can, so that using the wrong one shows.
assembly_room room_with_base(std::string_view base, std::uint64_t total, std::uint64_t in_favour) {
    const std::uint64_t rest = total - in_favour, part = rest / 4;
    if (base == "cast") return {in_favour, rest, 1, 2, 3};
    if (base == "present") return {in_favour, rest - 2 * part, part, part, 3};
    return {in_favour, rest - 3 * part, part, part, part};
}

void check_majorities_of(const char* base) {
    std::vector<std::pair<offered_share, item>> motions;
    for (const char* text : {"1/2", ">=1/2", ">=3/5", "2/3", ">=2/3", "3/4", ">=3/4"}) {
        const offered_share share{text};
        const char* rule = share.is_inclusive() ? "at_least" : "more_than";
        motions.emplace_back(
            share, motion_under({{"majority", share.fraction()}, {"majority_rule", rule}, {"majority_of", base}}));
    }
    std::string wrong;
    for (std::uint64_t total = 1; total <= 60; ++total)
        for (std::uint64_t in_favour = 0; in_favour <= total; ++in_favour) {
            const vote_round held = assembly_round(motions.front().second, room_with_base(base, total, in_favour));
            const round_result counted{held.box->cast(), held.box->count(), {}, {}, {}};
            for (const auto& [share, motion] : motions) {
                const std::uint64_t needed = share.least_of(total, share.is_inclusive());
                const verdict found = verdict_on(motion, held, counted);
                if (found.adopts("a") != (in_favour >= needed) || found.needed.value_or(0) != needed ||
                    found.of.value_or(0) != total)
                    wrong =
                        share.text + " of " + base + ": " + std::to_string(in_favour) + " of " + std::to_string(total);
            }
        }
    INFO(wrong);
    CHECK(wrong.empty());
}

}  // namespace

TEST_CASE("every offered majority gives the verdict of integer arithmetic") {
    for (const char* base : {"cast", "present", "members"}) check_majorities_of(base);
}

TEST_CASE("every offered quorum gives the verdict of integer arithmetic") {
    std::string wrong;
    for (const char* text : {"1/4", "1/3", "1/2", ">1/2", "2/3", ">2/3", "3/4"}) {
        const offered_share quorum{text};
        const bool may_equal = !quorum.text.starts_with('>');
        const item motion =
            motion_under({{"quorum", quorum.fraction()}, {"quorum_rule", may_equal ? "at_least" : "more_than"}});
        for (std::uint64_t ballots = 1; ballots <= 60; ++ballots) {
            const vote_round held = assembly_round(motion, {ballots - ballots / 3, 0, ballots / 3, 0, 0});
            const round_result counted{held.box->cast(), held.box->count(), {}, {}, {}};
            for (std::uint64_t members = ballots; members <= 60; ++members) {
                held.box->set_eligible(members);
                const bool is_met = ballots >= quorum.least_of(members, may_equal);
                if (verdict_on(motion, held, counted).is !=
                    (is_met ? verdict::kind::adopted : verdict::kind::no_quorum))
                    wrong = std::string(text) + ": " + std::to_string(ballots) + " of " + std::to_string(members);
            }
        }
    }
    INFO(wrong);
    CHECK(wrong.empty());
}

}  // namespace sawt::tests
