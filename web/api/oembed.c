/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A claim's card for publishing systems (oEmbed 1.0). They keep the answer for
 * years, so it has no word of the check: only the card is corrected or erased.
 *
 * For oembed.json, the parameter url is optional and need only have the claim's
 * id, so links from before a move still work. WordPress keeps a frame between
 * 200 and 1,000 pixels high.
 */
#include "routes.h"

#include "../html/layout.h"
#include "../html/look.h"
#include "../problem.h"
#include "../query.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"

/* In pixels. The height fits a long claim with two verdicts. */
#define WIDTH 640
#define HEIGHT 340

/* The page of a claim, or its card. */
struct target {
    struct web_language language;
    struct assay_id claim;
};

/* Reads "de/claim/ID/". */
static bool read_path(const struct present_room *room, struct assay_bytes path,
                      struct target *target_out)
{
    target_out->language = web_languages_of_path(room->languages, path);
    path =
        assay_ascii_slice(path, strlen(target_out->language.folder), path.len);
    return (store_url_skip(&path, "claim/") ||
            store_url_skip(&path, "card/")) &&
           web_query_id(store_url_cut(&path, "/"), ASSAY_ID_CLAIM,
                        &target_out->claim) &&
           (path.len == 0 || assay_ascii_is(path, "index.html") ||
            assay_ascii_is(path, WEB_OEMBED_FILE));
}

static struct assay_bytes without_scheme(struct assay_bytes url)
{
    const size_t gap = assay_ascii_find(url, 0, "://");

    return assay_ascii_slice(url, gap + strlen("://"),
                             assay_ascii_until(url, 0, "?#"));
}

/* A proxy may add TLS without the node knowing, so the scheme doesn't count. */
static bool read_url(const struct web_call *call, struct assay_bytes url,
                     struct target *target_out)
{
    const struct assay_bytes room =
        without_scheme(assay_bytes_of(call->visit->room->url));
    const struct assay_bytes rest = without_scheme(url);

    return assay_bytes_equal(assay_ascii_slice(rest, 0, room.len), room) &&
           read_path(call->visit->room,
                     assay_ascii_slice(rest, room.len, rest.len), target_out);
}

/* Consumers send 0 for no limit. */
static uint64_t at_most(struct web_call *call, const char *name, uint64_t size)
{
    const uint64_t limit = web_call_number(call, name);

    return limit != 0 && limit < size ? limit : size;
}

/* WordPress lets a frame set its height only behind a blockquote. A width in
 * pixels would overflow on phones, and make its editor fix the aspect ratio. It
 * follows links only to the host of src, so the card has to know that host
 * after the desk has moved. */
static void write_frame(struct web_html *html, struct present_visit *visit,
                        const struct target *target, uint64_t width,
                        uint64_t height)
{
    const struct web_value id = web_id(ASSAY_ID_CLAIM, &target->claim);

    WEB_HTML(html,
             "<blockquote><a href='{~}claim/{}/'>{card.title} · {}</a>"
             "</blockquote><iframe src='{~}card/{}/?room={}' "
             "title='{card.title}' width='100%' height='{}' frameborder='0' "
             "style='max-width:{}px'></iframe>",
             id, web_look_name(visit->room, visit), id,
             web_query(assay_bytes_of(visit->room->url)), web_digits(height),
             web_digits(width));
}

static enum assay_err describe(struct web_call *call,
                               const struct target *target, uint64_t width,
                               uint64_t height)
{
    const struct present_room *room = call->visit->room;
    struct fmt_doc *doc = &call->doc;
    json_t *answer = fmt_doc_object(doc);
    struct assay_buffer text = {0};
    struct web_html html = {
        .out = &text, .language = target->language, .root = room->url};
    struct web_html plain = html;

    plain.is_unescaped = true;
    fmt_doc_put_word(doc, answer, "version", "1.0");
    fmt_doc_put_word(doc, answer, "type", "rich");
    WEB_HTML(&plain, "{card.title}");
    fmt_doc_put_text(doc, answer, "title", assay_buffer_bytes(&text));
    text.len = 0;
    WEB_HTML(&plain, "{}", web_look_name(room, call->visit));
    fmt_doc_put_text(doc, answer, "provider_name", assay_buffer_bytes(&text));
    fmt_doc_put_text(doc, answer, "provider_url", assay_bytes_of(room->url));
    fmt_doc_put_number(doc, answer, "width", width);
    fmt_doc_put_number(doc, answer, "height", height);
    text.len = 0;
    write_frame(&html, call->visit, target, width, height);
    fmt_doc_put_text(doc, answer, "html", assay_buffer_bytes(&text));
    const enum assay_err err = assay_buffer_err(&text);
    assay_buffer_clear(&text);
    return web_call_json(call, answer, err);
}

static enum assay_err answer(struct web_call *call, const struct target *target)
{
    const char *format = web_pairs_get(call->request->query, "format");
    const uint64_t width = at_most(call, "maxwidth", WIDTH);
    const uint64_t height = at_most(call, "maxheight", HEIGHT);
    const struct store_check_options options = {.follows_wordings = true};
    struct store_check *check = NULL;

    if (store_view_as_of(call->visit->view) != STORE_NOW) {
        web_call_refuse(call, "as_of", "does not apply to a card");
    }
    if (call->is_refused) {
        return ASSAY_OK;
    }
    if (format != NULL && strcmp(format, "json") != 0) {
        web_problem(call->response, 501, "The only format is json.");
        return ASSAY_OK;
    }
    enum assay_err err =
        present_visit_check(call->visit, &target->claim, &options, &check);
    if (err == ASSAY_OK) {
        err = check->item->body == STORE_BODY_HELD
                  ? describe(call, target, width, height)
                  : ASSAY_E_NOT_FOUND;
    }
    store_check_free(check);
    return err;
}

enum assay_err web_api_oembed(struct web_call *call)
{
    const struct assay_bytes url = web_call_text(call, "url");
    struct target target;

    if (url.len == 0) {
        web_call_refuse(call, "url", "must be the address of a claim's page");
        return ASSAY_OK;
    }
    return call->visit->room->url != NULL && read_url(call, url, &target)
               ? answer(call, &target)
               : ASSAY_E_NOT_FOUND;
}

bool web_api_is_oembed_file(const char *path)
{
    return strcmp(strrchr(path, '/'), "/" WEB_OEMBED_FILE) == 0;
}

/* The consumer's url is the one that was pasted, perhaps under an earlier name
 * of the room. So it only has to name the same claim. */
enum assay_err web_api_oembed_file(struct web_call *call)
{
    const struct assay_bytes url = web_call_text(call, "url");
    char id[ASSAY_ID_TEXT_MAX];
    struct target target;

    if (call->visit->room->url == NULL ||
        !read_path(call->visit->room, assay_bytes_of(call->request->path + 1),
                   &target)) {
        return ASSAY_E_NOT_FOUND;
    }
    assay_id_format(ASSAY_ID_CLAIM, target.claim.hash, id);
    return url.len == 0 || assay_ascii_contains(url, id) ? answer(call, &target)
                                                         : ASSAY_E_NOT_FOUND;
}
