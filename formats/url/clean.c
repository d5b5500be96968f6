/* SPDX-License-Identifier: Apache-2.0 */
#include "clean.h"

#include "../text/characters.h"

#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "store/url/senders.h"
#include "store/url/split.h"

#include <idn2.h>
#include <stdio.h>
#include <unictype.h>

#define ASCII_END 0x80

/* An address being written. What doesn't fit is only counted. */
struct url {
    char text[ASSAY_URL_MAX + 1];
    size_t len;
    bool had_user;
};

static void add(struct url *url, const void *part, size_t len)
{
    if (url->len + len <= ASSAY_URL_MAX) {
        memcpy(url->text + url->len, part, len);
    }
    url->len += len;
}

struct escape {
    uint8_t bytes[3];
};

static struct escape escape_of(uint8_t byte)
{
    static const uint8_t digits[] = "0123456789ABCDEF";

    return (struct escape){{'%', digits[byte / 16], digits[byte % 16]}};
}

/* Percent-encodes what RFC 3986 doesn't allow, as RFC 3987 section 3.1 does. */
static void add_encoded(struct url *url, struct assay_bytes part)
{
    for (size_t i = 0; i < part.len; i++) {
        const uint8_t byte = part.data[i];

        if (byte > ' ' && byte <= '~' && strchr("\"<>\\^`{|}", byte) == NULL) {
            add(url, &byte, 1);
        } else {
            add(url, escape_of(byte).bytes, sizeof(struct escape));
        }
    }
}

/* Adds what follows the host. The path of an archived copy has the address of
 * the original, whose user is left out, too. */
static void add_rest(struct url *url, const struct store_url *parts)
{
    const struct assay_bytes rest = parts->rest;
    size_t from = 0;

    url->had_user = parts->scheme.len > 0 && parts->user.len > 0;
    for (size_t at = 1; at <= parts->path.len && at < ASSAY_URL_MAX; at++) {
        if (rest.data[at - 1] == '/' && store_url_begins(rest, at)) {
            const struct store_url inner =
                store_url_split(assay_ascii_slice(rest, at, rest.len));

            add_encoded(url,
                        assay_ascii_slice(rest, from, at + inner.scheme.len));
            from = at + inner.scheme.len + inner.user.len;
            url->had_user |= inner.user.len > 0;
        }
    }
    add_encoded(url, assay_ascii_slice(rest, from, rest.len));
}

static struct url encoded(struct assay_bytes text)
{
    const struct store_url parts = store_url_split(text);
    struct url url = {.len = 0};

    /* Without a scheme it is a relative link, whose "@" ends no user. */
    add_encoded(&url, parts.scheme.len > 0 ? parts.scheme : parts.user);
    add_encoded(&url, parts.host);
    add_rest(&url, &parts);
    return url;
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

/* An IPv6 address is ASCII, so it comes out the same wherever it is split. */
static bool add_host_and_port(struct url *url, struct assay_bytes given)
{
    char host[ASSAY_URL_MAX + 1];

    (void)snprintf(host, sizeof(host), "%.*s", (int)given.len, given.data);
    char *port = strchr(host, ':');
    if (port != NULL) {
        *port++ = '\0';
    }
    bool is_host = given.len < sizeof(host) && add_host(url, host);
    if (port != NULL) {
        fmt_chars_narrow(port);
        is_host = is_host && strchr(port, '@') == NULL;
        add(url, ":", 1);
        add(url, port, strlen(port));
    }
    return is_host;
}

/* Leaves the user out. False if the host is not valid. */
static bool add_parts(struct url *url, const struct store_url *parts)
{
    add_encoded(url, parts->scheme.len > 0 ? parts->scheme
                                           : assay_bytes_of("https://"));
    const bool is_host = add_host_and_port(url, parts->host);
    add_rest(url, parts);
    /* Browsers and libraries disagree on the host where it has a backslash. */
    return is_host &&
           assay_ascii_until(parts->user, 0, "\\") == parts->user.len;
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
    if (strstr(text, "\ufffd") != nullptr) {
        return fmt_remark_set(remark,
                              "has a damaged character. Copy the "
                              "address from the browser's address bar.");
    }
    text += strncmp(text, "//", 2) == 0 ? 2 : 0;
    const struct store_url parts = store_url_split(assay_bytes_of(text));
    if (parts.scheme.len == 0 && !begins_with_host(text)) {
        return fmt_remark_set(remark,
                              "is not an http or https URL. Give a web "
                              "address, such as https://example.org/page");
    }
    bool is_host = add_parts(&url, &parts);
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
    (void)store_sender_drop(assay_bytes_of(url_out), url_out, NULL);
    if (store_sender_is_in_url(assay_bytes_of(url.text))) {
        (void)fmt_remark_set(remark, STORE_SENDER_LEFT_OUT "%s",
                             url.had_user ? " So was a user name or password."
                                          : "");
    } else if (url.had_user) {
        (void)fmt_remark_set(
            remark, "has a user name or password, which was left out.");
    }
    return true;
}

enum assay_err fmt_url_encode(struct assay_bytes text, bool keeps_fragment,
                              struct assay_buffer *url_out)
{
    const struct url url =
        encoded(keeps_fragment ? text : store_url_cut(&text, "#"));

    url_out->len = 0;
    if (url.len > ASSAY_URL_MAX) {
        return ASSAY_E_LIMIT;
    }
    assay_buffer_add(
        url_out, (struct assay_bytes){(const uint8_t *)url.text, url.len + 1});
    url_out->len = url_out->has_failed ? 0 : url.len;
    return assay_buffer_err(url_out);
}

void fmt_url_escape_byte(uint8_t byte, struct assay_buffer *out)
{
    const struct escape escape = escape_of(byte);

    assay_buffer_add(out, (struct assay_bytes){escape.bytes, sizeof(escape)});
}

void fmt_url_escape(struct assay_bytes text, const char *kept,
                    struct assay_buffer *out)
{
    for (size_t i = 0; i < text.len; i++) {
        const uint8_t byte = text.data[i];

        if (assay_ascii_is_letter(byte) || (byte >= '0' && byte <= '9') ||
            fmt_chars_is_one_of(byte, kept)) {
            assay_buffer_add_byte(out, byte);
        } else {
            fmt_url_escape_byte(byte, out);
        }
    }
}

bool fmt_url_has_user(struct assay_bytes text)
{
    return encoded(text).had_user;
}

bool fmt_url_has_private(struct assay_bytes text)
{
    char copy[ASSAY_URL_MAX + 1];

    return fmt_url_has_user(text) ||
           store_sender_drop(text, copy, NULL).len < text.len;
}

struct assay_bytes fmt_url_without_private(struct assay_bytes url,
                                           char copy[ASSAY_URL_MAX + 1])
{
    const struct url bare = encoded(url);

    if (bare.had_user) {
        url = assay_bytes_of(memcpy(copy, bare.text, sizeof(bare.text)));
    }
    return store_sender_drop(url, copy, NULL);
}
