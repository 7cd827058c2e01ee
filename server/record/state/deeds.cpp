// What each act is called, and what may be said with it.
#include <sawt/entry.hpp>

#include <array>

namespace sawt {

namespace {

// In the order of `deed`: its name in the log and on the wire, and the members that whoever asks for it may give.
struct deed_facts {
    std::string_view name;
    std::string_view members;  // each between blanks
};
constexpr std::array<deed_facts, 42> deeds = {{
    {"open", " item round "},
    {"close", " item round "},
    {"reveal", " item "},
    {"hide", " item "},
    {"show", " item view round option qr page face order lang theme corner question "},
    {"freeze", ""},
    {"thaw", ""},
    {"countdown", " item seconds then "},
    {"round", " item "},
    {"add", " what after "},
    {"replace", " item what "},
    {"amend", " item option text what "},
    {"remove", " item "},
    {"void", " item round option text "},
    {"restore", " item round option "},
    {"stands", " item round "},
    {"refused", ""},
    {"agenda", " what "},
    {"move", " item after "},
    {"lock", " since "},
    {"unlock", ""},
    {"exclude", " item round since "},
    {"cover", " item word text "},
    {"uncover", " item word "},
    {"merge", " item round options "},
    {"part", " item round options "},
    {"hands", " item option count "},
    {"format", ""},
    {"archive", ""},
    {"unarchive", ""},
    {"project", " item round option base set was "},
    {"categorise", " item round options category "},
    {"questions", " mode "},
    {"moderate", " question state "},
    {"ask", ""},
    {"upvote", ""},
    {"cards", " count group "},
    {"reissue", " card "},
    {"revoke", " card "},
    {"tiebreak", " item round options "},
    {"chart", " item chart "},
    {"reset", ""},
}};

}  // namespace

std::string_view to_text(deed what) { return deeds[static_cast<std::size_t>(what)].name; }

bool takes_member(deed what, std::string_view member) {
    const std::string word = " " + std::string(member) + " ";
    return deeds[static_cast<std::size_t>(what)].members.find(word) != std::string_view::npos;
}

std::optional<deed> deed_named(std::string_view name) {
    for (std::size_t i = 0; i < deeds.size(); ++i)
        if (deeds[i].name == name) return static_cast<deed>(i);
    return std::nullopt;
}

}  // namespace sawt
