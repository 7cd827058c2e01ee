// The accent colour, the names of card holders, and images in exports and in the desktop app's backups.
#include "server/desktop/backups.hpp"
#include "server/downloads/downloads.hpp"
#include "server/downloads/roster_store.hpp"
#include "server/export/accent.hpp"
#include "server/export/content/strategy.hpp"
#include "server/log/stored_images.hpp"
#include "tests/catch.hpp"
#include "tests/log/scratch.hpp"
#include "server/export/html/strategy_html.hpp"

#include <cmath>
#include <fstream>

using namespace sawt;

namespace {

double contrast_between(const std::string& light, const std::string& dark) {
    const auto luminance = [](const std::string& hex) {
        const auto channel = [&](std::size_t at) {
            const double value = std::stoi(hex.substr(at, 2), nullptr, 16) / 255.0;
            return value <= 0.04045 ? value / 12.92 : std::pow((value + 0.055) / 1.055, 2.4);
        };
        return 0.2126 * channel(0) + 0.7152 * channel(2) + 0.0722 * channel(4);
    };
    return (luminance(light) + 0.05) / (luminance(dark) + 0.05);
}

std::string content_of(const platform::file& file) {
    std::string bytes(file.size(), '\0');
    REQUIRE(file.read(bytes.data(), bytes.size(), 0) == bytes.size());
    return bytes;
}

act command_of(deed what, const std::string& item = "") {
    act command;
    command.what = what;
    command.item = item;
    command.by = "facilitator";
    command.id = "command-" + std::string(to_text(what));
    return command;
}

// The holders of cards 1 and 2 vote by name for an option with a picture.
std::unique_ptr<log::event_log> named_picture_vote(const std::string& picture) {
    const std::string hash = log::image_hash(picture);
    auto stored = log::make_memory_log();
    workshop_made made{"482913",
        R"({"items":[{"id":"v","kind":"vote","method":"plurality","options":[{"id":"a","image":{"alt":"A drawing","full":")" +
            hash + R"(","h":8,"small":")" + hash +
            R"(","w":8},"text":"A"},{"id":"b","text":"B"}],"secrecy":"named","title":"V"}],"languages":["en"],"sawt":1,"settings":{"admission":"cards"},"title":"T"})"};
    made.format = 4;
    stored->found({"482913", "{}"}, made, log::test::morning).value();
    const auto add = [&](event what) {
        stored->append(std::vector{log::test::propose("482913", std::move(what))}).value();
    };
    act issue = command_of(deed::cards);
    issue.count = 2;
    add(issue);
    add(command_of(deed::open, "v"));
    for (const std::uint32_t card : {1U, 2U}) {
        const std::string voter = "participant-" + std::to_string(card);
        add(participant_joined{voter, "", "", false, card, 1});
        add(ballot_cast{"ballot-01", "v", 1, voter, "", "phone", R"({"choice":"a"})"});
    }
    add(command_of(deed::close, "v"));
    return stored;
}

std::string exported(const log::event_log& from, hall::download_format format) {
    return content_of(hall::make_download(from, "482913", format, {"en"}).value());
}

}  // namespace

TEST_CASE("every accent colour reaches AA contrast, and a readable one is kept") {
    const std::array<std::string, 8> levels{"00", "24", "49", "6d", "92", "b6", "db", "ff"};
    for (std::size_t i = 0; i < 512; ++i) {
        const std::string accent = exporting::readable_accent("#" + levels[i / 64] + levels[i / 8 % 8] + levels[i % 8]);
        for (const std::string& background :
            {std::string("ffffff"), std::string("faf8f4"), exporting::tinted(accent, 0.1)})
            REQUIRE(contrast_between(background, accent) >= 4.5);
        REQUIRE(
            contrast_between(exporting::tinted(accent, 0.4), "17212b") >= 4.5);  // the darkest cell of a group table
    }
    CHECK(exporting::readable_accent("#7a1f3d") == "7a1f3d");
}

TEST_CASE("a listed name replaces a card's number in a named vote, and other names appear nowhere") {
    const auto stored = named_picture_vote("picture");
    hall::roster list{0, {{1, "<First> holder", "", ""}, {3, "Absent holder", "", ""}}};
    REQUIRE(hall::save_roster(*stored, "482913", list).value() == 1);
    const std::string report = exported(*stored, hall::download_format::report);
    CHECK(report.find("&lt;First&gt; holder") != std::string::npos);
    CHECK(report.find("Card 1") == std::string::npos);
    CHECK(report.find("Card 2") != std::string::npos);
    CHECK(report.find("Absent holder") == std::string::npos);
    CHECK(exported(*stored, hall::download_format::csv).find(",<First> holder,") != std::string::npos);
    CHECK(exported(*stored, hall::download_format::jsonl).find("holder") == std::string::npos);
}

TEST_CASE("a damaged participant list does not stop exports, and can be erased") {
    const auto stored = named_picture_vote("picture");
    hall::roster list{0, {{1, "First holder", "", ""}}}, erasure;
    REQUIRE(hall::save_roster(*stored, "482913", list).value() == 1);
    stored->put_blob("482913", "roster", "bytes that are not the ciphertext").value();
    CHECK(hall::read_roster(*stored, "482913").error() == boost::system::errc::illegal_byte_sequence);
    CHECK(exported(*stored, hall::download_format::report).find("Card 1") != std::string::npos);
    REQUIRE(hall::save_roster(*stored, "482913", erasure).value() == 2);
    CHECK(hall::read_roster(*stored, "482913").value().edition == 2);
}

TEST_CASE("a volunteer without a listed name is shown by card") {
    exporting::strategy_record record;
    record.has_cards = true;
    record.plan.objectives.emplace_back().projects.emplace_back().helpers = {"#7", "Listed holder"};
    const std::string html = exporting::strategy_html(strategy_of(exporting::voice("en", {}, false), record, true));
    CHECK(html.find("<bdi>Card 7</bdi>, <bdi>Listed holder</bdi>") != std::string::npos);
}

TEST_CASE("a damaged image gives way to its alternative text") {
    const auto stored = named_picture_vote("picture");
    const std::string name = log::image_blob_name(log::image_hash("picture"));
    stored->put_blob("482913", name, "picture").value();
    CHECK(exported(*stored, hall::download_format::report).find("alt=\"A drawing\"") != std::string::npos);
    stored->put_blob("482913", name, "damaged").value();
    const std::string report = exported(*stored, hall::download_format::report);
    CHECK(report.find("<img") == std::string::npos);
    CHECK(report.find("A drawing") != std::string::npos);
    CHECK(exported(*stored, hall::download_format::hand_over).find(".jpg") == std::string::npos);
}

TEST_CASE("the desktop app's backup restores images on another computer") {
    const log::test::scratch_folder here, there;
    const auto running = log::test::opened(here.path / "data");
    running->found({"482913", "{}"}, log::test::sample_workshop("482913"), log::test::morning).value();
    running->put_blob("482913", log::image_blob_name(log::image_hash("picture")), "picture").value();
    log::test::opened(there.path / "data");
    std::ofstream(here.path / "data" / "log-key") << "key";
    std::ofstream(there.path / "data" / "admin-key") << "key";
    const auto zip = desktop::backups(here.path, here.path / "data").create(log::test::morning);

    desktop::backups restoring(there.path, there.path / "data");
    restoring.receive(0, content_of(std::get<platform::file>(zip)));
    CHECK(std::get<log::backup_content>(restoring.check()).images == 1);
    REQUIRE(std::holds_alternative<std::filesystem::path>(restoring.apply(log::test::morning)));
    CHECK(log::read_image(*log::test::opened(there.path / "data"), "482913", log::image_hash("picture")).value() ==
        "picture");
}
