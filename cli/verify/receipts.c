/* SPDX-License-Identifier: Apache-2.0 */
#include "receipts.h"

#include "../render/chain_words.h"
#include "../render/witness_words.h"
#include "present/json/chain.h"
#include "protocol/proof/proof_receipts.h"
#include "system/array.h"
#include "verify.h"
#include "workflow/timestamp/token.h"

/* What one receipt says about one record. */
struct entry {
    const struct assay_record *record;
    struct assay_witness witness;
    struct timestamp_token token; /* Of a stamp; else zeros, which are good. */
};

/* The entries of one record. */
struct group {
    const struct entry *first;
    size_t count;
};

static int compare_entries(const void *left, const void *right)
{
    const struct entry *a = left;
    const struct entry *b = right;
    int order =
        system_array_order(b->record->payload.kind, a->record->payload.kind);

    if (order == 0) {
        order = memcmp(a->record->id.hash, b->record->id.hash, ASSAY_ID_SIZE);
    }
    return order != 0
               ? order
               : system_array_order(a->witness.time_s, b->witness.time_s);
}

static bool has_authority(const struct entry *entry)
{
    return entry->token.state <= TIMESTAMP_UNTRUSTED;
}

/* Of a stamp, only what its token says is believed. */
static struct assay_witness witness_of(const struct entry *entry)
{
    struct assay_witness witness = entry->witness;

    if (witness.state == ASSAY_WITNESS_STAMP && has_authority(entry)) {
        witness.name = assay_bytes_of(entry->token.authority);
    }
    return witness;
}

static enum assay_err add_entries(struct cli_receipts *receipts,
                                  const struct assay_testimony *testimony)
{
    const struct assay_receipt *receipt = &testimony->receipt;
    const struct assay_proof *proof = receipts->proof;
    uint8_t space[ASSAY_RECEIPT_MESSAGE_MAX];
    struct entry entry = {.record = NULL};
    enum assay_err err =
        !receipt->is_stamped
            ? ASSAY_OK
            : timestamp_check(receipt->stamp.token,
                              assay_receipt_message(receipt, space),
                              receipts->ca_file, &entry.token);

    receipts->has_fault |= !has_authority(&entry);
    for (size_t i = 0; err == ASSAY_OK && i < assay_receipt_id_count(receipt);
         i++) {
        const struct assay_id id = assay_receipt_id(receipt, i);

        entry.record = assay_proof_find(proof, &id);
        if (entry.record == NULL ||
            !assay_kind_is_witnessed(entry.record->payload.kind)) {
            continue;
        }
        err = assay_witness_judge(assay_proof_view(proof),
                                  assay_proof_validity(proof), testimony,
                                  entry.record, &entry.witness);
        if (receipt->is_stamped && has_authority(&entry)) {
            entry.witness.time_s = entry.token.time_s;
        }
        SYSTEM_ARRAY_ADD(&receipts->entries, entry);
    }
    return err;
}

static bool next_group(const struct cli_receipts *receipts, struct group *group)
{
    const struct entry *all = system_array_items(&receipts->entries);
    const size_t total = receipts->entries.len / sizeof(*all);
    const size_t at =
        group->first == NULL ? 0 : (size_t)(group->first - all) + group->count;

    if (at == total) {
        return false;
    }
    *group = (struct group){&all[at], 1};
    while (at + group->count < total &&
           all[at + group->count].record == all[at].record) {
        group->count++;
    }
    return true;
}

/* By the witnesses of two groups that can be believed. Without memory, none is.
 */
static enum assay_dating dating_with(const struct assay_record *record,
                                     struct group one, struct group other)
{
    struct assay_buffer all = {0};

    for (size_t i = 0; i < one.count + other.count; i++) {
        const struct entry *entry =
            i < one.count ? &one.first[i] : &other.first[i - one.count];

        if (entry->token.state == TIMESTAMP_GOOD) {
            SYSTEM_ARRAY_ADD(&all, entry->witness);
        }
    }
    const enum assay_dating dating = assay_dating_of(
        record, system_array_items(&all),
        all.has_failed ? 0 : all.len / sizeof(struct assay_witness));

    assay_buffer_clear(&all);
    return dating;
}

static enum assay_dating dating_of(const struct group *group)
{
    return dating_with(group->first->record, *group, (struct group){NULL, 0});
}

static struct group group_of(const struct cli_receipts *receipts,
                             const struct assay_id *id)
{
    for (struct group group = {NULL, 0}; next_group(receipts, &group);) {
        if (assay_id_equal(&group.first->record->id, id)) {
            return group;
        }
    }
    return (struct group){NULL, 0};
}

static void write_heading(struct cli_term *term,
                          const struct assay_proof *proof,
                          const struct assay_record *record)
{
    const bool is_verdict = record->payload.kind == ASSAY_KIND_VERDICT;
    struct assay_verdict verdict = {.rating = 0};
    struct assay_proof_item item;

    if (is_verdict && record->body.data != NULL &&
        assay_verdict_read(record->body, &verdict, NULL) == ASSAY_OK) {
        cli_rating_heading(term, verdict.rating, ASSAY_BYTES_NONE);
    } else {
        cli_put(term, CLI_BOLD, is_verdict ? "A verdict" : "A saved page");
    }
    if (assay_proof_judge(proof, record, &item) == ASSAY_OK &&
        item.team_name.len > 0) {
        cli_dot(term);
        cli_put_text(term, CLI_BOLD, item.team_name, CLI_LINE);
    }
    cli_dot(term);
    cli_put_id(term, CLI_DIM, assay_id_type_of_kind(record->payload.kind),
               record->id.hash, 0);
    cli_end(term);
}

static void write_entry(struct cli_term *term, const struct entry *entry)
{
    const struct assay_witness witness = witness_of(entry);

    if (entry->token.state == TIMESTAMP_GOOD) {
        cli_witness_put(term, &witness);
        cli_end(term);
        return;
    }
    cli_verify_mark(term,
                    has_authority(entry) ? CLI_STEP_UNKNOWN : CLI_STEP_BAD);
    cli_put(term, CLI_PLAIN, "the time-stamp in the name of ");
    cli_put_text(term, CLI_PLAIN, witness.name, CLI_LINE);
    cli_put(term, CLI_PLAIN, ", ");
    cli_put_time(term, CLI_PLAIN, witness.time_s);
    cli_putf(term, CLI_PLAIN, ", %s%s",
             timestamp_state_phrase(entry->token.state),
             has_authority(entry) ? ". To trust it, add: --ca FILE" : "");
    cli_end(term);
}

enum assay_err cli_receipts_check(struct cli_receipts *receipts)
{
    struct assay_testimony testimony;
    enum assay_err err = ASSAY_OK;
    bool is_sound = false;

    for (size_t cursor = 0;
         err == ASSAY_OK && assay_proof_next_receipt(receipts->proof, &cursor,
                                                     &testimony, &is_sound);) {
        receipts->forged_count += !is_sound;
        receipts->has_fault |= !is_sound;
        err = is_sound ? add_entries(receipts, &testimony) : ASSAY_OK;
    }
    if (receipts->entries.len > 0) {
        qsort(receipts->entries.data,
              receipts->entries.len / sizeof(struct entry),
              sizeof(struct entry), compare_entries);
    }
    return err == ASSAY_OK ? assay_buffer_err(&receipts->entries) : err;
}

void cli_receipts_write(const struct cli_receipts *receipts,
                        struct cli_term *term)
{
    struct group group = {NULL, 0};

    if (receipts->entries.len + receipts->forged_count == 0) {
        return;
    }
    cli_gap_line(term);
    cli_put(term, CLI_BOLD, "Who else had it");
    cli_end(term);
    while (next_group(receipts, &group)) {
        struct group next = group;

        cli_node_begin(term, !next_group(receipts, &next));
        write_heading(term, receipts->proof, group.first->record);
        for (size_t i = 0; i < group.count; i++) {
            write_entry(term, &group.first[i]);
        }
        cli_dating_write(term, dating_of(&group), group.first->record);
        cli_node_end(term);
    }
    cli_verify_count(term, CLI_STEP_BAD, receipts->forged_count,
                     "receipt was changed or forged, and does not count.",
                     "receipts were changed or forged, and do not count.");
}

static json_t *group_json(struct fmt_doc *doc, const struct group *group)
{
    const struct assay_record *record = group->first->record;
    json_t *object = fmt_doc_object(doc);
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; i < group->count; i++) {
        const struct assay_witness witness = witness_of(&group->first[i]);
        const enum timestamp_state state = group->first[i].token.state;
        json_t *one = present_witness_json(doc, &witness);

        if (state != TIMESTAMP_GOOD) {
            fmt_doc_put_word(doc, one, "state", timestamp_state_name(state));
        }
        fmt_doc_add(doc, list, one);
    }
    fmt_doc_put_id(doc, object, "id",
                   assay_id_type_of_kind(record->payload.kind),
                   record->id.hash);
    fmt_doc_put(doc, object, "witnesses", list);
    fmt_doc_put_word(doc, object, "dating",
                     assay_dating_name(dating_of(group)));
    return object;
}

void cli_receipts_put(const struct cli_receipts *receipts, struct fmt_doc *doc,
                      json_t *document)
{
    json_t *list = fmt_doc_list(doc);

    for (struct group group = {NULL, 0}; next_group(receipts, &group);) {
        fmt_doc_add(doc, list, group_json(doc, &group));
    }
    fmt_doc_put(doc, document, "witnessed", list);
    fmt_doc_put_number(doc, document, "forged_receipts",
                       receipts->forged_count);
}

bool cli_receipts_have_late(const struct cli_receipts *receipts)
{
    struct group group = {NULL, 0};

    while (next_group(receipts, &group)) {
        if (dating_of(&group) == ASSAY_DATING_LATE) {
            return true;
        }
    }
    return false;
}

bool cli_receipts_miss_late(const struct cli_receipts *receipts,
                            const struct cli_receipts *other,
                            const struct assay_record *record)
{
    const struct group own = group_of(receipts, &record->id);

    return (own.count == 0 || dating_of(&own) != ASSAY_DATING_LATE) &&
           dating_with(record, own, group_of(other, &record->id)) ==
               ASSAY_DATING_LATE;
}

bool cli_receipts_next_team(const struct cli_receipts *receipts, size_t *cursor,
                            struct assay_id *team_out,
                            struct assay_bytes *name_out)
{
    const struct entry *all = system_array_items(&receipts->entries);

    while (*cursor < receipts->entries.len / sizeof(*all)) {
        const struct assay_witness *witness = &all[(*cursor)++].witness;
        size_t first = 0;

        while (!assay_id_equal(&all[first].witness.team, &witness->team)) {
            first++;
        }
        if (witness->has_team && &all[first].witness == witness) {
            *team_out = witness->team;
            *name_out = witness->name;
            return true;
        }
    }
    return false;
}

void cli_receipts_clear(struct cli_receipts *receipts)
{
    assay_buffer_clear(&receipts->entries);
}
