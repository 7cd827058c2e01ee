// Every narrow string in Sawt is UTF-8. The manifest makes Windows and the C runtime read file names that way, and
// path::string() returns UTF-8. But libstdc++ 12 builds a path from a std::string with codecvt<wchar_t, char>, which
// turns each byte into one character; later versions decode UTF-8.
//
// The linker redirects that one conversion here (--wrap, see CMakeLists.txt), so that no implicit conversion anywhere
// in the program can go wrong.
#include "server/platform/windows/system.hpp"

#include <algorithm>
#include <cwchar>
#include <locale>

// The replacement of std::codecvt<wchar_t, char, std::mbstate_t>::do_in. It converts all of the input or none.
std::codecvt_base::result decode_utf8(const void* facet, std::mbstate_t& state, const char* from, const char* from_end,
    const char*& from_next, wchar_t* to, wchar_t* to_end, wchar_t*& to_next) asm("__wrap_" SAWT_CODECVT_IN);

std::codecvt_base::result decode_utf8(const void* /*facet*/, std::mbstate_t& /*state*/, const char* from,
    const char* from_end, const char*& from_next, wchar_t* to, wchar_t* to_end, wchar_t*& to_next) {
    const std::wstring wide = sawt::platform::to_wide({from, from_end});
    const bool fits = std::ssize(wide) <= to_end - to;
    from_next = fits ? from_end : from;
    to_next = fits ? std::copy(wide.begin(), wide.end(), to) : to;
    return fits ? std::codecvt_base::ok : std::codecvt_base::partial;
}
