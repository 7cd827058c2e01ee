// Reads the parameters of a rule, each with its allowed values. A wrong one is thrown as a rule_problem that names its
// path and says what would be right; make_rule and its siblings catch it. Absent and null mean the default; parameters
// nobody asks for are ignored.
#pragma once

#include <sawt/counting.hpp>

#include <nlohmann/json.hpp>

#include <initializer_list>

namespace sawt {

// A rational as it may stand in JSON: a whole number, "p/q" or an exact decimal text. Not a JSON float: those are not
// exact.
std::optional<rational> read_rational(const nlohmann::json& value);

// How many digits an exact number that a rule brings may have above the fraction line, and how many below it, where all
// decimals of "0.25" stand. Nobody votes on longer ones. Floats end at 308 digits, so pictures and estimates have a
// place for every number; and counts multiply what they are given, so that numbers of thousands of digits take minutes.
inline constexpr unsigned exact_digits_max = 300;

// The one way in for the exact numbers of rules, groups and cases. Throws a rule_problem with this path and `right`,
// which says what the number must be, where it is none or is out of range; and one that tells the limit where it is too
// long.
enum class bounds : std::uint8_t { any, from_zero, above_zero, from_zero_to_one };
rational read_exact(const nlohmann::json& value, std::string path, bounds within, std::string_view right);

// Weights enter one sum, which is as fine as all of them together, so their common denominator has the same limit as
// each of them. Throws a rule_problem with the path of the weight that goes beyond it.
class weights_together {
public:
    void add(const rational& weight, const std::string& path);

private:
    boost::multiprecision::cpp_int common_ = 1;
};

class params {
public:
    // Null: no parameters. The object must outlive this reader.
    explicit params(const nlohmann::json* object);

    const nlohmann::json* find(std::string_view name) const;
    std::optional<std::uint64_t> whole(std::string_view name, std::uint64_t least, std::uint64_t most) const;
    std::optional<std::int64_t> integer(std::string_view name, std::int64_t least, std::int64_t most) const;
    std::optional<rational> exact(std::string_view name, bounds within, std::string_view right) const;
    std::optional<rational> share(std::string_view name) const;  // from 0 to 1
    bool yes_or_no(std::string_view name, bool fallback) const;
    void check_currency(std::string_view name, std::size_t bytes_max) const;  // absent, or a few letters
    std::string_view one_of(
        std::string_view name, std::initializer_list<std::string_view> words) const;  // the first word is the default

    [[noreturn]] static void refuse(std::string_view name, std::string problem);

private:
    const nlohmann::json* object_;
};

}  // namespace sawt
