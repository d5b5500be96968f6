/* SPDX-License-Identifier: Apache-2.0 */
#include "fallen.h"

#include "../report.h"
#include "../terminal/lines.h"
#include "formats/text/display.h"
#include "store/acts/successors.h"
#include "store/chain/chain.h"
#include "store/refs.h"
#include "store/view_rules.h"

/* Work that is entered again has new ids, so nothing shows that it is done. */
#define TOLD_FOR_S (UINT64_C(7) * 86400)

/* Records that the note names. */
#define NAMED_MAX 10

/* The change of terms is the grant's first revocation. A later one was meant.
 */
static bool has_just_fallen(const struct cli_inbox *inbox,
                            struct assay_validity *validity,
                            const struct store_row *row)
{
    struct assay_validity_result result;
    struct store_row ending;

    return assay_validity_of(validity, &row->record, &result) == ASSAY_OK &&
           result.state == ASSAY_CUT_BY_REVOKE &&
           store_refs_next(inbox->call.unmasked, assay_record_log(&row->record),
                           ASSAY_KIND_REVOKE, &(uint64_t){0},
                           &ending) == ASSAY_OK &&
           assay_id_equal(&ending.record.id, &result.cut_by) &&
           ending.received_s + TOLD_FOR_S > inbox->request.now_s;
}

static enum assay_err print_command(const struct cli_inbox *inbox,
                                    const char *verb,
                                    const struct assay_record *record,
                                    const char *rest)
{
    struct assay_buffer command = {0};
    char id[ASSAY_ID_TEXT_MAX];

    fmt_id_short(assay_id_type_of_kind(record->payload.kind), record->id.hash,
                 0, id);
    cli_shell_begin(&command, inbox->ledger_option);
    cli_shell_add(&command, verb, assay_bytes_of(id));
    assay_buffer_add(&command, assay_bytes_of(rest));
    return cli_shell_print(&command);
}

/* What a fallen retraction has taken back counts again, which is worse than
 * work that is missing. */
static enum assay_err tell_of_retraction(const struct cli_inbox *inbox,
                                         const struct assay_record *retraction)
{
    struct store_view *view = inbox->call.unmasked;
    const struct assay_id *id = assay_record_about(retraction, ASSAY_REL_ON);
    struct store_item item;
    struct store_row row;

    if (id == NULL || store_view_by_id(view, id, &row) != ASSAY_OK ||
        store_item_fill(view, &row, false, &item) != ASSAY_OK ||
        item.is_retracted || item.validity.state != ASSAY_STANDS) {
        return ASSAY_OK;
    }
    cli_note("A %s that was retracted stands again: the desk changed a "
             "member's terms before it had the retraction. To retract it:",
             assay_kind_name(row.record.payload.kind));
    return print_command(inbox, " retract ", &row.record, " --reason TEXT");
}

static enum assay_err tell_of_work(const struct cli_inbox *inbox,
                                   const struct assay_record *record,
                                   size_t earlier_count)
{
    if (earlier_count == 0) {
        cli_note("Some work is invalid: the desk changed a member's terms "
                 "before it had that work. Enter it again, beginning with the "
                 "claim, unless that is done. To read it:");
    }
    return earlier_count < NAMED_MAX
               ? print_command(inbox, " show ", record, "")
               : ASSAY_OK;
}

/* Tells either of the retractions in a log, or of its other records. */
static enum assay_err tell_of_log(const struct cli_inbox *inbox,
                                  const struct store_log *log,
                                  bool of_retractions)
{
    struct store_view *view = inbox->call.unmasked;
    struct assay_validity *validity = NULL;
    struct store_log_cursor cursor = {0, 0};
    struct store_row row;
    size_t count = 0;
    enum assay_err err = store_view_validity(view, &validity);

    while (err == ASSAY_OK &&
           (err = store_log_next_row(view, log->log_lsn, &cursor, &row)) ==
               ASSAY_OK) {
        if ((row.record.payload.kind == ASSAY_KIND_RETRACT) == of_retractions &&
            has_just_fallen(inbox, validity, &row)) {
            err = of_retractions ? tell_of_retraction(inbox, &row.record)
                                 : tell_of_work(inbox, &row.record, count++);
        }
    }
    if (count > NAMED_MAX) {
        cli_note("For all %zu records, see: assay log KEY", count);
    }
    return assay_allow_not_found(err);
}

static bool has_new_terms(struct store_view *view, const struct store_log *log)
{
    const struct assay_authority *old = NULL;

    return store_view_authority(view, &log->grant, &old) == ASSAY_OK &&
           old != NULL && old->is_ended &&
           store_successor_latest(view, old) != NULL;
}

enum assay_err cli_inbox_tell_fallen(const struct cli_inbox *inbox)
{
    struct store_view *view = inbox->call.unmasked;
    const struct store_log_query query = {&inbox->call.me.team, NULL};
    struct store_log log;
    uint64_t after = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_log_next_of(view, &query, &after, &log)) == ASSAY_OK) {
        if (has_new_terms(view, &log)) {
            err = tell_of_log(inbox, &log, true);
            err = err == ASSAY_OK ? tell_of_log(inbox, &log, false) : err;
        }
    }
    return assay_allow_not_found(err);
}
