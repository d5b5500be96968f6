/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A picture's address changes with the finding, and an older address gets the
 * current picture. Without the libraries that draw text, all pages get the
 * plain picture.
 *
 * assay site then names the missing package. A node needs a restart once it is
 * installed.
 */
#include "preview.h"

#include "../assets.h"
#include "finding.h"
#include "formats/image/picture.h"
#include "look.h"
#include "store/inputs.h"
#include "system/library.h"

#include <pthread.h>
#include <stdlib.h>

/* All findings in a few languages; a few megabytes. */
#define KEPT_MAX 256

#define PLAIN_ASSET "pages/preview.png"
#define PNG_END "IEND\xae\x42\x60\x82"

#define TURN_COUNT 64

struct kept {
    char version[WEB_LOOK_VERSION_SIZE];
    struct assay_buffer png;
};

struct web_previews {
    /* By version: threads mostly want the same picture. */
    pthread_mutex_t drawing[TURN_COUNT];
    pthread_mutex_t lock; /* For all below. */
    struct kept list[KEPT_MAX];
    size_t next; /* The oldest. */
    const char *missing;
};

/* What a picture shows. The card borrows from the buffers. */
struct plan {
    struct fmt_picture_card card;
    struct assay_buffer words;
    struct assay_buffer name;
    char version[WEB_LOOK_VERSION_SIZE];
};

static void find_version(struct web_page *page, struct plan *plan)
{
    const struct fmt_picture_card *card = &plan->card;
    struct assay_buffer all = {0};
    struct web_html plain = {.out = &all};
    char logo[WEB_LOOK_VERSION_SIZE];

    web_look_version(card->logo, logo);
    /* Values are escaped, so none has the separator. */
    WEB_HTML(&plain, "{}&&{}&&{}&&{}&&{}", web_text(card->finding.words),
             web_string(card->finding.sign), web_text(card->site_name),
             web_digits(card->site_colour), web_string(logo));
    web_look_version(assay_buffer_bytes(&all), plan->version);
    assay_buffer_clear_for(&all, page->html.out);
}

static void plan_init(struct plan *plan, struct web_page *page,
                      const struct store_check *check)
{
    const struct assay_site *site = web_page_site(page);
    struct web_html plain = {.out = &plan->name,
                             .language = page->html.language,
                             .is_unescaped = true};

    *plan = (struct plan){
        .card = {.logo = site->logo, .site_colour = site->colour}};

    /* The site's name and logo must not stand above another desk's rating. */
    if (check != NULL && check->finding.is_named &&
        check->finding.desk_count > 0 && check->lead == NULL) {
        plain.is_text_only = true;
        plan->card.logo = ASSAY_BYTES_NONE;
        web_finding_desks(&plain, page->visit, check);
    } else {
        WEB_HTML(&plain, "{}", web_page_title(page));
    }
    plan->card.site_name = assay_buffer_bytes(&plan->name);
    if (check != NULL) {
        plain.out = &plan->words;
        web_finding_words(&plain, &check->finding);
        plan->card.finding.words = assay_buffer_bytes(&plan->words);
        plan->card.finding.sign = web_finding_sign(&check->finding);
    }
    find_version(page, plan);
}

static void plan_clear(struct plan *plan, struct web_page *page)
{
    assay_buffer_clear_for(&plan->words, page->html.out);
    assay_buffer_clear_for(&plan->name, page->html.out);
}

/* png may be NULL. */
static bool recall(struct web_previews *previews, const char *version,
                   struct assay_buffer *png)
{
    bool is_found = false;

    if (previews == NULL) {
        return false;
    }
    (void)pthread_mutex_lock(&previews->lock);
    for (size_t i = 0; i < KEPT_MAX && !is_found; i++) {
        is_found = strcmp(previews->list[i].version, version) == 0;
        if (is_found && png != NULL) {
            assay_buffer_add(png, assay_buffer_bytes(&previews->list[i].png));
        }
    }
    (void)pthread_mutex_unlock(&previews->lock);
    return is_found;
}

static void keep(struct web_previews *previews, const char *version,
                 struct assay_bytes png, enum assay_err err)
{
    if (previews == NULL) {
        return;
    }
    (void)pthread_mutex_lock(&previews->lock);
    struct kept *kept = &previews->list[previews->next];

    previews->next = (previews->next + 1) % KEPT_MAX;
    assay_buffer_clear(&kept->png);
    assay_buffer_add(&kept->png, png);
    memcpy(kept->version, version, sizeof(kept->version));
    if (assay_buffer_err(&kept->png) != ASSAY_OK) {
        kept->version[0] = '\0';
    }
    if (err == ASSAY_E_LIBRARY) {
        previews->missing = system_library_phrase(err);
    }
    (void)pthread_mutex_unlock(&previews->lock);
}

static void draw(struct web_page *page, const struct plan *plan)
{
    struct assay_buffer *png = &page->response->body;
    const enum assay_err err = fmt_picture_card(&plan->card, png);

    if (err != ASSAY_OK) {
        assay_buffer_clear(png);
        assay_buffer_add(png, web_asset_find(PLAIN_ASSET)->bytes);
    }
    /* Only a failure that will last is remembered. */
    page->response->is_partial =
        err != ASSAY_OK && err != ASSAY_E_LIBRARY && err != ASSAY_E_UNSAFE;
    if (!page->response->is_partial && assay_buffer_err(png) == ASSAY_OK) {
        keep(page->room->previews, plan->version, assay_buffer_bytes(png), err);
    }
}

static void draw_in_turn(struct web_page *page, const struct plan *plan)
{
    struct web_previews *previews = page->room->previews;

    if (page->room->put_off != NULL) {
        *page->room->put_off = 1; /* One card at a time. */
    } else if (previews == NULL) {
        draw(page, plan);
    } else {
        pthread_mutex_t *turn =
            &previews->drawing[store_input_of_key(
                                   0, assay_bytes_of(plan->version)) %
                               TURN_COUNT];

        (void)pthread_mutex_lock(turn);
        if (!recall(previews, plan->version, &page->response->body)) {
            draw(page, plan);
        }
        (void)pthread_mutex_unlock(turn);
    }
}

static bool read_version(const char *name,
                         char version_out[WEB_LOOK_VERSION_SIZE])
{
    const size_t from = strlen(WEB_PREVIEW_NAME);
    const size_t len = WEB_LOOK_VERSION_SIZE - 1;

    if (strncmp(name, WEB_PREVIEW_NAME, from) != 0 ||
        strlen(name) != from + len + strlen(".png")) {
        return false;
    }
    memcpy(version_out, name + from, len);
    version_out[len] = '\0';
    return true;
}

struct web_previews *web_previews_new(void)
{
    struct web_previews *previews = calloc(1, sizeof(*previews));

    if (previews != NULL) {
        for (size_t i = 0; i < TURN_COUNT; i++) {
            (void)pthread_mutex_init(&previews->drawing[i], NULL);
        }
        (void)pthread_mutex_init(&previews->lock, NULL);
    }
    return previews;
}

void web_previews_free(struct web_previews *previews)
{
    if (previews == NULL) {
        return;
    }
    for (size_t i = 0; i < KEPT_MAX; i++) {
        assay_buffer_clear(&previews->list[i].png);
    }
    for (size_t i = 0; i < TURN_COUNT; i++) {
        (void)pthread_mutex_destroy(&previews->drawing[i]);
    }
    (void)pthread_mutex_destroy(&previews->lock);
    free(previews);
}

bool web_previews_want(struct web_previews *previews, const char *name)
{
    char version[WEB_LOOK_VERSION_SIZE];

    return previews != NULL && read_version(name, version) &&
           !recall(previews, version, NULL);
}

void web_previews_offer(struct web_previews *previews, const char *name,
                        struct assay_bytes png)
{
    const size_t end_len = strlen(PNG_END);
    char version[WEB_LOOK_VERSION_SIZE];

    if (read_version(name, version) && png.len > end_len &&
        memcmp(png.data + png.len - end_len, PNG_END, end_len) == 0 &&
        !assay_bytes_equal(png, web_asset_find(PLAIN_ASSET)->bytes)) {
        keep(previews, version, png, ASSAY_OK);
    }
}

const char *web_previews_missing(struct web_previews *previews)
{
    if (previews == NULL) {
        return NULL;
    }
    (void)pthread_mutex_lock(&previews->lock);
    const char *missing = previews->missing;

    (void)pthread_mutex_unlock(&previews->lock);
    return missing;
}

bool web_preview_is_of(const struct store_check *check)
{
    return check != NULL && check->as_of_s == STORE_NOW &&
           check->item->body == STORE_BODY_HELD;
}

void web_preview_link(struct web_page *page, const struct store_check *check)
{
    struct web_html html = page->html;
    struct plan plan;

    /* Most makers of previews need a whole address. Without one, a picture for
     * each claim would only fill the folder. */
    if (page->room->url == NULL || !web_preview_is_of(check)) {
        check = NULL;
    }
    html.root = page->room->url != NULL ? page->room->url : html.root;
    plan_init(&plan, page, check);
    WEB_HTML(&html, "<meta property='og:image' content='{~}");
    if (check != NULL) {
        WEB_HTML(&html, "claim/{}/", web_id(ASSAY_ID_CLAIM, &check->item->id));
    } else {
        WEB_HTML(&html, WEB_LOOK_FOLDER);
    }
    WEB_HTML(
        &html,
        WEB_PREVIEW_NAME
        "{}.png'>\n"
        "<meta property='og:image:width' content='{}'>\n"
        "<meta property='og:image:height' content='{}'>\n"
        "<meta property='og:image:alt' content='{}{}{}'>\n"
        "<meta name='twitter:card' content='summary_large_image'>\n",
        web_string(plan.version), web_digits(FMT_PICTURE_CARD_WIDTH),
        web_digits(FMT_PICTURE_CARD_HEIGHT), web_text(plan.card.finding.words),
        web_string(check != NULL ? " | " : ""), web_text(plan.card.site_name));
    plan_clear(&plan, page);
}

void web_preview_answer(struct web_page *page, const struct store_check *check)
{
    struct plan plan;

    plan_init(&plan, page, check);
    page->response->media_type = "image/png";
    page->response->exposure = WEB_DATA;
    if (!recall(page->room->previews, plan.version, &page->response->body)) {
        draw_in_turn(page, &plan);
    }
    plan_clear(&plan, page);
}
