#include "server/export/accent.hpp"

#include <algorithm>
#include <array>
#include <cmath>

namespace sawt::exporting {

namespace {

using channels_rgb = std::array<double, 3>;  // each a whole number from 0 to 255

channels_rgb read_colour(std::string_view hex) {
    const auto channel = [&](std::size_t at) { return 1.0 * std::stoi(std::string(hex.substr(at, 2)), nullptr, 16); };
    return {channel(0), channel(2), channel(4)};
}

std::string colour_text(const channels_rgb& colour) {
    constexpr std::string_view digits = "0123456789abcdef";
    std::string hex;
    for (const double channel : colour) {
        hex += digits[static_cast<std::size_t>(channel) / 16];
        hex += digits[static_cast<std::size_t>(channel) % 16];
    }
    return hex;
}

channels_rgb mixed(channels_rgb colour, double share, double other) {
    for (double& channel : colour) channel = std::round(channel * share + other * (1 - share));
    return colour;
}

// WCAG 2.2, "relative luminance".
double luminance(channels_rgb colour) {
    for (double& channel : colour) {
        channel /= 255;
        channel = channel <= 0.04045 ? channel / 12.92 : std::pow((channel + 0.055) / 1.055, 2.4);
    }
    return 0.2126 * colour[0] + 0.7152 * colour[1] + 0.0722 * colour[2];
}

bool is_readable(const channels_rgb& colour) {
    const double background =
        std::min(luminance(read_colour("faf8f4")), luminance(mixed(colour, accent_background_share, 255)));
    return (background + 0.05) / (luminance(colour) + 0.05) >= 4.5;
}

}  // namespace

std::string readable_accent(std::string_view accent) {
    const channels_rgb chosen = read_colour(accent.substr(1));
    int percent = 100;
    while (!is_readable(mixed(chosen, percent / 100.0, 0))) --percent;  // black is readable
    return colour_text(mixed(chosen, percent / 100.0, 0));
}

std::string tinted(std::string_view colour, double share) {
    return colour_text(mixed(read_colour(colour), share, 255));
}

std::string blended(std::string_view colour, std::string_view other, double share) {
    channels_rgb blend = read_colour(colour);
    const channels_rgb target = read_colour(other);
    for (std::size_t i = 0; i < blend.size(); ++i) blend[i] = std::round(blend[i] + (target[i] - blend[i]) * share);
    return colour_text(blend);
}

std::string opposing_colour(std::string_view accent) {
    const auto [red, green, blue] = read_colour(accent);
    return red >= green && red > 1.5 * blue ? "5b5fc7" : "b8650a";
}

bool is_dark(std::string_view colour) { return luminance(read_colour(colour)) < 0.22; }

std::string document_accent(std::string_view accent) { return accent.empty() ? "0B5D66" : readable_accent(accent); }

}  // namespace sawt::exporting
