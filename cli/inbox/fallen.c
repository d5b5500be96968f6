/* SPDX-License-Identifier: Apache-2.0 */
#include "fallen.h"

#include "../report.h"
#include "../terminal/lines.h"
#include "formats/text/display.h"
#include "store/acts/successors.h"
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
                                    const struct assay_record *record)
{
    struct assay_buffer command = {0};
    char id[ASSAY_ID_TEXT_MAX];

    fmt_id_short(assay_id_type_of_kind(record->payload.kind), record->id.hash,
                 0, id);
    cli_shell_begin(&command, inbox->ledger_option);
    cli_shell_add(&command, " show ", assay_bytes_of(id));
    return cli_shell_print(&command);
}

static enum assay_err tell_of_log(const struct cli_inbox *inbox,
                                  const struct cli_inbox_member *member,
                                  const struct store_log *log)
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
        if (!has_just_fallen(inbox, validity, &row)) {
            continue;
        }
        if (count++ == 0) {
            cli_note("Some work that you signed as %s is invalid: the desk "
                     "changed your terms before it had that work. Enter it "
                     "again, unless you have. To read it:",
                     member->key.name);
        }
        if (count <= NAMED_MAX) {
            err = print_command(inbox, &row.record);
        }
    }
    if (count > NAMED_MAX) {
        cli_note("For all %zu records, see: assay log KEY", count);
    }
    return assay_allow_not_found(err);
}

static enum assay_err tell_member(const struct cli_inbox *inbox,
                                  const struct cli_inbox_member *member)
{
    struct store_view *view = inbox->call.unmasked;
    const struct assay_authority *now = &member->authority;
    const struct store_log_query query = {&now->team, &now->key};
    struct store_log log;
    uint64_t after = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_log_next_of(view, &query, &after, &log)) == ASSAY_OK) {
        const struct assay_authority *old = NULL;

        err = store_view_authority(view, &log.grant, &old);
        const struct assay_authority *latest =
            store_successor_latest(view, old);

        if (latest != NULL && old->is_ended &&
            assay_id_equal(&latest->grant, &now->grant)) {
            err = tell_of_log(inbox, member, &log);
        }
    }
    return assay_allow_not_found(err);
}

enum assay_err cli_inbox_tell_fallen(const struct cli_inbox *inbox)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < inbox->member_count; i++) {
        err = tell_member(inbox, &inbox->members[i]);
    }
    return err;
}
