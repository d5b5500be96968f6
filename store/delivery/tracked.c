/* SPDX-License-Identifier: Apache-2.0 */
/* Minor edits are not tracked. */
#include "tracked.h"

#include "../chain/wordings.h"
#include "../desk/gate.h"
#include "../desk/stage.h"
#include "../log.h"
#include "../public/removal.h"
#include "../refs.h"
#include "protocol/kinds/verdict.h"
#include "system/array.h"

/* A record that took longer to get here is history to a new or restored node,
 * and no news from a laptop that was offline. */
#define LATE_MAX_S (4 * STORE_TRACKED_S)

/* A look at one team's new records. It keeps its first error. */
struct look {
    struct store_view *view;
    struct store_tracked_search *search;
    struct assay_buffer lsns;
    enum assay_err err;
};

static bool is_ok(struct look *look, enum assay_err err)
{
    if (look->err == ASSAY_OK) {
        look->err = assay_allow_not_found(err);
    }
    return err == ASSAY_OK && look->err == ASSAY_OK;
}

static bool is_public(struct look *look, const struct assay_record *record)
{
    bool is_shown = false;

    return is_ok(look, store_gate_shows(look->view, STORE_AT_HOME, record,
                                        &is_shown)) &&
           is_shown;
}

/* --- What is tracked */

/* Whether a record names a public one with a relation. */
static bool find_public(struct look *look, const struct assay_record *record,
                        uint64_t relation, struct store_row *row_out)
{
    for (size_t i = 0; i < record->payload.about_count; i++) {
        const struct assay_about *about = &record->payload.about[i];

        if (about->relation == relation &&
            is_ok(look, store_view_by_id(look->view, &about->id, row_out)) &&
            is_public(look, &row_out->record)) {
            return true;
        }
    }
    return false;
}

/* Whether it stands for the team, is public, and has its sign-offs. */
static bool counts(struct look *look, const struct assay_record *record)
{
    struct assay_validity *validity = NULL;
    struct assay_validity_result result;
    struct store_approvals approvals;

    if (!is_ok(look, store_view_validity(look->view, &validity)) ||
        !is_ok(look, assay_validity_of(validity, record, &result)) ||
        result.state != ASSAY_STANDS ||
        !assay_id_equal(&result.authority->team, look->search->team) ||
        !is_public(look, record)) {
        return false;
    }
    return record->payload.kind != ASSAY_KIND_VERDICT ||
           (is_ok(look, store_stage_approvals(look->view, &record->id,
                                              result.authority, &approvals)) &&
            approvals.lacking == 0);
}

static bool is_minor(const struct assay_record *record)
{
    return assay_record_about(record, ASSAY_REL_MINOR_EDIT_OF) != NULL;
}

static bool has_earlier_on(struct look *look, const struct assay_id *claim,
                           const struct assay_record *verdict)
{
    struct store_row row;
    uint64_t cursor = 0;

    while (is_ok(look, store_refs_next(look->view, claim, ASSAY_KIND_VERDICT,
                                       &cursor, &row)) &&
           !assay_id_equal(&row.record.id, &verdict->id)) {
        if (counts(look, &row.record)) {
            return true;
        }
    }
    return false;
}

/* A verdict that follows a retracted one needn't name it. */
static bool follows_another(struct look *look,
                            const struct assay_record *verdict)
{
    const struct assay_id *claim = assay_record_about(verdict, ASSAY_REL_ON);
    struct store_lineage wordings = {NULL, 0};
    bool follows = false;

    if (claim != NULL &&
        is_ok(look, store_wordings_list(look->view, claim, STORE_EVER_EARLIER,
                                        &wordings))) {
        for (size_t i = 0; !follows && i < wordings.count; i++) {
            follows = has_earlier_on(look, &wordings.entries[i].id, verdict);
        }
    }
    store_lineage_clear(&wordings);
    return follows;
}

static bool is_new_verdict(struct look *look, const struct assay_record *record)
{
    struct store_row earlier;

    return !is_minor(record) &&
           (find_public(look, record, ASSAY_REL_SUPERSEDES, &earlier) ||
            follows_another(look, record));
}

static bool is_new_wording(struct look *look, const struct assay_record *link)
{
    struct store_row row;

    return find_public(look, link, ASSAY_REL_REPLACES, &row) &&
           find_public(look, link, ASSAY_REL_ON, &row) &&
           !is_minor(&row.record);
}

/* Every edit of a source retracts the version before, without erasing it. */
static bool is_removal(struct look *look, const struct assay_record *record)
{
    struct store_row row;

    if (!find_public(look, record, ASSAY_REL_ON, &row)) {
        return false;
    }
    switch (row.record.payload.kind) {
    case ASSAY_KIND_CLAIM:
    case ASSAY_KIND_VERDICT:
        return true;
    case ASSAY_KIND_SOURCE:
    case ASSAY_KIND_CAPTURE:
        return record->payload.kind == ASSAY_KIND_TAKEDOWN ||
               assay_record_about(record, ASSAY_REL_ERASES) != NULL;
    default:
        return false;
    }
}

static bool puts_back(struct look *look, const struct assay_record *record)
{
    struct store_row row;

    return record->payload.kind == ASSAY_KIND_RETRACT &&
           find_public(look, record, ASSAY_REL_ON, &row) &&
           row.record.payload.kind == ASSAY_KIND_TAKEDOWN;
}

static bool is_correction(const struct assay_record *record)
{
    struct assay_verdict verdict;

    return record->body.data != NULL &&
           assay_verdict_read(record->body, &verdict, NULL) == ASSAY_OK &&
           verdict.change.cause == ASSAY_CAUSE_ERROR;
}

static bool find_sort(struct look *look, const struct assay_record *record,
                      enum store_tracked_sort *sort_out)
{
    switch (record->payload.kind) {
    case ASSAY_KIND_VERDICT:
        if (!is_new_verdict(look, record)) {
            return false;
        }
        *sort_out = is_correction(record) ? STORE_TRACKED_CORRECTION
                                          : STORE_TRACKED_VERSION;
        return true;
    case ASSAY_KIND_LINK:
        *sort_out = STORE_TRACKED_VERSION;
        return is_new_wording(look, record);
    case ASSAY_KIND_RETRACT:
    case ASSAY_KIND_TAKEDOWN:
        if (puts_back(look, record)) {
            *sort_out = STORE_TRACKED_VERSION;
            return true;
        }
        *sort_out = STORE_TRACKED_REMOVAL;
        return is_removal(look, record);
    default:
        return false;
    }
}

static void add_if_tracked(struct look *look, const struct assay_record *record,
                           uint64_t since_s)
{
    struct store_tracked tracked = {.id = record->id, .since_s = since_s};

    if (find_sort(look, record, &tracked.sort) && counts(look, record)) {
        is_ok(look,
              store_removal_claim_of(look->view, &record->id, &tracked.claim));
        SYSTEM_ARRAY_ADD(&look->search->found, tracked);
    }
}

/* A record becomes public by itself, by a publish record or by a sign-off. */
static void look_at(struct look *look, const struct store_row *row)
{
    const struct assay_payload *payload = &row->record.payload;
    struct store_row named;

    add_if_tracked(look, &row->record, row->received_s);
    for (size_t i = 0; i < payload->about_count; i++) {
        const struct assay_about *about = &payload->about[i];
        const bool is_signoff = payload->kind == ASSAY_KIND_ENDORSE &&
                                about->relation == ASSAY_REL_ON;

        if ((is_signoff || about->relation == ASSAY_REL_RELEASES) &&
            is_ok(look, store_view_by_id(look->view, &about->id, &named))) {
            add_if_tracked(look, &named.record, row->received_s);
        }
    }
}

/* --- Which records are new */

/* Notes the new records at one place of a log; a fork has several. */
static bool note_new_at(struct look *look, const struct store_log *log,
                        uint64_t seq)
{
    struct store_log_cursor at = {seq, 0};
    bool has_new = false;

    while (is_ok(look, store_log_step(look->view, log->log_lsn, &at)) &&
           at.seq == seq) {
        if (at.lsn > look->search->after_lsn) {
            SYSTEM_ARRAY_ADD(&look->lsns, at.lsn);
            has_new = true;
        }
    }
    return has_new;
}

/* A record is stored after the one before it, so the new ones are at the end of
 * each branch. */
static void note_new(struct look *look, const struct store_log *log)
{
    for (size_t i = 0; i < log->head_count; i++) {
        uint64_t seq = log->heads[i].seq;

        while (log->heads[i].lsn > look->search->after_lsn && seq > 0 &&
               note_new_at(look, log, seq)) {
            seq--;
        }
    }
}

static void look_at_new(struct look *look)
{
    struct store_tracked_search *search = look->search;
    const size_t end = system_array_unique(&look->lsns, sizeof(uint64_t),
                                           system_array_compare_u64);
    size_t first = 0;
    const uint64_t *lsns = system_array_items(&look->lsns);
    struct store_row row;

    /* The times of arrival never decrease. */
    for (size_t recent = end; first < recent;) {
        const size_t middle = first + (recent - first) / 2;

        if (is_ok(look, store_view_by_lsn(look->view, lsns[middle], &row)) &&
            search->now_s < row.received_s + STORE_TRACKED_S) {
            recent = middle;
        } else {
            first = middle + 1;
        }
    }
    for (size_t i = first; i < end; i++) {
        if (is_ok(look, store_view_by_lsn(look->view, lsns[i], &row)) &&
            row.received_s < row.record.payload.time_s + LATE_MAX_S) {
            look_at(look, &row);
        }
    }
    search->read_count = end;
}

const char *store_tracked_word(enum store_tracked_sort sort)
{
    static const char *const words[] = {[STORE_TRACKED_VERSION] = "version",
                                        [STORE_TRACKED_CORRECTION] =
                                            "correction",
                                        [STORE_TRACKED_REMOVAL] = "removal"};

    return words[sort];
}

enum assay_err store_tracked_find(struct store_view *view,
                                  struct store_tracked_search *search)
{
    const struct store_log_query query = {.team = search->team};
    struct look look = {.view = view, .search = search};
    struct store_log log;
    uint64_t after = 0;

    while (is_ok(&look, store_log_next_of(view, &query, &after, &log))) {
        note_new(&look, &log);
    }
    if (is_ok(&look, assay_buffer_err(&look.lsns))) {
        look_at_new(&look);
    }
    is_ok(&look, assay_buffer_err(&search->found));
    is_ok(&look, store_view_err(view));
    assay_buffer_clear(&look.lsns);
    return look.err;
}
