#include "server/platform/posix/adapters.hpp"

namespace sawt::net {

// Wi-Fi and cable adapters are both named en0, en1 and so on, and are ranked alike.
std::vector<adapter> system_adapters() { return listed_adapters(); }

}  // namespace sawt::net
