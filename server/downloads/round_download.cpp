#include "server/downloads/round_download.hpp"

#include "server/downloads/log_replay.hpp"

namespace sawt::hall {

boost::system::result<std::variant<formats::written_file, formats::export_refusal>> make_round_download(
    const log::event_log& from, const std::string& code, const formats::round_choice& choice,
    const formats::ballot_format& format) {
    exporting::chronicle replayed;
    if (const auto failed = replay_public(from, code, replayed)) return failed;
    auto made = formats::write_round(replayed.state(), choice, format);
    auto* refusal = std::get_if<formats::export_refusal>(&made);
    if (refusal != nullptr && replayed.ends_early() && refusal->is != formats::export_refusal::kind::does_not_fit)
        refusal->text += "; while a secret vote is open, exports end where it began";
    return made;
}

}  // namespace sawt::hall
