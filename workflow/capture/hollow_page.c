/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A page counts as a redirect if it has at most 400 bytes of text, and a
 * Refresh header or <meta http-equiv="refresh"> that opens another address
 * within 10 seconds.
 *
 * A copy is empty if it has no text, or only a script and words such as
 * "Loading" or a request to enable JavaScript.
 *
 * A consent page has a form or button, no article or menu, and a short text
 * that is mostly about cookies, or whose form goes to an address for consent.
 * A redirect gives it away, too.
 *
 * A gate is a page for a login or a verification, or one that says that you are
 * leaving the site. It has less than 600 bytes of text, with a form, a script
 * or a link to go on. A longer one passes for an ordinary page.
 */
#include "hollow_page.h"

#include "formats/tables/microdata.h"
#include "formats/tables/page_facts.h"
#include "formats/threads/services.h"
#include "formats/warc/content_coding.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/reading.h"
#include "store/captures/page.h"
#include "store/url/split.h"

/* Bytes of text: "If nothing happens, click here" with an address, and
 * "Loading". */
#define NOTICE_LEN_MAX 400
#define LOADING_LEN_MAX 32
#define CONSENT_LEN_MAX 6000

/* Bytes of a page, and of a script, that do nothing but forward. */
#define PAGE_LEN_MAX ((size_t)256 * 1024)
#define SCRIPT_LEN_MAX 1000

/* A page that waits longer is meant to be read. */
#define DELAY_MAX_S 10

struct signs {
    struct assay_buffer target; /* Of the first refresh, as it is written. */
    bool is_without_scripts;    /* That refresh is within noscript. */
    bool has_script;
    bool has_leaving_script;
    bool has_way_on;  /* A form, a button, a frame, or a link with a host. */
    bool has_content; /* An article, or a site's menu. */
    bool has_button;  /* Or a form. */
    bool has_consent_form;
};

/* The address in a value such as "0; url='/page'"; empty if it has none. */
static struct assay_bytes refresh_target(struct assay_bytes value)
{
    size_t pos = assay_ascii_skip_space(value, 0);
    uint64_t delay_s = 0;

    if (!fmt_http_number(
            assay_ascii_slice(value, pos,
                              assay_ascii_until(value, pos, ".;, \t")),
            &delay_s) ||
        delay_s > DELAY_MAX_S) {
        return ASSAY_BYTES_NONE;
    }
    pos = assay_ascii_skip_space(value, assay_ascii_until(value, pos, ";, \t"));
    if (pos < value.len && (value.data[pos] == ';' || value.data[pos] == ',')) {
        pos = assay_ascii_skip_space(value, pos + 1);
    }
    const size_t equals = assay_ascii_skip_space(value, pos + strlen("url"));
    if (assay_ascii_has(value, pos, "url") &&
        assay_ascii_at(value, equals) == '=') {
        pos = assay_ascii_skip_space(value, equals + 1);
    }
    const int quote = assay_ascii_at(value, pos);
    return assay_ascii_trim(
        quote == '"' || quote == '\''
            ? assay_ascii_slice(
                  value, pos + 1,
                  assay_ascii_until(value, pos + 1, quote == '"' ? "\"" : "'"))
            : assay_ascii_slice(value, pos, value.len));
}

static bool leaves(struct assay_bytes script)
{
    static const char *const ways[] = {"location.replace(", "location.assign(",
                                       "location.href=",    "location.href = ",
                                       "location=",         "location = "};

    for (size_t i = 0;
         script.len <= SCRIPT_LEN_MAX && i < sizeof(ways) / sizeof(ways[0]);
         i++) {
        if (assay_ascii_contains(script, ways[i])) {
            return true;
        }
    }
    return false;
}

static void note_tag(const struct assay_html_token *tag,
                     struct assay_buffer *value, struct signs *signs)
{
    const struct assay_bytes name = tag->data;

    signs->has_content |=
        assay_ascii_is(name, "article") || assay_ascii_is(name, "nav");
    signs->has_button |=
        assay_ascii_is(name, "form") || assay_ascii_is(name, "button");
    signs->has_consent_form |=
        assay_ascii_is(name, "form") &&
        assay_html_attribute(tag, "action", value) &&
        assay_ascii_contains(assay_buffer_bytes(value), "//consent.");
    signs->has_way_on |= assay_ascii_is(name, "form") ||
                         assay_ascii_is(name, "button") ||
                         assay_ascii_is(name, "iframe") ||
                         (assay_ascii_is(name, "a") &&
                          assay_html_attribute(tag, "href", value) &&
                          store_url_begins(assay_buffer_bytes(value), 0));
}

static void read_signs(struct assay_bytes html, struct signs *signs)
{
    struct assay_html_tokenizer tokenizer = {.source = html};
    struct assay_buffer value = {0};
    struct assay_html_token token;
    bool is_in_noscript = false;

    while (fmt_microdata_token(&tokenizer, &token)) {
        const bool starts = token.type == ASSAY_HTML_START_TAG;

        if (token.type == ASSAY_HTML_TEXT) {
            signs->has_leaving_script |=
                token.mode == ASSAY_HTML_SCRIPT && leaves(token.data);
        } else if (assay_ascii_is(token.data, "noscript")) {
            is_in_noscript = starts;
        } else if (starts && assay_ascii_is(token.data, "script")) {
            signs->has_script = true;
        } else if (starts && signs->target.len == 0 &&
                   assay_ascii_is(token.data, "meta") &&
                   assay_html_attribute(&token, "http-equiv", &value) &&
                   assay_ascii_is(assay_buffer_bytes(&value), "refresh") &&
                   assay_html_attribute(&token, "content", &value)) {
            assay_buffer_add(&signs->target,
                             refresh_target(assay_buffer_bytes(&value)));
            signs->is_without_scripts = is_in_noscript;
        } else if (starts) {
            note_tag(&token, &value, signs);
        }
    }
    assay_buffer_clear(&value);
}

/* The name is the same in every language. */
static bool asks_for_scripts(struct assay_bytes text)
{
    return text.len <= NOTICE_LEN_MAX &&
           assay_ascii_contains(text, "javascript");
}

/* An article has them only in a banner or a footer. */
static bool is_mostly_about_cookies(struct assay_bytes text)
{
    size_t len = 0;

    for (size_t pos = 0; pos < text.len;) {
        const size_t end = assay_ascii_until(text, pos, "\n");

        if (assay_ascii_contains(assay_ascii_slice(text, pos, end), "cookie")) {
            len += end - pos;
        }
        pos = end + 1;
    }
    return len > text.len / 2;
}

static bool asks_for_consent(const struct assay_page *page)
{
    const struct assay_bytes text = page->text;
    struct signs signs = {.has_script = false};

    if (text.len > CONSENT_LEN_MAX || !fmt_http_is_html(page->media_type) ||
        !assay_ascii_contains(text, "cookie")) {
        return false;
    }
    read_signs(page->bytes, &signs);
    assay_buffer_clear(&signs.target);
    return !signs.has_content && signs.has_button &&
           (signs.has_consent_form || is_mostly_about_cookies(text));
}

/* These pages keep the way back in a cookie, a session or their path. */
static bool is_known_consent_path(struct assay_bytes path)
{
    return assay_ascii_contains(path, "action/cookieabsent") ||
           assay_ascii_contains(path, "consent/tcf/") ||
           assay_ascii_contains(path, "collectconsent");
}

static bool names_consent(struct assay_bytes text)
{
    return assay_ascii_contains(text, "consent") ||
           assay_ascii_contains(text, "cookie") ||
           assay_ascii_contains(text, "privacy") ||
           assay_ascii_contains(text, "zustimmung");
}

/* An article's own address may have such a word, but not the way back. */
bool capture_is_consent_address(struct assay_bytes asked,
                                struct assay_bytes last)
{
    const struct store_url from = store_url_split(asked);
    const struct store_url to = store_url_split(last);
    const struct assay_bytes label =
        assay_ascii_slice(to.host, 0, assay_ascii_until(to.host, 0, "."));
    const bool has_way_back = assay_ascii_contains(to.query, "=http") ||
                              assay_ascii_contains(to.query, "=%2f") ||
                              assay_ascii_contains(to.query, "=/");
    const bool is_subdomain =
        assay_ascii_until(to.host, label.len + 1, ".") < to.host.len;

    if (is_subdomain && names_consent(label)) {
        return !assay_bytes_equal(from.host, to.host);
    }
    return names_consent(to.path) && !assay_bytes_equal(from.path, to.path) &&
           (has_way_back || is_known_consent_path(to.path));
}

static enum capture_hollow judge(const struct assay_page *page)
{
    const struct assay_bytes text = page->text;
    struct signs signs = {.has_script = false};

    if (text.len > NOTICE_LEN_MAX) {
        return CAPTURE_NOT_HOLLOW;
    }
    if (fmt_http_is_html(page->media_type)) {
        read_signs(page->bytes, &signs);
    }
    const bool forwards = signs.has_leaving_script ||
                          (signs.target.len > 0 && !signs.is_without_scripts);
    const bool waits = text.len <= LOADING_LEN_MAX || asks_for_scripts(text);
    assay_buffer_clear(&signs.target);
    if (forwards) {
        return CAPTURE_FORWARDS;
    }
    return text.len == 0 || (signs.has_script && waits) ? CAPTURE_EMPTY
                                                        : CAPTURE_NOT_HOLLOW;
}

static enum capture_gate judge_brief(const struct assay_page *page,
                                     struct assay_bytes html)
{
    const enum capture_hollow hollow = judge(page);
    struct signs signs = {.has_script = false};

    if (fmt_thread_is_login_wall(html, page->text.len)) {
        return CAPTURE_GATE_LOGIN;
    }
    if (hollow != CAPTURE_NOT_HOLLOW) {
        return hollow == CAPTURE_EMPTY ? CAPTURE_GATE_SHELL
                                       : CAPTURE_GATE_NOTICE;
    }
    read_signs(html, &signs);
    assay_buffer_clear(&signs.target);
    if (signs.has_content) {
        return CAPTURE_GATE_NONE;
    }
    return signs.has_script || signs.has_way_on || asks_for_scripts(page->text)
               ? CAPTURE_GATE_NOTICE
               : CAPTURE_GATE_BRIEF;
}

static enum assay_err collect(void *context, struct assay_bytes bytes)
{
    assay_buffer_add(context, bytes);
    return assay_buffer_err(context);
}

/* Link shorteners forward within noscript, to another site. Other pages do so
 * to their own plea to turn scripts on, which is no better a copy. */
static bool is_worth_following(const struct signs *signs,
                               const struct fmt_exchange *exchange,
                               struct assay_bytes url)
{
    return store_url_begins(url, 0) && memchr(url.data, 0, url.len) == NULL &&
           !(signs->is_without_scripts &&
             assay_bytes_equal(
                 store_url_site(url),
                 store_url_site(assay_buffer_bytes(&exchange->url))));
}

enum capture_hollow capture_hollow_of(struct store_ledger *ledger,
                                      const struct assay_capture *capture)
{
    struct store_page saved = {.kept = {0}};
    enum capture_hollow hollow = CAPTURE_NOT_HOLLOW;

    if ((fmt_http_is_html(capture->media_type) ||
         fmt_http_is(capture->media_type, "multipart/related")) &&
        store_page_open(ledger, capture, &saved) == ASSAY_OK) {
        hollow = asks_for_consent(&saved.page) ? CAPTURE_CONSENT
                                               : judge(&saved.page);
    }
    store_page_close(&saved);
    return hollow;
}

enum capture_gate capture_gate_of(const struct assay_page *page)
{
    struct assay_buffer header = {0};
    struct assay_buffer html = {0};

    if (page->text.len >= FMT_THREAD_GATE_TEXT_MAX) {
        return asks_for_consent(page) ? CAPTURE_GATE_NOTICE : CAPTURE_GATE_NONE;
    }
    if (fmt_http_is_html(page->media_type)) {
        return judge_brief(page, page->bytes);
    }
    if (!fmt_http_is(page->media_type, "multipart/related")) {
        return asks_for_scripts(page->text) ? CAPTURE_GATE_NOTICE
                                            : CAPTURE_GATE_NONE;
    }
    fmt_thread_unpack_mhtml(page->bytes, &header, &html);
    const enum capture_gate gate = judge_brief(page, assay_buffer_bytes(&html));

    assay_buffer_clear(&header);
    assay_buffer_clear(&html);
    return gate;
}

bool capture_hollow_next(const struct fmt_exchange *exchange,
                         struct assay_buffer *url)
{
    const struct assay_bytes head = assay_buffer_bytes(&exchange->head);
    const struct assay_bytes type = fmt_http_field(head, "content-type");
    struct signs signs = {.has_script = false};
    struct assay_buffer html = {0};
    struct assay_buffer text = {0};

    url->len = 0;
    assay_buffer_add(&signs.target,
                     refresh_target(fmt_http_field(head, "refresh")));
    if (fmt_http_is_whole(fmt_http_status(head)) && fmt_http_is_html(type) &&
        fmt_unpack(exchange, PAGE_LEN_MAX, collect, &html) == ASSAY_OK &&
        assay_reading_text(type, assay_buffer_bytes(&html), &text) ==
            ASSAY_OK &&
        text.len <= NOTICE_LEN_MAX) {
        read_signs(assay_buffer_bytes(&html), &signs);
        if (signs.target.len > 0) {
            fmt_page_resolve((const char *)exchange->url.data,
                             assay_buffer_bytes(&signs.target), url);
        }
    }
    const bool forwards =
        is_worth_following(&signs, exchange, assay_buffer_bytes(url));
    assay_buffer_add_byte(url, '\0');
    assay_buffer_clear(&signs.target);
    assay_buffer_clear(&html);
    assay_buffer_clear(&text);
    return forwards && !url->has_failed;
}
