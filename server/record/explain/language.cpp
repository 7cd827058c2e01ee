#include "language.hpp"

#include "names.hpp"

#include <algorithm>

namespace sawt {

namespace {

// A longer list says its first three, and how many more there are.
constexpr std::size_t listed_of_more = 3;

}  // namespace

speaker::speaker(language in, bool arabic_indic_digits)
    : speaker(reader_language{std::string(facts_of(in).code), {std::string(facts_of(in).code)}, {in}},
          arabic_indic_digits) {}

speaker::speaker(reader_language reader, bool arabic_indic_digits)
    : in_(wording_of(reader)),
      words_(book_of(in_)),
      numbers_(style_of(wording_tag(reader), arabic_indic_digits)),
      text_keys_(std::move(reader.texts)) {}

std::string speaker::text(const sentence& what) const {
    std::string said;
    return write(said, what) ? said : std::string();
}

std::string speaker::text(std::span<const sentence> all) const {
    std::string said;
    for (const sentence& one : all) {
        const std::string next = text(one);
        if (!said.empty() && !next.empty()) said += ' ';
        said += next;
    }
    return said;
}

bool speaker::write(std::string& into, const sentence& what) const {
    std::string_view rest = words_.lines[static_cast<std::size_t>(what.what)];
    while (!rest.empty()) {
        const auto open = rest.find('{');
        into += in_digits(rest.substr(0, open), numbers_);
        if (open == std::string_view::npos) break;
        const auto close = rest.find('}', open);
        if (!write(into, what, rest.substr(open + 1, close - open - 1))) return false;
        rest.remove_prefix(close + 1);
    }
    return true;
}

bool speaker::write(std::string& into, const sentence& what, std::string_view place) const {
    const auto colon = place.find(':');
    const auto name = place.substr(0, colon);
    const auto found =
        std::find_if(what.with.begin(), what.with.end(), [&](const argument& one) { return one.name == name; });
    if (found == what.with.end()) return false;

    if (const auto* number = std::get_if<rational>(&found->is)) {
        std::string counted;
        if (colon != std::string_view::npos) counted = place.substr(colon + 1);
        if (counted.starts_with('*')) counted = what.unit.empty() ? "" : std::string(what.unit) + counted.substr(1);
        return write_number(into, to_decimal(*number), counted);
    }
    if (const auto* share = std::get_if<percent>(&found->is)) {
        into.append(numbers_.percent_before)
            .append(written(to_percent(share->of_one, {share->others, share->threshold}), numbers_))
            .append(numbers_.percent);
        return true;
    }
    if (const auto* named = std::get_if<local_text>(&found->is)) {
        into.append(words_.quote_open)
            .append(isolated(short_name(text_in(*named, text_keys_))))
            .append(words_.quote_close);
        return true;
    }
    return write(into, std::get<enumeration>(found->is));
}

bool speaker::write(std::string& into, const enumeration& list) const {
    if (list.of.empty()) return false;
    const std::size_t members = list.of.size() + list.omitted;
    const bool cut = members > enumeration::listed_max;
    const std::size_t listed = cut ? listed_of_more : list.of.size();
    const auto joint_of = [&](enumeration::joint by) { return words_.joints[static_cast<std::size_t>(by)]; };
    const auto [between, last] = joint_of(list.by);
    for (std::size_t i = 0; i < listed; ++i) {
        if (i > 0) into += i + 1 == listed && !cut ? last : between;
        if (!write(into, list.of[i])) return false;
    }
    if (!cut) return true;
    into += joint_of(list.by == enumeration::joint::any ? enumeration::joint::any : enumeration::joint::all).last;
    return write_number(into, to_decimal(rational(members - listed)), "more");
}

bool speaker::write_number(std::string& into, const decimal& number, std::string_view with_phrase) const {
    const std::string digits = written(number, numbers_);
    if (with_phrase.empty()) {
        into += digits;
        return true;
    }
    const auto found = std::lower_bound(words_.phrases.begin(), words_.phrases.end(), with_phrase,
        [](const phrase& one, std::string_view name) { return one.name < name; });
    if (found == words_.phrases.end() || found->name != with_phrase) return false;
    const auto form = found->forms[static_cast<std::size_t>(plural_of(number, in_))];
    const auto place = form.find("{n}");
    into += in_digits(form.substr(0, place), numbers_);
    if (place == std::string_view::npos) return true;
    into += digits;
    into += in_digits(form.substr(place + 3), numbers_);
    return true;
}

}  // namespace sawt
