/* SPDX-License-Identifier: Apache-2.0 */
#include "witness.h"

#include "../kinds/capture.h"
#include "../rules/holding.h"
#include "../rules/team_name.h"

/* Clocks that differ by more are wrong. */
#define CLOCK_SLACK_S 3600

struct hearing {
    const struct assay_log_view *view;
    struct assay_validity *validity;
    const struct assay_testimony *testimony;
};

/* The team that has named the node in a desk record that stands. */
static enum assay_err find_team(const struct hearing *hearing,
                                struct assay_witness *witness)
{
    struct assay_validity_result by;
    struct assay_record desk;
    enum assay_err err = hearing->view->load(hearing->view->context,
                                             &hearing->testimony->desk, &desk);

    if (err == ASSAY_OK) {
        err = assay_validity_of(hearing->validity, &desk, &by);
    }
    if (err != ASSAY_OK || by.state != ASSAY_STANDS ||
        !assay_record_is_on(&desk, &by.authority->team) ||
        !assay_desk_names(&desk, &witness->node)) {
        return assay_allow_not_found(err);
    }
    witness->has_team = true;
    witness->team = by.authority->team;
    return assay_allow_not_found(
        assay_team_name(hearing->view, hearing->validity, &witness->team,
                        &witness->name, NULL));
}

static bool has_wrong_clock(const struct assay_testimony *testimony,
                            const struct assay_record *record)
{
    const uint64_t time_s = testimony->receipt.time_s;

    return time_s + CLOCK_SLACK_S < record->payload.time_s ||
           time_s > testimony->received_s + CLOCK_SLACK_S;
}

/* RECORDS 14.2: "A node that the record's team had named as its desk node by
 * the time of a receipt MUST NOT count as a witness of the record."
 * ASSAY_E_NOT_FOUND if the team had not. */
static enum assay_err find_own_desk(const struct hearing *hearing,
                                    const struct assay_id *team,
                                    struct assay_witness *witness)
{
    struct assay_validity_result by;
    struct assay_record desk;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = hearing->view->next_naming(hearing->view->context, team,
                                         ASSAY_KIND_DESK, &cursor, &desk);
        if (err != ASSAY_OK || desk.payload.time_s > witness->time_s ||
            !assay_desk_names(&desk, &witness->node)) {
            continue;
        }
        err = assay_validity_of(hearing->validity, &desk, &by);
        if (err == ASSAY_OK && by.state == ASSAY_STANDS &&
            assay_id_equal(&by.authority->team, team)) {
            witness->own_desk = desk.id;
            break;
        }
    }
    return err;
}

static enum assay_err find_state(const struct hearing *hearing,
                                 const struct assay_record *record,
                                 struct assay_witness *witness)
{
    struct assay_validity_result author;
    bool is_own = false;
    bool is_current = false;
    enum assay_err err = assay_validity_of(hearing->validity, record, &author);

    if (err == ASSAY_OK && author.authority != NULL) {
        err = find_own_desk(hearing, &author.authority->team, witness);
        is_own = err == ASSAY_OK;
        err = assay_allow_not_found(err);
    }
    if (err == ASSAY_OK && witness->has_team) {
        err = assay_desk_has_node(hearing->view, hearing->validity,
                                  &witness->team, &witness->node, &is_current);
    }
    if (is_own || !witness->has_team) {
        witness->state = is_own ? ASSAY_WITNESS_OWN : ASSAY_WITNESS_UNKNOWN;
    } else if (has_wrong_clock(hearing->testimony, record)) {
        witness->state = ASSAY_WITNESS_CLOCK;
    } else if (!is_current) {
        witness->state = ASSAY_WITNESS_FORMER;
    }
    return err;
}

enum assay_err assay_witness_judge(const struct assay_log_view *view,
                                   struct assay_validity *validity,
                                   const struct assay_testimony *testimony,
                                   const struct assay_record *record,
                                   struct assay_witness *witness_out)
{
    const struct hearing hearing = {view, validity, testimony};
    const struct assay_receipt *receipt = &testimony->receipt;
    struct assay_witness witness = {.sort = receipt->sort,
                                    .node = testimony->node,
                                    .time_s = receipt->time_s};
    enum assay_err err = ASSAY_OK;

    if (receipt->is_stamped) {
        witness.state = ASSAY_WITNESS_STAMP;
        witness.name = receipt->stamp.authority;
        witness.time_s = receipt->stamp.time_s;
    } else if ((err = find_team(&hearing, &witness)) == ASSAY_OK) {
        err = find_state(&hearing, record, &witness);
    }
    if (err == ASSAY_OK) {
        *witness_out = witness;
    }
    return err;
}

static bool was_captured_far_before(const struct assay_record *record,
                                    uint64_t time_s)
{
    struct assay_capture capture;

    return record->payload.kind == ASSAY_KIND_CAPTURE &&
           record->body.data != NULL &&
           assay_capture_read(record->body, &capture, NULL) == ASSAY_OK &&
           capture.has_captured_at &&
           assay_time_is_far_before(capture.captured_at_s, time_s);
}

/* The author's own node signs the sort of a stamp, so a partner's word counts
 * for more. */
static bool excuses(const struct assay_witness *witness,
                    const struct assay_record *record, bool was_watched)
{
    return witness->sort == ASSAY_RECEIPT_RELEASED &&
           record->payload.kind == ASSAY_KIND_VERDICT &&
           assay_holding_is_marked(record) &&
           !(was_watched && witness->state == ASSAY_WITNESS_STAMP);
}

/* An author can name any node as its own, and must not silence it so. */
static bool warns(const struct assay_witness *witness,
                  const struct assay_record *record)
{
    return (assay_witness_vouches(witness) ||
            witness->state == ASSAY_WITNESS_OWN) &&
           witness->sort == ASSAY_RECEIPT_NEW &&
           assay_time_is_far_before(record->payload.time_s, witness->time_s);
}

enum assay_dating assay_dating_of(const struct assay_record *record,
                                  const struct assay_witness *witnesses,
                                  size_t count)
{
    uint64_t first_s = UINT64_MAX;
    bool is_warned = false;

    for (size_t i = 0; i < count; i++) {
        is_warned |= warns(&witnesses[i], record);
    }
    for (size_t i = 0; i < count; i++) {
        const struct assay_witness *witness = &witnesses[i];

        if (assay_witness_vouches(witness) &&
            excuses(witness, record, is_warned)) {
            return ASSAY_DATING_PLAIN;
        }
        if (assay_witness_vouches(witness) && witness->time_s < first_s) {
            first_s = witness->time_s;
        }
    }
    const bool is_far =
        assay_time_is_far_before(record->payload.time_s, first_s);

    if (is_far && is_warned) {
        return ASSAY_DATING_LATE;
    }
    return first_s != UINT64_MAX &&
                   (is_far || was_captured_far_before(record, first_s))
               ? ASSAY_DATING_OLDER
               : ASSAY_DATING_PLAIN;
}

const char *assay_witness_state_name(enum assay_witness_state state)
{
    static const char *const names[] = {
        [ASSAY_WITNESS_SOUND] = "sound", [ASSAY_WITNESS_FORMER] = "former",
        [ASSAY_WITNESS_STAMP] = "stamp", [ASSAY_WITNESS_CLOCK] = "clock",
        [ASSAY_WITNESS_OWN] = "own",     [ASSAY_WITNESS_UNKNOWN] = "unknown"};

    return names[state];
}

const char *assay_dating_name(enum assay_dating dating)
{
    static const char *const names[] = {[ASSAY_DATING_OLDER] = "older",
                                        [ASSAY_DATING_LATE] = "late"};

    return names[dating];
}
