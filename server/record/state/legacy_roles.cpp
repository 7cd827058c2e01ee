#include "server/record/state/legacy_roles.hpp"

#include "server/record/counting/word_terms.hpp"
#include "server/record/state/spelling.hpp"

#include <sawt/plan.hpp>
#include <sawt/purpose.hpp>
#include <sawt/role.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace sawt::legacy {

namespace {

// These lists are fixed instead of taken from the catalogues, so that a log is always worded the same.
bool reads_as(const local_text& text, std::initializer_list<std::string_view> spellings) {
    return std::any_of(text.by_language.begin(), text.by_language.end(),
        [&](const auto& one) { return std::find(spellings.begin(), spellings.end(), one.second) != spellings.end(); });
}

bool reads_as_yes(const option& one) {
    return reads_as(one.text,
        {"Yes", "yes", "نعم", "Oui", "oui", "Sí", "sí", "Ja", "ja", "Sim", "Evet", "Так", "Ya", "Ndiyo", "بله", "ہاں",
            "हाँ", "是"});
}

bool reads_as_no(const option& one) {
    return reads_as(one.text,
        {"No", "no", "لا", "Non", "non", "Nein", "nein", "Não", "Hayır", "Ні", "Tidak", "Hapana", "خیر", "نہیں", "नहीं",
            "否"});
}

// The prompts of the strategy day's template.
bool is_template_prompt(const swot_line& line) {
    return reads_as(line.text,
        {"ما الذي نتقنه أكثر من غيرنا؟", "أين نخسر الوقت والمال والزبائن؟", "أي أسواق وشركاء يمكننا كسبهم؟",
            "ما الذي قد يضر بعملنا في السنوات القادمة؟", "What do we do better than others?",
            "Where do we lose time, money and customers?", "Which markets and partners could we win?",
            "What could harm our work in the coming years?", "Que faisons-nous mieux que les autres ?",
            "Où perdons-nous du temps, de l’argent et des clients ?",
            "Quels marchés et partenaires pourrions-nous gagner ?",
            "Qu’est-ce qui pourrait nuire à notre travail dans les années à venir ?",
            "¿Qué hacemos mejor que los demás?", "¿Dónde perdemos tiempo, dinero y clientes?",
            "¿Qué mercados y socios podríamos ganar?", "¿Qué podría perjudicar nuestro trabajo en los próximos años?"});
}

// Whether `vote` takes its options from `source`, or is waiting to.
bool takes_options_from(const item& vote, const std::string& source) {
    return vote.carries == source || (vote.based_on && vote.based_on->item == source) ||
        std::any_of(vote.options.begin(), vote.options.end(), [&](const option& one) {
            return std::any_of(
                one.from.begin(), one.from.end(), [&](const option_source& from) { return from.item == source; });
        });
}

std::set<std::string> source_items(const item& vote) {
    std::set<std::string> all;
    if (awaits_options(vote)) all.insert(vote.carries);
    for (const option& one : vote.options)
        for (const option_source& from : one.from) all.insert(from.item);
    return all;
}

// Its options are projects that working groups wrote, or some that were chosen from them.
bool is_on_projects(const workshop& state, const item& vote) {
    constexpr int links_max = 5;
    std::set<std::string> sources = source_items(vote);
    for (int links = 1; links <= links_max && !sources.empty(); ++links)
        for (const std::string& id : std::exchange(sources, {})) {
            const item_state* source = state.find(id);
            if (source == nullptr) continue;
            if (is_by_tables(source->plan)) return true;
            sources.merge(source_items(source->plan));
        }
    return false;
}

bool is_source_of_a_vote(const workshop& state, const item& vote, bool of_working_groups) {
    return std::any_of(state.items().begin(), state.items().end(), [&](const auto& other) {
        return (!of_working_groups || is_by_tables(other->plan)) && takes_options_from(other->plan, vote.id);
    });
}

// An approval vote on typed names is as likely to elect people.
bool looks_like_priorities(const item& vote) {
    if (vote.priorities) return *vote.priorities;
    const method_traits* traits = traits_of(vote.method);
    const bool has_links = !vote.carries.empty() ||
        std::any_of(vote.options.begin(), vote.options.end(),
            [](const option& one) { return !one.from.empty() || !one.answers.empty(); });
    const bool elects = traits->ballot == ballot_form::choice || traits->result == result_form::rounds ||
        traits->result == result_form::committee || (vote.method == "approval" && !has_links);
    const nlohmann::json seats = nlohmann::json::parse(vote.params).value("seats", nlohmann::json());
    return !elects && seats.is_number() && seats > 1;
}

std::string title_term(const project_answers& answers) {
    const auto title = answers.find(answers.contains("what") ? "what" : "step");
    return title == answers.end() ? "" : term_of(title->second).value_or("");
}

std::set<std::string> words_in(const std::string& term) {
    std::set<std::string> words;
    for (std::size_t from = 0; from < term.size();) {
        const std::size_t to = std::min(term.find(' ', from), term.size());
        words.insert(term.substr(from, to - from));
        from = to + 1;
    }
    return words;
}

}  // namespace

void assume_motion(item& vote) {
    if (vote.method != "plurality" || vote.options.size() != 2 || !decides(vote)) return;
    if (!vote.in_favour.empty() || vote.priorities || vote.runoff_of) return;
    const auto yes = std::find_if(vote.options.begin(), vote.options.end(), reads_as_yes);
    const auto no = std::find_if(vote.options.begin(), vote.options.end(), reads_as_no);
    if (yes == vote.options.end() || no == vote.options.end() || yes == no) return;
    vote.in_favour = yes->id;
    vote.is_implied_motion = true;
}

// Beside findings, a question that is not the template's is a finding too.
void assume_prompts(swot_board& board) {
    const std::array quadrants{&board.strengths, &board.weaknesses, &board.opportunities, &board.threats};
    const auto is_question = [](const swot_line& line) { return is_swot_prompt(line.text.in("")); };
    const bool has_only_questions = std::all_of(quadrants.begin(), quadrants.end(),
        [&](const auto* lines) { return std::all_of(lines->begin(), lines->end(), is_question); });
    for (auto* lines : quadrants)
        for (swot_line& line : *lines)
            line.is_prompt = line.is_prompt || has_only_questions || (is_question(line) && is_template_prompt(line));
}

item_role assumed_role(const workshop& state, const item_state& vote) {
    const item& plan = vote.plan;
    if (!plan.in_favour.empty()) return item_role::motion;
    if (is_by_tables(plan)) return item_role::poll;
    if (role_mismatch(plan, item_role::swot).empty()) return item_role::swot;
    if (is_on_projects(state, plan)) {
        if (decides(plan)) return is_budget(plan) ? item_role::funding : item_role::projects;
        return plan.ballots == secrecy::named ? item_role::volunteers : item_role::projects;
    }
    const bool has_options = role_mismatch(plan, item_role::priorities).empty();
    if (has_options && is_source_of_a_vote(state, plan, true)) return item_role::priorities;
    if (decides(plan)) return looks_like_priorities(plan) ? item_role::priorities : item_role::decision;
    const bool is_linked = !source_items(plan).empty() || is_source_of_a_vote(state, plan, false);
    return vote.was_added_in_meeting && !is_linked ? item_role::aside : item_role::poll;
}

const item_state* likeliest_priorities(std::span<const priorities_candidate> all) {
    const auto claim = [](const priorities_candidate& one) {
        return std::pair(one.vote->plan.priorities.has_value(), one.adopted);
    };
    const auto best =
        std::max_element(all.begin(), all.end(), [&](const auto& a, const auto& b) { return claim(a) < claim(b); });
    return best == all.end() ? nullptr : best->vote;
}

// It does if more than half of the title's words remain, or only its spelling differs.
bool is_same_project(const project_answers& voted_on, const project_answers& now) {
    const std::string old_title = title_term(voted_on), new_title = title_term(now);
    const auto old_words = words_in(old_title), new_words = words_in(new_title);
    const auto kept = std::count_if(
        old_words.begin(), old_words.end(), [&](const std::string& word) { return new_words.contains(word); });
    return old_words.empty() || 2 * static_cast<std::size_t>(kept) > old_words.size() ||
        differs_only_in_spelling(old_title, new_title) || (old_words.size() == 1 && is_typo_of(old_title, new_title));
}

}  // namespace sawt::legacy

namespace sawt {

bool is_swot_prompt(std::string_view line) { return line.ends_with('?') || line.ends_with("؟"); }

bool sets_priorities(const item& vote) {
    if (traits_of(vote.method) == nullptr || purpose_of(vote) != vote_purpose::selection || vote.runoff_of)
        return false;
    return vote.role ? vote.role == item_role::priorities : legacy::looks_like_priorities(vote);
}

}  // namespace sawt
