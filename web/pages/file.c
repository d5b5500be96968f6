/* SPDX-License-Identifier: Apache-2.0 */
#include "file.h"

#include "../assets.h"
#include "../html/finding.h"
#include "../html/look.h"
#include "../room/proof.h"
#include "claim.h"
#include "formats/text/display.h"
#include "protocol/check.h"
#include "protocol/key.h"

#include <stdio.h>

#include <sodium.h>

/* A file has no next page, so its lists are as long as a chain allows. */
#define ENTRIES_MAX 4096

/* Stands for the address of a room that has none. */
#define NO_ROOM "none:"

struct parts {
    struct assay_buffer style;
    struct assay_buffer script;
    struct assay_buffer proof;
    uint64_t now_s;
};

static void add_asset(struct assay_buffer *out, const char *path)
{
    const struct web_asset *asset = web_asset_find(path);

    ASSAY_CHECK(asset != NULL);
    assay_buffer_add(out, asset->bytes);
}

static void add_base64(struct assay_buffer *out, struct assay_bytes bytes)
{
    enum { STEP = 3 * 256, VARIANT = sodium_base64_VARIANT_ORIGINAL };
    char text[STEP / 3 * 4 + 1];

    for (size_t at = 0; at < bytes.len; at += STEP) {
        sodium_bin2base64(text, sizeof(text), bytes.data + at,
                          bytes.len - at < STEP ? bytes.len - at : STEP,
                          VARIANT);
        assay_buffer_add(out, assay_bytes_of(text));
    }
}

static void write_allowance(struct web_html *html, const char *directive,
                            const struct assay_buffer *content)
{
    uint8_t hash[ASSAY_HASH_SIZE];

    assay_hash(assay_buffer_bytes(content), hash);
    WEB_HTML(html, "; {} &#39;sha256-", web_string(directive));
    add_base64(html->out, (struct assay_bytes){hash, sizeof(hash)});
    WEB_HTML(html, "&#39;");
}

static void write_head(struct web_page *page, const struct store_check *check,
                       const struct parts *parts)
{
    struct web_html *html = &page->html;

    WEB_HTML(html,
             "<!doctype html>\n<html lang='{}' dir='{language.direction}'>\n"
             "<head>\n<meta charset='utf-8'>\n"
             "<meta name='format-detection' content='telephone=no'>\n"
             "<meta name='viewport' content='width=device-width'>\n"
             "<meta name='referrer' content='no-referrer'>\n"
             "<meta http-equiv='Content-Security-Policy' content='{}",
             web_string(html->language.tag),
             web_string("default-src 'none'; base-uri 'none'"));
    write_allowance(html, "style-src", &parts->style);
    write_allowance(html, "script-src", &parts->script);
    if (page->room->url != NULL) {
        /* Years later, the room may redirect to another host. */
        WEB_HTML(html, "; connect-src http: https:");
    }
    WEB_HTML(html, "'>\n<title>");
    web_finding_title(html, page->visit, check);
    WEB_HTML(html, "</title>\n<style>");
    assay_buffer_add(html->out, assay_buffer_bytes(&parts->style));
    WEB_HTML(html, "</style>\n</head>\n");
}

static void write_main(struct web_page *page, const struct store_check *check,
                       const struct parts *parts)
{
    struct web_html *html = &page->html;
    struct web_value id = web_id(ASSAY_ID_CLAIM, &check->item->id);
    char time[FMT_TIME_MAX];

    fmt_time_words(parts->now_s, time);
    WEB_HTML(html,
             "<header class='room'><strong>{}</strong></header>\n"
             "<main id='main'>\n<div><p class='notice'><b>{}</b> "
             "<span id='news' role='status'>{file.since}</span> ",
             web_page_title(page), WEB_SAY("file.as-of", web_string(time)));
    if (page->room->url != NULL) {
        WEB_HTML(html, "<a href='{~}claim/{}/'>{claim.today}</a> · ", id);
    }
    WEB_HTML(html, "<a href='#check'>{check}</a></p></div>\n");
    web_claim_write(page, check);
    WEB_HTML(html,
             "<section id='check' data-claim='{}' data-root='{}'>"
             "<h2>{check.title}</h2><p class='acts'><a id='proof' "
             "download='claim.proof' href='data:{};base64,",
             id, web_string(page->room->url), web_string(WEB_PROOF_MEDIA_TYPE));
    add_base64(html->out, assay_buffer_bytes(&parts->proof));
    WEB_HTML(html, "'>{file.proof}</a></p>\n"
                   "<noscript><p><code>assay verify claim.proof</code></p>"
                   "</noscript></section>\n</main>\n");
    if (web_message_find(&html->language, assay_bytes_of("language.note")).len >
        0) {
        WEB_HTML(html, "<footer class='foot small'>{language.note}</footer>\n");
    }
}

static void write_scripts(struct web_html *html, const struct parts *parts)
{
    WEB_HTML(html, "<script type='application/json' id='room-words'>");
    web_language_write(&html->language, html->out);
    WEB_HTML(html, "</script>\n<script type='module'>");
    assay_buffer_add(html->out, assay_buffer_bytes(&parts->script));
    WEB_HTML(
        html,
        "</script>\n<!-- The licences of the libraries in the script:\n\n");
    add_asset(html->out, "verify/vendor/noble-ed25519/LICENSE");
    WEB_HTML(html, "\n\n");
    add_asset(html->out, "verify/vendor/noble-hashes/LICENSE");
    WEB_HTML(html, "\n-->\n");
}

/* Texts have their quotation marks escaped, so only real links match. */
static void drop_dead_links(struct assay_buffer *html)
{
    const struct assay_bytes start = assay_bytes_of(" href=\"" NO_ROOM);
    size_t len = 0;

    for (size_t at = 0; at < html->len; at++) {
        if (html->len - at < start.len ||
            memcmp(html->data + at, start.data, start.len) != 0) {
            html->data[len++] = html->data[at];
            continue;
        }
        for (at += start.len; at < html->len && html->data[at] != '"'; at++) {
        }
    }
    html->len = len;
}

static enum assay_err write_file(struct web_page *page,
                                 const struct assay_id *claim,
                                 struct parts *parts)
{
    const struct store_check_options options = {.page_max = ENTRIES_MAX,
                                                .finds_witnesses = true};
    struct store_check *check = NULL;
    enum assay_err err = web_proof_make(page->visit, claim, &parts->proof);

    if (err == ASSAY_OK) {
        err = present_visit_check(page->visit, claim, &options, &check);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    add_asset(&parts->style, "room.css");
    add_asset(&parts->style, "verify/view/view.css");
    if (web_page_site(page)->has_colour) {
        web_look_style(web_page_site(page)->colour, &parts->style);
    }
    add_asset(&parts->script, "verify/view/file.js");
    write_head(page, check, parts);
    WEB_HTML(&page->html, "<body class='file'>\n");
    write_main(page, check, parts);
    drop_dead_links(page->html.out);
    write_scripts(&page->html, parts);
    WEB_HTML(&page->html, "</body>\n</html>\n");
    store_check_free(check);
    return page->err != ASSAY_OK ? page->err : present_visit_err(page->visit);
}

enum assay_err web_file_make(const struct present_room *room,
                             const struct assay_id *claim,
                             const struct web_language *language,
                             uint64_t now_s, struct web_claim_file *file)
{
    struct assay_buffer *out = &file->page;
    struct parts parts = {.now_s = now_s};
    struct present_room fixed = *room;
    struct present_visit visit;
    struct web_page page = {
        .html = {.out = out,
                 .language = *language,
                 .root = room->url != NULL ? room->url : NO_ROOM},
        .room = &fixed,
        .visit = &visit,
        .is_file = true,
    };

    fixed.is_static = true;
    enum assay_err err = present_visit_begin(&visit, &fixed, STORE_NOW);
    if (err == ASSAY_OK) {
        err = write_file(&page, claim, &parts);
        present_visit_end(&visit);
    }
    assay_buffer_clear_for(&parts.style, out);
    assay_buffer_clear_for(&parts.script, out);
    file->proof = parts.proof;
    return err == ASSAY_OK ? assay_buffer_err(out) : err;
}
