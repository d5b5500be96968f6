/* SPDX-License-Identifier: Apache-2.0 */
/*
 * quote.h - turns the words that a person gave into the quote that is signed:
 * the page's own words, in one place of it.
 */
#ifndef ASSAY_CLI_QUOTE_QUOTE_H
#define ASSAY_CLI_QUOTE_QUOTE_H

#include "advice.h"
#include "workflow/capture/pdf_text.h"

#include "store/captures/page.h"

/* A capture that is open for quoting. Begin with zeros. */
struct cli_quotable {
    struct store_page saved;
    struct capture_pdf pdf;
    struct fmt_folded folded; /* Unless it is a PDF. */
    const struct fmt_folded *text;
    struct store_ledger *ledger;
    uint8_t sha256[ASSAY_HASH_SIZE];
    const char *problem; /* Why no quote can be checked; else NULL. */
    bool is_open;
};

/* Close it, whatever happened. capture's media type is borrowed until then. */
enum cli_exit cli_quotable_open(struct cli_quotable *page,
                                struct store_ledger *ledger,
                                const struct assay_capture *capture);
void cli_quotable_close(struct cli_quotable *page);

/*
 * place has exact, prefix and suffix as they were typed, and gets what is to be
 * signed, for a PDF with the page. It may then borrow from words, an empty
 * buffer that the caller clears. A quote that can't be checked stays as it is,
 * with a note. CLI_REFUSED, with advice, unless the quote is in one place.
 */
enum cli_exit cli_quote_settle(const struct cli_quotable *page,
                               const struct cli_quoter *quoter,
                               struct assay_place *place,
                               struct assay_buffer *words);

#endif
