// Fetches one short answer over HTTPS, within a time limit. It follows no redirect and uses no proxy. One owner.
#pragma once

#include <atomic>
#include <memory>
#include <optional>
#include <string>

namespace sawt::online {

struct https_answer {
    unsigned status = 0;
    std::string body;  // its beginning
    // Also true if this computer has no list of certificate authorities that OpenSSL can read, as on Windows and macOS.
    bool is_trusted = false;
};

class https_client {
public:
    explicit https_client(const std::atomic<bool>& is_stopping);
    ~https_client();

    // Blocks for at most four seconds. The request is sent even if the certificate is not trusted, so it must hold no
    // secret. `origin` is https://HOST[:PORT].
    std::optional<https_answer> get(const std::string& origin, const std::string& target);

private:
    struct inside;
    std::unique_ptr<inside> inside_;
};

}  // namespace sawt::online
