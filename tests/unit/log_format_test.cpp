// Logs written by a newer version are never called sound or altered, and old logs declare no version.
#include "tests/catch.hpp"
#include "tests/unit/sample_log.hpp"

#include <sawt/audit.hpp>
#include <sawt/canonical.hpp>
#include <sawt/log_format.hpp>

#include <nlohmann/json.hpp>

namespace {

using namespace sawt;
using namespace sawt::tests;

lines_of_log with_entry(const std::string& members) {
    lines_of_log entries = sample_log().entries;
    auto line = nlohmann::json::parse(members);
    line.update({{"at", "2026-11-24T08:00:00Z"}, {"entry", entries.size() + 1}});
    entries.push_back(canonical(line).value());
    return entries;
}

audit_report audited_with_key(const lines_of_log& file) { return audited(file, {key_of_log().key(), std::nullopt}); }

}  // namespace

TEST_CASE("a signed log with content that this version does not know needs a newer version") {
    const std::string members =
        GENERATE(as<std::string>{}, R"({"type":"format","version":12})", R"({"type":"format","version":4294967298})",
            R"({"type":"question","text":"Why?"})", R"({"type":"thaw","by":"facilitator","slowly":true})",
            R"({"type":"add","by":"facilitator","what":{"id":"s","kind":"slide","title":"S","video":"a1"}})",
            R"({"type":"agenda","by":"facilitator","what":{"settings":{"cards":true}}})");
    INFO(members);
    const lines_of_log entries = with_entry(members);
    for (const lines_of_log& file : {downloaded(entries), entries}) {
        const audit_report report = audited_with_key(file);
        CHECK(report.is == audit_report::verdict::unproven);
        CHECK_FALSE(report.fault);
        REQUIRE(report.newer);
        CHECK(report.newer->entry == entries.size());
    }
}

TEST_CASE("a newer version can be declared in the first entry") {
    lines_of_log entries = sample_log().entries;
    auto first = nlohmann::json::parse(entries.front());
    first["format"] = log_format_max + 1;
    entries.front() = canonical(first).value();
    const audit_report report = audited_with_key(downloaded(entries));
    CHECK(report.is == audit_report::verdict::unproven);
    REQUIRE(report.newer);
    CHECK(report.newer->entry == 1);
}

TEST_CASE("declaring a newer version does not hide a change to a signed log") {
    const lines_of_log entries = with_entry(R"({"type":"format","version":12})");

    lines_of_log changed = downloaded(entries);
    changed[6].replace(changed[6].find("\"at\":\"2"), 7, "\"at\":\"3");
    CHECK(fault_in(audited_with_key(changed)).entry == 7);

    lines_of_log replaced = downloaded(with_entry(R"({"type":"thaw","by":"facilitator"})"));
    replaced[entries.size() - 1] = entries.back();
    const audit_report report = audited_with_key(replaced);
    CHECK(fault_in(report).entry == entries.size());
    CHECK_FALSE(report.newer);
}

TEST_CASE("a log that declares this version is sound") {
    const audit_report report = audited_with_key(downloaded(with_entry(R"({"type":"format","version":2})")));
    CHECK(is_sound(report));
    CHECK_FALSE(report.newer);
}
