#include "server/cli/serve_options.hpp"

#include "server/cli/input_file.hpp"
#include "server/cli/online_port.hpp"
#include "server/log/postgres_log.hpp"
#include "server/net/http_head.hpp"

namespace sawt::cli {

bool sound_options(const serve_options& with) {
    // What is sealed or proven where there is no https is so for one node alone.
    if (log::is_database(with.log) && !with.public_url.starts_with("https://")) {
        fail(2, "PostgreSQL needs one HTTPS address for all nodes: --public-url https://vote.example.org");
        return false;
    }
    if (with.tls_certificate.empty() != with.tls_key.empty()) {
        fail(2, "HTTPS needs both --tls-cert and --tls-key");
        return false;
    }
    if (!with.public_url.empty() && !net::read_origin(with.public_url)) {
        fail(2,
            "--public-url must be http:// or https:// and a host, such as https://vote.example.org; a path is not supported, so use a separate host name");
        return false;
    }
    if (!with.redirect_listen.empty() && (with.tls_certificate.empty() || !with.public_url.starts_with("https://"))) {
        fail(2, "--redirect-listen needs --tls-cert and an https:// address in --public-url");
        return false;
    }
    if (!with.trusted_proxies.empty() && with.public_url.empty()) {
        fail(2, "--trusted-proxy needs the proxy's address in --public-url");
        return false;
    }
    if (const auto why = online_option_problem(with)) {
        fail(2, *why);
        return false;
    }
    if (with.wifi_name.empty() && !(with.wifi_password.empty() && with.wifi_password_file.empty())) {
        fail(2, "a Wi-Fi password needs the network's name: --wifi-name");
        return false;
    }
    return true;
}

std::variant<std::string, text_problem> wifi_password_of(const serve_options& with) {
    for (const std::string& given : {with.wifi_name, with.wifi_password})
        if (std::holds_alternative<text_problem>(decode_text(given)))
            return text_problem{"the Wi-Fi name or password is not UTF-8 text; set the terminal's encoding to UTF-8"};
    if (with.wifi_password_file.empty()) return with.wifi_password;
    const auto read = read_text_file(with.wifi_password_file, small_file_bytes_max);
    if (const auto* why = std::get_if<text_problem>(&read)) return text_problem{"the Wi-Fi password file " + why->text};
    const auto& text = std::get<std::string>(read);
    return text.substr(0, text.find('\n'));
}

bool serves_a_room(const serve_options& with) {
    const bool is_loopback =
        with.listen.starts_with("127.") || with.listen.starts_with("[::1]") || with.listen.starts_with("localhost:");
    return !is_loopback && !log::is_database(with.log);
}

}  // namespace sawt::cli
