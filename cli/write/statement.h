/* SPDX-License-Identifier: Apache-2.0 */
/*
 * statement.h - what the commands have in common that sign one record: who
 * signs, whom it speaks about, what it says, in an order in which nobody types
 * a passphrase or a text for a record that is then refused.
 */
#ifndef ASSAY_CLI_WRITE_STATEMENT_H
#define ASSAY_CLI_WRITE_STATEMENT_H

#include "input.h"
#include "record_builder.h"
#include "sign_post.h"

/* A statement under way. */
struct cli_statement {
    struct cli_context *context;
    const struct cli_args *args;
    const char *text_option;
    struct store_view *view;  /* While aim runs; NULL after it. */
    struct cli_signer signer; /* Chosen; unlocked after aim. */
    struct cli_builder builder;
    struct assay_buffer quoted; /* For cli_statement_place, as are the next. */
    struct assay_bytes speaker; /* As it was typed; optional. */
    struct cli_post post;
    struct assay_place *new_post; /* Its place, until it is signed; or NULL. */
    struct assay_id thread;
    bool has_saved; /* The command has made this capture: */
    struct assay_id saved;
    void *said; /* The command's own. */
};

/* Unlocks the signer's key and reads a text, so that nobody types for nothing:
 * one that was given is looked at before a passphrase is asked for, one that is
 * still to be written comes after. End it with cli_input_text_end. */
enum cli_exit cli_statement_read(struct cli_context *context,
                                 struct cli_signer *signer,
                                 const struct cli_args *args,
                                 struct cli_text *text);

/* Reads a text alone. A dry run asks for none, and takes a stand-in. */
enum cli_exit cli_statement_text(const struct cli_context *context,
                                 const struct cli_args *args,
                                 struct cli_text *text);

/* Signs the new post, and names it in its place and in the record's about. */
enum cli_exit cli_statement_put_post(struct cli_statement *statement,
                                     struct store_batch *batch);

/* What a command makes. */
struct cli_statement_form {
    enum assay_kind kind;
    bool needs_root; /* Only the team's root may say it. */
    bool is_once;    /* Refused with CLI_NO where the same person has said it of
                        the same records, that stands, and there is no new
                        note. */
    const char *option; /* The one that gives its text. */
    const char *hint;   /* For the editor, where that option is left out;
                           NULL: it then has no text. */
    /* Runs before aim, without a view, and so may store other records. May be
     * NULL. */
    enum cli_exit (*prepare)(struct cli_statement *statement);
    /* Puts into the draft whom the record speaks about, and refuses what the
     * signer may not say. NULL: nothing to do. */
    enum cli_exit (*aim)(struct cli_statement *statement);
    /* Writes the body; text may be NULL and borrows until the call returns.
     * NULL: the body is a note of text. */
    void (*write)(struct cli_statement *statement, const char *text);
    /* In place of option and write, for a command that signs several records:
     * stores them, with the key unlocked. */
    enum cli_exit (*save)(struct cli_statement *statement);
    /* Called when the record of write is stored; may be NULL. */
    void (*then)(struct cli_context *context, const struct assay_id *id);
};

/*
 * Chooses the signer, aims, unlocks the key and reads the text, writes the
 * record and prints its id. said is for aim and write. Whatever fails was said.
 */
enum cli_exit cli_statement_make(struct cli_context *context,
                                 const struct cli_args *args,
                                 const struct cli_statement_form *form,
                                 void *said);

#endif
