#include "tests/net/conformance_cases.hpp"

#include "tests/net/raw_client.hpp"
#include "tests/net/utf8_cases.hpp"

#include <array>
#include <initializer_list>
#include <vector>

namespace sawt::test {

namespace {

using taker = std::function<void(const conformance_case&)>;

const std::string hello = "Hello, world!";
const std::string not_text("\x00\xff\xfe\xfd\xfc\xfb\x00\xff", 8);

std::string head_of(int first, std::size_t length, int mask_bit) {
    std::string head(1, static_cast<char>(first));
    const int more_bytes = length < 126 ? 0 : length < 65'536 ? 2 : 8;
    head += static_cast<char>(mask_bit | (more_bytes == 0 ? static_cast<int>(length) : more_bytes == 2 ? 126 : 127));
    for (int i = more_bytes - 1; i >= 0; --i) head += static_cast<char>(length >> (8 * i));
    return head;
}

std::string in_hex(std::string_view bytes) {
    std::string text;
    for (const char c : bytes.substr(0, 40)) {
        text += "0123456789abcdef"[static_cast<unsigned char>(c) >> 4];
        text += "0123456789abcdef"[c & 15];
    }
    return text + (bytes.size() > 40 ? "… (" + std::to_string(bytes.size()) + " bytes)" : "");
}

std::string in_pieces(int opcode, std::string_view payload, std::size_t piece_bytes) {
    std::string all;
    all.reserve(payload.size() + (payload.size() / piece_bytes + 1) * 14);
    for (std::size_t at = 0; at == 0 || at < payload.size(); at += piece_bytes)
        all +=
            client_frame(at == 0 ? opcode : more, payload.substr(at, piece_bytes), at + piece_bytes >= payload.size());
    return all;
}

std::string text_of_length(std::size_t length) {
    constexpr std::string_view words =
        "Which of these matters most? أيّها أهمّ؟ Laquelle compte le plus ? 🗳 ";
    std::string text;
    text.reserve(length + words.size());
    while (text.size() + words.size() <= length) text += words;
    return text.append(length - text.size(), '.');
}

std::string bytes_of_length(std::size_t length) {
    std::string bytes(length, '\0');
    std::uint32_t dice = 1;
    for (char& byte : bytes) byte = static_cast<char>((dice = dice * 1'664'525 + 1'013'904'223) >> 24);
    return bytes;
}

// ---- 5.2: frames and their lengths
// -------------------------------------------------------------------------------------------------

void framing(const taker& take) {
    const auto both = [&](std::size_t length, std::size_t chop, const std::string& name) {
        const auto words = text_of_length(length), bytes = bytes_of_length(length);
        take({"text of " + name, client_frame(text, words), server_frame(text, words), 0, chop});
        take({"binary of " + name, client_frame(binary, bytes), server_frame(binary, bytes), 0, chop});
    };
    for (const std::size_t length : {0, 1, 125, 126, 127, 128, 65'535, 65'536, 65'537})
        both(length, 0, std::to_string(length) + " bytes");
    both(65'536, 997, "65536 bytes in chops of 997");
    const auto refused = [&](const std::string& name, std::string_view head) {
        take({name, std::string(head), "", 1002});
    };
    refused("not masked", "\x81\x05");
    refused("a ping that is not masked", std::string_view("\x89\x00", 2));
    refused("a short length in two bytes", std::string_view("\x82\xfe\x00\x7d\x01\x02\x03\x04", 8));
    refused("a short length in eight bytes",
        std::string_view("\x82\xff\x00\x00\x00\x00\x00\x00\xff\xff\x01\x02\x03\x04", 14));
    take({"a length with its first bit set",
        std::string("\x82\xff\x80\x00\x00\x00\x00\x01\x00\x00\x01\x02\x03\x04", 14), "", 1009});
}

// ---- 5.5.2 and 5.5.3: pings and pongs
// ----------------------------------------------------------------------------------------------

void pings(const taker& take) {
    for (const std::string& payload : {std::string(), hello, not_text, std::string(125, '\xfe')})
        take({"a ping of " + std::to_string(payload.size()) + " bytes", client_frame(ping, payload),
            server_frame(pong, payload)});
    take({"a ping of 126 bytes", client_frame(ping, std::string(126, '\xfe')), "", 1002});
    take({"a pong nobody asked for", client_frame(pong, ""), ""});
    take({"a pong with a payload", client_frame(pong, "nobody asked"), ""});
    take({"such a pong, then a ping", client_frame(pong, "nobody asked") + client_frame(ping, hello),
        server_frame(pong, hello)});
    std::string sent, back;
    for (int i = 0; i < 10; ++i) {
        sent += client_frame(ping, "ping " + std::to_string(i));
        back += server_frame(pong, "ping " + std::to_string(i));
    }
    take({"ten pings", sent, back});
}

// ---- 5.2: reserved bits and opcodes
// ------------------------------------------------------------------------------------------------

void reserved(const taker& take) {
    const std::string before = client_frame(text, hello), echo = server_frame(text, hello),
                      after = client_frame(ping, "");
    for (int bits = 1; bits < 8; ++bits) {
        for (const int opcode : {text, binary, close_frame, ping, pong}) {
            const auto name = "reserved bits " + std::to_string(bits) + " with opcode " + std::to_string(opcode);
            const auto wrong = client_frame(bits << 4 | opcode, opcode == close_frame ? "" : hello);
            take({name, wrong, "", 1002});
            take({name + ", after a message", before + wrong + after, echo, 1002});
        }
    }
    for (const int opcode : {3, 4, 5, 6, 7, 11, 12, 13, 14, 15}) {
        for (const std::string& payload : {std::string(), hello}) {
            const auto name = "opcode " + std::to_string(opcode) + (payload.empty() ? "" : " with a payload");
            take({name, client_frame(opcode, payload), "", 1002});
            take({name + ", after a message", before + client_frame(opcode, payload) + after, echo, 1002});
        }
    }
}

// ---- 5.4: fragments
// ----------------------------------------------------------------------------------------------------------------

void fragments(const taker& take) {
    const auto first = [](std::string_view words) { return client_frame(text, words, false); };
    const auto next = [](std::string_view words) { return client_frame(more, words, false); };
    const auto last = [](std::string_view words) { return client_frame(more, words); };
    const auto whole = [](std::string_view words) { return client_frame(text, words); };
    const auto echo = [](std::string_view words) { return server_frame(text, words); };
    const struct {
        const char* name;
        std::string sent, back;
        std::uint16_t close;
    } all[] = {
        {"a ping in two", client_frame(ping, "one", false) + last("two"), "", 1002},
        {"a pong in two", client_frame(pong, "one", false) + last("two"), "", 1002},
        {"a close in two", client_frame(close_frame, "\x03\xe8", false) + last("two"), "", 1002},
        {"a text in two", first("one") + last("two"), echo("onetwo"), 0},
        {"a binary in two", client_frame(binary, not_text, false) + last(not_text),
            server_frame(binary, not_text + not_text), 0},
        {"a ping between two", first("one") + client_frame(ping, "there?") + last("two"),
            server_frame(pong, "there?") + echo("onetwo"), 0},
        {"pings between five",
            first("1") + next("2") + client_frame(ping, "a") + next("3") + next("4") + client_frame(ping, "b") +
                last("5"),
            server_frame(pong, "a") + server_frame(pong, "b") + echo("12345"), 0},
        {"a last piece of nothing, then a text", last("lost") + whole(hello), "", 1002},
        {"a piece of nothing, then a text", next("lost") + whole(hello), "", 1002},
        {"a piece of nothing after a text in two", first("one") + last("two") + next("lost") + whole(hello),
            echo("onetwo"), 1002},
        {"pieces of nothing before texts in two",
            next("lost") + first("one") + last("two") + next("lost") + first("one") + last("two"), "", 1002},
        {"last pieces of nothing before texts in two",
            last("lost") + first("one") + last("two") + last("lost") + first("one") + last("two"), "", 1002},
        {"a text inside another", first("one") + whole("two"), "", 1002},
        {"a text begun inside another", first("one") + first("two"), "", 1002},
        {"a binary inside a text", first("one") + client_frame(binary, "two"), "", 1002},
        {"a text of three empty pieces", first("") + next("") + last(""), echo(""), 0},
        {"a text whose middle piece alone has words", first("") + next(hello) + last(""), echo(hello), 0},
    };
    for (const auto& one : all) take({one.name, one.sent, one.back, one.close});
}

// ---- 8.1 and RFC 3629: text
// --------------------------------------------------------------------------------------------------------

void texts(const taker& take) {
    for (const auto& [bytes, wrong_at] : text_rows()) {
        const auto name = in_hex(bytes) + (wrong_at == is_text ? " is text" : " is no text");
        const auto echo = wrong_at == is_text ? server_frame(text, bytes) : "";
        const std::uint16_t close = wrong_at == is_text ? 0 : 1007;
        take({name, client_frame(text, bytes), echo, close});
        take({name + ", each byte in a frame", in_pieces(text, bytes, 1), echo, close});
        if (bytes.size() <= 123)
            take({name + ", as the reason of a close", client_frame(close_frame, close_payload(1000, bytes)), "",
                wrong_at == is_text ? std::uint16_t{1000} : std::uint16_t{1002}});
        if (wrong_at >= bytes.size()) continue;
        // It can be known at the first wrong byte, so it is said there: in a frame of which more is to come, and in a
        // message of which more is.
        const auto frame = client_frame(text, bytes + "and more");
        take({name + ", which its first wrong byte shows",
            frame.substr(0, frame.size() - bytes.size() - 8 + wrong_at + 1), "", 1007});
        take({name + ", which a frame with its first wrong byte shows",
            client_frame(text, bytes.substr(0, wrong_at), false) + client_frame(more, bytes.substr(wrong_at, 1), false),
            "", 1007});
    }
    const std::string words = "Hello-µ@ßöäüàá-UTF-8!!";
    take({"a text cut between characters",
        client_frame(text, words.substr(0, 15), false) + client_frame(more, words.substr(15)),
        server_frame(text, words)});
    take({"a text that ends in the next frame's first byte",
        client_frame(text, "\xd8", false) + client_frame(ping, "\xd8") + client_frame(more, "\xb3"),
        server_frame(pong, "\xd8") + server_frame(text, "س")});
}

// ---- 5.5.1 and 7.4: closing
// --------------------------------------------------------------------------------------------------------

void closing(const taker& take) {
    const auto close = [](std::string_view payload) { return client_frame(close_frame, payload); };
    const auto normal = close(close_payload(1000));
    take({"a message, then a close", client_frame(text, hello) + normal, server_frame(text, hello), 1000});
    take({"two closes", normal + close(""), "", 1000});
    take({"a ping after a close", normal + client_frame(ping, ""), "", 1000});
    take({"a message after a close", normal + client_frame(text, hello), "", 1000});
    take({"a close between two pieces", client_frame(text, "one", false) + normal + client_frame(more, "two"), "",
        1000});
    take({"a long message, a close, a ping",
        client_frame(text, text_of_length(256 * 1024)) + normal + client_frame(ping, ""),
        server_frame(text, text_of_length(256 * 1024)), 1000});
    take({"a close without a code", close(""), "", 1000});
    take({"a close of one byte", close("a"), "", 1002});
    take({"a close of one byte that begins a good code", close("\x0f"), "", 1002});
    take({"a close with a reason", close(close_payload(1000, hello)), "", 1000});
    take({"a close with the longest reason", close(close_payload(1000, std::string(123, '*'))), "", 1000});
    take({"a close with a reason too long", close(close_payload(1000, std::string(124, '*'))), "", 1002});
    for (const std::uint16_t code : std::initializer_list<std::uint16_t>{
             1000, 1001, 1002, 1003, 1007, 1008, 1009, 1010, 1011, 1012, 1013, 3000, 3999, 4000, 4999})
        take({"close code " + std::to_string(code), close(close_payload(code)), "", code});
    for (const std::uint16_t code :
        std::initializer_list<std::uint16_t>{0, 999, 1004, 1005, 1006, 1015, 1016, 1100, 2000, 2999})
        take({"close code " + std::to_string(code) + ", which is never sent", close(close_payload(code)), "", 1002});
}

// ---- 10.4: sizes
// -------------------------------------------------------------------------------------------------------------------

void sizes(const taker& take) {
    constexpr std::size_t kib = 1024, mib = 1024 * kib;
    const auto both = [&](std::size_t length, std::size_t piece_bytes, std::size_t chop, const std::string& name) {
        const auto words = text_of_length(length), bytes = bytes_of_length(length);
        take({"text of " + name, in_pieces(text, words, piece_bytes), server_frame(text, words), 0, chop});
        take({"binary of " + name, in_pieces(binary, bytes, piece_bytes), server_frame(binary, bytes), 0, chop});
    };
    for (const std::size_t length : {64 * kib, 256 * kib, mib, 4 * mib, 8 * mib, 16 * mib})
        both(length, length, 0, std::to_string(length / kib) + " KiB");
    for (std::size_t piece = 64; piece <= 4 * mib; piece *= 4)
        both(4 * mib, piece, 0, "4 MiB in frames of " + std::to_string(piece));
    for (std::size_t chop = 64; chop <= 2 * kib; chop *= 2)
        both(mib, mib, chop, "1 MiB in chops of " + std::to_string(chop));
    both(64 * kib, 1300, 0, "64 KiB in frames of 1300");

    // A promise is refused before it is kept: at the end of the head that makes it.
    const std::string mask = "\x01\x02\x03\x04";
    take({"a frame too large", head_of(0x82, echo_bytes_max + 1, 0x80) + mask, "", 1009});
    take({"a frame far too large", head_of(0x81, ~std::size_t{0} >> 1, 0x80) + mask, "", 1009});
    take({"a message too large in its second frame",
        client_frame(text, "one", false) + head_of(0x80, echo_bytes_max - 2, 0x80) + mask, "", 1009});
}

}  // namespace

void each_conformance_case(const taker& take) {
    framing(take);
    pings(take);
    reserved(take);
    fragments(take);
    texts(take);
    closing(take);
    sizes(take);
}

std::string difference(std::string_view wanted, std::uint16_t wanted_close, std::string_view got) {
    if (got.substr(0, wanted.size()) != wanted) return "sent back " + in_hex(got) + " instead of " + in_hex(wanted);
    got.remove_prefix(wanted.size());
    if (wanted_close == 0) return got.empty() ? "" : "sent back more: " + in_hex(got);
    if (got.size() < 2 || got[0] != '\x88' || got.size() != 2U + static_cast<unsigned char>(got[1]))
        return "ended with " + in_hex(got) + " instead of a close";
    const auto code = got.substr(2, 2);
    const auto wanted_code = close_payload(wanted_close);
    return code == wanted_code ? "" : "closed with " + in_hex(code) + " instead of " + in_hex(wanted_code);
}

std::string client_frame(int opcode, std::string_view payload, bool last) {
    std::string frame = head_of((last ? 0x80 : 0) | opcode, payload.size(), 0x80);
    std::array<char, 4> mask{};
    for (std::size_t i = 0; i < 4; ++i) mask[i] = static_cast<char>((payload.size() + 1) * 2'654'435'761U >> (8 * i));
    frame.append(mask.data(), mask.size());
    const std::size_t head = frame.size();
    frame += payload;
    char* const masked = frame.data() + head;
    for (std::size_t i = 0, size = payload.size(); i < size; ++i)
        masked[i] = static_cast<char>(masked[i] ^ mask.data()[i % 4]);
    return frame;
}

std::string server_frame(int opcode, std::string_view payload) {
    return head_of(0x80 | opcode, payload.size(), 0).append(payload);
}

std::string close_payload(std::uint16_t code, std::string_view reason) {
    return std::string{static_cast<char>(code >> 8), static_cast<char>(code)}.append(reason);
}

std::string utf8_of(char32_t character) {
    const auto next = [&](int shift) { return static_cast<char>(0x80 | (character >> shift & 0x3F)); };
    if (character < 0x80) return {static_cast<char>(character)};
    if (character < 0x800) return {static_cast<char>(0xC0 | character >> 6), next(0)};
    if (character < 0x10000) return {static_cast<char>(0xE0 | character >> 12), next(6), next(0)};
    return {static_cast<char>(0xF0 | character >> 18), next(12), next(6), next(0)};
}

}  // namespace sawt::test
