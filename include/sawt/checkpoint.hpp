// What a log was at some moment, signed (C2SP tlog-checkpoint): how many entries and the root of their tree. Whoever
// holds a checkpoint can tell whether a log still begins with those entries. The origin of a workshop's log is
// sawt/CODE, and so is the name of its key.
#pragma once

#include <sawt/merkle_tree.hpp>
#include <sawt/signed_note.hpp>

#include <optional>

namespace sawt {

struct checkpoint {
    std::string origin;
    std::uint64_t size = 0;
    hash root{};
    friend bool operator==(const checkpoint&, const checkpoint&) = default;
};

std::string log_origin(std::string_view workshop_code);

// The text of a checkpoint, which is then signed. Further lines are read over, as the specification has it.
std::string to_text(const checkpoint& point);
std::variant<checkpoint, note_problem> read_checkpoint(std::string_view text);

// The signed note over the first `size` entries; its origin is the signer's name.
std::string signed_checkpoint(const merkle_tree& of, std::uint64_t size, const note_signer& by);

// A note with a checkpoint of the log that this key is named after.
std::variant<checkpoint, note_problem> open_checkpoint(std::string_view note, const note_key& by);

// Finds a workshop's signed checkpoint in a text that a mail program has reformatted, and writes it in its original
// form. Dashes, quoting marks, spaces, line breaks and surrounding text do not matter. Nothing is verified: pass the
// result to open_checkpoint. Nothing if a part of the checkpoint is missing.
std::optional<std::string> recover_checkpoint(std::string_view text);

}  // namespace sawt
