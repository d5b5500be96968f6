/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A report has only the answers that this ledger's node has got, so a server
 * may know more than a laptop. A desk that had a change still counts as having
 * it after it has gone back to an older backup.
 */
#include "report.h"

#include "../chain/wordings.h"
#include "../desk/stage.h"
#include "../teams/former.h"
#include "recipients.h"
#include "system/array.h"

/* What a report is made from. */
struct facts {
    const struct store_delivery_question *question;
    struct store_answers answers;
    bool is_chosen[STORE_TRACKED_MAX]; /* For the report. */
    struct store_peer_states peers;
    struct store_recipients recipients;
};

static void clear_facts(struct facts *facts)
{
    store_answers_clear(&facts->answers);
    store_peer_states_clear(&facts->peers);
    free(facts->recipients.list);
}

static enum assay_err load_answers(struct facts *facts)
{
    const struct store_delivery_question *question = facts->question;

    return store_answers_load(question->ledger, question->view, question->desk,
                              question->now_s, &facts->answers);
}

static bool has_chosen(const struct facts *facts)
{
    return memchr(facts->is_chosen, true, sizeof(facts->is_chosen)) != NULL;
}

/* Nobody can be asked for them, so they have no nodes. */
static enum assay_err add_former(struct facts *facts)
{
    const struct store_delivery_question *question = facts->question;
    struct store_recipients *recipients = &facts->recipients;
    struct assay_id desk = *question->desk;
    struct assay_buffer found = {0};
    enum assay_err err = store_former_list(
        question->view, &(struct store_teams){&desk, 1}, NULL, &found);
    const struct store_former *formers = system_array_items(&found);

    for (size_t i = 0; err == ASSAY_OK && i < found.len / sizeof(*formers);
         i++) {
        const struct store_recipient former = {.team = formers[i].team};
        size_t at = 0;

        while (at < recipients->count &&
               !assay_id_equal(&recipients->list[at].team, &former.team)) {
            at++;
        }
        if (at == recipients->count && formers[i].was_tied) {
            err =
                SYSTEM_ARRAY_PUSH(recipients->list, recipients->count, &former);
        } else if (at < recipients->count && formers[i].is_tied) {
            recipients->list[at] = former;
        }
    }
    assay_buffer_clear(&found);
    return err;
}

static enum assay_err load_recipients(struct facts *facts)
{
    const struct store_delivery_question *question = facts->question;
    const enum assay_err err =
        store_peer_states_read(question->ledger, &facts->peers);

    return err == ASSAY_OK
               ? store_recipients_find(question->ledger, question->view,
                                       question->desk, &facts->peers,
                                       &facts->recipients)
               : err;
}

/* --- Choosing the records */

/* A check that was put back has no removal to deliver. */
static bool still_holds(struct store_view *view,
                        const struct store_tracked *tracked)
{
    struct store_stage stage;
    struct store_row row;

    if (store_view_by_id(view, &tracked->id, &row) != ASSAY_OK) {
        return false;
    }
    return row.record.payload.kind != ASSAY_KIND_TAKEDOWN ||
           (store_stage_of(view, &row, &stage) == ASSAY_OK &&
            !stage.is_dropped);
}

/* The claim may be a draft of the next wording. */
static enum assay_err list_wordings(struct store_view *view,
                                    const struct assay_id *claim,
                                    struct store_lineage *wordings_out)
{
    struct assay_id published;
    const bool is_found =
        store_wordings_public(view, claim, &published) == ASSAY_OK;

    return store_wordings_list(view, is_found ? &published : claim,
                               STORE_EVER_PUBLIC, wordings_out);
}

/* Chooses the check's newest records, and earlier ones that the node still asks
 * about. The answers about any others are out of date. */
static void choose_check(struct facts *facts,
                         const struct store_lineage *wordings)
{
    const struct store_delivery_question *question = facts->question;
    uint64_t newest_s = 0;

    for (size_t i = facts->answers.count; i-- > 0;) {
        const struct store_tracked *tracked = &facts->answers.tracked[i];

        facts->is_chosen[i] =
            (tracked->since_s >= newest_s ||
             store_tracked_is_asked(tracked, question->now_s)) &&
            store_lineage_has(wordings, &tracked->claim) &&
            still_holds(question->view, tracked);
        if (facts->is_chosen[i] && newest_s == 0) {
            newest_s = tracked->since_s;
        }
    }
}

static void choose_old(struct facts *facts)
{
    const struct store_delivery_question *question = facts->question;

    for (size_t i = 0; i < facts->answers.count; i++) {
        const struct store_tracked *tracked = &facts->answers.tracked[i];

        facts->is_chosen[i] =
            question->now_s >= tracked->since_s + STORE_DELIVERY_OVERDUE_S &&
            store_tracked_is_asked(tracked, question->now_s) &&
            still_holds(question->view, tracked);
    }
}

static bool is_lacking(enum store_answer answer)
{
    return answer == STORE_ANSWER_LACKS || answer == STORE_ANSWER_UNREACHED;
}

/* A laptop may reach only its desk's server, which then knows more. */
static bool has_left_here(const struct facts *facts, size_t index)
{
    return facts->is_chosen[index] &&
           store_peers_have_heard(&facts->peers,
                                  facts->answers.tracked[index].since_s);
}

static void keep_undelivered(struct facts *facts)
{
    bool is_lacked[STORE_TRACKED_MAX] = {false};
    bool is_had[STORE_TRACKED_MAX] = {false};
    uint8_t answers[STORE_TRACKED_MAX];

    for (size_t i = 0; i < facts->recipients.count; i++) {
        store_recipient_answers(&facts->recipients.list[i], &facts->answers,
                                answers);
        for (size_t at = 0; at < STORE_TRACKED_MAX; at++) {
            is_lacked[at] |= is_lacking(answers[at]);
            is_had[at] |= answers[at] == STORE_ANSWER_HAS;
        }
    }
    for (size_t at = 0; at < STORE_TRACKED_MAX; at++) {
        facts->is_chosen[at] &=
            is_lacked[at] || (!is_had[at] && !has_left_here(facts, at));
    }
}

/* --- Summing up */

/* The order of the report, and which answer stands for several. */
static unsigned rank_of(enum store_answer answer)
{
    static const unsigned ranks[] = {[STORE_ANSWER_LACKS] = 0,
                                     [STORE_ANSWER_UNREACHED] = 1,
                                     [STORE_ANSWER_UNKNOWN] = 2,
                                     [STORE_ANSWER_HAS] = 3};

    return ranks[answer];
}

static int compare_desks(const void *left, const void *right)
{
    const struct store_desk_delivery *a = left;
    const struct store_desk_delivery *b = right;

    return a->answer != b->answer
               ? system_array_order(rank_of(a->answer), rank_of(b->answer))
               : memcmp(a->team.hash, b->team.hash, ASSAY_ID_SIZE);
}

static struct store_desk_delivery
desk_of(const struct facts *facts, const struct store_recipient *recipient)
{
    struct store_desk_delivery desk = {.team = recipient->team,
                                       .answer = STORE_ANSWER_HAS};
    uint8_t answers[STORE_TRACKED_MAX];

    store_recipient_answers(recipient, &facts->answers, answers);
    for (size_t i = 0; i < STORE_TRACKED_MAX; i++) {
        if (facts->is_chosen[i] && rank_of(answers[i]) < rank_of(desk.answer)) {
            desk.answer = answers[i];
        }
    }
    for (size_t i = 0; i < recipient->node_count; i++) {
        const uint64_t heard_s =
            store_peer_states_get(&facts->peers, &recipient->nodes[i]).heard_s;

        desk.heard_s = heard_s > desk.heard_s ? heard_s : desk.heard_s;
    }
    return desk;
}

static enum assay_err add_tracked(const struct facts *facts,
                                  struct store_delivery *delivery)
{
    uint64_t newest_s = 0;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < facts->answers.count; i++) {
        const struct store_tracked *tracked = &facts->answers.tracked[i];

        if (!facts->is_chosen[i]) {
            continue;
        }
        if (tracked->since_s > newest_s || tracked->sort > delivery->sort) {
            delivery->sort = tracked->sort;
        }
        newest_s = tracked->since_s;
        delivery->is_asking =
            store_tracked_is_asked(tracked, facts->question->now_s);
        err = SYSTEM_ARRAY_PUSH(delivery->tracked, delivery->tracked_count,
                                tracked);
    }
    return err;
}

static enum assay_err sum_up(const struct facts *facts,
                             struct store_delivery *delivery)
{
    enum assay_err err = add_tracked(facts, delivery);

    delivery->is_running = facts->peers.is_running;
    for (size_t i = 0; err == ASSAY_OK && delivery->tracked_count > 0 &&
                       i < facts->recipients.count;
         i++) {
        struct store_desk_delivery desk =
            desk_of(facts, &facts->recipients.list[i]);

        /* It may have got the records since the last question. */
        if (!delivery->is_asking && is_lacking(desk.answer)) {
            desk.answer = STORE_ANSWER_UNKNOWN;
        }
        delivery->lacking_count += is_lacking(desk.answer);
        delivery->has_count += desk.answer == STORE_ANSWER_HAS;
        err = SYSTEM_ARRAY_PUSH(delivery->desks, delivery->count, &desk);
    }
    if (delivery->count > 0) {
        qsort(delivery->desks, delivery->count, sizeof(*delivery->desks),
              compare_desks);
    }
    return err;
}

enum assay_err
store_delivery_of_check(const struct store_delivery_question *question,
                        const struct assay_id *claim,
                        struct store_delivery *delivery_out)
{
    struct facts facts = {.question = question};
    struct store_lineage wordings = {NULL, 0};
    enum assay_err err = load_recipients(&facts);

    *delivery_out = (struct store_delivery){.count = 0};
    if (err == ASSAY_OK) {
        err = add_former(&facts);
    }
    if (err == ASSAY_OK && facts.recipients.count > 0) {
        err = load_answers(&facts);
    }
    if (err == ASSAY_OK && facts.answers.count > 0) {
        err = list_wordings(question->view, claim, &wordings);
    }
    if (err == ASSAY_OK) {
        choose_check(&facts, &wordings);
        err = sum_up(&facts, delivery_out);
    }
    store_lineage_clear(&wordings);
    clear_facts(&facts);
    return err;
}

enum assay_err
store_delivery_overdue(const struct store_delivery_question *question,
                       struct store_delivery *delivery_out)
{
    struct facts facts = {.question = question};
    enum assay_err err = load_answers(&facts);

    *delivery_out = (struct store_delivery){.count = 0};
    if (err == ASSAY_OK) {
        choose_old(&facts);
    }
    if (err == ASSAY_OK && has_chosen(&facts)) {
        err = load_recipients(&facts);
    }
    if (err == ASSAY_OK) {
        keep_undelivered(&facts);
        err = sum_up(&facts, delivery_out);
    }
    clear_facts(&facts);
    return err;
}

bool store_delivery_has_new(const struct store_delivery_question *question,
                            struct assay_id *claim_out)
{
    static const struct assay_id none;
    struct facts facts = {.question = question};
    bool is_found = false;

    if (load_recipients(&facts) == ASSAY_OK && facts.recipients.count > 0 &&
        load_answers(&facts) == ASSAY_OK) {
        for (size_t i = facts.answers.count; !is_found && i-- > 0;) {
            const struct store_tracked *tracked = &facts.answers.tracked[i];

            is_found = tracked->since_s >= question->now_s &&
                       !assay_id_equal(&tracked->claim, &none);
            *claim_out = tracked->claim;
        }
    }
    clear_facts(&facts);
    return is_found;
}

size_t store_delivery_checks(struct store_view *view,
                             const struct store_delivery *delivery,
                             struct assay_id claims_out[STORE_TRACKED_MAX])
{
    struct store_wordings wordings;
    size_t count = 0;

    for (size_t i = delivery->tracked_count; i-- > 0;) {
        if (store_wordings_find(view, &delivery->tracked[i].claim,
                                STORE_FOR_PUBLIC, &wordings) == ASSAY_OK &&
            !system_array_has_id(claims_out, count, &wordings.current)) {
            claims_out[count++] = wordings.current;
        }
    }
    return count;
}

void store_delivery_clear(struct store_delivery *delivery)
{
    free(delivery->desks);
    free(delivery->tracked);
    *delivery = (struct store_delivery){.count = 0};
}
