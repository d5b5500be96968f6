/* SPDX-License-Identifier: Apache-2.0 */
/*
 * quote.h - turns the words that a person gave into the quote that is signed:
 * the page's own words, in one place of it.
 */
#ifndef ASSAY_CLI_QUOTE_QUOTE_H
#define ASSAY_CLI_QUOTE_QUOTE_H

#include "advice.h"
#include "workflow/capture/quotable.h"

/* As capture_quotable_open, and reports a failure. */
enum cli_exit cli_quotable_open(struct capture_quotable *page,
                                struct store_ledger *ledger,
                                const struct assay_capture *capture);

/*
 * place has exact, prefix and suffix as they were typed, and gets what is to be
 * signed, for a PDF with the page. It may then borrow from words, an empty
 * buffer that the caller clears. A quote that can't be checked stays as it is,
 * with a note. CLI_REFUSED, with advice, unless the quote stands in one place.
 */
enum cli_exit cli_quote_settle(const struct capture_quotable *page,
                               const struct cli_quoter *quoter,
                               struct assay_place *place,
                               struct assay_buffer *words);

/* Refuses words of a post that the file which has the post doesn't show. */
enum cli_exit cli_quote_compare(const struct capture_quotable *page,
                                const struct cli_quoter *quoter,
                                struct assay_bytes words);

#endif
