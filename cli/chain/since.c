/* SPDX-License-Identifier: Apache-2.0 */
#include "since.h"

#include "../terminal/term.h"
#include "formats/text/json_writer.h"
#include "store/chain/page_notices.h"
#include "system/array.h"

#include <stdlib.h>

constexpr size_t TEXT_WIDTH = 200;

/* The words are static. The texts are gone with their check. */
struct fact {
    struct assay_id id;
    enum assay_id_type type;
    const char *subject; /* "verdict" */
    const char *state;   /* "retracted" */
    const char *was;
    uint64_t order;
    enum assay_rating rating;
    struct assay_bytes desk;
    struct assay_bytes text;
    struct assay_bytes reason;
};

static struct fact fact_of(const char *subject, const struct store_item *item,
                           const char *state, struct assay_bytes text)
{
    return (struct fact){
        .id = item->id,
        .type = assay_id_type_of_kind(item->row->record.payload.kind),
        .subject = subject,
        .state = state,
        .order = item->row->lsn,
        .rating = item->rating,
        .desk = item->team_name,
        .text = text};
}

static void add(struct assay_buffer *facts, struct fact fact)
{
    SYSTEM_ARRAY_ADD(facts, fact);
}

/* state is that of a record to which nothing has happened. */
static void add_item(struct assay_buffer *facts, const char *subject,
                     const struct store_item *item, const char *state,
                     struct assay_bytes text)
{
    if (!item->is_held) {
        return;
    }
    struct fact fact = fact_of(subject, item, state, text);

    if (item->validity.state != ASSAY_STANDS) {
        fact.state = "invalid";
    } else if (item->is_retracted) {
        fact.state = item->is_blacked_out ? "blacked-out" : "retracted";
        fact.reason = item->retract_reason;
    } else if (item->is_waiting) {
        fact.state = "draft";
    }
    add(facts, fact);
}

static void add_replies(struct assay_buffer *facts, const char *subject,
                        const struct store_replies *replies)
{
    for (size_t i = 0; i < replies->count; i++) {
        const struct store_reply *reply = &replies->list[i];

        add_item(facts, subject, &reply->item, "given", reply->text);
        if (reply->answer != nullptr) {
            add(facts, (struct fact){.id = reply->answer->record.id,
                                     .type = assay_id_type_of_kind(
                                         reply->answer->record.payload.kind),
                                     .subject = "answer",
                                     .state = "given",
                                     .order = reply->answer->lsn,
                                     .text = reply->answer_text});
        }
    }
}

static void add_source(struct assay_buffer *facts,
                       const struct store_source *source)
{
    const struct store_item *item = &source->item;
    struct assay_bytes name = source->source.title;

    name = name.len > 0 ? name : source->place.place.url;
    name = name.len > 0 ? name : source->place.about.url;
    add_item(facts, "source", item, "published", name);
    if (source->doubt != STORE_DOUBT_NONE && store_item_is_live(item)) {
        add(facts,
            fact_of("doubt", item, store_doubt_name(source->doubt), name));
    }
    for (const struct store_page_notice *notice = source->page_notices;
         notice != nullptr; notice = notice->next) {
        struct fact fact = fact_of("page-notice", &notice->item,
                                   assay_page_event_name(notice->said.event),
                                   notice->said.url);

        fact.reason = notice->said.reason;
        add(facts, fact);
    }
    for (const struct store_trace *trace = source->traces; trace != nullptr;
         trace = trace->next) {
        add_item(facts, "trace", &trace->item, "given", trace->note);
    }
    add_replies(facts, "objection", &source->challenges);
}

static const char *state_of(const struct store_verdict *verdict)
{
    if (verdict->item.is_overtaken) {
        return "overtaken";
    }
    if (verdict->is_past) {
        return "replaced";
    }
    return verdict->is_published ? "published" : "draft";
}

static void add_verdict(struct assay_buffer *facts,
                        const struct store_verdict *verdict)
{
    const struct assay_verdict *said = &verdict->verdict;
    const struct store_item *item = &verdict->item;

    add_item(facts, "verdict", item, state_of(verdict),
             said->headline.len > 0 ? said->headline : said->rationale);
    if (said->change.cause != ASSAY_CAUSE_NONE && !item->is_waiting) {
        add(facts,
            fact_of(said->change.cause == ASSAY_CAUSE_ERROR ? "correction"
                                                            : "update",
                    item, "given", said->change.what));
    }
    if (item->review.is_open && !verdict->is_past) {
        add(facts, fact_of("review", item, "open", item->review.reason));
    }
    if (!verdict->is_past &&
        (verdict->stale_source != nullptr || item->basis.is_stale)) {
        add(facts, fact_of("evidence", item, "stale", ASSAY_BYTES_NONE));
    }
    add_replies(facts, "approval", &verdict->endorsements);
    add_replies(facts, "objection", &verdict->challenges);
}

static void add_statement(struct assay_buffer *facts, const char *subject,
                          const struct store_statement *statement)
{
    add_item(facts, subject, statement->item,
             statement->is_replaced ? "replaced" : "published",
             statement->claim->text);
    add_replies(facts, "objection", &statement->challenges);
    for (size_t i = 0; i < statement->verdict_count; i++) {
        add_verdict(facts, &statement->verdicts[i]);
    }
    for (size_t i = 0; i < statement->source_count; i++) {
        add_source(facts, &statement->sources[i]);
    }
}

static void add_check(struct assay_buffer *facts, const char *subject,
                      const struct store_check *check)
{
    for (size_t i = 0; i < check->statement_count; i++) {
        const struct store_statement *statement = &check->statements[i];

        add_statement(facts, statement->is_wording ? subject : "joined-claim",
                      statement);
    }
    for (size_t i = 0; i < check->traced.count; i++) {
        add_source(facts, check->traced.list[i]);
    }
    for (size_t i = 0; i < check->link_count; i++) {
        if (check->links[i].is_listed) {
            add_item(facts, "link", &check->links[i].item, "given",
                     check->links[i].other_text);
        }
    }
}

static int compare_facts(const void *left, const void *right)
{
    const struct fact *a = left;
    const struct fact *b = right;
    const int order = assay_id_compare(&a->id, &b->id);

    return order != 0 ? order : strcmp(a->subject, b->subject);
}

static int compare_changes(const void *left, const void *right)
{
    const struct fact *a = left;
    const struct fact *b = right;

    return a->order != b->order ? system_array_order(a->order, b->order)
                                : -compare_facts(a, b);
}

static size_t sort(struct assay_buffer *facts,
                   int (*compare)(const void *, const void *))
{
    const size_t count = facts->len / sizeof(struct fact);

    if (count > 0) {
        qsort(facts->data, count, sizeof(struct fact), compare);
    }
    return count;
}

static void list_facts(struct assay_buffer *facts,
                       const struct store_check *check)
{
    add_check(facts, "claim", check);
    for (size_t i = 0; i < check->part_count; i++) {
        add_check(facts, "part", check->parts[i]);
    }
}

/* Adds each fact of a list once, unless the other list has it alike. */
static void add_differing(struct assay_buffer *changes,
                          struct assay_buffer *facts,
                          struct assay_buffer *others, bool are_past)
{
    const size_t count = sort(facts, compare_facts);
    const size_t other_count = sort(others, compare_facts);
    const struct fact *list = system_array_items(facts);

    for (size_t i = 0; i < count; i++) {
        struct fact fact = list[i];
        const struct fact *other =
            other_count > 0 ? bsearch(&fact, others->data, other_count,
                                      sizeof(fact), compare_facts)
                            : nullptr;

        if (i > 0 && compare_facts(&list[i - 1], &fact) == 0) {
            continue;
        }
        if (are_past && other == nullptr) {
            add(changes, (struct fact){.id = fact.id,
                                       .type = fact.type,
                                       .subject = fact.subject,
                                       .was = fact.state,
                                       .order = fact.order});
        } else if (!are_past && (other == nullptr ||
                                 strcmp(other->state, fact.state) != 0)) {
            fact.was = other != nullptr ? other->state : nullptr;
            add(changes, fact);
        }
    }
}

static const char *rating_of(const struct fact *fact)
{
    return fact->rating != 0 ? assay_rating_name(fact->rating) : nullptr;
}

static enum assay_err write_json(const struct cli_since *since,
                                 const struct store_check *check,
                                 const struct fact *changes, size_t count)
{
    struct fmt_doc doc = {};
    json_t *top = fmt_doc_begin(&doc, "assay-chain-changes/1");
    json_t *list = fmt_doc_list(&doc);

    for (size_t i = 0; i < count; i++) {
        const struct fact *at = &changes[i];
        json_t *entry = fmt_doc_object(&doc);

        fmt_doc_put_word(&doc, entry, "subject", at->subject);
        fmt_doc_put_id(&doc, entry, "id", at->type, at->id.hash);
        fmt_doc_put_word(&doc, entry, "was", at->was);
        fmt_doc_put_word(&doc, entry, "now", at->state);
        fmt_doc_put_text(&doc, entry, "desk", at->desk);
        fmt_doc_put_word(&doc, entry, "rating", rating_of(at));
        fmt_doc_put_text(&doc, entry, "text", at->text);
        fmt_doc_put_text(&doc, entry, "reason", at->reason);
        fmt_doc_add(&doc, list, entry);
    }
    fmt_doc_put_id(&doc, top, "claim", ASSAY_ID_CLAIM, check->item->id.hash);
    fmt_doc_put_time(&doc, top, "since", since->time_s);
    fmt_doc_put(&doc, top, "changes", list);
    return fmt_doc_write(&doc, top, stdout);
}

static void write_line(struct cli_term *term, struct assay_bytes text)
{
    if (text.len > 0) {
        cli_next_line(term);
        cli_put_cut(term, CLI_PLAIN, text, TEXT_WIDTH);
    }
}

static void write_change(struct cli_term *term, const struct fact *change)
{
    cli_putf(term, CLI_BOLD, "%s%s ", change->was == nullptr ? "new " : "",
             change->subject);
    cli_put_id(term, CLI_DIM, change->type, change->id.hash, 0);
    if (change->was != nullptr) {
        cli_dot(term);
        cli_putf(term, CLI_WARN, "was %s, %s%s", change->was,
                 change->state != nullptr ? "is " : "has ended",
                 change->state != nullptr ? change->state : "");
    } else if (strcmp(change->state, "given") != 0) {
        cli_dot(term);
        cli_put(term, CLI_PLAIN, change->state);
    }
    if (change->rating != 0) {
        cli_dot(term);
        cli_put(term, CLI_PLAIN, rating_of(change));
    }
    if (change->desk.len > 0) {
        cli_dot(term);
        cli_put_text(term, CLI_PLAIN, change->desk, CLI_LINE);
    }
    write_line(term, change->text);
    write_line(term, change->reason);
    cli_end(term);
}

static enum assay_err write_text(const struct cli_since *since,
                                 const struct store_check *check,
                                 const struct fact *changes, size_t count)
{
    struct cli_term term;

    cli_term_open(&term, stdout, nullptr);
    cli_put_text(&term, CLI_BOLD, check->claim->text, CLI_LINE);
    cli_end(&term);
    cli_put(&term, CLI_PLAIN,
            count > 0 ? "Changes since " : "Nothing has changed since ");
    cli_put_time(&term, CLI_PLAIN, since->time_s);
    cli_end(&term);
    for (size_t i = 0; i < count; i++) {
        cli_node_begin(&term, i + 1 == count);
        write_change(&term, &changes[i]);
        cli_node_end(&term);
    }
    cli_term_close(&term);
    return ferror(stdout) != 0 ? ASSAY_E_IO : ASSAY_OK;
}

void cli_since_remember(struct cli_since *since,
                        const struct store_check *check)
{
    list_facts(&since->then, check);
}

enum assay_err cli_since_write(struct cli_since *since,
                               const struct store_check *check, bool is_json)
{
    struct assay_buffer now = {};
    struct assay_buffer changes = {};
    enum assay_err err = ASSAY_E_NOMEM;

    list_facts(&now, check);
    add_differing(&changes, &now, &since->then, false);
    add_differing(&changes, &since->then, &now, true);
    const size_t count = sort(&changes, compare_changes);

    if (!now.has_failed && !since->then.has_failed && !changes.has_failed) {
        err = (is_json ? write_json : write_text)(
            since, check, system_array_items(&changes), count);
    }
    assay_buffer_clear(&now);
    assay_buffer_clear(&changes);
    return err;
}

void cli_since_clear(struct cli_since *since)
{
    assay_buffer_clear(&since->then);
}
