#include "server/cli/agendas.hpp"

#include "server/cli/input_file.hpp"
#include "server/cli/terminal.hpp"

#include "server/log/data_folder.hpp"
#include "server/platform/process.hpp"

#include <sawt/canonical.hpp>
#include <sawt/merkle.hpp>

#include <nlohmann/json.hpp>

#include <filesystem>
#include <iostream>

namespace sawt::cli {

namespace {

namespace fs = std::filesystem;
using nlohmann::json;

// Which workshop a file was made into, and which of its later versions it was said to go without: `agendas` in the data
// folder. Without it (a copy of the folder, another machine) files are known by what they say.
class known_files {
public:
    known_files(fs::path folder, bool keeps) : file_(std::move(folder) / "agendas"), keeps_(keeps) {
        if (!keeps_) return;
        const auto read = read_text_file(file_.string(), hall::agenda_limits.bytes_max);
        if (const auto* text = std::get_if<std::string>(&read))
            all_ = parse_json(*text, hall::agenda_limits).value_or(json::object());
        if (!all_.is_object()) all_ = json::object();
    }

    std::string code_of(const std::string& path) const { return member(path, "code"); }
    bool goes_without(const std::string& path, const std::string& text) const {
        return member(path, "without") == to_hex(sha256(text));
    }
    void keep(const std::string& path, const std::string& code, const std::string& without = {}) {
        if (!keeps_ || path == "-") return;
        json now{{"code", code}};
        if (!without.empty()) now["without"] = to_hex(sha256(without));
        json& old = all_[name_of(path)];
        if (old == now) return;
        old = std::move(now);
        // Who cannot write there is told by the log; the worst that comes of it is a question too many.
        (void)log::write_private_file(file_, all_.dump() + "\n");
    }

private:
    static std::string name_of(const std::string& path) {
        std::error_code failed;
        const fs::path whole = fs::weakly_canonical(path, failed);
        const std::string name = failed ? path : whole.string();
        // JSON holds only UTF-8, and a file name may be in any encoding.
        return canonical(json(name)) ? name : to_hex(sha256(name));
    }
    std::string member(const std::string& path, const char* name) const {
        const auto file = all_.find(name_of(path));
        return file != all_.end() && file->is_object() ? file->value(name, "") : std::string{};
    }

    fs::path file_;
    bool keeps_;
    json all_ = json::object();
};

std::string listed(const std::vector<std::string>& all) {
    constexpr std::size_t most = 6;  // chosen: more than that nobody reads before a start
    std::string text;
    for (std::size_t i = 0; i < std::min(all.size(), most); ++i) text += (i == 0 ? "" : ", ") + all[i];
    return all.size() > most ? text + " and " + std::to_string(all.size() - most) + " more" : text;
}

// "keep", "new", or "" where nobody can be asked.
std::string asked_which(const std::string& what) {
    if (!platform::is_terminal(platform::stream::input) || !platform::is_terminal(platform::stream::output)) return {};
    std::cout
        << "\n  " << one_line(what)
        << "\n\n    1  keep the existing workshop\n    2  create a new workshop from the file, with a new code\n\n";
    for (std::string answer;;) {
        std::cout << "  1 or 2? " << std::flush;
        if (!std::getline(std::cin, answer)) return {};
        if (answer == "1") return "keep";
        if (answer == "2") return "new";
    }
}

class founding {
public:
    founding(hall::hall& rooms, const serve_options& with)
        : rooms_(rooms), edited_(with.edited), known_(with.data, with.log == "sqlite") {}

    int found(const std::string& path) {
        const auto read = read_file_bytes(path, agenda_bytes_max);
        const auto* text = std::get_if<std::string>(&read);
        if (text == nullptr) return fail(2, "the agenda file " + std::get<text_problem>(read).text);
        const std::string code = known_.code_of(path);
        // Its own workshop is left out after a fault: another one of the same agenda is made when somebody says so.
        if (rooms_.is_left_out(code)) {
            if (edited_ == "new") return make(path, *text, false);
            std::cout << "\n  " << path << " is the agenda of workshop " << code
                      << ", which is quarantined; use --edited new to create another workshop from it\n";
            return 0;
        }
        if (code.empty() || rooms_.find(code) == nullptr) return make(path, *text);
        const auto edit = rooms_.edit_of(code, *text);
        if (const auto* why = std::get_if<agenda_problem>(&edit)) return wrong(path, *why);
        const auto& [differences, is_free] = std::get<hall::hall::edit>(edit);
        if (differences.empty() || known_.goes_without(path, *text)) return 0;
        return is_free && edited_.empty() ? take(path, code, *text) : choose(path, code, *text, listed(differences));
    }

private:
    static int wrong(const std::string& path, const agenda_problem& why) {
        return fail(2, path + ": " + why.path + " " + why.problem);
    }

    int make(const std::string& path, const std::string& text, bool once = true) {
        const auto made = rooms_.found(text, once);
        if (const auto* why = std::get_if<agenda_problem>(&made)) return wrong(path, *why);
        if (const auto* why = std::get_if<hall::problem>(&made)) return fail(1, why->text);
        const auto& host = std::get<std::shared_ptr<hall::room_host>>(made);
        if (host != nullptr) known_.keep(path, host->code());
        return 0;
    }

    int take(const std::string& path, const std::string& code, const std::string& text) {
        const auto taken = rooms_.take_edit(code, text);
        if (const auto* why = std::get_if<hall::problem>(&taken)) return fail(1, why->text);
        std::cout << "\n  " << one_line(path) << " was edited: workshop " << code << " was updated\n";
        return 0;
    }

    int choose(const std::string& path, const std::string& code, const std::string& text, const std::string& differs) {
        const std::string what = path + " was edited after people joined workshop " + code +
            " or it was changed in the console. Differences: " + differs + ".";
        const std::string which = edited_.empty() ? asked_which(what) : edited_;
        if (which == "new") return make(path, text);
        if (which.empty())
            return fail(2,
                what + " Choose one: --edited keep continues with workshop " + code +
                    " unchanged, --edited new creates a new workshop from the file");
        known_.keep(path, code, text);
        return 0;
    }

    hall::hall& rooms_;
    const std::string& edited_;
    known_files known_;
};

}  // namespace

int found_all(hall::hall& rooms, const serve_options& with) {
    founding all(rooms, with);
    for (const std::string& path : with.agendas)
        if (const int status = all.found(path); status != 0) return status;
    return 0;
}

}  // namespace sawt::cli
