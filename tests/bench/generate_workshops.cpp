// Fills a new data folder with finished sample workshops, for growth.mjs:
//
//   generate_workshops FOLDER WORKSHOPS VOTERS VOTES [ideas | merged-ideas]
//
// The votes are dot votes with five options in Arabic and English. With `ideas`, every voter writes one idea in each
// vote instead; with `merged-ideas`, the facilitator then merges them in threes. Join codes count up from 100001.
#include "server/core/identity.hpp"
#include "server/log/sqlite_log.hpp"

#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>

#include <array>
#include <iostream>

namespace {

using nlohmann::json;
using namespace sawt;

constexpr utc_seconds start_time = 1'795'507'200;
constexpr std::array group_ids{"designers", "manufacturers", "tanneries"};
constexpr std::size_t option_count = 5;

struct workshop_size {
    std::size_t voters = 0;
    std::size_t votes = 0;
    bool has_ideas = false;
    bool has_merges = false;
};

std::string vote_id(std::size_t vote) { return "vote-" + std::to_string(vote); }
std::string option_id(std::size_t option) { return "o" + std::to_string(option % option_count + 1); }
std::string idea_of(std::size_t voter) { return "Sample idea number " + std::to_string(voter); }
std::string opaque_id(const std::string& seed) { return core::to_base64url(to_hex(sha256(seed)).substr(0, 16)); }

json sample_agenda(const workshop_size& size) {
    json agenda{{"sawt", 1}, {"title", {{"ar", "ورشة تجريبية"}, {"en", "Sample workshop"}}},
        {"languages", {"ar", "en"}}, {"sample", true}};
    for (const char* group : group_ids) agenda["groups"].push_back({{"id", group}, {"name", group}});
    for (std::size_t vote = 0; vote < size.votes; ++vote) {
        json item{{"id", vote_id(vote)}, {"kind", "vote"}, {"method", "words"},
            {"title", {{"ar", "ما الأولوية هذا العام؟"}, {"en", "What comes first this year?"}}}};
        if (!size.has_ideas) {
            item.update({{"method", "dots"}, {"params", {{"dots", 5}}}});
            for (std::size_t option = 0; option < option_count; ++option)
                item["options"].push_back({{"id", option_id(option)},
                    {"text",
                        {{"ar", "خيار تجريبي " + option_id(option)}, {"en", "Sample option " + option_id(option)}}}});
        }
        agenda["items"].push_back(std::move(item));
    }
    return agenda;
}

class workshop_writer {
public:
    workshop_writer(log::event_log& into, std::string code, const workshop_size& size)
        : log_(into), code_(std::move(code)), size_(size) {}

    void write() {
        const core::workshop_keys keys{opaque_id(code_ + "f"), opaque_id(code_ + "s"), opaque_id(code_ + "o"),
            core::to_base64url(to_hex(sha256(code_)).substr(0, 32)), to_hex(sha256(code_))};
        log_.found({code_, core::to_json_text(keys)}, {code_, canonical(sample_agenda(size_)).value_or("")}, start_time)
            .value();
        for (std::size_t voter = 0; voter < size_.voters; ++voter)
            add(participant_joined{opaque_id(std::to_string(voter)), group_ids.at(voter % group_ids.size())});
        for (std::size_t vote = 0; vote < size_.votes; ++vote) write_vote(vote);
        flush();
    }

private:
    void write_vote(std::size_t vote) {
        add(command(deed::open, vote));
        for (std::size_t voter = 0; voter < size_.voters; ++voter) {
            const json ballot = size_.has_ideas
                ? json{{"words", {idea_of(voter)}}}
                : json{{"points",
                      {{option_id(voter + vote), 1 + voter % 3}, {option_id(voter + vote + 1 + voter / 7 % 3), 2}}}};
            add(ballot_cast{next_id(), vote_id(vote), 1, opaque_id(vote_id(vote) + "/" + std::to_string(voter)),
                group_ids.at(voter % group_ids.size()), "phone", ballot.dump()});
        }
        add(command(deed::close, vote));
        add(command(deed::reveal, vote));
        for (std::size_t voter = 0; size_.has_merges && voter + 3 <= size_.voters; voter += 3) {
            act merge = command(deed::merge, vote);
            merge.texts = {idea_of(voter), idea_of(voter + 1), idea_of(voter + 2)};
            add(std::move(merge));
        }
    }

    act command(deed what, std::size_t vote) {
        act made;
        made.what = what;
        made.id = next_id();
        made.item = vote_id(vote);
        if (what != deed::reveal) made.round = 1;
        return made;
    }

    std::string next_id() { return opaque_id("id/" + std::to_string(++ids_)); }

    void add(event what) {
        constexpr std::size_t batch_size = 200;
        batch_.push_back({code_, start_time, log::keyed(std::move(what))});
        if (batch_.size() == batch_size) flush();
    }

    void flush() {
        log_.append(batch_).value();
        batch_.clear();
    }

    log::event_log& log_;
    std::string code_;
    workshop_size size_;
    std::vector<log::proposal> batch_;
    std::size_t ids_ = 0;
};

}  // namespace

int main(int argc, char** argv) try {
    const std::vector<std::string> words(argv, std::next(argv, argc));
    if (words.size() < 5) throw std::invalid_argument("usage: FOLDER WORKSHOPS VOTERS VOTES [ideas | merged-ideas]");
    const workshop_size size{
        std::stoul(words[3]), std::stoul(words[4]), words.back().ends_with("ideas"), words.back() == "merged-ideas"};
    const auto opened = log::open_sqlite_log(words[1], log::access::write);
    if (const auto* why = std::get_if<log::open_problem>(&opened)) throw std::runtime_error(why->text);
    for (std::size_t number = 1; number <= std::stoul(words[2]); ++number)
        workshop_writer(*std::get<std::unique_ptr<log::event_log>>(opened), std::to_string(100'000 + number), size)
            .write();
    return 0;
} catch (const std::exception& fault) {
    std::cerr << "generate_workshops: " << fault.what() << '\n';
    return 1;
}
