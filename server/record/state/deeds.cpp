// The table of commands. After changing a name or its members, run `node web/build/command_types.mjs`.
#include "server/record/state/command_table.hpp"

#include <array>

namespace sawt {

namespace {
namespace command_table {

using namespace command_flag;
using target = command_target;

constexpr std::array<command_properties, 59> rows = {{
    {"open", " item round ", deed::open, target::vote, "did_open", pins_round | starts_or_ends_voting},
    {"close", " item round present ", deed::close, target::vote, "did_close", pins_round | starts_or_ends_voting},
    {"reveal", " item round ", deed::reveal, target::vote, "did_reveal", keeps_results | resends_tally},
    {"hide", " item round ", deed::hide, target::vote, "did_hide", keeps_results | resends_tally},
    {"show", " item view round option qr page face order lang theme corner question ", deed::show,
        target::optional_item, "did_show", keeps_results | unreported},
    {"freeze", "", deed::freeze, target::none, "did_freeze", keeps_results | unreported},
    {"thaw", "", deed::thaw, target::none, "did_thaw", keeps_results | unreported},
    {"countdown", " item seconds then ", deed::countdown, target::vote, "did_countdown", keeps_results},
    {"round", " item ", deed::round, target::vote, "did_round"},
    {"add", " what after ", deed::add, target::none, "did_add", prepares | replaces_items},
    {"replace", " item what ", deed::replace, target::item, "did_replace", prepares | replaces_items},
    {"amend", " item option text what changes_meaning ", deed::amend, target::item, "did_amend", prepares},
    {"remove", " item ", deed::remove, target::item, "did_remove", prepares},
    {"void", " item round option text then what ", deed::annul, target::vote, "did_annul", pins_round | resends_tally},
    {"restore", " item round option ", deed::restore, target::vote, "did_restore", pins_round | resends_tally},
    {"stands", " item round ", deed::stands, target::vote, "did_stand", not_from_console},
    {"refused", "", deed::refused, target::vote, "did_refuse", keeps_results | not_from_console},
    {"agenda", " what ", deed::agenda, target::none, "did_agenda", prepares | changes_group_merging | replaces_items},
    {"move", " item after ", deed::move, target::item, "did_move", keeps_results | prepares},
    {"lock", " since ", deed::lock, target::none, "did_lock",
        keeps_results | changes_group_merging | changes_admission},
    {"unlock", "", deed::unlock, target::none, "did_unlock", keeps_results | changes_admission},
    {"exclude", " item round since ", deed::exclude, target::vote, "did_exclude",
        resends_tally | changes_group_merging},
    {"cover", " item word text mode ", deed::cover, target::vote, "did_cover", for_assistant | changes_hidden_content},
    {"uncover", " item word ", deed::uncover, target::vote, "did_uncover", for_assistant | changes_hidden_content},
    {"merge", " item round options ", deed::merge, target::vote, "did_merge", not_from_console},
    {"part", " item round options ", deed::part, target::vote, "did_part", not_from_console},
    {"hands", " item option count mode ", deed::hands, target::vote, "did_hands"},
    {"format", "", deed::format, target::none, "", not_from_console},
    {"archive", "", deed::archive, target::none, "did_archive", keeps_results | prepares},
    {"unarchive", "", deed::unarchive, target::none, "did_unarchive", keeps_results},
    {"project", " item round option base set was ", deed::project, target::item, "did_project",
        pins_round | resends_tally | keeps_results | changes_hidden_content},
    {"categorise", " item round options category ", deed::categorise, target::vote, "did_categorise"},
    {"questions", " mode ", deed::questions, target::none, "did_questions", keeps_results},
    {"moderate", " question state ", deed::moderate, target::none, "", keeps_results | unreported | for_assistant},
    {"ask", "", deed::ask, target::none, "", not_from_console},
    {"upvote", "", deed::upvote, target::none, "", not_from_console},
    {"cards", " count group ", deed::cards, target::none, "did_cards"},
    {"reissue", " card ", deed::reissue, target::none, "did_reissue"},
    {"revoke", " card ", deed::revoke, target::none, "did_revoke"},
    {"tiebreak", " item round options mode text ", deed::tiebreak, target::vote, "did_tiebreak",
        pins_round | resends_tally},
    {"chart", " item chart ", deed::chart, target::vote, "", keeps_results | prepares | unreported},
    {"reset", "", deed::reset, target::none, "did_reset",
        prepares | changes_group_merging | replaces_items | changes_admission},
    {"update", " item what ", deed::update, target::vote, "did_update"},
    {"role", " item role option ", deed::role, target::vote, "did_role", resends_tally},
    {"plan", " base set ", deed::plan, target::none, "", keeps_results | prepares | unreported | not_from_console},
    {"limit", " item round min max ", deed::limit, target::vote, "did_limit",
        pins_round | resends_tally | changes_group_merging},
    {"register", " base set ", deed::plan_register, target::none, "", keeps_results | prepares | unreported},
    {"sort", " item round options what ", deed::sort, target::vote, "",
        pins_round | resends_tally | unreported | for_assistant},
    {"retitle", " item round what ", deed::retitle, target::vote, "",
        pins_round | resends_tally | unreported | for_assistant},
    {"flipchart", " item round options what ", deed::flipchart, target::vote, "",
        pins_round | resends_tally | unreported | for_assistant},
    {"pile", " item round pile state count papers ", deed::pile, target::vote, "",
        pins_round | unreported | for_assistant},
    {"paper", " item round mode ", deed::paper, target::vote, "", pins_round | keeps_results | unreported},
    {"card_mode", " card mode ", deed::card_mode, target::none, "", keeps_results | unreported},
    {"check_in", "", deed::check_in, target::none, "", keeps_results | unreported | not_from_console},
    {"hide_request", " item word state ", deed::hide_request, target::vote, "",
        keeps_results | unreported | for_assistant},
    {"attendance", " item round present text ", deed::attendance, target::vote, "did_attendance",
        pins_round | resends_tally},
    {"discard", " item round ", deed::discard, target::vote, "did_discard", pins_round | replaces_items},
    {"agree", " item round what ", deed::agree, target::vote, "did_agree", keeps_results},
    {"draft", " item round what ", deed::draft, target::vote, "", keeps_results | unreported},
}};

constexpr bool is_in_enum_order() {
    for (std::size_t i = 0; i < rows.size(); ++i)
        if (rows[i].id != static_cast<deed>(i)) return false;
    return true;
}
static_assert(is_in_enum_order(), "the table needs one row for each value of `deed`, in the same order");

}  // namespace command_table
}  // namespace

const command_properties& properties_of(deed command) { return command_table::rows[static_cast<std::size_t>(command)]; }

std::string_view to_text(deed what) { return properties_of(what).name; }

bool takes_member(deed what, std::string_view member) {
    const std::string word = " " + std::string(member) + " ";
    return properties_of(what).members.find(word) != std::string_view::npos;
}

std::optional<deed> deed_named(std::string_view name) {
    for (const command_properties& command : command_table::rows)
        if (command.name == name) return command.id;
    return std::nullopt;
}

}  // namespace sawt
