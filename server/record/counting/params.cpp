#include "params.hpp"

#include <algorithm>
#include <limits>

namespace sawt {

using nlohmann::json;

std::optional<rational> read_rational(const json& value) {
    if (value.is_number_unsigned()) return rational(value.get<std::uint64_t>());
    if (value.is_number_integer()) return rational(value.get<std::int64_t>());
    if (value.is_string()) return parse_rational(value.get_ref<const std::string&>());
    return std::nullopt;
}

namespace {

using boost::multiprecision::cpp_int;

bool is_too_long(const cpp_int& number) {
    static const cpp_int most = boost::multiprecision::pow(cpp_int(10), exact_digits_max);
    return abs(number) >= most;
}

bool is_within(const rational& number, bounds within) {
    switch (within) {
        case bounds::any: break;
        case bounds::from_zero: return number >= 0;
        case bounds::above_zero: return number > 0;
        case bounds::from_zero_to_one: return number >= 0 && number <= 1;
    }
    return true;
}

// One more below the line: a power of ten, as decimals have it, is one digit longer than their number.
void refuse_too_long(const rational& number, const std::string& path) {
    if (is_too_long(numerator(number)) || is_too_long(denominator(number) / 10))
        throw rule_problem{path,
            "has too many digits: at most " + std::to_string(exact_digits_max) +
                " before the point and after it, or above and below the fraction line",
            true};
}

}  // namespace

rational read_exact(const json& value, std::string path, bounds within, std::string_view right) {
    const auto number = read_rational(value);
    if (!number || !is_within(*number, within)) throw rule_problem{std::move(path), std::string(right)};
    refuse_too_long(*number, path);
    return *number;
}

void weights_together::add(const rational& weight, const std::string& path) {
    refuse_too_long(weight, path);
    if (denominator(weight) == 1) return;
    common_ = lcm(common_, denominator(weight));
    if (is_too_long(common_ / 10))
        throw rule_problem{path,
            "is too precise for the other weights: the common denominator of all may have " +
                std::to_string(exact_digits_max) + " digits; give them fewer decimals, or simpler fractions",
            true};
}

params::params(const json* object) : object_(object) {
    if (object_ && object_->is_null()) object_ = nullptr;
    if (object_ && !object_->is_object()) throw rule_problem{"params", "must be an object {…}"};
}

void params::refuse(std::string_view name, std::string problem) {
    throw rule_problem{"params." + std::string(name), std::move(problem)};
}

const json* params::find(std::string_view name) const {
    if (!object_) return nullptr;
    const auto found = object_->find(name);
    return found == object_->end() || found->is_null() ? nullptr : &*found;
}

std::optional<std::uint64_t> params::whole(std::string_view name, std::uint64_t least, std::uint64_t most) const {
    const json* value = find(name);
    if (!value) return std::nullopt;
    // Numbers that the parser read from text are unsigned when they are not negative; ones that a program made may be
    // signed.
    const bool is_natural =
        value->is_number_unsigned() || (value->is_number_integer() && value->get<std::int64_t>() >= 0);
    if (!is_natural || value->get<std::uint64_t>() < least || value->get<std::uint64_t>() > most)
        refuse(name, "must be a whole number from " + std::to_string(least) + " to " + std::to_string(most));
    return value->get<std::uint64_t>();
}

std::optional<std::int64_t> params::integer(std::string_view name, std::int64_t least, std::int64_t most) const {
    const json* value = find(name);
    if (!value) return std::nullopt;
    const bool fits = value->is_number_integer() &&
        (!value->is_number_unsigned() || value->get<std::uint64_t>() <= std::numeric_limits<std::int64_t>::max());
    if (!fits || value->get<std::int64_t>() < least || value->get<std::int64_t>() > most)
        refuse(name, "must be a whole number from " + std::to_string(least) + " to " + std::to_string(most));
    return value->get<std::int64_t>();
}

std::optional<rational> params::exact(std::string_view name, bounds within, std::string_view right) const {
    const json* value = find(name);
    if (!value) return std::nullopt;
    return read_exact(*value, "params." + std::string(name), within, right);
}

std::optional<rational> params::share(std::string_view name) const {
    return exact(
        name, bounds::from_zero_to_one, "must be a share from 0 to 1, written as a text such as \"1/2\" or \"0.5\"");
}

void params::check_currency(std::string_view name, std::size_t bytes_max) const {
    const json* value = find(name);
    if (value == nullptr) return;
    if (!value->is_string() || value->get_ref<const std::string&>().size() > bytes_max)
        refuse(name, "must be a currency in a few letters, such as \"EUR\"");
}

bool params::yes_or_no(std::string_view name, bool fallback) const {
    const json* value = find(name);
    if (!value) return fallback;
    if (!value->is_boolean()) refuse(name, "must be true or false");
    return value->get<bool>();
}

std::string_view params::one_of(std::string_view name, std::initializer_list<std::string_view> words) const {
    const json* value = find(name);
    if (!value) return *words.begin();
    if (value->is_string()) {
        const auto found = std::find(words.begin(), words.end(), value->get_ref<const std::string&>());
        if (found != words.end()) return *found;
    }
    std::string list;
    for (const auto word : words) list.append(list.empty() ? "\"" : " or \"").append(word).append("\"");
    refuse(name, "must be " + list);
}

}  // namespace sawt
