/* SPDX-License-Identifier: Apache-2.0 */
#include "chain_words.h"

#include "web/words.h"

#include <inttypes.h>
#include <stdio.h>

bool cli_chain_more(const struct store_chain *chain, size_t index, char *out)
{
    const struct {
        const char *what;
        const char *which;
        const struct store_chain_more *more;
    } lists[CLI_CHAIN_LISTS] = {
        {"verdict", " (counted above)", &chain->verdict_more},
        {"source", "", &chain->source_more},
        {"challenge", " to the claim", &chain->challenges.more},
        {"linked claim", "", &chain->link_more},
    };
    char number[WEB_NUMBER_MAX];

    if (lists[index].more->next_lsn == 0) {
        return false;
    }
    web_number(lists[index].more->count, number);
    (void)snprintf(out, CLI_MORE_MAX,
                   "For %s more %s%s%s, add --after %" PRIu64 ".", number,
                   lists[index].what, lists[index].more->count == 1 ? "" : "s",
                   lists[index].which, lists[index].more->next_lsn);
    return true;
}

void cli_heading(const char *name, char *out)
{
    size_t len = 0;

    while (name[len] != '\0' && len + 1 < CLI_HEADING_MAX) {
        char letter = name[len];

        if (letter >= 'a' && letter <= 'z') {
            letter = (char)(letter - 'a' + 'A');
        }
        out[len++] = letter == '-' ? ' ' : letter;
    }
    out[len] = '\0';
}

void cli_rating_heading(struct cli_term *term,
                        const struct assay_verdict *verdict)
{
    static const enum cli_style styles[] = {CLI_BAD, CLI_WARN, CLI_GOOD};
    char heading[CLI_HEADING_MAX];

    cli_heading(assay_rating_name(verdict->rating), heading);
    cli_put(term, styles[assay_rating_side(verdict->rating) + 1], heading);
    if (verdict->label.data != NULL) {
        cli_put(term, CLI_PLAIN, " (");
        cli_put_text(term, CLI_PLAIN, verdict->label, CLI_LINE);
        cli_put(term, CLI_PLAIN, ")");
    }
}

const char *cli_standing_sentence(enum assay_standing standing)
{
    switch (standing) {
    case ASSAY_STANDING_NONE:
        return "no verdict counts yet";
    case ASSAY_STANDING_SINGLE:
        return "one team has checked this";
    case ASSAY_STANDING_AGREED:
        return "the ratings agree";
    case ASSAY_STANDING_CLOSE:
        return "the ratings differ in degree, not in direction";
    case ASSAY_STANDING_CONTESTED:
        return "the ratings contradict each other";
    }
    return "unknown";
}

struct assay_text_quote cli_place_words(const struct assay_place *place)
{
    if (place->exact.data == NULL) {
        return place->text_quote;
    }
    return (struct assay_text_quote){.exact = place->exact,
                                     .prefix = place->prefix,
                                     .suffix = place->suffix};
}

bool cli_place_is_quoted(const struct store_place *place)
{
    return place->sight != ASSAY_UNSEEN &&
           (place->state == STORE_PLACE_FOUND ||
            place->state == STORE_PLACE_AMBIGUOUS);
}

bool cli_place_lacks_url(const struct store_place *place)
{
    bool is_known = place->about.media_type.data != NULL;

    return is_known && !place->is_bare && place->about.url.data == NULL &&
           place->place.url.data == NULL;
}

void cli_review_mark(struct cli_term *term, const struct assay_review *review)
{
    if (review->is_open) {
        cli_put(term, CLI_PLAIN, " ");
        cli_put_glued(term, CLI_WARN, "[under review]");
    }
}

const char *cli_change_label(const struct assay_change *change)
{
    return change->cause == ASSAY_CAUSE_ERROR
               ? "Correction (the team's error): "
               : "Update (new facts): ";
}
