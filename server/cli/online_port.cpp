#include "server/cli/online_port.hpp"

#include "server/net/http_head.hpp"

#include <algorithm>
#include <stdexcept>

namespace sawt::cli {

namespace {

online::tunnel_program program_of(const serve_options& with) {
    return {with.tunnel_ssh, with.tunnel_remote_port, with.tunnel_command};
}

}  // namespace

std::optional<std::string> online_option_problem(const serve_options& with) {
    if (!with.public_url.empty() && !(with.online_url.empty() && program_of(with).empty()))
        return "a server with --public-url needs no tunnel: remove --online-url, --tunnel-ssh and --tunnel-command";
    if (!with.online_url.empty() && !net::read_origin(with.online_url).value_or("").starts_with("https://"))
        return "--online-url must be https:// and a host, such as https://vote.example.org";
    return online::problem_with(program_of(with));
}

online_port::online_port(const serve_options& with, std::vector<boost::asio::io_context*> cores, net::site& site,
    const net::http_limits& main_limits, std::filesystem::path program_file)
    : with_(with),
      cores_(std::move(cores)),
      site_(site),
      access_({with.log == "memory" ? "" : with.data, std::move(program_file)},
          {[this] { return open(); },
              [this](const online::access_status& now) {
                  const online::access_state state = now.reach.state;
                  rooms_->set_online({now.reach.published, state != online::access_state::connected,
                      now.chosen.workshops, state == online::access_state::unconfirmed});
              },
              [this](const std::set<std::string>& codes) {
                  return std::ranges::any_of(codes, [&](const std::string& code) {
                      const auto host = rooms_->find(code);
                      return host != nullptr && host->is_live_meeting();
                  });
              }}) {
    limits_ = main_limits;
    limits_.trusted_proxies.clear();
    limits_.connections_max = std::min<std::size_t>(main_limits.connections_max / 10, 2000);
    limits_.socket_silence_s = 12;  // a tunnel keeps its connections open when the internet goes silent
    limits_.tunnel_origin = [this] { return access_.address(); };
}

void online_port::start(hall::hall& rooms) {
    rooms_ = &rooms;
    access_.start(program_of(with_), net::read_origin(with_.online_url).value_or(""));
}

void online_port::stop() {
    access_.stop();
    if (server_) server_->stop_accepting();
}

std::string online_port::open() {
    if (!server_) server_ = std::make_unique<net::http_server>(cores_, site_, limits_);
    const auto listening = server_->listen(with_.online_listen);
    if (const auto* why = std::get_if<net::http_server::listen_problem>(&listening))
        throw std::runtime_error("--online-listen: " + why->text);
    const auto& where = std::get<std::string>(listening);
    return where.substr(where.rfind(':') + 1);
}

}  // namespace sawt::cli
