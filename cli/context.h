/* SPDX-License-Identifier: Apache-2.0 */
/*
 * context.h - what every command works with: the ledger, and what people's
 * words for records, teams and keys mean.
 */
#ifndef ASSAY_CLI_CONTEXT_H
#define ASSAY_CLI_CONTEXT_H

#include "command.h"
#include "protocol/buffer.h"
#include "store/keys/keyring.h"
#include "store/ledger.h"
#include "store/teams/follows.h"
#include "store/view.h"
#include "store/write/batch.h"

#include <jansson.h>

/* What a command was asked to publish, and who can read what it wrote. */
struct cli_publishing {
    bool is_asked; /* --publish or --at */
    uint64_t at_s; /* --at, or 0. */
    size_t held_count;
    size_t released_count;
    bool has_public;  /* A part of a check was public at once. */
    bool has_removal; /* So was a retraction or a takedown. */
    bool is_warned;   /* The ledger's owner knows that records stay public. */

    /* What became of an earlier schedule, as in struct store_outcome. */
    unsigned hints;
    struct assay_id ended;
    uint64_t ended_s;
    char again[ASSAY_ID_TEXT_MAX]; /* A new draft that needs a sign-off. */

    bool must_send;       /* The command has set or ended a schedule */
    struct assay_id team; /* of this team. */
};

/* What a command's write changes for readers and partners. */
struct cli_effect {
    bool is_wanted;
    bool names_drafts; /* If not, but it publishes, it names those that stay. */
    bool
        is_dry_run; /* No key is unlocked, no text asked for, nothing stored. */
    bool has_subject;
    struct assay_id subject;
    bool has_shown; /* The user is asked. Words may have led to this record: */
    struct assay_id shown;
    const struct blackout *blackout; /* While one is written. */
    const char *lang;                /* Of the headlines; NULL: English. */
    json_t *agreed; /* Owned: what the user has said yes to, or NULL. */
    json_t *found;  /* Owned: of the batch that ended last, or NULL. */
    /* The user's choices, which outlast a dry run (write/choices.h): */
    struct assay_buffer answers; /* Owned, as is the next. */
    struct assay_buffer choices; /* That the planner has met in its last run. */
    size_t option_answers_len;   /* Options gave the answers up to here. */
    bool keeps_all_work;         /* Of a member who leaves. */
    struct assay_id team;        /* Whose nodes the choices are about. */
    struct assay_buffer unreached; /* Owned keys; see write/desk_sync.h. */
};

struct cli_context {
    const char *ledger_option; /* --ledger, or NULL. */
    const char *as_option;     /* --as, or NULL: the key that signs. */
    const char *team_option;   /* --team, or NULL. */
    bool json;                 /* --json */
    bool publishes_barred;     /* --publish-blacked-out */
    bool signs_as_editor;      /* A key that has two roles uses the editor's. */
    struct store_ledger *ledger; /* Opened by cli_context_open; main closes. */
    uint64_t now_s;              /* Unix time when the command began. */
    int unsigned_fd; /* Unless 0, a long write goes there, not into the ledger.
                      */
    bool has_desk;   /* Set with the next by cli_context_counted. */
    struct assay_id desk;
    struct cli_publishing publishing;
    struct cli_effect effect;
    struct cli_session *session; /* As in write/session.h; or NULL. */
};

/* The folder of the ledger: --ledger, or what store/where.h finds. malloc'ed;
 * NULL (said on standard error) where none can be told. */
char *cli_context_folder(const struct cli_context *context);

/* Opens the ledger, once. Not CLI_DONE: the reason was said. */
enum cli_exit cli_context_open(struct cli_context *context,
                               enum store_mode mode);

/* Opens it for writing, and first makes it if there is none. */
enum cli_exit cli_context_open_or_make(struct cli_context *context);

/* Reports an error of the open ledger and returns its exit code. CLI_DONE for
 * ASSAY_OK. */
enum cli_exit cli_context_err(const struct cli_context *context,
                              enum assay_err err);

/* Opens it and begins a view; end it with store_view_end. */
enum cli_exit cli_context_view(struct cli_context *context, uint64_t as_of_s,
                               struct store_view **view_out);

/* Begins a batch in the open ledger; end it with cli_context_batch_end. */
enum cli_exit cli_context_batch(const struct cli_context *context,
                                struct store_batch **batch_out);

/* Finds the effect of a batch, if the command shows it. CLI_TRIED in a dry run,
 * and CLI_REFUSED if the user has agreed to another. */
enum cli_exit cli_context_effect(struct cli_context *context,
                                 struct store_batch *batch);

/* Commits if code and cli_context_effect are CLI_DONE. Otherwise aborts the
 * batch, which may be NULL, and returns that code. */
enum cli_exit cli_context_batch_end(struct cli_context *context,
                                    struct store_batch *batch,
                                    enum cli_exit code);

/*
 * The record that a whole or short text form means. kind is what it must be
 * (enum assay_kind), or 0 for any. CLI_NO where nothing or several fit (the
 * candidates are listed on standard error), CLI_USAGE where it is no id, or
 * one of another kind.
 */
enum cli_exit cli_context_record(struct store_view *view, const char *text,
                                 uint64_t kind, struct assay_id *id_out);

/* The same, with its row, which borrows from the view. */
enum cli_exit cli_context_row(struct store_view *view, const char *text,
                              uint64_t kind, struct store_row *row_out);

/* The team that a team1... form or an exact name means. */
enum cli_exit cli_context_team(struct store_view *view, const char *text,
                               struct assay_id *team_out);

/* The same, but a whole id may name a team that is not held yet. */
enum cli_exit cli_context_any_team(struct store_view *view, const char *text,
                                   struct assay_id *team_out);

/* The key in the keyring that a name or key1... form means. */
enum cli_exit cli_context_key(struct cli_context *context, const char *text,
                              struct store_key_info *info_out);

/* The key that text means; NULL: that of --as, else the only one there is.
 * CLI_USAGE, with their names, where there are several. */
enum cli_exit cli_context_one_key(struct cli_context *context, const char *text,
                                  struct store_key_info *info_out);

/* Says why the keyring, or its key called name (NULL: none in particular),
 * gives err; of permissions that are not safe, where and what to do. Returns
 * the exit code that fits. */
enum cli_exit cli_context_keys_err(const struct cli_context *context,
                                   const char *name, enum assay_err err);

/* The teams that keys here speak for (store_own_teams): they always count
 * here. malloc'ed. */
enum cli_exit cli_context_own_teams(struct cli_context *context,
                                    struct store_view *view,
                                    struct assay_id **teams_out,
                                    size_t *count_out);

/* The teams that count besides the trusted ones: for the own team that --team
 * names, else for the ledger as a whole (store/teams/counted.h). malloc'ed. */
enum cli_exit cli_context_counted(struct cli_context *context,
                                  struct store_view *view,
                                  struct assay_id **teams_out,
                                  size_t *count_out);

/* The same, for a caller that has the own teams. Finding those again would read
 * every key file again. */
enum cli_exit cli_context_counted_for(struct cli_context *context,
                                      struct store_view *view,
                                      const struct store_teams *own,
                                      struct store_teams *counted_out);

/* After either: the desk whose checks lead. It is that of --team, or else the
 * one at home; NULL if there are none or several. */
const struct assay_id *cli_context_desk(const struct cli_context *context);

#endif
