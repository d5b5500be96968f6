/* SPDX-License-Identifier: Apache-2.0 */
/* What readers are told of a check's other wordings, and of joined claims. */
#include "../fact_check/wordings.h"
#include "../chain/links.h"
#include "presenting.h"
#include "system/array.h"

/* What a desk has said about a rewording. */
struct note {
    struct assay_id id; /* Of its link. */
    uint64_t time_s;
    uint64_t seq;
    struct assay_bytes text;
};

/* The words of a concurrent version stand with that version. */
static bool has_concurrent_version(const struct store_chain *wording)
{
    for (size_t i = 0; i < wording->verdict_count; i++) {
        if (wording->verdicts[i].item.is_concurrent &&
            wording->verdicts[i].counts) {
            return true;
        }
    }
    return false;
}

static bool is_past(const struct store_chain *whole,
                    const struct store_chain *joined)
{
    return joined->is_set_aside ||
           (joined->is_replaced && joined->shown == whole->shown &&
            joined->shown != joined);
}

static bool is_earlier(const struct store_chain *whole,
                       const struct store_chain *joined)
{
    return is_past(whole, joined) && !joined->is_set_aside &&
           !joined->item.is_waiting && !joined->item.is_blacked_out &&
           (!has_concurrent_version(joined) ||
            joined == store_wordings_first(whole, joined));
}

/* The next wording that is listed. */
static const struct store_chain *next_of(const struct store_chain *whole,
                                         const struct store_chain *wording)
{
    const struct store_chain *next = wording;

    while (next != wording->current && next != whole) {
        next = next->next;
        if (is_earlier(whole, next) && next->claim.text.len > 0) {
            return next;
        }
    }
    return whole;
}

/* A wording that differs only in places or topics is left out. So is another
 * desk's new wording, which the notice has. */
static void take_listing(const struct store_presenting *it,
                         const struct store_chain *joined)
{
    struct store_statement *statement = store_presenting_at(it, joined);

    if (is_earlier(it->whole, joined)) {
        const struct store_difference difference = store_difference_of(
            &joined->claim, &next_of(it->whole, joined)->claim);

        statement->difference = difference;
        if (joined->claim.text.len == 0 || difference.of_text ||
            difference.of_speaker) {
            statement->listing = STORE_LISTING_EARLIER;
        }
    } else if (!joined->item.is_waiting && !joined->item.is_blacked_out &&
               !is_past(it->whole, joined) &&
               (joined->state != STORE_STATE_REPLACED || joined->is_outdated)) {
        statement->listing = STORE_LISTING_JOINED;
    }
}

/* The wording before a claim's minor edits and black-outs. */
static const struct assay_id *origin_of(const struct store_chain *whole,
                                        const struct store_chain *claim)
{
    return &store_wordings_unmended(whole, claim)->item.publication.origin;
}

static enum store_rewording_kind kind_of(const struct store_presenting *it)
{
    const struct store_chain *whole = it->whole;
    const struct store_chain *current = whole->current;

    if (whole->shown != whole || current == whole) {
        if (whole->is_replaced && (current != whole || whole->is_outdated)) {
            return STORE_REWORDING_LATER;
        }
        return it->check->is_reworded ? STORE_REWORDING_EARLIER
                                      : STORE_REWORDING_NONE;
    }
    if (store_item_is_withdrawn(&current->item)) {
        return store_item_is_withdrawn(&whole->item)
                   ? STORE_REWORDING_NONE
                   : STORE_REWORDING_WITHDRAWN;
    }
    /* A typing fix or a black-out is no reason to warn readers. */
    return whole->speaker.is_corrected ||
                   !assay_id_equal(origin_of(whole, current),
                                   origin_of(whole, whole))
               ? STORE_REWORDING_ELSEWHERE
               : STORE_REWORDING_NONE;
}

static int compare_notes(const void *left, const void *right)
{
    const struct note *a = left;
    const struct note *b = right;

    if (a->time_s != b->time_s) {
        return system_array_order(b->time_s, a->time_s);
    }
    return a->seq != b->seq ? system_array_order(b->seq, a->seq)
                            : assay_id_compare(&a->id, &b->id);
}

/* Adds the notes of the links by which a wording's own desk has put it in the
 * place of another, or with ASSAY_REL_REPLACES another in its place. */
static void add_notes(struct store_presenting *it,
                      const struct store_item *wording, uint64_t relation,
                      struct assay_buffer *notes)
{
    struct store_view *view = it->viewer->view;
    struct assay_note body;
    struct store_item link;
    struct store_row row;
    uint64_t lsn = 0;

    while (
        view != nullptr &&
        store_presenting_is_ok(it, store_links_next(view, &wording->id,
                                                    ASSAY_REL_REPLACES, &lsn,
                                                    &row)) &&
        store_presenting_is_ok(it, store_item_fill(view, &row, false, &link))) {
        if (assay_record_names(&row.record, relation, &wording->id) &&
            store_item_is_live(&link) && !link.is_waiting &&
            store_items_share_team(&link, wording) &&
            assay_note_read(ASSAY_KIND_LINK, row.record.body, &body, nullptr) ==
                ASSAY_OK &&
            body.text.len > 0) {
            const struct note note = {link.id, row.record.payload.time_s,
                                      row.record.payload.seq, body.text};

            SYSTEM_ARRAY_ADD(notes, note);
        }
    }
}

/* No later rewording takes the note of an earlier one away. */
static void add_earlier_notes(struct store_presenting *it,
                              struct assay_buffer *notes)
{
    for (size_t i = 0; i < it->check->statement_count; i++) {
        const struct store_statement *wording = &it->check->statements[i];

        if (wording->is_wording && !wording->is_set_aside &&
            (wording->claim->text.len > 0 || wording->item->is_blacked_out ||
             i == 0)) {
            add_notes(it, wording->item, ASSAY_REL_ON, notes);
        }
    }
}

/* The notices of an article have all of their note. */
static bool is_in_notices(const struct store_check *check,
                          struct assay_bytes note)
{
    for (size_t i = 0; check->article != nullptr && i < check->notices.count;
         i++) {
        if (assay_bytes_equal(note, check->notices.list[i].text)) {
            return true;
        }
    }
    return false;
}

static void take_notes(struct store_presenting *it,
                       struct store_rewording *rewording)
{
    struct assay_buffer notes = {};

    if (rewording->kind == STORE_REWORDING_EARLIER) {
        add_earlier_notes(it, &notes);
    } else {
        add_notes(it, it->check->item, ASSAY_REL_REPLACES, &notes);
    }
    const size_t count =
        system_array_unique(&notes, sizeof(struct note), compare_notes);
    const struct note *list = system_array_items(&notes);

    for (size_t i = 0; i < count && i < STORE_NOTICES_MAX; i++) {
        if ((i == 0 || !assay_bytes_equal(list[i].text, list[i - 1].text)) &&
            !is_in_notices(it->check, list[i].text)) {
            rewording->notes[rewording->note_count++] = list[i].text;
        }
    }
    (void)store_presenting_is_ok(it, assay_buffer_err(&notes));
    assay_buffer_clear(&notes);
}

void store_present_wordings(struct store_presenting *it)
{
    const struct store_chain *whole = it->whole;
    const struct assay_claim *first = it->check->first->claim;
    struct store_rewording *rewording = &it->check->rewording;

    if (it->options->is_for_list) {
        return;
    }
    for (size_t i = 0; i < whole->joined_count; i++) {
        take_listing(it, &whole->joined[i]);
    }
    rewording->kind = kind_of(it);
    if (rewording->kind == STORE_REWORDING_EARLIER) {
        const struct store_difference difference =
            store_difference_of(first, &whole->claim);

        rewording->time_s =
            store_wordings_unmended(whole, whole)->item.publication.time_s;
        rewording->keeps_statement =
            whole->current == whole && first->text.len > 0 &&
            !difference.of_text && !difference.of_speaker;
    }
    if (rewording->kind != STORE_REWORDING_NONE) {
        take_notes(it, rewording);
    }
}
