#include "server/cli/keys.hpp"

#include "server/cli/input_file.hpp"
#include "server/cli/kept_keys.hpp"
#include "server/cli/kept_log.hpp"
#include "server/cli/terminal.hpp"
#include "server/hall/join_sheet.hpp"
#include "server/log/advice.hpp"
#include "server/log/data_folder.hpp"
#include "server/net/http_head.hpp"

#include <sawt/checkpoint.hpp>

#include <iostream>

namespace sawt::cli {

void print_addresses(const std::string& base, const std::string& local_base, const std::string& code,
    const core::workshop_keys& keys, const note_signer& signer) {
    const hall::addresses pages = hall::addresses_of(base, code, keys);
    const hall::addresses local = hall::addresses_of(local_base, code, keys);
    std::cout << "\n"
              << "  join code  " << code << "\n"
              << "  phones     " << pages.phone << "\n"
              << "  projector  " << local.stage << "\n"
              << "  console    " << local.desk << "\n"
              << "  results    " << pages.records << "\n"
              << "  log key    " << to_text(signer.key()) << "\n";
}

void print_admin_address(const std::string& base, const std::string& admin_key) {
    std::cout << "\n  start page (templates and all workshops):  " << base << "/desk#key=" << admin_key << "\n\n";
}

int print_keys(const keys_options& with) {
    const auto opened = open_log(with, log::access::read_only);
    if (const auto* why = std::get_if<log::open_problem>(&opened)) return fail(2, why->text);
    const auto records = std::get<std::unique_ptr<log::event_log>>(opened)->workshops();
    if (!records) return fail(1, log::sentence("the list of workshops cannot be read", records.error()));
    const auto log_key = log_key_in(with.data);
    if (const auto* why = std::get_if<key_problem>(&log_key)) return fail(1, why->text);
    const auto& seed = std::get<std::optional<key_seed>>(log_key);
    const auto read = read_text_file(log::admin_key_file(with.data).string(), small_file_bytes_max);
    const auto* admin_key = std::get_if<std::string>(&read);
    if (!seed || admin_key == nullptr)
        return fail(2, "there are no keys in " + with.data + " yet: `sawt serve` creates them");
    const std::string base = net::read_origin(with.public_url).value_or("");
    for (const log::workshop_record& one : *records) {
        const auto keys = core::read_keys(one.secrets);
        if (!keys) return fail(1, "the keys of workshop " + one.code + " are damaged: restore a backup");
        print_addresses(base, base, one.code, *keys, note_signer(log_origin(one.code), *seed));
    }
    print_admin_address(base, clean_pasted(admin_key->substr(0, admin_key->find('\n'))));
    return 0;
}

}  // namespace sawt::cli
