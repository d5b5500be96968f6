/* SPDX-License-Identifier: Apache-2.0 */
#include "delivery.h"

#include "store/delivery/cut_off.h"
#include "store/presented/check.h"

/* Desks that the short chain names. */
#define BRIEF_NAMES_MAX 2

/* Columns. */
#define NAME_WIDTH_MAX 40

struct words {
    struct cli_term *term;
    struct store_view *view;
    const struct store_delivery *delivery;
    bool is_brief;
};

static void put_name(const struct words *words,
                     const struct store_desk_delivery *desk)
{
    const struct assay_bytes name = store_team_name(words->view, &desk->team);

    if (name.len == 0) {
        cli_put_id(words->term, CLI_PLAIN, ASSAY_ID_TEAM, desk->team.hash, 0);
    } else if (words->is_brief) {
        cli_put_cut(words->term, CLI_PLAIN, name, NAME_WIDTH_MAX);
    } else {
        cli_put_text(words->term, CLI_PLAIN, name, CLI_LINE);
    }
}

static void put_count(const struct words *words)
{
    const struct store_delivery *delivery = words->delivery;
    const bool is_everywhere = delivery->has_count == delivery->count;
    const bool is_one = delivery->has_count == 1 || delivery->count == 1;

    cli_putf(words->term, is_everywhere ? CLI_GOOD : CLI_WARN,
             "%zu of %zu %s %s this %s.", delivery->has_count, delivery->count,
             delivery->count == 1 ? "desk" : "desks", is_one ? "has" : "have",
             store_tracked_word(delivery->sort));
}

static void put_lacking(const struct words *words,
                        const struct store_desk_delivery *desk)
{
    cli_put(words->term, CLI_PLAIN, " ");
    put_name(words, desk);
    cli_put(words->term, CLI_PLAIN, " lacks it");
    cli_delivery_put_grounds(words->term, desk->answer, desk->heard_s);
}

static void put_unknown(const struct words *words)
{
    const struct store_delivery *delivery = words->delivery;
    const size_t end = delivery->count - delivery->has_count;
    const size_t count = end - delivery->lacking_count;

    if (count == 0 || (count == delivery->count && words->is_brief)) {
        return;
    }
    if (count == 1) {
        cli_put(words->term, CLI_PLAIN, " One is unknown");
    } else {
        cli_putf(words->term, CLI_PLAIN, " %zu are unknown", count);
    }
    for (size_t i = delivery->lacking_count; !words->is_brief && i < end; i++) {
        cli_put(words->term, CLI_PLAIN,
                i == delivery->lacking_count ? ": " : ", ");
        put_name(words, &delivery->desks[i]);
    }
    cli_put(words->term, CLI_PLAIN, ".");
}

static void put_report(const struct words *words)
{
    const struct store_delivery *delivery = words->delivery;
    size_t named_count = delivery->lacking_count;

    if (words->is_brief && named_count > BRIEF_NAMES_MAX) {
        named_count = BRIEF_NAMES_MAX - 1;
    }
    if (delivery->has_count + delivery->lacking_count == 0) {
        cli_putf(words->term, CLI_WARN,
                 "This node doesn't know which desks have this %s.",
                 store_tracked_word(delivery->sort));
    } else {
        put_count(words);
    }
    for (size_t i = 0; i < named_count; i++) {
        put_lacking(words, &delivery->desks[i]);
    }
    if (named_count < delivery->lacking_count) {
        cli_putf(words->term, CLI_PLAIN,
                 " %zu more lack it; --full names them.",
                 delivery->lacking_count - named_count);
    }
    put_unknown(words);
    if (delivery->has_count == delivery->count) {
        return;
    }
    if (!delivery->is_asking) {
        cli_put(words->term, CLI_PLAIN, " Assay stopped asking after a week.");
    } else if (!delivery->is_running) {
        cli_put(words->term, CLI_PLAIN,
                " Your node is not running, so it can't ask now.");
    }
}

/* A desk that can't be asked may have got the records from another one. */
void cli_delivery_put_grounds(struct cli_term *term, enum store_answer answer,
                              uint64_t heard_s)
{
    if (answer == STORE_ANSWER_LACKS) {
        cli_put(term, CLI_PLAIN, ", by its own answer.");
    } else if (heard_s == 0) {
        cli_put(term, CLI_PLAIN,
                " as far as Assay knows, and can't be reached.");
    } else {
        cli_put(term, CLI_PLAIN,
                " as far as Assay knows, and was last heard on ");
        cli_put_time(term, CLI_PLAIN, heard_s);
        cli_put(term, CLI_PLAIN, ".");
    }
}

enum assay_err
cli_delivery_write(struct cli_term *term,
                   const struct store_delivery_question *question,
                   const struct assay_id *claim, bool is_brief)
{
    struct store_delivery delivery;
    const enum assay_err err =
        store_delivery_of_check(question, claim, &delivery);

    if (err == ASSAY_OK && delivery.count > 0) {
        put_report(&(struct words){term, question->view, &delivery, is_brief});
    } else if (err == ASSAY_OK && store_check_is_cut_off(question, claim)) {
        cli_put(term, CLI_WARN, "This version has reached no other node yet.");
        cli_put(term, CLI_PLAIN, " See: assay peers");
    }
    cli_end(term);
    store_delivery_clear(&delivery);
    return err;
}
