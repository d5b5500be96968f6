/* SPDX-License-Identifier: Apache-2.0 */
#include "erasure_marks.h"

#include "identity.h"
#include "protocol/hash.h"
#include "protocol/kinds/erased_article.h"
#include "store/chain/wordings.h"
#include "store/desk/gate.h"
#include "store/log.h"
#include "store/refs.h"
#include "store/url/senders.h"
#include "system/array.h"

_Static_assert(ASSAY_ARTICLE_HASH_SIZE == STORE_MARK_KEY_SIZE,
               "retractions and marks have the same keys");

/* The keys of one record. */
struct keys {
    struct store_view *view;
    struct assay_id team;
    struct assay_buffer all;
    bool has_article;
    struct assay_id article; /* The last of them. */
    enum assay_err err;
};

static enum assay_err hash_words(struct assay_hasher *hasher,
                                 struct assay_bytes text)
{
    struct fmt_folded folded = {0};

    fmt_fold(&folded, text);
    assay_buffer_add_byte(&folded.text, 0);
    const enum assay_err err = assay_buffer_err(&folded.text);

    if (err == ASSAY_OK) {
        assay_hasher_add(hasher, assay_buffer_bytes(&folded.text));
    }
    fmt_folded_clear(&folded);
    return err;
}

enum assay_err import_mark_key(enum import_mark sort,
                               const struct assay_id *team,
                               const struct fmt_check *check,
                               struct assay_id *key_out)
{
    static const char *const labels[] = {"assay-article/1", "assay-wording/1",
                                         "assay-version/1"};
    const struct assay_bytes url = check->texts[FMT_CHECK_URL];
    const uint8_t rating = (uint8_t)check->rating;
    struct assay_hasher hasher;
    enum assay_err err = ASSAY_OK;

    if (sort == IMPORT_MARK_ARTICLE && url.len == 0) {
        return ASSAY_E_NOT_FOUND;
    }
    assay_hasher_init(&hasher);
    assay_hasher_add(&hasher, assay_bytes_of(labels[sort]));
    assay_hasher_add(&hasher, (struct assay_bytes){team->hash, ASSAY_ID_SIZE});
    if (sort != IMPORT_MARK_WORDING && url.len > 0) {
        const struct assay_id address = store_url_key(url, STORE_URL_CITATION);

        assay_hasher_add(&hasher,
                         (struct assay_bytes){address.hash, ASSAY_ID_SIZE});
    }
    if (sort != IMPORT_MARK_ARTICLE) {
        err = hash_words(&hasher, check->texts[FMT_CHECK_CLAIM]);
    }
    if (err == ASSAY_OK && sort == IMPORT_MARK_VERSION) {
        assay_hasher_add(&hasher, (struct assay_bytes){&rating, 1});
        err = hash_words(&hasher, check->texts[FMT_CHECK_RATIONALE]);
    }
    assay_hasher_end(&hasher, key_out->hash);
    memset(key_out->hash + STORE_MARK_KEY_SIZE, 0,
           ASSAY_ID_SIZE - STORE_MARK_KEY_SIZE);
    return err;
}

struct assay_id import_mark_of_record(struct assay_id key,
                                      const struct assay_id *record)
{
    for (size_t i = 0; i < STORE_MARK_KEY_SIZE; i++) {
        key.hash[i] ^= record->hash[i];
    }
    return key;
}

enum assay_err import_mark_find(struct store_view *view,
                                const struct assay_id *key)
{
    struct store_mark_value mark;
    struct store_row row;
    enum assay_err err = store_import_find_mark(view, key, &mark);

    if (err == ASSAY_OK) {
        err = store_view_by_id(view, &mark.record, &row);
    }
    return err == ASSAY_OK && !row.is_erased ? ASSAY_E_NOT_FOUND : err;
}

static bool is_ok(struct keys *keys, enum assay_err err)
{
    if (keys->err == ASSAY_OK) {
        keys->err = assay_allow_not_found(err);
    }
    return err == ASSAY_OK;
}

static void add_key(struct keys *keys, enum import_mark sort,
                    const struct fmt_check *check)
{
    struct assay_id key;

    if (!is_ok(keys, import_mark_key(sort, &keys->team, check, &key))) {
        return;
    }
    SYSTEM_ARRAY_ADD(&keys->all, key);
    if (sort == IMPORT_MARK_ARTICLE) {
        keys->has_article = true;
        keys->article = key;
    }
}

/* Finds the team of a record whose body is held and published. */
static bool find_publisher(struct keys *keys, struct store_row *row,
                           struct assay_id *team_out)
{
    struct store_log log;

    if (!is_ok(keys, store_gate_row(keys->view, STORE_AT_HOME, row)) ||
        row->record.body.data == NULL ||
        !is_ok(keys, store_log_find(keys->view, assay_record_log(&row->record),
                                    &log))) {
        return false;
    }
    *team_out = log.team;
    return true;
}

/* The claim may be erased already, so the address is read by itself. */
static void add_article(struct keys *keys, const struct assay_record *finding)
{
    struct fmt_check check = {0};
    struct assay_verdict verdict;
    struct assay_source source;

    if (finding->payload.kind == ASSAY_KIND_VERDICT) {
        if (assay_verdict_read(finding->body, &verdict, NULL) == ASSAY_OK) {
            check.texts[FMT_CHECK_URL] = verdict.review_url;
        }
    } else if (store_import_is_check(finding) &&
               assay_source_read(finding->body, &source, NULL) == ASSAY_OK) {
        check.texts[FMT_CHECK_URL] = source.place.url;
    }
    add_key(keys, IMPORT_MARK_ARTICLE, &check);
}

static void add_articles_on(struct keys *keys, const struct assay_id *claim,
                            enum assay_kind kind)
{
    struct assay_id team;
    struct store_row row;
    uint64_t lsn = 0;

    while (is_ok(keys, store_refs_next(keys->view, claim, kind, &lsn, &row))) {
        if (find_publisher(keys, &row, &team) &&
            assay_id_equal(&team, &keys->team)) {
            add_article(keys, &row.record);
        }
    }
}

static void add_claim(struct keys *keys, const struct assay_record *record)
{
    struct fmt_check check = {0};
    struct assay_claim claim;

    if (assay_claim_read(record->body, &claim, NULL) == ASSAY_OK) {
        check.texts[FMT_CHECK_CLAIM] = claim.text;
        add_key(keys, IMPORT_MARK_WORDING, &check);
    }
    add_articles_on(keys, &record->id, ASSAY_KIND_SOURCE);
    add_articles_on(keys, &record->id, ASSAY_KIND_VERDICT);
}

static void add_finding(struct keys *keys, const struct store_row *row)
{
    struct workflow_check held = {.row = *row};
    struct assay_id key;

    add_article(keys, &row->record);
    if (is_ok(keys, workflow_check_read(keys->view, &held)) &&
        is_ok(keys, import_mark_key(IMPORT_MARK_VERSION, &keys->team,
                                    &held.check, &key))) {
        SYSTEM_ARRAY_ADD(&keys->all, key);
        key = import_mark_of_record(key, &row->record.id);
        SYSTEM_ARRAY_ADD(&keys->all, key);
    }
    workflow_check_clear(&held);
}

/* A source gets the mark that an import would have given it. */
static void add_source(struct keys *keys, const struct assay_record *record)
{
    const struct assay_id *claim = assay_record_about(record, ASSAY_REL_ON);
    struct store_lineage wordings;
    struct assay_source source;

    if (claim == NULL ||
        assay_source_read(record->body, &source, NULL) != ASSAY_OK) {
        return;
    }
    const struct assay_bytes url =
        workflow_check_address(keys->view, &source.place);
    char copy[ASSAY_URL_MAX + 1];
    const struct assay_bytes clean = store_sender_drop(url, copy, NULL);

    is_ok(keys,
          store_wordings_list(keys->view, claim, STORE_EVER_PUBLIC, &wordings));
    for (size_t i = 0; url.len > 0 && i < wordings.count; i++) {
        const struct assay_id *id = &wordings.entries[i].id;
        struct assay_id key =
            import_identity_of_source(id, url, IMPORT_FORM_CURRENT);

        SYSTEM_ARRAY_ADD(&keys->all, key);
        if (clean.len < url.len) {
            key = import_identity_of_source(id, clean, IMPORT_FORM_CURRENT);
            SYSTEM_ARRAY_ADD(&keys->all, key);
        }
    }
    store_lineage_clear(&wordings);
}

static void find_keys(struct keys *keys, const struct assay_id *id)
{
    struct store_row row;

    if (!is_ok(keys, store_view_by_id(keys->view, id, &row)) ||
        !find_publisher(keys, &row, &keys->team)) {
        return;
    }
    if (row.record.payload.kind == ASSAY_KIND_CLAIM) {
        add_claim(keys, &row.record);
    } else if (store_import_is_check(&row.record)) {
        add_finding(keys, &row);
    } else if (row.record.payload.kind == ASSAY_KIND_SOURCE) {
        add_source(keys, &row.record);
    }
    is_ok(keys, assay_buffer_err(&keys->all));
}

enum assay_err import_marks_leave(struct store_batch *batch,
                                  const struct assay_id *id)
{
    const struct store_mark_value mark = {.record = *id};
    struct keys keys = {.view = store_batch_view(batch)};

    find_keys(&keys, id);
    const struct assay_id *all = system_array_items(&keys.all);

    for (size_t i = 0; keys.err == ASSAY_OK && i < keys.all.len / sizeof(*all);
         i++) {
        if (!is_ok(&keys, import_mark_find(keys.view, &all[i]))) {
            is_ok(&keys, store_import_mark(batch, &all[i], &mark));
        }
    }
    assay_buffer_clear(&keys.all);
    return keys.err;
}

enum assay_err import_marks_leave_for(struct store_batch *batch,
                                      const struct assay_about *about,
                                      size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (about[i].relation == ASSAY_REL_ERASES) {
            return import_marks_leave(batch, &about[i].id);
        }
    }
    return ASSAY_OK;
}

const struct assay_id *import_mark_article(struct store_view *view,
                                           const struct assay_id *id,
                                           struct assay_id *key_out)
{
    struct keys keys = {.view = view};

    find_keys(&keys, id);
    assay_buffer_clear(&keys.all);
    *key_out = keys.article;
    return keys.has_article ? key_out : NULL;
}

const struct store_eraser import_eraser = {import_mark_article,
                                           import_marks_leave};
