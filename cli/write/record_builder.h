/* SPDX-License-Identifier: Apache-2.0 */
/*
 * record_builder.h - a record on its way from the command line into the ledger:
 * whom it speaks about, its body, and the checks of what a person typed, each
 * of which says on standard error which option is wrong.
 */
#ifndef ASSAY_CLI_WRITE_RECORD_BUILDER_H
#define ASSAY_CLI_WRITE_RECORD_BUILDER_H

#include "formats/input/typed_value.h"
#include "signer.h"

#include "protocol/buffer.h"
#include "protocol/kinds/body.h"

/* A record being made. It borrows nothing that it does not copy, and its
 * store part borrows from its own buffer: do not copy the struct. */
struct cli_builder {
    struct store_draft store;
    struct assay_cbor_writer writer; /* Into buffer; for a kind's _write. */
    uint8_t salt[ASSAY_SALT_SIZE];   /* Fresh; for a kind's _write. */
    uint8_t buffer[ASSAY_RECORD_MAX];
};

/* Begins a record of that kind with a fresh salt and nothing in it. */
void cli_builder_begin(struct cli_builder *builder, enum assay_kind kind);

/* Adds one thing it speaks about; one that is there already is not added
 * again. CLI_REFUSED beyond ASSAY_LIST_MAX. */
enum cli_exit cli_builder_about(struct cli_builder *builder,
                                enum assay_relation relation,
                                const struct assay_id *id);

/* Takes what the writer was given as the body. CLI_REFUSED where the texts
 * together are longer than a record. */
enum cli_exit cli_builder_end(struct cli_builder *builder);

/* Begins a retraction and fills it in. One that erases a check names its
 * article. */
enum cli_exit cli_builder_retraction(struct cli_builder *builder,
                                     struct store_view *view,
                                     const struct assay_id *id,
                                     const char *reason, bool erases);

/* Opens the ledger for writing and begins a view of all of it. */
enum cli_exit cli_builder_view(struct cli_context *context,
                               struct store_view **view_out);

/* All values of an option that may repeat; they borrow from args. CLI_USAGE for
 * more than a list holds, or one that doesn't fit its form. */
enum cli_exit cli_builder_list(const struct cli_args *args, const char *name,
                               enum fmt_option_form form,
                               struct assay_text_list *list);

/* The last value of an option as bytes that borrow from args; no bytes where
 * it was not given. One that takes a TEXT may be read from standard input now
 * (cli_input_value). CLI_USAGE if it doesn't fit that form. */
enum cli_exit cli_builder_option(const struct cli_args *args, const char *name,
                                 enum fmt_option_form form,
                                 struct assay_bytes *text_out);

/* A record and who speaks in it; both borrow from view. CLI_REFUSED where its
 * path of authority is not held, since nobody can then answer for it. */
enum cli_exit cli_builder_target(struct store_view *view,
                                 const struct assay_id *id,
                                 struct store_row *row_out,
                                 const struct assay_authority **by_out);

/* Who the signer is in view. */
enum cli_exit cli_builder_signer(struct store_view *view,
                                 const struct cli_signer *signer,
                                 const struct assay_authority **by_out);

/* The options that quote a claim from a saved page, as rows of a table. */
/* clang-format off */
#define CLI_CLAIM_QUOTE_OPTIONS \
    {"capture", "CAPTURE", "the saved copy of the page it appears in", \
     false, false}, \
    {"quote", "TEXT", "the exact words of the claim on that page", \
     false, false}, \
    {"prefix", "TEXT", "the words just before the quote", false, false}, \
    {"suffix", "TEXT", "the words just after the quote", false, false}, \
    {"in-source", NULL, "quote the page's source code, which readers don't see", \
     false, false}
/* clang-format on */

#endif
