#include "server/hall/first_pages.hpp"

#include <boost/algorithm/string/replace.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <stdexcept>

#define ZLIB_CONST
#include <zlib.h>

namespace sawt::hall {

namespace {

using nlohmann::json;

// As web/phone/index.html has them.
constexpr std::string_view state_mark = R"(<script type="application/json" id="now">)";
constexpr std::string_view script_end = "</script>";

// The vote on the wall, else the first that is open; null for none. Where a survey resumes depends on the voter.
std::optional<core::visible_item> first_vote(const core::visible_workshop& of) {
    std::optional<core::visible_item> found;
    if (of.heading().rules.self_paced) return found;
    for (const core::visible_item& it : of.items())
        if (it.is_open() && (!found || it.is_on_projector())) found = it;
    return found;
}

// Without what ballots change, so that whoever comes back during the vote has this page already; and without the
// countdown, which needs the server's clock.
json first_state(const core::visible_workshop& of, const reader_language& in) {
    json view = core::head_view(of);
    if (!find_language(in.tag)) view["lang"] = in.tag;  // the page's messages may be in another
    view.erase("branding");                             // hashes do not compress, so pictures come with the welcome
    view["items"] = json::array();
    if (const auto vote = first_vote(of)) {
        view["items"].push_back(core::item_view(*vote));
        for (const char* moving : {"rounds", "ends", "reasons"}) view["items"][0].erase(moving);
        for (json& option : view["items"][0]["options"])
            if (option.contains("image")) option["image"] = json::object();
    }
    if (of.heading().is_locked) view["locked"] = true;
    return core::in_language(std::move(view), in.texts);
}

// The part of the page that has the vote's ballot form. Some forms come in variants, which together would make the
// page too large. Each variant in web/phone/kinds accepts a vote by the same rule.
std::string form_part_of(const json& vote) {
    const std::string form = vote.value("/form/ballot"_json_pointer, "");
    const json params = vote.value("params", json::object());
    const auto steps = [](const json& scale) { return scale.value("max", 10.0) - scale.value("min", 0.0); };
    const auto needs_slider = [&](const json& scale) { return steps(scale) >= 6; };
    if (form == "matrix")
        return std::ranges::any_of(params.value("axes", json::array()), needs_slider) ? form : "matrix-short";
    if (form == "points") return params.contains("credits") ? "points-quadratic" : "points-allocation";
    if (params.contains("reasons")) return {};  // its form and its encryption are too large
    if (form == "texts") return params.contains("categories") ? form : "texts-plain";
    if (form != "scores") return form;
    const bool has_labels = params.contains("low") || params.contains("high");
    const bool is_agreement = vote.value("/form/unit"_json_pointer, "") == "agreement";
    if (params.contains("grades") || (is_agreement && steps(params) == 4 && !has_labels)) return "scores-named";
    return needs_slider(params) ? "scores-long" : "scores-short";
}

std::string links_part_of(const json& vote) {
    return vote.value("note", json()).dump().find("://") == std::string::npos ? "" : "links";
}

std::string gzipped(std::string_view text) {
    constexpr int window_with_gzip_head = 15 + 16;
    z_stream packer{};
    if (deflateInit2(&packer, Z_BEST_COMPRESSION, Z_DEFLATED, window_with_gzip_head, 6, Z_DEFAULT_STRATEGY) != Z_OK)
        throw std::bad_alloc();
    std::string packed(deflateBound(&packer, static_cast<uLong>(text.size())) + 64, '\0');
    packer.next_out = reinterpret_cast<Bytef*>(packed.data());
    packer.avail_out = static_cast<uInt>(packed.size());
    packer.next_in = reinterpret_cast<const Bytef*>(text.data());
    packer.avail_in = static_cast<uInt>(text.size());
    const int ended = deflate(&packer, Z_FINISH);
    packed.resize(packer.total_out);
    deflateEnd(&packer);
    if (ended != Z_STREAM_END) throw std::runtime_error("the phone's page could not be compressed");
    return packed;
}

}  // namespace

net::page first_pages::page(const core::visible_workshop& of, entry_number last_act, const std::string& long_code,
    std::string_view language_wish) {
    const reader_language in = reader_of(language_wish, of.heading().languages);
    const std::string lang(facts_of(in.messages.front()).code);
    const net::page& bare = *net::find_page("phone-" + lang);
    kept& last = by_language_[in.tag];
    if (std::exchange(last.act, last_act) != last_act) {
        const json state = first_state(of, in);
        std::string inside = boost::replace_all_copy(state.dump(), "<", "\\u003c");  // no text ends the element
        last.scripts = bare.script_hash;
        for (const json& vote : state["items"])
            for (const std::string& name : {form_part_of(vote), vote.value("secrecy", ""), links_part_of(vote)})
                if (const net::page* part = net::find_page("first/" + name + "-" + lang)) {
                    inside.append(script_end).append("<script>").append(part->plain);
                    last.scripts.append(" ").append(part->script_hash);
                }
        last.plain = boost::replace_all_copy(std::string(bare.plain), "/plain?",
            "/plain/" + of.heading().code + (long_code.empty() ? "?" : "?long=" + long_code + "&amp;"));
        last.plain.insert(last.plain.find(state_mark) + state_mark.size(), inside);
        const std::string etag = "W/\"" + to_hex(sha256(last.plain)).substr(0, 16) + '"';
        if (std::exchange(last.etag, etag) != etag) last.gzip = gzipped(last.plain);
    }
    return {bare.name, bare.type, last.plain, last.gzip, last.etag, last.scripts, bare.style_hash};
}

}  // namespace sawt::hall
