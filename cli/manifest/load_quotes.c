/* SPDX-License-Identifier: Apache-2.0 */
#include "load.h"

#include "../quote/quote.h"

#include <stdio.h>

/* The quotes of one capture. The first failure sticks. */
struct quoting {
    struct cli_load *load;
    size_t index;
    struct cli_quotable page; /* Opened for the first quote. */
    enum cli_exit exit_code;
};

static enum cli_exit open_page(struct quoting *quoting)
{
    const struct cli_load_capture *found =
        &quoting->load->captures[quoting->index];
    struct assay_capture capture = {.media_type =
                                        assay_bytes_of(found->media_type)};

    memcpy(capture.sha256, found->sha256, sizeof(capture.sha256));
    return cli_quotable_open(&quoting->page, quoting->load->context->ledger,
                             &capture);
}

/* Settles the quote of the entry at a position of a claim's list. */
static void settle(struct quoting *quoting, struct cli_manifest_place *place,
                   size_t claim, const char *list, size_t position)
{
    char where[96];
    const struct cli_quoter quoter = {
        .where = where, .is_manifest = true, .is_in_source = place->in_source};

    if (quoting->exit_code != CLI_DONE ||
        place->capture.index != quoting->index || place->quote == NULL) {
        return;
    }
    if (!quoting->page.is_open) {
        quoting->exit_code = open_page(quoting);
    }
    if (quoting->exit_code == CLI_DONE && !cli_interrupt_has_come()) {
        (void)snprintf(where, sizeof(where), "claims[%zu].%s[%zu]", claim, list,
                       position);
        cli_load_place(quoting->load, place, &place->settled);
        quoting->exit_code = cli_quote_settle(&quoting->page, &quoter,
                                              &place->settled, &place->words);
    } else if (quoting->exit_code == CLI_DONE) {
        quoting->exit_code = CLI_INTERRUPTED;
    }
}

enum cli_exit cli_load_quotes(struct cli_load *load, size_t index)
{
    const struct cli_manifest *manifest = load->manifest;
    struct quoting quoting = {.load = load, .index = index};

    for (size_t i = 0; i < manifest->claim_count; i++) {
        for (size_t j = 0; j < manifest->claims[i].place_count; j++) {
            settle(&quoting, &manifest->claims[i].places[j], i, "places", j);
        }
    }
    for (size_t i = 0; i < manifest->source_count; i++) {
        struct cli_manifest_source *source = &manifest->sources[i];

        settle(&quoting, &source->place, source->claim, "sources",
               source->position);
    }
    cli_quotable_close(&quoting.page);
    return quoting.exit_code;
}

void cli_load_quotes_clear(struct cli_load *load)
{
    const struct cli_manifest *manifest = load->manifest;

    for (size_t i = 0; i < manifest->claim_count; i++) {
        for (size_t j = 0; j < manifest->claims[i].place_count; j++) {
            assay_buffer_clear(&manifest->claims[i].places[j].words);
        }
    }
    for (size_t i = 0; i < manifest->source_count; i++) {
        assay_buffer_clear(&manifest->sources[i].place.words);
    }
}
