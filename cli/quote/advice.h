/* SPDX-License-Identifier: Apache-2.0 */
/*
 * advice.h - what a person is told whose quote is not on the page, or is there
 * several times.
 */
#ifndef ASSAY_CLI_QUOTE_ADVICE_H
#define ASSAY_CLI_QUOTE_ADVICE_H

#include "../command.h"
#include "formats/quote/matches.h"
#include "store/captures/flaw.h"

/* Who gave a quote, and how. */
struct cli_quoter {
    const char *where; /* Begins each message: "--quote", "claims[2]". */
    bool is_manifest;  /* Has fields in place of options, and can't be asked. */
    bool is_in_source; /* Means the page's bytes, not its text. */
    bool is_for_copy;  /* The words go into a copy, which keeps their styles. */
    bool is_trial; /* The quote is settled again, and gets its notes then. */
    struct assay_bytes speaker; /* Optional; chooses among posts. */
};

/* Reports a quote that is not in a text, or not in a page's bytes, with the
 * nearest passage. Both return CLI_REFUSED. */
enum cli_exit cli_advice_not_in_text(const struct cli_quoter *quoter,
                                     const struct fmt_folded *text,
                                     const struct assay_place *typed);
enum cli_exit cli_advice_not_in_source(const struct cli_quoter *quoter,
                                       struct assay_bytes bytes,
                                       const struct assay_place *typed);

/* Shows the passage of a text that is nearest to a quote, if there is one. */
bool cli_advice_if_near(const struct cli_quoter *quoter,
                        const struct fmt_folded *text,
                        const struct assay_place *typed);

/* Refuses a quote that has a flaw; else CLI_DONE. */
enum cli_exit
cli_advice_if_flawed(const struct cli_quoter *quoter,
                     const struct store_quote_difference *difference);

/* Warns if a quote begins or ends inside a word or number. It isn't refused:
 * the text joins words that only a style sheet sets apart. */
void cli_advice_if_cut(const struct cli_quoter *quoter, struct assay_bytes text,
                       struct fmt_range exact);

/* Lists the places of a quote, and asks for one on a terminal. CLI_REFUSED if
 * none was chosen. */
enum cli_exit cli_advice_choose(const struct cli_quoter *quoter,
                                struct assay_bytes text,
                                const struct fmt_matches *matches,
                                size_t *index_out);

/* These warn of a quote that may mislead. The second is for PDFs. */
void cli_advice_if_struck(const struct cli_quoter *quoter,
                          struct assay_bytes words);

void cli_advice_if_across_rows(const struct cli_quoter *quoter,
                               struct assay_bytes words);

/* Refuses a quote that joins a figure to the words of another row. */
enum cli_exit cli_advice_mixed_rows(const struct cli_quoter *quoter,
                                    struct assay_bytes text,
                                    struct fmt_range exact);

/* How this user asks to sign a quote without a check. */
const char *cli_advice_in_source(const struct cli_quoter *quoter);

#endif
