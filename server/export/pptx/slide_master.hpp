// What all slides share: their size, the theme with the workshop's colours, the master and two layouts. Pure.
#pragma once

#include "server/export/ooxml/languages.hpp"
#include "server/export/ooxml/package.hpp"

#include <string>
#include <vector>

namespace sawt::exporting::pptx {

// In millimetres, on a slide of 16:9.
struct box {
    std::int64_t x, y, width, height;
};
inline constexpr std::int64_t slide_width_mm = 338, margin_mm = 16, content_width_mm = slide_width_mm - 2 * margin_mm;
inline constexpr box title_box{margin_mm, 8, content_width_mm, 24}, body_box{margin_mm, 32, content_width_mm, 22};
inline constexpr box cover_title_box{margin_mm, 50, content_width_mm, 50},
    cover_text_box{margin_mm, 104, content_width_mm, 50};

inline constexpr std::string_view title_layout = "../slideLayouts/slideLayout1.xml";    // "ctrTitle" and "subTitle"
inline constexpr std::string_view content_layout = "../slideLayouts/slideLayout2.xml";  // "title" and "body"

// The position and size, as the content of an <a:xfrm> or <p:xfrm>.
std::string placed(const box& at);

// The largest of a few font sizes at which the text should fit. PowerPoint shrinks a text only after it has been
// edited.
int fitting_points(const std::vector<std::string>& paragraphs, const box& in, int points_max);

// A placeholder of a layout. Without `at`, it has the layout's position.
std::string placeholder(int id, const std::string& type, const std::string& paragraphs, const box* at = nullptr);

// A slide, layout or master. `after` follows its shapes.
std::string slide_part(const std::string& root, const std::string& shapes, const std::string& after = "",
    const std::string& attributes = "");

// Adds everything but the slides, which are ppt/slides/slide1.xml and so on.
void add_presentation(ooxml::package_writer& files, std::size_t slides, const std::string& accent, bool right_to_left,
    const ooxml::script_settings& scripts);

}  // namespace sawt::exporting::pptx
