// What differs between the servers that can be measured, and nothing else: how a phone asks for the upgrade, what it
// says then, how something is published, and how what the server sends is recognised. Each dialect has a file of its
// own and a line in dialects.cpp. A dialect is shared by all threads and has no state.
#pragma once

#include "tests/load/client_frames.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace sawt::load {

struct options;

struct heard {
    enum class kind : std::uint8_t {
        other,
        welcome,  // the phone is there from now on
        tally,    // what is published to all
        receipt,
        refused,
        bye,
        pace,  // `stamp` is the interval in milliseconds
    };
    kind what = kind::other;
    bool to_all = false;      // every phone gets the same bytes, so the next one's are recognised by comparing them
    std::int64_t stamp = 0;   // of a tally: tells it from others and grows with time. Of a receipt or welcome: the
                              // newest tally that is older has not seen it yet
    std::string_view id;      // of a receipt or refusal: which; of a welcome: the token to come back with
    std::string_view reason;  // of a refusal or bye
    int retry_ms = -1;        // of a bye, where it says when to come back
    std::string_view answer;  // a message to send back at once, such as the answer to a ping of the dialect's own
};

struct publication {
    std::int64_t stamp = 0;    // microseconds of the clock that deliveries are timed with
    std::string_view id;       // 16 characters 0-9 a-f, never the same
    std::uint32_t number = 0;  // for those who want to publish something else each time
};

struct speaker {
    bool publishes = false;   // it is the connection that publishes, and no phone
    std::uint32_t phone = 0;  // of all phones, from 0
    std::string_view token;   // that an earlier welcome gave it
};

class dialect {
public:
    virtual ~dialect() = default;

    // True where one connection more than the phones does the publishing; else phones do it themselves.
    virtual bool has_publisher() const { return true; }

    virtual std::string path(bool publisher) const = 0;
    virtual std::string headers(bool /*publisher*/) const {
        return {};
    }  // whole lines of the request, each with its CR LF
    virtual opcode frames() const { return opcode::text; }
    virtual bool is_encrypted() const { return false; }  // by Sawt's channel, whose key is the first message

    // Sent after the upgrade, a frame each. Where the server answers them, hear() says `welcome` to the answer; where
    // it does not, the phone counts as there once it has sent them.
    virtual std::vector<std::string> greeting(const speaker& /*who*/) const { return {}; }
    virtual bool is_welcomed() const { return false; }

    // Called for each message that is not byte for byte one of the last that went to all.
    virtual heard hear(std::string_view message) const = 0;

    virtual void publish(std::string& message, const publication& what) const = 0;

    // What a phone asks when it heard nothing for two seconds; empty: nothing.
    virtual std::string_view ping() const { return {}; }
};

// Null where there is none of that name. `names` lists them for people.
std::unique_ptr<dialect> dialect_named(const std::string& name, const options& asked);
std::string dialect_names();

}  // namespace sawt::load
