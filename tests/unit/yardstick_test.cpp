// A forger signs as well as anybody, so no file is sound by its own word: what came from elsewhere says how far it is.
#include "tests/unit/sample_log.hpp"

#include <nlohmann/json.hpp>

using namespace sawt;
using namespace sawt::tests;

namespace {

using codes = std::vector<std::string>;

audit_trust knows_codes(codes all) {
    audit_trust knows;
    knows.codes = std::move(all);
    return knows;
}

// What was on the wall when the first `size` entries were there.
std::string code_after(const lines_of_log& entries, std::size_t size) {
    merkle_frontier tree;
    for (std::size_t i = 0; i < size; ++i) tree.add(leaf_hash(entries[i]));
    return short_code(tree.root());
}

constexpr std::size_t closed_at = 14;

// The sample up to where the wall showed the result; nothing after the vote bears on it.
lines_of_log until_revealed() {
    lines_of_log entries = sample_log().entries;
    entries.resize(closed_at + 2);
    return entries;
}

}  // namespace

TEST_CASE("a check code is read as people type it from a photograph") {
    CHECK(read_check_codes("7K2M-94QD") == codes{"7K2M-94QD"});
    CHECK(read_check_codes(" 7k2m 94qd\n") == codes{"7K2M-94QD"});
    CHECK(read_check_codes("7K2M\u201394QD, W1H2-400T") == codes{"7K2M-94QD", "W1H2-400T"});
    CHECK(read_check_codes("wih2-4oot") == codes{"W1H2-400T"});
    CHECK(read_check_codes("\u2066W\u0661H\u0662-\u0664\u06F0\u0660T\u2069") == codes{"W1H2-400T"});
    for (const char* none : {"", "----", "7K2M", "7K2M-94Q", "7K2M-94QDX", "7K2M-94QU", "____-____"})
        CHECK_FALSE(read_check_codes(none));
}

TEST_CASE("a log is sound as far as a code from the wall reaches") {
    const lines_of_log entries = until_revealed();
    const std::string wall = code_after(entries, closed_at);
    for (const lines_of_log& file : {downloaded(entries), entries}) {  // nobody need have signed it
        const audit_report report = audited(file, knows_codes({wall}));
        CHECK(is_sound(report));
        CHECK(report.proven == closed_at);
        CHECK(report.yardsticks == std::vector<std::string_view>{"code"});
        REQUIRE(report.codes.size() == 1);
        CHECK(report.codes.front().entry == closed_at);
    }
    // A forger turns a vote and signs all of it anew.
    lines_of_log forged = entries;
    forged[7].replace(forged[7].find("\"A\":3"), 5, "\"A\":2");
    const auto by_stranger = downloaded(forged, key_of_log("482913", 10));
    CHECK(fits_itself(audited(by_stranger)));
    CHECK(fault_in(audited(by_stranger, knows_codes({wall}))).what == flaw::code);
}

TEST_CASE("what comes after a yardstick is not covered by it") {
    sample_log log;
    const std::string wall = code_after(log.entries, closed_at);
    log.press(deed::open, "open-one", "one");
    const audit_report report = audited(downloaded(log.entries), knows_codes({wall}));
    CHECK(report.is == audit_report::verdict::unproven);
    CHECK_FALSE(report.fault);
    CHECK(report.proven == closed_at);
    CHECK(is_sound(audited(downloaded(log.entries), knows_codes({wall, code_after(log.entries, 19)}))));
}

TEST_CASE("a receipt speaks of its own entry alone") {
    const lines_of_log entries = until_revealed();
    const audit_report report = audited(downloaded(entries), knows_codes({short_code(leaf_hash(entries[7]))}));
    CHECK(fits_itself(report));
    REQUIRE(report.codes.size() == 1);
    CHECK(report.codes.front().is_receipt);
    CHECK(report.codes.front().entry == 8);
}

// The archive of a forger has a key and a checkpoint too, and they fit.
TEST_CASE("a key and a checkpoint that came along with the log prove nothing, and still must fit") {
    const lines_of_log entries = until_revealed();
    audit_trust archive;
    archive.key = key_of_log().key();
    archive.checkpoint = checkpoint_of(entries);
    archive.key_came_along = archive.checkpoint_came_along = true;
    const audit_report report = audited(downloaded(entries), archive);
    CHECK(fits_itself(report));
    CHECK(report.key_from_file);
    CHECK(report.kept_matches);
    archive.checkpoint_came_along = false;
    CHECK(is_sound(audited(downloaded(entries), archive)));
    archive.key = key_of_log("482913", 10).key();
    CHECK(fault_in(audited(downloaded(entries), archive)).what == flaw::checkpoint);
}

// An editor that only opened and saved the file once made an honest log "altered, entry 1".
TEST_CASE("a log that an editor saved is told apart from one that was altered") {
    const lines_of_log file = downloaded(until_revealed());
    const audit_trust knows{key_of_log().key(), std::nullopt};
    for (const bool mark : {false, true})
        for (const bool windows : {false, true}) {
            lines_of_log saved = file;
            if (mark) saved.front().insert(0, "\xEF\xBB\xBF");
            for (std::string& line : saved)
                if (windows) line.push_back('\r');
            const audit_report report = audited(saved, knows);
            CHECK_FALSE(report.fault);
            CHECK(report.is_resaved == (mark || windows));
            CHECK(is_sound(report));
            saved[7].replace(saved[7].find("\"A\":3"), 5, "\"A\":2");
            CHECK(fault_in(audited(saved, knows)).entry == 8);
        }
    lines_of_log one = file;
    one[4].push_back('\r');
    CHECK(fault_in(audited(one, knows)).entry == 5);
}

TEST_CASE("a file that was torn off says so") {
    lines_of_log file = until_revealed();
    file.back().resize(file.back().size() / 2);
    CHECK(fault_in(audited(file)).text.find("breaks off") != std::string::npos);
}
