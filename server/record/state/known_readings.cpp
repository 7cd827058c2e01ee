#include <sawt/detail/known_readings.hpp>

#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>

#include <functional>

namespace sawt {

namespace {

constexpr std::size_t ballot_bytes_max = 64 * 1024;
constexpr std::size_t kept_bytes_max =
    256;  // longer ones are seldom the same, and slots that hold them would take a lot

// Chosen: a small room's few texts take 3 KB, and the ballots of a full batch of the log find themselves again when
// they come back.
constexpr std::size_t slots_first = 64;
constexpr std::size_t slots_most = 8192;

reading read_ballot(const counting_rule& rule, std::string_view ballot) {
    const auto value = parse_json(ballot, {.bytes_max = ballot_bytes_max, .depth_max = 8});
    if (!value) return {standing::invalid, {}, "wrong-shape"};
    return rule.read(*value);
}

std::size_t slot_of(std::string_view ballot, std::size_t slots) {
    return std::hash<std::string_view>{}(ballot) & (slots - 1);
}

}  // namespace

std::shared_ptr<const reading> known_readings::of(const counting_rule& rule, std::string_view ballot) {
    if (ballot.size() > kept_bytes_max) {
        if (last_long_.ballot != ballot)
            last_long_ = {std::string(ballot), std::make_shared<const reading>(read_ballot(rule, ballot))};
        return last_long_.says;
    }
    if (slots_.empty()) slots_.resize(slots_first);
    if (slots_[newest_].says != nullptr && slots_[newest_].ballot == ballot) return slots_[newest_].says;
    newest_ = slot_of(ballot, slots_.size());
    slot* at = &slots_[newest_];
    if (at->says != nullptr && at->ballot == ballot) return at->says;
    auto says = std::make_shared<const reading>(read_ballot(rule, ballot));
    if (at->says == nullptr && 2 * ++used_ > slots_.size() && slots_.size() < slots_most) {
        grow();
        newest_ = slot_of(ballot, slots_.size());
        at = &slots_[newest_];
    }
    at->ballot = ballot;
    at->says = std::move(says);
    return at->says;
}

void known_readings::grow() {
    std::vector<slot> wider(2 * slots_.size());
    for (slot& one : slots_)
        if (one.says != nullptr) wider[slot_of(one.ballot, wider.size())] = std::move(one);
    slots_ = std::move(wider);
}

}  // namespace sawt
