// Another program that this one runs and reads the output of. It ends, with whatever it has started, when this object
// is destroyed or this process dies. One owner.
#pragma once

#include <boost/system/result.hpp>

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace sawt::platform {

class child_process {
public:
    // The first argument is the program, which is looked up in PATH. No shell is involved.
    static boost::system::result<child_process> start(std::vector<std::string> arguments);

    child_process(child_process&& other) noexcept;
    ~child_process();

    // Its next standard or error output: "" if there is none within that time, and nothing once it has ended.
    std::optional<std::string> read(std::chrono::milliseconds within);

private:
    struct handles;
    explicit child_process(std::unique_ptr<handles> started);

    std::unique_ptr<handles> handles_;
};

}  // namespace sawt::platform
