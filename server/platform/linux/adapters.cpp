#include "server/platform/posix/adapters.hpp"

#include <algorithm>
#include <array>
#include <filesystem>

namespace sawt::net {

namespace {

// A phone that shares its mobile data is named as a cable is; what drives it tells.
bool is_modem(const std::filesystem::path& device) {
    constexpr std::array<std::string_view, 5> drivers{"rndis_host", "ipheth", "cdc_mbim", "qmi_wwan", "huawei_cdc_ncm"};
    std::error_code none;
    const std::string driver = std::filesystem::read_symlink(device / "driver", none).filename();
    return std::find(drivers.begin(), drivers.end(), driver) != drivers.end();
}

}  // namespace

std::vector<adapter> system_adapters() {
    std::vector<adapter> all = listed_adapters();
    for (adapter& one : all) {
        const auto facts = std::filesystem::path("/sys/class/net") / one.name;
        std::error_code none;
        one.wireless = std::filesystem::exists(facts / "phy80211", none);
        one.modem = is_modem(facts / "device");
    }
    return all;
}

}  // namespace sawt::net
