/* SPDX-License-Identifier: Apache-2.0 */
#include "history.h"

#include "wordings.h"

struct noticing {
    const struct assay_id *team;
    struct store_event last;
};

static bool is_public(const struct store_chain_verdict *verdict)
{
    return verdict->is_published &&
           verdict->item.validity.state == ASSAY_STANDS;
}

static struct store_event signing(enum store_event_kind kind,
                                  const struct store_item *item)
{
    return (struct store_event){.kind = kind,
                                .of = item,
                                .record = item->id,
                                .time_s = item->row->record.payload.time_s};
}

static struct store_event retraction(enum store_event_kind kind,
                                     const struct store_item *item)
{
    return (struct store_event){.kind = kind,
                                .of = item,
                                .record = item->retracted_by,
                                .time_s = item->retracted_s,
                                .text = item->retract_reason};
}

/* A replaced draft is no change to readers. */
static bool replaces_public(const struct store_chain *whole,
                            const struct assay_record *verdict)
{
    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(whole, at);

        for (size_t i = 0; i < chain->verdict_count; i++) {
            if (chain->verdicts[i].is_published &&
                assay_record_names(verdict, ASSAY_REL_SUPERSEDES,
                                   &chain->verdicts[i].item.id)) {
                return true;
            }
        }
    }
    return false;
}

static void visit_wording(const struct store_chain *whole,
                          const struct store_chain *claim, store_event_fn visit,
                          void *context)
{
    const bool is_first = store_wordings_first(whole, claim) == claim;
    struct store_event event = signing(
        is_first ? STORE_EVENT_ENTERED : STORE_EVENT_REWORDED, &claim->item);

    visit(context, &event);
    if (claim->item.is_retracted && !claim->is_replaced) {
        event = retraction(STORE_EVENT_WITHDRAWN, &claim->item);
        visit(context, &event);
    }
}

static void visit_verdict(const struct store_chain *whole,
                          const struct store_chain_verdict *verdict,
                          store_event_fn visit, void *context)
{
    const struct store_item *item = &verdict->item;
    struct store_event event = store_history_of(whole, verdict);

    visit(context, &event);
    if (item->is_retracted) {
        event = retraction(STORE_EVENT_RETRACTED, item);
        visit(context, &event);
    }
    if (item->review.is_open &&
        (!verdict->is_current || verdict->part != ASSAY_PART_NONE)) {
        event = (struct store_event){.kind = STORE_EVENT_REVIEW,
                                     .of = item,
                                     .record = item->review.mark,
                                     .time_s = item->review.time_s,
                                     .text = item->review.reason};
        visit(context, &event);
    }
}

/* Within a second, what concerns a later record is later. */
static bool comes_before(const struct store_event *a,
                         const struct store_event *b)
{
    if ((a->kind == STORE_EVENT_REVIEW) != (b->kind == STORE_EVENT_REVIEW)) {
        return b->kind == STORE_EVENT_REVIEW;
    }
    return a->time_s != b->time_s ? a->time_s < b->time_s
                                  : a->of->row->lsn <= b->of->row->lsn;
}

static void notice(void *context, const struct store_event *event)
{
    struct noticing *noticing = context;
    const struct assay_authority *by = event->of->validity.authority;

    if (event->kind >= STORE_EVENT_REWORDED &&
        (noticing->team == NULL || event->kind <= STORE_EVENT_WITHDRAWN ||
         assay_id_equal(&by->team, noticing->team)) &&
        (noticing->last.of == NULL || comes_before(&noticing->last, event))) {
        noticing->last = *event;
    }
}

const char *store_event_name(enum store_event_kind kind)
{
    static const char *const names[] = {
        NULL,      "entered", "published", "reworded",  "withdrawn",
        "changed", "error",   "new-facts", "retracted", "review"};

    return names[kind];
}

struct store_event store_history_of(const struct store_chain *whole,
                                    const struct store_chain_verdict *verdict)
{
    const struct assay_record *record = &verdict->item.row->record;
    const struct assay_change *change = &verdict->verdict.change;
    const bool replaces =
        assay_record_about(record, ASSAY_REL_SUPERSEDES) != NULL;
    struct store_event event = signing(STORE_EVENT_PUBLISHED, &verdict->item);

    if (replaces && change->cause != ASSAY_CAUSE_NONE) {
        event.kind = change->cause == ASSAY_CAUSE_ERROR ? STORE_EVENT_ERROR
                                                        : STORE_EVENT_NEW_FACTS;
        event.text = change->what;
    } else if (replaces && replaces_public(whole, record)) {
        event.kind = STORE_EVENT_CHANGED;
    } else {
        event.time_s = assay_verdict_dated_s(record);
        event.date = verdict->verdict.published;
    }
    return event;
}

void store_history_each(const struct store_chain *whole, store_event_fn visit,
                        void *context)
{
    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(whole, at);

        if ((at == 0 || !chain->item.is_waiting) &&
            store_wordings_have(whole, chain)) {
            visit_wording(whole, chain, visit, context);
        }
        for (size_t i = 0; i < chain->verdict_count; i++) {
            if (is_public(&chain->verdicts[i])) {
                visit_verdict(whole, &chain->verdicts[i], visit, context);
            }
        }
    }
}

struct store_event store_history_notice(const struct store_chain *whole,
                                        const struct assay_id *team)
{
    struct noticing noticing = {.team = team};

    store_history_each(whole, notice, &noticing);
    return noticing.last;
}
