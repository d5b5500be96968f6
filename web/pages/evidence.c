/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Video and sound are sent uncompressed. Each request for them is checked
 * against what is hidden, but hiding doesn't stop a download that has begun.
 */
#include "evidence.h"

#include "../html/finding.h"
#include "../problem.h"
#include "../room/drawing.h"
#include "formats/input/sniff.h"
#include "formats/media/ffmpeg.h"
#include "parts.h"
#include "protocol/hash.h"
#include "store/captures/file.h"
#include "store/chain/wordings.h"
#include "store/inputs.h"
#include "store/teams/mirrored.h"
#include "system/library.h"
#include "system/program.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

#define QUOTE_LEN_MAX 120
#define VERSION_LEN 4
#define DESCRIPTION_LEN_MAX 160

/* What lies across a checked picture. */
struct stamp {
    struct assay_buffer words;
    struct assay_buffer by;
    const char *sign;
};

/* The desks, and the claim: a picture may state several things. The isolates
 * give the quote its own direction. */
static void write_by(struct web_html *html, struct present_visit *visit,
                     const struct store_check *check)
{
    const struct store_finding *finding = &check->finding;
    const struct store_statement *shown = check->statements->shown;
    const struct assay_claim *claim = shown->claim;
    const struct web_value text = web_excerpt(claim->text, QUOTE_LEN_MAX);
    const bool has_desk = finding->is_named || finding->desk_count > 0;
    struct web_html bare = *html;

    bare.is_text_only = true;
    web_finding_desks(&bare, visit, check);
    WEB_HTML(html, "{} · ",
             web_text(has_desk ? ASSAY_BYTES_NONE : check->item->team_name));
    if (web_claim_needs_quotes(shown)) {
        WEB_HTML(html, "“\u2068{}\u2069”", text);
    } else {
        WEB_HTML(html, "{}\u2068{}\u2069",
                 WEB_SAY("paraphrased", web_string("")), text);
    }
}

static struct stamp stamp_of(const struct web_page *page,
                             const struct store_check *check)
{
    struct stamp stamp = {.sign = web_finding_sign(&check->finding)};
    struct web_html plain = {.out = &stamp.words,
                             .language = page->html.language,
                             .is_unescaped = true,
                             .is_text_only = true};

    web_finding_words(&plain, &check->finding);
    plain.out = &stamp.by;
    write_by(&plain, page->visit, check);
    return stamp;
}

static void stamp_clear(struct stamp *stamp, struct assay_buffer *result)
{
    assay_buffer_clear_for(&stamp->words, result);
    assay_buffer_clear_for(&stamp->by, result);
}

/* The query changes with the finding, so that no cache keeps an old one under
 * a new page. The desk app draws the picture of a draft from data-by. */
static void write_stamped(struct web_page *page,
                          const struct store_check *check)
{
    struct stamp stamp = stamp_of(page, check);
    struct assay_hasher hasher;
    uint8_t hash[ASSAY_HASH_SIZE];
    char version[2 * VERSION_LEN + 1];

    assay_hasher_init(&hasher);
    assay_hasher_add(&hasher, assay_buffer_bytes(&stamp.words));
    assay_hasher_add(&hasher, assay_buffer_bytes(&stamp.by));
    assay_hasher_add(&hasher, assay_bytes_of(stamp.sign));
    assay_hasher_end(&hasher, hash);
    sodium_bin2hex(version, sizeof(version), hash, VERSION_LEN);
    WEB_HTML(&page->html, "?v={}' data-by='", web_string(version));
    write_by(&page->html, page->visit, check);
    stamp_clear(&stamp, page->html.out);
}

/* Only the finding has a language. */
static void write_file(struct web_page *page, const struct store_check *check,
                       const struct present_shown *shown, bool has_language)
{
    WEB_HTML(&page->html, "{/}{}claim/{}/" WEB_EVIDENCE_FOLDER "/{}",
             web_string(has_language ? page->html.language.folder : ""),
             web_item_address(check->item),
             web_item_address(shown->place->capture));
}

static void write_address(struct web_page *page,
                          const struct store_check *check,
                          const struct present_shown *shown)
{
    write_file(page, check, shown, shown->is_checked);
    if (shown->signed_ending != NULL) {
        WEB_HTML(&page->html, ".{}", web_string(shown->signed_ending));
        return;
    }
    WEB_HTML(&page->html, "-{}.jpg", web_digits(present_shown_moment_s(shown)));
    if (shown->is_checked) {
        write_stamped(page, check);
    }
}

static bool is_here(const struct web_page *page,
                    const struct present_shown *shown)
{
    return store_captures_has(page->room->ledger, shown->place->about.sha256);
}

static bool can_draw(const struct present_shown *shown)
{
    char path[PATH_MAX];

    if (shown->has_picture &&
        fmt_media_kind(shown->place->about.media_type) != NULL &&
        !system_program_find("ffmpeg", path)) {
        store_inputs_note(STORE_INPUT_ANY); /* Somebody may install it. */
        return false;
    }
    return shown->has_picture;
}

bool web_evidence_write_picture(struct web_page *page,
                                const struct store_check *check,
                                const struct present_shown *shown,
                                struct web_value description)
{
    if (page->is_file || !is_here(page, shown) || !can_draw(shown)) {
        return false;
    }
    WEB_HTML(&page->html, "<img class='shown' loading='lazy' alt='{}' src='",
             description);
    write_address(page, check, shown);
    WEB_HTML(&page->html, "'>");
    return true;
}

static struct web_value description_of(const struct present_shown *shown)
{
    const struct assay_bytes title = shown->place->about.title;

    if (shown->is_checked) {
        return web_word("shown.checked", NULL);
    }
    return title.len > 0 ? web_excerpt(title, DESCRIPTION_LEN_MAX)
                         : web_word("saved.title", "image");
}

/* A video can't carry the finding, so its frame does. */
static void write_player(struct web_page *page, const struct store_check *check,
                         const struct present_shown *shown)
{
    const struct web_value tag =
        web_string(shown->player->is_video ? "video" : "audio");
    struct web_html *html = &page->html;

    WEB_HTML(html, "<div class='picture'>");
    if (shown->is_checked) {
        WEB_HTML(html, "<p>");
        web_finding_badge(html, &check->finding);
        WEB_HTML(html, "</p>");
    }
    WEB_HTML(html, "<{} controls preload='none' src='", tag);
    write_file(page, check, shown, false);
    WEB_HTML(html, ".{}#t={}", web_string(shown->player->extension),
             web_digits(shown->place->place.moment_s));
    if (can_draw(shown)) {
        WEB_HTML(html, "' poster='");
        write_address(page, check, shown);
    }
    WEB_HTML(html, "'></{}></div>\n", tag);
}

const struct store_place *web_evidence_first(struct web_page *page,
                                             const struct store_check *check)
{
    struct present_shown shown;

    for (size_t i = 0; !page->is_file && i < check->statements->place_count;
         i++) {
        const struct store_place *place = &check->statements->places[i];

        if (present_shown_of(page->visit, check, check->item, place, &shown) &&
            is_here(page, &shown) &&
            (shown.player != NULL || can_draw(&shown))) {
            return place;
        }
    }
    return NULL;
}

bool web_evidence_write(struct web_page *page, const struct store_check *check,
                        const struct store_item *item,
                        const struct store_place *place)
{
    struct present_shown shown;

    if (page->is_file ||
        !present_shown_of(page->visit, check, item, place, &shown)) {
        return false;
    }
    if (!is_here(page, &shown)) {
        WEB_HTML(&page->html, "<p class='small'>{shown.absent}</p>\n");
    } else if (shown.player != NULL) {
        write_player(page, check, &shown);
    } else if (!can_draw(&shown)) {
        WEB_HTML(&page->html, "<p class='small'>{}</p>\n",
                 WEB_SAY("shown.missing", web_string(FMT_MEDIA_PACKAGE)));
    } else {
        WEB_HTML(&page->html, "<p>");
        web_evidence_write_picture(page, check, &shown, description_of(&shown));
        WEB_HTML(&page->html, "</p>\n");
    }
    return true;
}

static enum assay_err send_drawn(struct web_page *page,
                                 const struct store_check *check,
                                 const struct present_shown *shown)
{
    struct stamp stamp = stamp_of(page, check);
    struct web_drawing drawing = {.file = &shown->place->about,
                                  .moment_s = present_shown_moment_s(shown),
                                  .now_s = page->request->now_s};
    struct web_response *response = page->response;
    enum assay_err err = assay_buffer_err(&stamp.words);

    if (shown->is_checked) {
        drawing.finding = (struct fmt_picture_finding){
            .words = assay_buffer_bytes(&stamp.words),
            .by = assay_buffer_bytes(&stamp.by),
            .sign = stamp.sign};
    }
    if (err == ASSAY_OK) {
        err = web_drawing_get(page->room, &drawing, &response->body);
    }
    stamp_clear(&stamp, &response->body);
    if (err == ASSAY_OK) {
        response->media_type = "image/jpeg";
    } else if (err == ASSAY_E_LIBRARY) {
        char words[160];

        (void)snprintf(words, sizeof(words),
                       "This server can't show this picture: %s.",
                       system_library_phrase(err));
        web_problem(response, 404, words);
        return ASSAY_OK;
    }
    return err;
}

static enum assay_err send_signed_picture(struct web_page *page,
                                          const struct present_shown *shown)
{
    struct assay_bytes file;
    const enum assay_err err = store_captures_read(
        page->room->ledger, shown->place->about.sha256, &file);

    if (err != ASSAY_OK) {
        return err;
    }
    const char *type = fmt_sniff_picture(file);
    if (type != NULL) {
        page->response->media_type = type;
        assay_buffer_add(&page->response->body, file);
    }
    store_captures_release(file);
    return type != NULL ? ASSAY_OK : ASSAY_E_NOT_FOUND;
}

static enum assay_err send_recording(struct web_page *page,
                                     const struct present_shown *shown)
{
    uint64_t size = 0;
    int fd = -1;
    const enum assay_err err = store_captures_open(
        page->room->ledger, shown->place->about.sha256, &fd, &size);

    if (err == ASSAY_OK) {
        web_response_file(page->response, fd, size, shown->player->type);
    }
    return err;
}

/* Reads what follows the capture in the name of a drawn picture. */
static bool read_moment(const char *rest, uint32_t *moment_s_out)
{
    char canonical[sizeof("-4294967295.jpg")];
    const uint32_t moment_s = (uint32_t)strtoul(rest + 1, NULL, 10);

    (void)snprintf(canonical, sizeof(canonical), "-%u.jpg", moment_s);
    *moment_s_out = moment_s;
    return strcmp(rest, canonical) == 0;
}

/* A load balancer tries another node after a 503, but not after a 404. */
static enum assay_err may_be_late(const struct web_page *page,
                                  enum assay_err err)
{
    return err == ASSAY_E_NOT_FOUND &&
                   store_mirrored_role(page->visit->view) != STORE_NO_MIRROR
               ? ASSAY_E_REMOTE
               : err;
}

static enum assay_err send_file(struct web_page *page,
                                const struct store_check *check,
                                const struct assay_id *capture,
                                const char *rest)
{
    struct present_shown shown;
    uint32_t moment_s = 0;

    if (*rest == '-') {
        return read_moment(rest, &moment_s) &&
                       present_shown_find_picture(page->visit, check, capture,
                                                  moment_s, &shown)
                   ? may_be_late(page, send_drawn(page, check, &shown))
                   : ASSAY_E_NOT_FOUND;
    }
    if (present_shown_find_player(page->visit, check, capture, &shown) &&
        strcmp(rest + 1, shown.player->extension) == 0) {
        return may_be_late(page, send_recording(page, &shown));
    }
    if (present_shown_find_picture(page->visit, check, capture, 0, &shown) &&
        shown.signed_ending != NULL &&
        strcmp(rest + 1, shown.signed_ending) == 0) {
        return may_be_late(page, send_signed_picture(page, &shown));
    }
    return ASSAY_E_NOT_FOUND;
}

bool web_evidence_answer(struct web_page *page, const struct store_check *check,
                         const char *name)
{
    const struct assay_bytes id = {(const uint8_t *)name, strcspn(name, "-.")};
    struct assay_id capture;

    if (name[id.len] == '\0' || !web_id_read(id, ASSAY_ID_CAPTURE, &capture)) {
        return false;
    }
    const enum assay_err err = send_file(page, check, &capture, name + id.len);

    if (err == ASSAY_OK || err == ASSAY_E_NOMEM) {
        return web_page_is_ok(page, err);
    }
    /* A file that can't be drawn is no fault of the server's, and a static site
     * does without whatever fails. */
    if (err == ASSAY_E_NOT_FOUND || err == ASSAY_E_MALFORMED ||
        err == ASSAY_E_TRUNCATED || page->room->is_static) {
        return false;
    }
    web_problem(page->response, 503,
                "This file can't be shown now. Try again later.");
    return true;
}
