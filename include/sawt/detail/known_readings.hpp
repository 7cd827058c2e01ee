// What ballots of one round say, by their text. Reading a ballot builds a JSON value of it, and the fold wants to know
// several times what it says: when its voter asks, at its place in the log, and when a later one takes its place.
// People say the same things, too. One owner at a time.
#pragma once

#include <sawt/counting.hpp>

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace sawt {

class known_readings {
public:
    // As the rule reads it: always the same rule.
    std::shared_ptr<const reading> of(const counting_rule& rule, std::string_view ballot);

    // The round is closed.
    void forget() { *this = {}; }

private:
    struct slot {
        std::string ballot;
        std::shared_ptr<const reading> says;
    };

    void grow();

    std::vector<slot> slots_;  // by the hash of the text; a newcomer takes the place of the one that is there
    std::size_t newest_ = 0;   // asked for again at once
    std::size_t used_ = 0;
    slot last_long_{};  // a ballot is read three times on its way through the log, and long ones have no slot
};

}  // namespace sawt
