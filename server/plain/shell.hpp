// What all plain pages have in common: their addresses, and the document around what they say. Pure.
#pragma once

#include "server/net/http.hpp"
#include "server/plain/fields.hpp"
#include "server/plain/wording.hpp"

namespace sawt::plain_form {

struct address {
    explicit address(const net::request& asked, std::span<const std::string> workshop_languages = {});

    // Another page of this workshop. Language, long code, table and the wish for stillness go along.
    std::string to(fields more = {}) const;
    std::string same_but(const std::string& name, std::string_view value) const;

    // The URL of the workshop's images, without the hash.
    std::string images() const;

    std::string path;
    fields query;
    reader_language in;
    std::vector<std::string> languages;  // the workshop's, if it is known
    bool is_https = false;
};

struct page {
    std::string_view view;  // which it is, for whoever reads the document
    std::string html;
    unsigned status = 200;
    std::string next{};  // where it goes by itself; never from a page on which something is entered
    int next_s = 5;      // chosen: a question is hardly read out sooner
    std::string foot{};
};

// `workshop` as a welcome has it, as far as it is known.
net::response answer_with(const page& shown, const address& here, const json& workshop = nullptr);
net::response see_other(std::string where);

std::string link(std::string_view look, std::string_view where, std::string_view label);
std::string button(std::string_view look, std::string_view name, std::string_view value, std::string_view label);
std::string form_to(std::string_view where, std::string_view inside);

}  // namespace sawt::plain_form
