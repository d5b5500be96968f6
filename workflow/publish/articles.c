/* SPDX-License-Identifier: Apache-2.0 */
#include "articles.h"

#include "protocol/kinds/verdict.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/holding.h"
#include "store/chain/takedown.h"
#include "store/chain/wordings.h"
#include "store/desk/stage.h"
#include "store/log.h"
#include "store/refs.h"
#include "store/url/compare.h"
#include "store/url/split.h"
#include "system/array.h"

/* Of the whole page, whatever part of it the address points to. */
static bool read_key(const struct assay_record *record,
                     struct assay_id *key_out)
{
    struct assay_verdict verdict;

    if (record->payload.kind != ASSAY_KIND_VERDICT ||
        record->body.data == NULL ||
        assay_verdict_read(record->body, &verdict, NULL) != ASSAY_OK ||
        verdict.review_url.len == 0) {
        return false;
    }
    *key_out = store_url_clean_key(store_url_cut(&verdict.review_url, "#"),
                                   STORE_URL_CITATION);
    return true;
}

static enum assay_err add_verdicts_on(struct publish_articles *articles,
                                      const struct assay_id *claim)
{
    struct store_view *view = articles->view;
    struct store_row row;
    struct store_log log;
    struct assay_id key;
    uint64_t lsn = 0;
    enum assay_err err;

    while ((err = store_refs_next(view, claim, ASSAY_KIND_VERDICT, &lsn,
                                  &row)) == ASSAY_OK) {
        if (assay_record_is_on(&row.record, claim) &&
            store_log_find(view, assay_record_log(&row.record), &log) ==
                ASSAY_OK &&
            assay_id_equal(&log.team, &articles->team) &&
            read_key(&row.record, &key)) {
            SYSTEM_ARRAY_ADD(&articles->keys, key);
        }
    }
    return articles->keys.has_failed ? ASSAY_E_NOMEM
                                     : assay_allow_not_found(err);
}

static enum assay_err add_check(struct publish_articles *articles,
                                const struct assay_id *claim)
{
    struct store_lineage wordings = {NULL, 0};
    enum assay_err err = store_wordings_list(articles->view, claim,
                                             STORE_EVER_PUBLIC, &wordings);

    for (size_t i = 0; err == ASSAY_OK && i < wordings.count; i++) {
        err = add_verdicts_on(articles, &wordings.entries[i].id);
    }
    store_lineage_clear(&wordings);
    return err;
}

static enum assay_err load(struct publish_articles *articles,
                           const struct assay_id *team)
{
    struct store_takedown takedown = {0};
    enum assay_err err = ASSAY_OK;

    articles->team = *team;
    articles->keys.len = 0;
    while (err == ASSAY_OK &&
           (err = store_takedown_next(articles->view, NULL, &takedown)) ==
               ASSAY_OK) {
        if (assay_id_equal(&takedown.team, team)) {
            err = add_check(articles, &takedown.on);
        }
    }
    return assay_allow_not_found(err);
}

enum assay_err publish_articles_find(struct publish_articles *articles,
                                     const struct assay_id *team,
                                     const struct assay_record *record)
{
    struct assay_id key;

    if (!read_key(record, &key)) {
        return ASSAY_E_NOT_FOUND;
    }
    if (!assay_id_equal(team, &articles->team)) {
        const enum assay_err err = load(articles, team);

        if (err != ASSAY_OK) {
            return err;
        }
    }
    return system_array_has_id(system_array_items(&articles->keys),
                               articles->keys.len / sizeof(key), &key)
               ? ASSAY_OK
               : ASSAY_E_NOT_FOUND;
}

/* One article may have several checks, and the others can still be corrected.
 */
static bool corrects_published(struct publish_articles *articles,
                               const struct assay_record *verdict)
{
    const struct assay_id *id;
    struct store_stage stage;
    struct store_row row;

    for (size_t at = 0; (id = assay_next_earlier(verdict, &at)) != NULL;) {
        if (store_stage_find(articles->view, id, &row, &stage) == ASSAY_OK &&
            !stage.waits &&
            publish_articles_find(articles, &articles->team, &row.record) ==
                ASSAY_OK) {
            return true;
        }
    }
    return false;
}

static enum assay_err guard_record(struct publish_articles *articles,
                                   const struct assay_id *team,
                                   const struct assay_id *id)
{
    struct store_row row;
    enum assay_err err = store_view_by_id(articles->view, id, &row);

    if (err == ASSAY_OK) {
        err = publish_articles_find(articles, team, &row.record);
    }
    if (err == ASSAY_OK && !corrects_published(articles, &row.record)) {
        return ASSAY_E_AUTH;
    }
    return assay_allow_not_found(err);
}

/* A record publishes itself, unless it is a draft, and those that it releases.
 */
static enum assay_err guard_row(struct publish_articles *articles,
                                const struct store_row *row)
{
    const struct assay_payload *payload = &row->record.payload;
    struct store_stage stage;
    enum assay_err err = store_stage_of(articles->view, row, &stage);

    if (err != ASSAY_OK || stage.author == NULL ||
        stage.author->role == ASSAY_ROLE_EDITOR ||
        !assay_holding_may_release(stage.author)) {
        return err;
    }
    if (!assay_holding_is_marked(&row->record)) {
        err = guard_record(articles, &stage.author->team, &row->record.id);
    }
    for (size_t i = 0; err == ASSAY_OK && i < payload->about_count; i++) {
        if (payload->about[i].relation == ASSAY_REL_RELEASES) {
            err = guard_record(articles, &stage.author->team,
                               &payload->about[i].id);
        }
    }
    return err;
}

enum assay_err publish_articles_guard(struct store_view *view,
                                      uint64_t after_lsn)
{
    struct publish_articles articles = {.view = view};
    struct store_row row = {.lsn = after_lsn};
    /* Without any takedown, no record is read. */
    enum assay_err err =
        store_takedown_next(view, NULL, &(struct store_takedown){0});

    while (err == ASSAY_OK &&
           (err = store_view_next(view, row.lsn, &row)) == ASSAY_OK) {
        const uint64_t kind = row.record.payload.kind;

        if (kind == ASSAY_KIND_VERDICT || kind == ASSAY_KIND_PUBLISH) {
            err = guard_row(&articles, &row);
        }
    }
    assay_buffer_clear(&articles.keys);
    return assay_allow_not_found(err);
}
