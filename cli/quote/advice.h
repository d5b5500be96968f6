/* SPDX-License-Identifier: Apache-2.0 */
/*
 * advice.h - what a person is told whose quote is not on the page, or is there
 * several times. Words that a PDF strikes out or covers are never shown.
 */
#ifndef ASSAY_CLI_QUOTE_ADVICE_H
#define ASSAY_CLI_QUOTE_ADVICE_H

#include "../command.h"
#include "formats/quote/matches.h"
#include "store/captures/flaw.h"
#include "workflow/capture/quotable.h"

/* Who gave a quote, and how. */
struct cli_quoter {
    const char *where; /* Begins each message: "--quote", "claims[2]". */
    bool is_manifest;  /* Has fields in place of options, and can't be asked. */
    bool is_in_source; /* Means the page's bytes, not its text. */
    bool is_for_copy;  /* The words go into a copy, which keeps their styles. */
    bool is_trial; /* The quote is settled again, and gets its notes then. */
    struct assay_bytes speaker; /* Optional; chooses among posts. */
};

/* Shows the passage that is nearest to a quote in a page's text, or in that of
 * its posts, and returns the flaw DIFFERS. COVERED if it could only say that
 * the passage doesn't stand, and NONE if there is no such passage. */
enum store_quote_flaw cli_advice_if_near(const struct cli_quoter *quoter,
                                         const struct capture_quotable *page,
                                         const struct fmt_folded *text,
                                         const struct assay_place *typed);

/* The same, but it also reports a quote that nothing is similar to. */
enum store_quote_flaw cli_advice_not_in_text(
    const struct cli_quoter *quoter, const struct capture_quotable *page,
    const struct fmt_folded *text, const struct assay_place *typed);

/* Reports a quote that is not in a page's bytes. Returns CLI_REFUSED. */
enum cli_exit cli_advice_not_in_source(const struct cli_quoter *quoter,
                                       struct assay_bytes bytes,
                                       const struct assay_place *typed);

/* Refuses a quote that has a flaw; else CLI_DONE. */
enum cli_exit
cli_advice_if_flawed(const struct cli_quoter *quoter,
                     const struct store_quote_difference *difference);

/* Warns if a quote begins or ends inside a word or number. It isn't refused:
 * the text joins words that only a style sheet sets apart. */
void cli_advice_if_cut(const struct cli_quoter *quoter,
                       const struct capture_quotable *page,
                       struct fmt_range exact);

/* Lists the places of a quote, and asks for one on a terminal. CLI_REFUSED if
 * none was chosen. */
enum cli_exit cli_advice_choose(const struct cli_quoter *quoter,
                                const struct capture_quotable *page,
                                const struct fmt_matches *matches,
                                size_t *index_out);

/* These warn of a quote that may mislead. The second is for PDFs. */
void cli_advice_if_struck(const struct cli_quoter *quoter,
                          struct assay_bytes words);

void cli_advice_if_across_rows(const struct cli_quoter *quoter,
                               struct assay_bytes words);

/* Refuses a quote that joins a figure to the words of another row. */
enum cli_exit cli_advice_mixed_rows(const struct cli_quoter *quoter,
                                    const struct capture_quotable *page,
                                    struct fmt_range exact);

/* How this user asks to sign a quote without a check. */
const char *cli_advice_in_source(const struct cli_quoter *quoter);

#endif
