/* SPDX-License-Identifier: Apache-2.0 */
/*
 * statement.h - what the commands have in common that act on a check: choosing
 * the signer, reading the request and running its planner, in an order in which
 * nobody types a passphrase or a text for an act that is then refused.
 */
#ifndef ASSAY_CLI_WRITE_STATEMENT_H
#define ASSAY_CLI_WRITE_STATEMENT_H

#include "act.h"
#include "input.h"
#include "record_builder.h"
#include "sign_post.h"

/* A statement under way. */
struct cli_statement {
    struct cli_context *context;
    const struct cli_args *args;
    const char *text_option;
    struct store_view *view;    /* While the request is read; else NULL. */
    struct cli_signer signer;   /* Chosen; unlocked after that. */
    struct assay_buffer quoted; /* For cli_statement_place, as are the next. */
    struct assay_bytes speaker; /* As it was typed; optional. */
    struct cli_post post;
    struct assay_place *new_post; /* Its place, until it is signed; or NULL. */
    struct assay_id thread;
    bool has_saved; /* The command has made this capture: */
    struct assay_id saved;
    bool is_saved_public;
    void *request; /* The command's own. */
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

/* The records of a kind that the values of an option name. */
struct cli_ids {
    struct assay_id items[ASSAY_LIST_MAX];
    size_t count;
};

/* Adds one, unless it is there. CLI_REFUSED if the list is full. */
enum cli_exit cli_ids_add(struct cli_ids *ids, const struct assay_id *id);

/* Adds those of an option, while the request is read. */
enum cli_exit cli_statement_ids(const struct cli_statement *statement,
                                const char *option, enum assay_kind kind,
                                struct cli_ids *ids);

static inline struct store_ids cli_ids_of(const struct cli_ids *ids)
{
    return (struct store_ids){ids->items, ids->count};
}

/* What a command does. Only plan is required. */
struct cli_statement_form {
    const char *name; /* Chooses the words of a refusal (refusals.h). */
    bool keeps_hour;  /* It may write the next version of a scheduled draft. */
    bool has_choices; /* Its planner may meet some (choices.h). */
    bool removes;     /* It may be about a byline, so it signs none again. */
    bool needs_root;  /* Only the team's root may say it. */
    const char *option; /* The one that gives its text. */
    const char *hint;   /* For the editor, where that option is left out; NULL:
                           it then has no text. */
    /* Runs first, without a view, and so may store other records. */
    enum cli_exit (*prepare)(struct cli_statement *statement);
    /* Turns the options into the request, which must not borrow from the view.
     */
    enum cli_exit (*read)(struct cli_statement *statement);
    /* Calls the planner. It may run twice, first without a key. */
    void (*plan)(struct cli_statement *statement, struct store_act *act,
                 struct assay_bytes text);
    /* Called once, after a plan that was not refused. */
    void (*warn)(struct cli_statement *statement, struct store_act *act);
    /* Called at the end, also after a refusal. */
    void (*then)(struct cli_statement *statement,
                 const struct store_outcome *outcome, enum cli_exit code);
};

/* A form's read for a request that begins with an id: the record that the first
 * argument names. */
enum cli_exit cli_statement_record(struct cli_statement *statement);

/* Does all that, and prints the outcome's id. Whatever fails was said. */
enum cli_exit cli_statement_make(struct cli_context *context,
                                 const struct cli_args *args,
                                 const struct cli_statement_form *form,
                                 void *request);

#endif
