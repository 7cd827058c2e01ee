// Uses the names that only release 0.1.0 used. It builds and passes against that release too.
#include <sawt/ballot_box.hpp>
#include <sawt/first_entries.hpp>
#include <sawt/numbers.hpp>
#include <sawt/workshop.hpp>

#include <nlohmann/json.hpp>

#include <iostream>
#include <type_traits>

static_assert(std::is_same_v<decltype(sawt::round_votes::group_limit), std::uint64_t>);

namespace {

bool has_plural_rules() {
    using enum sawt::plural;
    return sawt::arabic_plural({"0", ""}) == zero && sawt::arabic_plural({"2", ""}) == two &&
        sawt::arabic_plural({"103", ""}) == few && sawt::arabic_plural({"11", ""}) == many &&
        sawt::arabic_plural({"3", "5"}) == other && sawt::english_plural({"0", ""}) == other &&
        sawt::english_plural({"1", ""}) == one && sawt::english_plural({"1", "5"}) == other &&
        sawt::french_plural({"0", ""}) == one && sawt::french_plural({"1", "5"}) == one &&
        sawt::french_plural({"2000000", ""}) == many;
}

bool merges_small_groups() {
    const std::vector<std::string> options{"yes", "no"};
    const auto rule =
        std::get<std::shared_ptr<const sawt::counting_rule>>(sawt::make_rule({"plurality", nullptr, options}));
    sawt::ballot_box box(rule, {}, {});
    const std::vector<std::string> groups{"large", "small", "medium", "absent"};
    const std::vector<std::uint64_t> ballots{9, 2, 6, 0};
    for (std::size_t i = 0; i < 3; ++i) box.add(rule->read({{"choice", "yes"}}), groups[i], ballots[i]);
    const auto results = box.count_by_group(groups, 5);
    return sawt::groups_to_merge(ballots, 5) == std::vector{false, true, true, false} && results.size() == 3 &&
        results.back().groups == std::vector<std::string>{"small", "medium"} && results.back().cast.ballots == 8;
}

bool compares_participants() {
    const sawt::workshop::participant maker{"makers", ""};
    return maker == sawt::workshop::participant{"makers", ""} && maker != sawt::workshop::participant{"sellers", ""};
}

}  // namespace

int main() try {
    const bool plurals = has_plural_rules();
    const bool groups = merges_small_groups();
    const bool participants = compares_participants();
    std::cout << "plurals " << plurals << ", groups " << groups << ", participants " << participants << '\n';
    return plurals && groups && participants ? 0 : 1;
} catch (const std::exception& fault) {
    std::cerr << fault.what() << '\n';
    return 1;
}
