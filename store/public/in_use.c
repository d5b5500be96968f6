/* SPDX-License-Identifier: Apache-2.0 */
#include "in_use.h"

#include "../chain/withheld.h"
#include "../handle.h"
#include "../log.h"
#include "../refs.h"
#include "../teams/awaited.h"
#include "protocol/record/envelope.h"
#include "system/array.h"
#include "visibility.h"

#define UNPUBLISHED (STORE_IS_DRAFT | STORE_IS_UNAPPROVED)

struct search {
    struct store_view *view;
    const struct assay_id *team;
    bool has_counted;
    struct assay_buffer names;
    struct store_use *use;
};

/* Zeros after a failure, which the view keeps. */
static struct assay_id team_of(const struct search *search,
                               const struct assay_record *record)
{
    struct store_log log;

    return store_log_find(search->view, assay_record_log(record), &log) ==
                   ASSAY_OK
               ? log.team
               : (struct assay_id){{0}};
}

static bool is_of_team(const struct search *search,
                       const struct assay_record *record)
{
    const struct assay_id team = team_of(search, record);

    return assay_id_equal(&team, search->team);
}

static bool is_used_by_others(const struct search *search,
                              const struct assay_id *id)
{
    static const enum assay_kind kinds[] = {
        ASSAY_KIND_VERDICT, ASSAY_KIND_SOURCE, ASSAY_KIND_LINK,
        ASSAY_KIND_CLAIM,   ASSAY_KIND_CARRY,  ASSAY_KIND_CHALLENGE};
    struct store_row row;
    bool is_named = false;

    for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
        for (uint64_t lsn = 0; store_refs_next(search->view, id, kinds[i], &lsn,
                                               &row) == ASSAY_OK;) {
            const struct assay_id team = team_of(search, &row.record);

            if (!assay_id_equal(&team, search->team) &&
                store_why_withheld(search->view, &row.record, UNPUBLISHED) ==
                    0) {
                is_named = true;
                SYSTEM_ARRAY_ADD(&search->use->users, team);
            }
        }
    }
    return is_named;
}

static void add_files(const struct search *search,
                      const struct assay_record *record)
{
    struct store_row row;

    for (size_t i = 0; i < record->payload.about_count; i++) {
        const struct store_in_use file = {.id = record->payload.about[i].id};

        if (store_view_by_id(search->view, &file.id, &row) == ASSAY_OK &&
            row.record.payload.kind == ASSAY_KIND_CAPTURE &&
            is_of_team(search, &row.record)) {
            SYSTEM_ARRAY_ADD(&search->use->records, file);
        }
    }
}

/* Zeros for a record that belongs to no claim. */
static struct assay_id claim_of(const struct search *search,
                                const struct assay_record *record)
{
    struct store_row row;

    for (int depth = 0; depth < STORE_REPLY_DEPTH_MAX; depth++) {
        const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);

        if (record->payload.kind == ASSAY_KIND_CLAIM) {
            return record->id;
        }
        if (on == NULL) {
            break;
        }
        const struct assay_id subject = *on;

        if (store_view_by_id(search->view, &subject, &row) != ASSAY_OK) {
            return subject;
        }
        record = &row.record;
    }
    return (struct assay_id){{0}};
}

static bool is_used(const struct search *search,
                    const struct assay_record *record)
{
    if (search->has_counted) {
        /* A file comes with the claim or source that names it. */
        return record->payload.kind != ASSAY_KIND_CAPTURE;
    }
    return is_used_by_others(search, &record->id);
}

static void add_if_used(struct search *search,
                        const struct assay_record *record)
{
    const uint64_t kind = record->payload.kind;
    struct store_in_use used = {.id = record->id};

    if (kind == ASSAY_KIND_MEMBER || kind == ASSAY_KIND_BYLINE) {
        if (record->body.data != NULL) {
            SYSTEM_ARRAY_ADD(&search->names, used);
        }
    } else if (store_awaited_fits(kind) && is_used(search, record) &&
               store_why_withheld(search->view, record, UNPUBLISHED) == 0) {
        used.claim = claim_of(search, record);
        SYSTEM_ARRAY_ADD(&search->use->records, used);
        add_files(search, record);
    }
}

/* Any member may have signed, approved or published what is in use. */
static void add_names(struct search *search)
{
    if (search->use->records.len > 0) {
        assay_buffer_add(&search->use->records,
                         assay_buffer_bytes(&search->names));
    }
    assay_buffer_clear_for(&search->names, &search->use->records);
}

static int compare_records(const void *left, const void *right)
{
    return memcmp(left, right, sizeof(struct store_in_use));
}

enum assay_err store_use_find(struct store_view *view,
                              const struct assay_id *team, bool has_counted,
                              struct store_use *use)
{
    struct search search = {
        .view = view, .team = team, .has_counted = has_counted, .use = use};
    const struct store_log_query query = {.team = team};
    struct store_log log;
    struct store_row row;
    uint64_t after = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_log_next_of(view, &query, &after, &log)) == ASSAY_OK) {
        struct store_log_cursor at = {0, 0};

        while ((err = store_log_next_row(view, log.log_lsn, &at, &row)) ==
               ASSAY_OK) {
            use->last_s =
                row.received_s > use->last_s ? row.received_s : use->last_s;
            add_if_used(&search, &row.record);
        }
        err = assay_allow_not_found(err);
    }
    add_names(&search);
    (void)system_array_unique(&use->records, sizeof(struct store_in_use),
                              compare_records);
    (void)system_array_unique(&use->users, ASSAY_ID_SIZE,
                              assay_envelope_compare_ids);
    if (err == ASSAY_E_NOT_FOUND) {
        err = store_view_err(view);
    }
    return err == ASSAY_OK && (use->records.has_failed || use->users.has_failed)
               ? ASSAY_E_NOMEM
               : err;
}

void store_use_clear(struct store_use *use)
{
    assay_buffer_clear(&use->records);
    assay_buffer_clear(&use->users);
}
