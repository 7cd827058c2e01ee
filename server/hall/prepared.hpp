// What the agenda file of a workshop said when it was last taken in, and whether anything hangs on it by now. An edited
// file that is served again is held against this. Touched only while the server starts and where a workshop is made.
#pragma once

#include <sawt/agenda.hpp>
#include <sawt/canonical.hpp>
#include <sawt/entry.hpp>

#include <nlohmann/json_fwd.hpp>

#include <string>
#include <vector>

namespace sawt::hall {

class prepared {
public:
    prepared() = default;

    // Of a workshop that people have joined and whose log was not read. It cannot list `differences`.
    explicit prepared(std::string digest) : digest_(std::move(digest)), touched_(true) {}
    bool has_agenda() const { return !agenda_.empty(); }

    // The same for all files that describe the same agenda.
    std::string digest() const;

    // Each entry of the log, in its order.
    void see(const event& what);

    // Nobody has joined or voted, and the desk has changed nothing: the file may still be all there is.
    bool is_untouched() const { return !touched_; }

    // What is other in the file, for the person who edited it: "title", "item lab (new)".
    std::vector<std::string> differences(const nlohmann::json& file) const;

private:
    std::string agenda_;  // canonical, whole
    std::string digest_;  // only without agenda_
    bool touched_ = false;
};

inline constexpr json_limits agenda_limits{.bytes_max = agenda_bytes_max, .depth_max = 16};

// The file as JSON, once it is sure that it is an agenda that can be kept.
std::variant<nlohmann::json, agenda_problem> read_agenda_file(const std::string& agenda_text);

// As prepared::digest, for an agenda file.
std::string agenda_digest(const nlohmann::json& file);

// With the members that a file may leave out, so that an agenda takes the place of another one whole.
nlohmann::json whole_agenda(nlohmann::json file);

// The body of the `agenda` command that replaces `current` with the file. It resets branding, admission and self_paced
// only if they are set, because naming them raises the log's version.
std::string agenda_replacement(nlohmann::json file, const agenda& current);

}  // namespace sawt::hall
