/* SPDX-License-Identifier: Apache-2.0 */
#include "clean.h"

#include "../text/characters.h"

#include "protocol/reading/ascii.h"
#include "protocol/text.h"

#include <idn2.h>
#include <stdio.h>
#include <unictype.h>

#define ASCII_END 0x80

/* An address being written. What doesn't fit is only counted. */
struct url {
    char text[ASSAY_URL_MAX + 1];
    size_t len;
};

static void add(struct url *url, const char *part, size_t len)
{
    if (url->len + len <= ASSAY_URL_MAX) {
        memcpy(url->text + url->len, part, len);
    }
    url->len += len;
}

/* Percent-encodes what RFC 3986 doesn't allow, as RFC 3987 section 3.1 does. */
static void add_encoded(struct url *url, const char *part, size_t len)
{
    for (size_t i = 0; i < len; i++) {
        uint8_t byte = (uint8_t)part[i];
        char code[sizeof("%00")];

        if (byte < ASCII_END && strchr("\"<>\\^`{|}", byte) == NULL) {
            add(url, part + i, 1);
        } else {
            (void)snprintf(code, sizeof(code), "%%%02X", byte);
            add(url, code, strlen(code));
        }
    }
}

static bool is_ascii(const char *text)
{
    while (*text != '\0' && (uint8_t)*text < ASCII_END) {
        text++;
    }
    return *text == '\0';
}

/* Removes the direction marks that come with text copied from right to left,
 * and the brackets or quotation marks of mail and spreadsheets. */
static char *unwrap(char *text)
{
    const struct assay_bytes typed = assay_bytes_of(text);
    size_t begin = 0;
    size_t end = 0;

    for (size_t pos = 0; pos < typed.len;) {
        size_t start = pos;

        if (!assay_text_is_hidden(assay_text_next(typed, &pos))) {
            begin = end == 0 ? start : begin;
            end = pos;
        }
    }
    if (end - begin >= 2 && ((text[begin] == '<' && text[end - 1] == '>') ||
                             (text[begin] == '"' && text[end - 1] == '"'))) {
        begin++;
        end--;
    }
    text[end] = '\0';
    fmt_chars_trim(text + begin);
    return text + begin;
}

/* Joiners belong to words, but other invisible characters come from copying and
 * would lead to another page. */
static bool is_visible(const char *text, struct fmt_remark *remark)
{
    const struct assay_bytes typed = assay_bytes_of(text);

    for (size_t pos = 0; pos < typed.len;) {
        uint32_t code_point = assay_text_next(typed, &pos);

        if (assay_text_is_hidden(code_point) &&
            !uc_is_property_join_control(code_point)) {
            return fmt_remark_set(remark,
                                  "has the invisible character U+%04X. Copy "
                                  "the address from the browser's address bar.",
                                  (unsigned)code_point);
        }
    }
    return true;
}

static bool is_one_word(const char *text, struct fmt_remark *remark)
{
    const char *space = strpbrk(text, " \t\r\n");

    if (space != NULL && strstr(space, "://") != NULL) {
        return fmt_remark_set(remark, "has more than the address. Give one "
                                      "address, and nothing else.");
    }
    if (space != NULL) {
        return fmt_remark_set(remark,
                              "has a space inside. Give only the address, and "
                              "write a space that belongs to it as %%20.");
    }
    return assay_text_check(assay_bytes_of(text), NULL) == ASSAY_OK ||
           fmt_remark_set(remark, "has control characters or is not UTF-8. "
                                  "Copy the address again.");
}

static bool is_file_name(struct assay_bytes name)
{
    static const char *const endings[] = {".htm", ".html", ".jpg", ".mhtml",
                                          ".pdf", ".php",  ".png", ".txt"};

    for (size_t i = 0; i < sizeof(endings) / sizeof(endings[0]); i++) {
        size_t len = strlen(endings[i]);

        if (name.len > len &&
            assay_ascii_has(name, name.len - len, endings[i])) {
            return true;
        }
    }
    return false;
}

/* Without a scheme, only a dot tells a host from any other word. */
static bool begins_with_host(const char *text)
{
    size_t len = strcspn(text, ":/?#@\\");
    const char *wide_dot = strstr(text, "\u3002");
    size_t dot = wide_dot != NULL && wide_dot < text + len
                     ? (size_t)(wide_dot - text)
                     : strcspn(text, ".");

    return dot > 0 && dot + 1 < len &&
           strcspn(text, "@") >= strcspn(text, "/?#") &&
           !is_file_name((struct assay_bytes){(const uint8_t *)text, len});
}

/* Returns what follows the scheme; NULL if text is no web address. */
static char *add_scheme(struct url *url, char *text)
{
    const struct assay_bytes typed = assay_bytes_of(text);

    if (assay_ascii_has(typed, 0, "http://") ||
        assay_ascii_has(typed, 0, "https://")) {
        size_t len = strcspn(text, "/") + 2;

        add(url, text, len);
        return text + len;
    }
    text += assay_ascii_has(typed, 0, "//") ? 2 : 0;
    add(url, "https://", strlen("https://"));
    return begins_with_host(text) ? text : NULL;
}

static bool add_host(struct url *url, const char *host)
{
    char *ascii = NULL;

    if (is_ascii(host)) {
        add(url, host, strlen(host));
        return true;
    }
    if (idn2_to_ascii_8z(host, &ascii, IDN2_NFC_INPUT | IDN2_NONTRANSITIONAL) !=
        IDN2_OK) {
        return false;
    }
    /* A character that maps to a delimiter would name another host. */
    bool is_name = strpbrk(ascii, "/?#@:") == NULL;
    add(url, ascii, strlen(ascii));
    idn2_free(ascii);
    return is_name;
}

/* [ userinfo "@" ] host [ ":" port ]. An IPv6 address is ASCII, so it comes out
 * the same wherever it is split. */
static bool add_authority(struct url *url, char *authority)
{
    char *at = strchr(authority, '@');
    char *host = at == NULL ? authority : at + 1;
    char *port = strchr(host, ':');

    add_encoded(url, authority, (size_t)(host - authority));
    if (port != NULL) {
        *port++ = '\0';
    }
    bool is_host = add_host(url, host);
    if (port != NULL) {
        fmt_chars_narrow(port);
        add(url, ":", 1);
        add(url, port, strlen(port));
    }
    return is_host;
}

static bool add_rest(struct url *url, char *rest)
{
    char *path = rest + strcspn(rest, "/?#");
    char first = *path;

    *path = '\0';
    /* Browsers and libraries disagree on the host where it has a backslash. */
    bool is_host = strchr(rest, '\\') == NULL && add_authority(url, rest);
    *path = first;
    add_encoded(url, path, strlen(path));
    return is_host;
}

bool fmt_url_clean(char *text, char url_out[ASSAY_URL_MAX + 1],
                   struct fmt_remark *remark)
{
    struct url url = {.len = 0};

    fmt_chars_trim(text);
    text = unwrap(text);
    /* A path may have fullwidth characters of its own, but not without an
     * ASCII delimiter before it. */
    if (strpbrk(text, "/?#") == NULL && strstr(text, "\uff0e") != NULL) {
        fmt_chars_narrow(text);
    }
    if (!is_one_word(text, remark) || !is_visible(text, remark)) {
        return false;
    }
    char *rest = add_scheme(&url, text);
    if (rest == NULL) {
        return fmt_remark_set(remark,
                              "is not an http or https URL. Give a web "
                              "address, such as https://example.org/page");
    }
    bool is_host = add_rest(&url, rest);
    if (url.len > ASSAY_URL_MAX) {
        return fmt_remark_set(remark,
                              "has %zu bytes when encoded, but an address can "
                              "have at most %d. Leave out parameters that the "
                              "page doesn't need.",
                              url.len, ASSAY_URL_MAX);
    }
    if (!is_host || !assay_text_is_url(assay_bytes_of(url.text))) {
        return fmt_remark_set(remark, "has no valid host name or port. Copy "
                                      "the address from the browser.");
    }
    memcpy(url_out, url.text, url.len + 1);
    return true;
}
