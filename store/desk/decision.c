/* SPDX-License-Identifier: Apache-2.0 */
#include "decision.h"

#include "../erased.h"
#include "../local.h"
#include "../order_terms.h"
#include "../refs.h"
#include "../teams/choices.h"
#include "../teams/counted.h"
#include "../teams/trust.h"
#include "gate.h"
#include "imports.h"
#include "protocol/kind_row.h"
#include "reports.h"

#define ITEMS 5

/* A node, a name, a zero and an address. */
#define PARTNER_MAX (ASSAY_KEY_SIZE + ASSAY_NAME_MAX + 1 + ASSAY_NAME_MAX)

/* An answer to an objection to a verdict on a claim is three steps deep. */
#define DEPTH_MAX 16

/* What a decision of each sort may have. */
static const struct {
    size_t id_len;
    size_t value_min;
    size_t value_max;
} forms[STORE_DECISION_END] = {
    [STORE_DECISION_HIDDEN] = {ASSAY_ID_SIZE, 0, ASSAY_TEXT_MAX},
    [STORE_DECISION_RELEASED] = {ASSAY_ID_SIZE, 0, 0},
    [STORE_DECISION_ERASED] = {ASSAY_ID_SIZE, 0, ASSAY_TEXT_MAX},
    [STORE_DECISION_MARK] = {STORE_MARK_KEY_SIZE,
                             sizeof(struct store_mark_value),
                             sizeof(struct store_mark_value)},
    [STORE_DECISION_PARTNER] = {ASSAY_ID_SIZE, ASSAY_KEY_SIZE + 1, PARTNER_MAX},
    [STORE_DECISION_ALLIANCE] = {ASSAY_ID_SIZE, ASSAY_KEY_SIZE + 1,
                                 PARTNER_MAX},
    [STORE_DECISION_REPORT] = {sizeof(uint64_t), 0, STORE_REPORT_SIZE_MAX}};

_Static_assert(STORE_REPORT_SIZE_MAX + STORE_DECISION_HEAD_MAX <=
                   STORE_DECISIONS_PIECE_MAX,
               "any decision must fit into a piece");

static bool is_in_form(const struct store_decision *decision)
{
    static const struct assay_id zeros; /* Walks begin behind it. */
    struct store_partner partner;

    if (assay_id_equal(&decision->id, &zeros) ||
        decision->value.len < forms[decision->sort].value_min) {
        return false;
    }
    if (decision->sort == STORE_DECISION_REPORT) {
        return decision->is_on ||
               (decision->value.len == 0 && decision->at_s > 0);
    }
    return decision->sort < STORE_DECISION_PARTNER ||
           store_decision_partner(decision, &partner);
}

void store_decision_read(struct assay_cbor_reader *reader,
                         struct store_decision *decision_out)
{
    struct store_decision decision = {.sort = STORE_DECISION_HIDDEN};
    const size_t count = assay_cbor_read_array(reader, ITEMS);
    const uint64_t sort = assay_cbor_read_uint(reader);

    if (count != ITEMS || sort == 0 || sort >= STORE_DECISION_END) {
        assay_cbor_fail(reader, ASSAY_E_MALFORMED, "not a decision");
    } else {
        decision.sort = (enum store_decision_sort)sort;
    }
    assay_cbor_read_fixed(reader, decision.id.hash,
                          forms[decision.sort].id_len);
    decision.at_s = assay_cbor_read_uint(reader);
    decision.is_on = assay_cbor_read_bool(reader);
    decision.value =
        assay_cbor_read_bytes(reader, forms[decision.sort].value_max);
    if (!is_in_form(&decision)) {
        assay_cbor_fail(reader, ASSAY_E_MALFORMED, "not a decision");
    }
    *decision_out = decision;
}

void store_decision_add(struct assay_buffer *out,
                        const struct store_decision *decision)
{
    const size_t len = decision->value.len;
    struct assay_cbor_writer writer;
    uint8_t head[STORE_DECISION_HEAD_MAX];

    assay_cbor_writer_init(&writer, head, sizeof(head));
    assay_cbor_write_array(&writer, ITEMS);
    assay_cbor_write_uint(&writer, decision->sort);
    assay_cbor_write_bytes(
        &writer,
        (struct assay_bytes){decision->id.hash, forms[decision->sort].id_len});
    assay_cbor_write_uint(&writer, decision->at_s);
    assay_cbor_write_bool(&writer, decision->is_on);

    /* The head of a byte string is that of its length, of major type 2. */
    const size_t value_at = writer.len;
    assay_cbor_write_uint(&writer, len);
    head[value_at] |= 2U << 5;
    assay_buffer_add(out, (struct assay_bytes){head, writer.len});
    assay_buffer_add(out, decision->value);
}

bool store_decision_partner(const struct store_decision *decision,
                            struct store_partner *partner)
{
    const uint8_t *name = decision->value.data + ASSAY_KEY_SIZE;
    const size_t len = decision->value.len - ASSAY_KEY_SIZE;
    const uint8_t *zero = memchr(name, 0, len);

    if (zero == NULL) {
        return false;
    }
    partner->sort = decision->sort == STORE_DECISION_PARTNER ? STORE_PARTNER
                                                             : STORE_ALLIANCE;
    partner->team = decision->id;
    partner->time_s = decision->at_s;
    partner->is_ended = !decision->is_on;
    memcpy(partner->node.bytes, decision->value.data, ASSAY_KEY_SIZE);
    partner->name = (struct assay_bytes){name, (size_t)(zero - name)};
    partner->address =
        (struct assay_bytes){zero + 1, len - partner->name.len - 1};
    return partner->name.len <= ASSAY_NAME_MAX &&
           partner->address.len <= ASSAY_NAME_MAX &&
           memchr(zero + 1, 0, partner->address.len) == NULL;
}

struct store_decision
store_decision_of_partner(const struct store_partner *partner,
                          struct assay_buffer *memory)
{
    memory->len = 0;
    assay_buffer_add(memory,
                     (struct assay_bytes){partner->node.bytes, ASSAY_KEY_SIZE});
    assay_buffer_add(memory, partner->name);
    assay_buffer_add_byte(memory, 0);
    assay_buffer_add(memory, partner->address);
    return (struct store_decision){.sort = partner->sort == STORE_PARTNER
                                               ? STORE_DECISION_PARTNER
                                               : STORE_DECISION_ALLIANCE,
                                   .id = partner->team,
                                   .at_s = partner->time_s,
                                   .is_on = !partner->is_ended,
                                   .value = assay_buffer_bytes(memory)};
}

struct assay_id store_decision_subject(const struct store_decision *decision)
{
    struct assay_id id = decision->id;

    if (decision->sort == STORE_DECISION_MARK &&
        decision->value.len >= sizeof(id)) {
        memcpy(id.hash, decision->value.data, sizeof(id));
    }
    return id;
}

static enum assay_err team_of(struct store_view *view,
                              const struct store_row *row,
                              struct assay_id *team_out)
{
    struct store_log log;
    const enum assay_err err =
        store_log_find(view, assay_record_log(&row->record), &log);

    if (err == ASSAY_OK) {
        *team_out = log.team;
    }
    return err;
}

static bool is_of(struct store_view *view, const struct store_row *row,
                  const struct assay_id *desk)
{
    struct assay_id team;

    return team_of(view, row, &team) == ASSAY_OK && assay_id_equal(&team, desk);
}

enum assay_err store_decision_find(struct store_view *view,
                                   const struct assay_id *desk,
                                   const struct assay_id *id,
                                   struct store_row *row_out, bool *is_own_out)
{
    const enum assay_err err = store_view_by_id(view, id, row_out);

    if (err == ASSAY_OK) {
        *is_own_out = is_of(view, row_out, desk);
    }
    return err;
}

/* Whether the desk's room shows what a record's team says. */
static bool is_counted(struct store_view *view,
                       const struct store_teams *counted,
                       const struct store_row *row)
{
    struct store_choice shown;
    struct assay_id team;

    return team_of(view, row, &team) == ASSAY_OK &&
           (store_teams_have(counted, &team) || store_trust_has(view, &team) ||
            store_choice_get(view, STORE_CHOICE_TEAM, &team, &shown) ==
                ASSAY_OK);
}

static bool is_named_by_counted(struct store_view *view,
                                const struct store_teams *counted,
                                const struct assay_id *id)
{
    struct store_row row;

    for (uint64_t kind = assay_kind_next(0); kind != 0;
         kind = assay_kind_next(kind)) {
        const bool may_show =
            kind == ASSAY_KIND_CLAIM ||
            (assay_kind_is_check_reply(kind) && kind != ASSAY_KIND_ENDORSE);
        uint64_t lsn = 0;

        while (may_show &&
               store_refs_next(view, id, kind, &lsn, &row) == ASSAY_OK) {
            if (is_counted(view, counted, &row)) {
                return true;
            }
        }
    }
    return false;
}

/* Whether the desk's room may show a record of another team, which the desk may
 * know of. In doubt it may: hiding too much does no harm. */
static bool concerns(struct store_view *view, const struct assay_id *desk,
                     struct store_row *row)
{
    struct store_teams counted = {NULL, 0};
    bool goes_on = false;
    bool is_shown = false;

    if (store_gate_shows(view, STORE_AT_HOME, &row->record, &goes_on) !=
            ASSAY_OK ||
        store_counted_by_desk(view, desk, &counted) != ASSAY_OK) {
        return false;
    }
    for (int depth = 0; goes_on && depth < DEPTH_MAX; depth++) {
        const struct assay_id *on =
            assay_record_about(&row->record, ASSAY_REL_ON);
        const struct assay_id subject = on != NULL ? *on : row->record.id;

        is_shown = is_counted(view, &counted, row) ||
                   is_named_by_counted(view, &counted, &row->record.id);
        goes_on = !is_shown && on != NULL &&
                  store_view_by_id(view, &subject, row) == ASSAY_OK;
    }
    store_teams_clear(&counted);
    return is_shown;
}

static enum assay_err get_erased(struct store_view *view,
                                 struct store_decision *decision)
{
    struct store_erased entry;
    const enum assay_err err = store_erased_get(view, &decision->id, &entry);

    /* A retraction travels as a record. */
    if (err != ASSAY_OK || entry.order == STORE_ORDER_NONE) {
        return err != ASSAY_OK ? err : ASSAY_E_NOT_FOUND;
    }
    decision->at_s = entry.at_s;
    decision->is_on = entry.order == STORE_ORDER_ERASE;
    decision->value = entry.reason;
    return ASSAY_OK;
}

/* Another team's record is hidden while it is hidden or erased here. The
 * reasons are the operator's; only the order's terms travel. */
static enum assay_err get_foreign(struct store_view *view,
                                  struct store_decision *decision)
{
    struct store_decision both[] = {{.id = decision->id}, {.id = decision->id}};
    const enum assay_err errs[] = {
        store_choice_last(view, STORE_CHOICE_HIDDEN, &both[0]),
        get_erased(view, &both[1])};

    for (size_t i = 0; i < 2; i++) {
        if (errs[i] != ASSAY_OK && errs[i] != ASSAY_E_NOT_FOUND) {
            return errs[i];
        }
    }
    decision->at_s = both[both[1].at_s > both[0].at_s].at_s;
    decision->is_on = both[0].is_on || both[1].is_on;
    decision->value =
        store_order_terms_read(both[both[1].is_on && !both[0].is_on].value)
            .line;
    return errs[0] == ASSAY_OK ? ASSAY_OK : errs[1];
}

static enum assay_err get_mark(struct store_view *view,
                               const struct assay_id *desk,
                               struct store_decision *decision)
{
    struct store_erased entry;
    struct store_row row;
    bool is_own = false;
    enum assay_err err = store_local_get(
        view, STORE_LOCAL_IMPORTED,
        (struct assay_bytes){decision->id.hash, STORE_MARK_KEY_SIZE},
        &decision->value);

    if (err != ASSAY_OK ||
        decision->value.len != sizeof(struct store_mark_value)) {
        return err != ASSAY_OK ? err : ASSAY_E_CORRUPT;
    }
    const struct assay_id id = store_decision_subject(decision);

    err = store_erased_get(view, &id, &entry);
    if (err == ASSAY_OK && (entry.order == STORE_ORDER_ERASE || entry.has_by)) {
        err = store_decision_find(view, desk, &id, &row, &is_own);
    }
    if (err != ASSAY_OK || !is_own) {
        return err != ASSAY_OK ? err : ASSAY_E_NOT_FOUND;
    }
    decision->at_s = row.record.payload.time_s;
    decision->is_on = true;
    return ASSAY_OK;
}

/* What was decided in this ledger. Hiding the whole desk is its host's
 * decision, not the desk's. */
static enum assay_err get_ours(struct store_view *view,
                               const struct assay_id *desk,
                               struct store_decision *decision)
{
    struct store_row row;
    bool is_own = false;
    enum assay_err err;

    if (decision->sort == STORE_DECISION_MARK) {
        return get_mark(view, desk, decision);
    }
    /* Most ids that are asked for have no decision, which is quick to see. */
    err = decision->sort == STORE_DECISION_RELEASED
              ? store_choice_last(view, STORE_CHOICE_RELEASED, decision)
          : decision->sort == STORE_DECISION_ERASED
              ? get_erased(view, decision)
              : get_foreign(view, decision);
    if (err == ASSAY_OK) {
        err = store_decision_find(view, desk, &decision->id, &row, &is_own);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (decision->sort != STORE_DECISION_HIDDEN) {
        return is_own ? ASSAY_OK : ASSAY_E_NOT_FOUND;
    }
    if (!is_own) {
        return concerns(view, desk, &row) ? ASSAY_OK : ASSAY_E_NOT_FOUND;
    }
    return assay_id_equal(&decision->id, desk)
               ? ASSAY_E_NOT_FOUND
               : store_choice_last(view, STORE_CHOICE_HIDDEN, decision);
}

enum assay_err store_decision_get(struct store_view *view,
                                  const struct assay_id *desk,
                                  struct store_decision *decision)
{
    struct store_decision heard = *decision;
    struct store_decision ours = *decision;
    const enum assay_err heard_err = store_heard_get(view, desk, &heard);
    const enum assay_err err = get_ours(view, desk, &ours);

    if (heard_err != ASSAY_OK && heard_err != ASSAY_E_NOT_FOUND) {
        return heard_err;
    }
    if (err == ASSAY_OK &&
        (heard_err != ASSAY_OK || store_decision_is_later(&ours, &heard))) {
        *decision = ours;
        return ASSAY_OK;
    }
    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    *decision = heard;
    return heard_err;
}
