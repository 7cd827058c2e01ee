#include <sawt/chart_model.hpp>

#include "server/record/counting/exact_json.hpp"
#include "sheet_reading.hpp"

#include <sawt/purpose.hpp>

#include <algorithm>

namespace sawt {

namespace {

constexpr std::int64_t chart_classes_max = 11;

std::string_view chart_kind_name(chart_kind kind) {
    switch (kind) {
        case chart_kind::bars: return "bars";
        case chart_kind::diverging: return "diverging";
        case chart_kind::range: return "range";
        case chart_kind::plane: return "plane";
        case chart_kind::terms: return "terms";
        case chart_kind::histogram: return "histogram";
        case chart_kind::none: break;
    }
    return "none";
}

std::vector<plane_axis> plane_axes_of(const sheet_reading& in) {
    std::vector<plane_axis> all;
    const nlohmann::json* axes = in.rule({"axes"});
    if (axes == nullptr || !axes->is_array()) return all;
    for (const nlohmann::json& axis : *axes) {
        const nlohmann::json* name = find(axis, {"name"});
        const chart_axis scale{
            shown_number(find(axis, {"min"})).value_or(0), shown_number(find(axis, {"max"})).value_or(1)};
        all.push_back({text_of(name != nullptr ? name : find(axis, {"id"})), scale,
            shown_number(find(axis, {"threshold"})).value_or((scale.from + scale.to) / 2)});
    }
    return all;
}

chart_layout matrix_layout(const sheet_reading& in) {
    const auto axes = plane_axes_of(in);
    if (axes.size() != 1) return {chart_kind::plane, "total", {}};
    const bool is_weighted = in.rule({"axes"})->front().contains("weight");
    return {chart_kind::bars, "total", is_weighted ? std::nullopt : std::optional(axes.front().scale)};
}

chart_layout layout_by_form(const sheet_reading& in) {
    const chart_axis ratings{rational(in.scale().low), rational(in.scale().high)};
    const std::size_t options = in.vote().option_ids.size();
    switch (in.form()) {
        case result_form::sums: {
            if (in.unit() != "wins") return {chart_kind::bars, in.unit(), {}};
            const nlohmann::json* model = in.rule({"model"});
            if (model != nullptr && *model == nlohmann::json("bradley_terry")) return {chart_kind::bars, "ability", {}};
            return {chart_kind::bars, "wins", chart_axis{0, 100}};
        }
        case result_form::ratings: return {chart_kind::diverging, "mean", ratings};
        case result_form::grades: return {chart_kind::diverging, "grade", ratings};
        case result_form::estimates: return {chart_kind::range, "median", ratings};
        case result_form::matrix: return matrix_layout(in);
        case result_form::duels:
            return {chart_kind::bars, options > head_to_head_options_max ? "ranked_lower" : "duel_wins", {}};
        case result_form::rounds: return {chart_kind::bars, in.has_runoff() ? "points" : "last_votes", {}};
        case result_form::budget:
        case result_form::committee: return {chart_kind::bars, "votes", {}};
        case result_form::concordance:
            return {chart_kind::bars, "mean_rank", chart_axis{rational(std::max<std::size_t>(2, options)), 1}};
        case result_form::words: return {chart_kind::terms, "mentions", {}};
        case result_form::histogram: return {chart_kind::histogram, "answers", {}};
        case result_form::sheets: break;
    }
    return {};
}

row_role role_in(const item& vote, const verdict& decided, bool is_closed, const std::string& id) {
    if (is_closed && is_shown_as_adopted(vote, decided, id)) return row_role::adopted;
    const vote_purpose purpose = purpose_of(vote);
    if (purpose == vote_purpose::motion && id != vote.in_favour) return row_role::against;
    if (purpose != vote_purpose::selection || !is_closed) return row_role::option;
    const bool is_tied = decided.is == verdict::kind::tied &&
        std::find(decided.open.begin(), decided.open.end(), id) != decided.open.end();
    return is_tied ? row_role::tied : row_role::not_adopted;
}

void order_rows(std::vector<chart_row>& rows, const item& vote, bool is_ranked) {
    if (is_ranked) {
        // Of equal options, the one that a tie-break adopted comes first.
        const auto key = [](const chart_row& row) { return std::pair(row.rank, row.role != row_role::adopted); };
        std::stable_sort(rows.begin(), rows.end(), [&](const auto& a, const auto& b) { return key(a) < key(b); });
        return;
    }
    const auto place = [&](const chart_row& row) {
        return std::find(vote.option_ids.begin(), vote.option_ids.end(), row.id);
    };
    std::stable_sort(rows.begin(), rows.end(), [&](const auto& a, const auto& b) { return place(a) < place(b); });
    for (chart_row& row : rows) row.rank = 0;
}

chart_axis axis_around(const std::vector<chart_row>& rows) {
    chart_axis axis;
    for (const chart_row& row : rows)
        if (const auto* value = std::get_if<rational>(&row.value)) {
            axis.from = std::min(axis.from, *value);
            axis.to = std::max(axis.to, *value);
        }
    if (axis.from == axis.to) axis.to = 1;
    return axis;
}

void add_rating_classes(const sheet_reading& in, chart_model& model) {
    const rating_scale& scale = in.scale();
    const std::int64_t width = (scale.high - scale.low + chart_classes_max) / chart_classes_max;
    for (std::int64_t first = scale.low; first <= scale.high; first += width)
        model.classes.push_back({first, std::min(scale.high, first + width - 1),
            scale.grades.empty() ? local_text{} : scale.grades[static_cast<std::size_t>(first)]});
    for (chart_row& row : model.rows) {
        row.parts.resize(model.classes.size());
        rational raters;
        for (const auto& [value, weight] : in.ratings(row.id)) {
            row.parts[static_cast<std::size_t>((value - scale.low) / width)] += weight;
            raters += weight;
        }
        model.raters_max = std::max(model.raters_max, raters);
    }
}

void add_plane(const sheet_reading& in, chart_model& model) {
    model.plane = plane_axes_of(in);
    model.plane.resize(2);
    const nlohmann::json& axes = *in.rule({"axes"});
    for (chart_row& row : model.rows) {
        const auto up = in.number({"stats", row.id, axes[0].value("id", std::string())});
        const auto along = in.number({"stats", row.id, axes[1].value("id", std::string())});
        if (up && along) row.parts = {*up, *along};
    }
}

}  // namespace

chart_layout chart_layout_of(const item& vote) {
    const nlohmann::json no_result;
    chart_layout layout = layout_by_form(sheet_reading(vote, no_result));
    // Upvotes and rankings are asked for in order to sort, and written responses have no order of their own.
    layout.is_ranked = purpose_of(vote) == vote_purpose::selection || vote.method == "qa_upvotes" ||
        vote.method == "borda" || layout.kind == chart_kind::terms;
    return layout;
}

nlohmann::json to_json(const chart_layout& layout) {
    nlohmann::json object{{"kind", chart_kind_name(layout.kind)}, {"unit", layout.unit}, {"ranked", layout.is_ranked}};
    if (layout.scale) object["scale"] = {exact_json(layout.scale->from), exact_json(layout.scale->to)};
    return object;
}

const chart_row* chart_model::find(std::string_view id) const {
    const auto found = std::find_if(rows.begin(), rows.end(), [&](const chart_row& row) { return row.id == id; });
    return found == rows.end() ? nullptr : &*found;
}

chart_model chart_model_of(
    const item& vote, const nlohmann::json& result, const verdict& decided, item_status status, const sheet& lines) {
    const sheet_reading in(vote, result);
    const bool is_closed = status == item_status::closed;
    chart_model model;
    model.layout = chart_layout_of(vote);
    model.decimals = lines.decimals;
    for (const sheet_line& line : lines.lines)
        model.rows.push_back({line.id, line.place, line.value, role_in(vote, decided, is_closed, line.id), line.notes});
    if (model.layout.kind == chart_kind::histogram && !model.rows.empty()) model.rows.erase(model.rows.begin());
    const bool is_ranked = is_closed && model.layout.is_ranked;
    if (model.layout.kind != chart_kind::terms) order_rows(model.rows, vote, is_ranked);
    if (is_ranked) model.notes = lines.notes;
    model.axis = model.layout.scale.value_or(axis_around(model.rows));
    if (model.layout.kind == chart_kind::diverging) add_rating_classes(in, model);
    if (model.layout.kind == chart_kind::plane) add_plane(in, model);
    return model;
}

rational low_side_of(const chart_row& row) {
    rational side;
    for (std::size_t i = 0; i < row.parts.size() / 2; ++i) side += row.parts[i];
    return row.parts.size() % 2 == 1 ? rational(side + row.parts[row.parts.size() / 2] / 2) : side;
}

}  // namespace sawt
