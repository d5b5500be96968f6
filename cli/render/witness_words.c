/* SPDX-License-Identifier: Apache-2.0 */
#include "witness_words.h"

/* Around the name and the time. */
static const struct {
    const char *before;
    const char *between;
    const char *after;
} words[] = {
    [ASSAY_WITNESS_SOUND] = {"", " had this by ", ""},
    [ASSAY_WITNESS_FORMER] = {"a former server of ", " had this by ", ""},
    [ASSAY_WITNESS_STAMP] = {"time-stamped by ", " at ", ""},
    [ASSAY_WITNESS_CLOCK] = {"", " dates this ",
                             ", but its clock or the author's is wrong"},
    [ASSAY_WITNESS_OWN] = {"", " dates this ",
                           ", but the author has named that server as its "
                           "own, so it does not count"},
    [ASSAY_WITNESS_UNKNOWN] = {"", " dates this ",
                               ", but no desk has named that node, so it does "
                               "not count"}};

void cli_witness_put(struct cli_term *term, const struct assay_witness *witness)
{
    if (assay_witness_vouches(witness)) {
        cli_put(term, CLI_GOOD, "\u2713 ");
    } else {
        cli_put(term, CLI_WARN, "! ");
    }
    cli_put(term, CLI_PLAIN, words[witness->state].before);
    if (witness->name.len > 0) {
        cli_put_text(term, CLI_PLAIN, witness->name, CLI_LINE);
    } else if (witness->has_team) {
        cli_put_id(term, CLI_PLAIN, ASSAY_ID_TEAM, witness->team.hash, 0);
    } else {
        cli_put_id(term, CLI_PLAIN, ASSAY_ID_NODE, witness->node.bytes, 0);
    }
    cli_put(term, CLI_PLAIN, words[witness->state].between);
    cli_put_time(term, CLI_PLAIN, witness->time_s);
    cli_put(term, CLI_PLAIN, words[witness->state].after);
}

void cli_dating_write(struct cli_term *term, enum assay_dating dating,
                      const struct assay_record *record)
{
    if (dating == ASSAY_DATING_OLDER) {
        cli_put(term, CLI_DIM,
                "This is older work. Its date comes from the desk's own "
                "records.");
    } else if (dating == ASSAY_DATING_LATE) {
        cli_put(term, CLI_WARN, "! ");
        cli_put(term, CLI_PLAIN, "its date, ");
        cli_put_time(term, CLI_PLAIN, record->payload.time_s);
        cli_put(term, CLI_PLAIN,
                ", is only the desk's own statement: no witness had it then");
    }
    cli_end(term);
}

void cli_histories_write(struct cli_term *term, const struct assay_id *other)
{
    cli_put(term, CLI_BAD, "! two histories: ");
    cli_put(term, CLI_PLAIN, "the same key signed another rating, ");
    cli_put_id(term, CLI_PLAIN, ASSAY_ID_VERDICT, other->hash, 0);
    cli_put(term, CLI_PLAIN, ", on another branch of its log");
    cli_end(term);
}
