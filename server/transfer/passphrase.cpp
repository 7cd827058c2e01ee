#include "server/transfer/passphrase.hpp"

#include <boost/algorithm/string/replace.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <sodium.h>
#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <memory>
#include <optional>
#include <vector>

namespace sawt::transfer {

namespace {

using stream_bytes = std::vector<unsigned char>;
using stream_key = std::array<unsigned char, crypto_secretstream_xchacha20poly1305_KEYBYTES>;
using stream_state = crypto_secretstream_xchacha20poly1305_state;

// These are part of the format, so they do not follow the library's defaults.
constexpr std::string_view encrypted_mark = "SAWTENC1";
constexpr unsigned long long argon_passes = 3;
constexpr std::size_t argon_bytes = std::size_t{64} * 1024 * 1024;
constexpr std::size_t message_bytes = std::size_t{64} * 1024;

constexpr std::size_t salt_bytes = crypto_pwhash_argon2id_SALTBYTES;
constexpr std::size_t stream_header_bytes = crypto_secretstream_xchacha20poly1305_HEADERBYTES;
constexpr std::size_t overhead_bytes = crypto_secretstream_xchacha20poly1305_ABYTES;
constexpr unsigned char final_tag = crypto_secretstream_xchacha20poly1305_TAG_FINAL;

// Fewer bytes at the end of the file.
stream_bytes read_next(const platform::file& from, std::uint64_t& offset, std::size_t most) {
    std::string piece(most, '\0');
    std::size_t filled = 0;
    for (std::size_t got = 1; got > 0 && filled < most; filled += got)
        got = from.read(&piece[filled], most - filled, offset + filled);
    offset += filled;
    piece.resize(filled);
    return {piece.begin(), piece.end()};
}

void write_bytes(platform::file& to, const stream_bytes& bytes) { to.write(std::string(bytes.begin(), bytes.end())); }

// Keyboards compose the same letters in different ways, and editors and shells add spaces.
std::optional<stream_key> derive_key(const std::string& passphrase, const stream_bytes& salt) {
    const std::string trimmed = boost::trim_copy_if(passphrase, [](char letter) { return letter == ' '; });
    stream_bytes typed(trimmed.begin(), trimmed.end());
    typed.push_back(0);
    const std::unique_ptr<utf8proc_uint8_t, void (*)(void*)> normal(utf8proc_NFC(typed.data()), &std::free);
    const std::string text = normal ? static_cast<const char*>(static_cast<void*>(normal.get())) : trimmed;
    stream_key key{};
    if (sodium_init() < 0 ||
        crypto_pwhash(key.data(), key.size(), text.data(), text.size(), salt.data(), argon_passes, argon_bytes,
            crypto_pwhash_ALG_ARGON2ID13) != 0)
        return std::nullopt;
    return key;
}

// The zeros of Western, Arabic-Indic and Persian digits.
constexpr std::array<utf8proc_int32_t, 3> zeros{0x30, 0x660, 0x6f0};

std::string digit_text(utf8proc_int32_t code_point) {
    std::array<utf8proc_uint8_t, 4> bytes{};
    return {bytes.begin(), bytes.begin() + utf8proc_encode_char(code_point, bytes.data())};
}

std::string with_digits(std::string passphrase, utf8proc_int32_t wanted_zero) {
    for (const utf8proc_int32_t zero : zeros)
        for (int digit = 0; digit < 10; ++digit)
            boost::replace_all(passphrase, digit_text(zero + digit), digit_text(wanted_zero + digit));
    return passphrase;
}

// Some keyboards type lam with alef as one character, and others as two.
constexpr std::array<std::pair<std::string_view, std::string_view>, 4> lam_alef{
    {{"\uFEFB", "\u0644\u0627"}, {"\uFEF7", "\u0644\u0623"}, {"\uFEF9", "\u0644\u0625"}, {"\uFEF5", "\u0644\u0622"}}};

std::string without_ligatures(std::string passphrase) {
    for (const auto& [ligature, letters] : lam_alef) boost::replace_all(passphrase, ligature, letters);
    return passphrase;
}

std::string with_ligatures(std::string passphrase) {
    for (const auto& [ligature, letters] : lam_alef) boost::replace_all(passphrase, letters, ligature);
    return passphrase;
}

// Files are encrypted under the first of these. Up to 0.4.0 digits were used as they were typed, and up to 0.5.0
// ligatures.
std::vector<std::string> spellings_of(const std::string& passphrase) {
    std::vector<std::string> spellings;
    for (const std::string& text : {without_ligatures(passphrase), passphrase, with_ligatures(passphrase)})
        for (const std::string& one :
            {with_digits(text, zeros[0]), text, with_digits(text, zeros[1]), with_digits(text, zeros[2])})
            if (std::ranges::find(spellings, one) == spellings.end()) spellings.push_back(one);
    return spellings;
}

file_problem no_key() { return storage_problem(make_error_code(boost::system::errc::not_enough_memory)); }

file_or_problem finished(platform::file made) {
    if (const auto failed = made.finish()) return storage_problem(failed);
    return made;
}

}  // namespace

bool is_encrypted(const platform::file& bytes) {
    std::uint64_t offset = 0;
    const stream_bytes start = read_next(bytes, offset, encrypted_mark.size());
    return std::string(start.begin(), start.end()) == encrypted_mark;
}

// The first message is empty, so that a reader can tell a wrong passphrase from later damage.
file_or_problem encrypt_file(const platform::file& plain, const std::string& passphrase) {
    stream_bytes salt(salt_bytes), header(stream_header_bytes);
    randombytes_buf(salt.data(), salt.size());
    const auto key = derive_key(spellings_of(passphrase).front(), salt);
    if (!key) return no_key();
    auto made = platform::file::scratch();
    if (!made) return storage_problem(made.error());
    stream_state state{};
    crypto_secretstream_xchacha20poly1305_init_push(&state, header.data(), key->data());
    made->write(encrypted_mark);
    write_bytes(*made, salt);
    write_bytes(*made, header);
    const auto push = [&](const stream_bytes& message, bool is_last) {
        stream_bytes cipher(message.size() + overhead_bytes);
        crypto_secretstream_xchacha20poly1305_push(
            &state, cipher.data(), nullptr, message.data(), message.size(), nullptr, 0, is_last ? final_tag : 0);
        write_bytes(*made, cipher);
    };
    push({}, false);
    for (std::uint64_t offset = 0; offset < plain.size();) {
        const stream_bytes message = read_next(plain, offset, message_bytes);
        if (message.empty()) return storage_problem(make_error_code(boost::system::errc::io_error));
        push(message, offset >= plain.size());
    }
    return finished(std::move(*made));
}

file_or_problem decrypt_file(const platform::file& encrypted, const std::string& passphrase) {
    if (passphrase.empty()) return file_problem{"passphrase-needed"};
    std::uint64_t offset = encrypted_mark.size();
    const stream_bytes salt = read_next(encrypted, offset, salt_bytes);
    const stream_bytes header = read_next(encrypted, offset, stream_header_bytes);
    if (offset + overhead_bytes > encrypted.size()) return damaged_file("it ends too early");
    auto made = platform::file::scratch();
    if (!made) return storage_problem(made.error());
    stream_state state{};
    unsigned char tag = 0;
    const auto pull = [&](std::size_t most) {
        const stream_bytes cipher = read_next(encrypted, offset, most + overhead_bytes);
        if (cipher.size() < overhead_bytes) return false;
        stream_bytes message(cipher.size() - overhead_bytes + 1);  // never a null pointer
        if (crypto_secretstream_xchacha20poly1305_pull(
                &state, message.data(), nullptr, &tag, cipher.data(), cipher.size(), nullptr, 0) != 0)
            return false;
        message.pop_back();
        write_bytes(*made, message);
        return true;
    };
    const std::uint64_t first_message = offset;
    bool is_open = false;
    for (const std::string& spelling : spellings_of(passphrase)) {
        const auto key = derive_key(spelling, salt);
        if (!key || crypto_secretstream_xchacha20poly1305_init_pull(&state, header.data(), key->data()) != 0)
            return no_key();
        offset = first_message;
        is_open = pull(0);
        if (is_open) break;
    }
    if (!is_open) return file_problem{"wrong-passphrase"};
    while (tag != final_tag)
        if (!pull(message_bytes)) return damaged_file("its encrypted content is incomplete or was changed");
    if (offset != encrypted.size()) return damaged_file("it has bytes after its end");
    return finished(std::move(*made));
}

}  // namespace sawt::transfer
