// How the time of pb_mes with add1 grows with the number of projects. Each line is one kind of election with 100
// ballots, and gives the processor time of the slowest of five seeds.
#include <sawt/ballot_box.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstdio>
#include <ctime>
#include <random>

namespace {

using nlohmann::json;

struct election_kind {
    const char* name;
    unsigned approved_percent;  // the chance that a voter approves a project
    unsigned cost_step;         // costs are 1 to `prices` times this
    unsigned prices;
};

json make_case(const election_kind& kind, unsigned projects, unsigned seed) {
    std::mt19937 chance(seed);
    json file{{"format", "sawt-count-case/1"}, {"method", "pb_mes"}, {"params", {{"completion", "add1"}}}};
    std::uint64_t total = 0;
    for (unsigned i = 0; i < projects; ++i) {
        const std::uint64_t cost = (1 + chance() % kind.prices) * kind.cost_step;
        file["options"].push_back(std::to_string(i));
        file["params"]["costs"][std::to_string(i)] = cost;
        total += cost;
    }
    file["params"]["budget"] = total / 3;
    for (int voter = 0; voter < 100; ++voter) {
        json approved = json::array();
        for (const json& id : file["options"])
            if (chance() % 100 < kind.approved_percent) approved.push_back(id);
        file["ballots"].push_back({{"approve", approved}});
    }
    return file;
}

double slowest_seconds(const election_kind& kind, unsigned projects) {
    std::clock_t slowest = 0;
    for (unsigned seed = 1; seed <= 5; ++seed) {
        const json file = make_case(kind, projects, seed);
        const std::clock_t start = std::clock();
        (void)std::get<json>(sawt::count_case(file));
        slowest = std::max(slowest, std::clock() - start);
    }
    return static_cast<double>(slowest) / CLOCKS_PER_SEC;
}

}  // namespace

int main() try {
    std::printf("%-42s %12s %12s\n", "", "20 projects", "200 projects");
    for (const election_kind& kind : {election_kind{"3% approved, costs up to 100,000", 3, 1, 100'000},
             election_kind{"10% approved, 50 round costs", 10, 1000, 50},
             election_kind{"25% approved, costs up to 100,000", 25, 1, 100'000},
             election_kind{"25% approved, costs up to 10,000,000", 25, 100'000, 100},
             election_kind{"50% approved, 17 round costs", 50, 500, 17}})
        std::printf("%-42s %10.3f s %10.3f s\n", kind.name, slowest_seconds(kind, 20), slowest_seconds(kind, 200));
} catch (const std::exception& failure) {
    std::fprintf(stderr, "%s\n", failure.what());
    return 1;
}
