/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the words in a record's body, and puts bars in their place. */
#include "parts.h"

#include "../capture/sender.h"
#include "notes.h"
#include "protocol/kinds/plan.h"
#include "protocol/utf8.h"
#include "store/chain/stale_copy.h"
#include "store/url/compare.h"
#include "store/url/senders.h"
#include "store/url/split.h"
#include "system/array.h"

#define BARRED_SITE "https://blacked-out.invalid"

struct walk {
    struct blackout *blackout;
    struct blackout_body *body;
    bool only_article;
    bool is_found;
};

void blackout_decode_address(struct assay_bytes url, struct assay_buffer *out)
{
    for (size_t pos = 0; pos < url.len;) {
        assay_buffer_add_byte(out, store_url_next_byte(url, &pos));
    }
}

/* An address with the words loses its whole path, and so their other forms. */
static bool is_in_address(struct blackout *blackout, struct assay_bytes url)
{
    struct assay_buffer decoded = {0};

    blackout_decode_address(url, &decoded);
    const struct assay_bytes text = blackout_keep(blackout, &decoded);

    return blackout_search_exact(blackout, text) ||
           blackout_search(blackout, text);
}

/* The article's address stays: readers and imports know the check by it. */
static bool is_article(const struct walk *walk, enum fmt_option_form form)
{
    return form == FMT_TEXT_URL && walk->body->kind == ASSAY_KIND_VERDICT;
}

static void look(void *context, struct assay_bytes *text,
                 enum fmt_option_form form)
{
    struct walk *walk = context;

    if (is_article(walk, form) == walk->only_article) {
        walk->is_found |= form == FMT_TEXT_URL
                              ? is_in_address(walk->blackout, *text)
                              : blackout_search(walk->blackout, *text);
    }
}

static struct assay_bytes bar_address(struct blackout *blackout,
                                      struct assay_bytes text)
{
    const struct store_url url = store_url_split(text);
    char copy[ASSAY_URL_MAX + 1];
    const struct assay_bytes clean = store_sender_drop(text, copy, NULL);
    struct assay_buffer out = {0};

    /* No copy repeats a sender, and without it the words may be gone. */
    if (!is_in_address(blackout, clean)) {
        assay_buffer_add(&out, clean);
        return blackout_keep(blackout, &out);
    }
    if (is_in_address(blackout, url.host)) {
        return assay_bytes_of(BARRED_SITE STORE_BARRED_PATH);
    }
    assay_buffer_add(&out, url.scheme);
    assay_buffer_add(&out, url.host);
    assay_buffer_add(&out, assay_bytes_of(STORE_BARRED_PATH));
    return blackout_keep(blackout, &out);
}

static void bar(void *context, struct assay_bytes *text,
                enum fmt_option_form form)
{
    const struct walk *walk = context;

    if (form != FMT_TEXT_URL) {
        *text = blackout_text(walk->blackout, *text);
    } else if (!is_article(walk, form) && text->len > 0) {
        *text = bar_address(walk->blackout, *text);
    }
    /* A bar may be longer than its words. */
    if (form == FMT_TEXT_NAME) {
        *text = assay_utf8_prefix(*text, ASSAY_NAME_MAX);
    }
}

/* Two topics with bars could be the same. */
static void drop_topics(struct blackout *blackout,
                        struct assay_text_list *topics)
{
    size_t count = 0;

    for (size_t i = 0; i < topics->count; i++) {
        if (!blackout_is_in(blackout, topics->items[i])) {
            topics->items[count++] = topics->items[i];
        }
    }
    topics->count = count;
}

static void walk_texts(struct walk *walk, blackout_text_fn visit)
{
    struct blackout_body *body = walk->body;
    struct assay_buffer json = {0};

    if (blackout_kind_is_note(body->kind) &&
        blackout_note_each(body->note.text, visit, walk, &json)) {
        body->note.text = blackout_keep(walk->blackout, &json);
    } else {
        blackout_body_each(body, visit, walk);
    }
}

static bool is_in_body(struct blackout *blackout,
                       const struct assay_record *record, bool only_article)
{
    struct blackout_body body;
    struct walk walk = {blackout, &body, only_article, false};

    if (blackout_body_read(record, &body)) {
        walk_texts(&walk, look);
    } else if (!only_article) {
        walk.is_found = blackout_is_in(blackout, record->body);
    }
    return walk.is_found;
}

bool blackout_is_in_record(struct blackout *blackout,
                           const struct assay_record *record)
{
    struct assay_record planned;
    struct assay_plan plan;

    if (record->payload.kind != ASSAY_KIND_SCHEDULE ||
        !assay_plan_read(record, &plan)) {
        return is_in_body(blackout, record, false);
    }
    for (size_t i = 0; i < plan.count; i++) {
        if (assay_record_parse(plan.items[i].envelope, plan.items[i].body,
                               &planned, NULL) == ASSAY_OK &&
            is_in_body(blackout, &planned, false)) {
            return true;
        }
    }
    return false;
}

bool blackout_is_in_article_address(struct blackout *blackout,
                                    const struct assay_record *record)
{
    return is_in_body(blackout, record, true);
}

static bool is_short_link(struct blackout *blackout, struct assay_bytes url)
{
    const struct assay_id key = store_url_key(url, STORE_URL_PAGE);
    const struct assay_buffer *keys = &blackout->short_links;

    return system_array_has_id(system_array_items(keys),
                               keys->len / ASSAY_ID_SIZE, &key) ||
           capture_is_short_link(blackout->ledger, url);
}

/* The quote of a picture may have the words that are covered now. */
static void drop_quote(struct assay_place *place)
{
    *place = (struct assay_place){.url = place->url,
                                  .has_capture = true,
                                  .page = place->page,
                                  .moment_s = place->moment_s,
                                  .show = place->show,
                                  .interview = place->interview};
}

void blackout_rewrite(struct blackout *blackout, struct blackout_body *body)
{
    struct assay_place *place = NULL;

    if (body->kind == ASSAY_KIND_CLAIM) {
        drop_topics(blackout, &body->claim.topics);
    }
    for (size_t i = 0; (place = blackout_body_place(body, i)) != NULL; i++) {
        const struct blackout_part *file =
            blackout_part_of(blackout, &place->capture);

        if (place->has_capture && file != NULL && file->has_copy) {
            if (file->file != NULL) {
                blackout_quote(blackout, file->file, place);
            } else if (file->file_has_words) {
                drop_quote(place);
            }
            place->capture = file->copy;
            if (is_short_link(blackout, place->url)) {
                place->url = ASSAY_BYTES_NONE;
            }
        }
    }
    walk_texts(&(struct walk){.blackout = blackout, .body = body}, bar);
}
