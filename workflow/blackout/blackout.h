/* SPDX-License-Identifier: Apache-2.0 */
/*
 * blackout.h - removes words from a whole check (docs/engineers/records.md
 * section 12.8).
 *
 * A signed text can't be changed. So each part that has the words is signed
 * again with bars in their place, and the original is retracted and erased. A
 * copy has a new id, so the parts that name the original are copied, too. Parts
 * that no longer count, such as a corrected verdict, are only erased. A copy of
 * a draft is a draft, and rooms hide a copy with its original.
 *
 * A saved file or thread with the words can only go if no check needs it. So
 * the black-out covers all the desk's checks that share one, or a twin of it
 * (same_file.h), and the other checks of a split claim. Their parts are in one
 * list, each part once, and are judged and written together.
 *
 * A plan may find twins, and other forms of the words that the member takes
 * too. It then begins again with these.
 *
 * gather.c lists the parts, plan.c decides what becomes of each, and write.c
 * makes the records with the content of rewrite.c and files.c. The caller
 * signs.
 */
#ifndef ASSAY_WORKFLOW_BLACKOUT_BLACKOUT_H
#define ASSAY_WORKFLOW_BLACKOUT_BLACKOUT_H

#include "protocol/buffer.h"
#include "protocol/kinds/capture.h"
#include "store/acts/choosing.h"
#include "store/write/author.h"

#include <jansson.h>

/* A record that has the words, may have them, or loses a source, and is not
 * changed. */
struct blackout_remainder {
    struct assay_id id;
    const char *reason; /* As in docs/engineers/json.md; static. */
    bool is_ours;
};

struct blackout_check {
    struct assay_id claim; /* The current wording, before the black-out. */
    bool is_ours;          /* That claim. */
    const struct blackout_part *last_erased;
    uint64_t draft_lsn; /* Of its newest unfinished verdict. */
};

enum blackout_refusal {
    BLACKOUT_ALLOWED,
    BLACKOUT_FINDS_NOTHING,
    BLACKOUT_FILE_IS_NO_PART,
    BLACKOUT_COVER_DOES_NOT_FIT,
    BLACKOUT_NEEDS_EDITOR,
    /* A published verdict has to be signed again, and this signer's would wait.
     */
    BLACKOUT_NEEDS_ROOT,
    BLACKOUT_UNDECIDED /* Another form of the words. */
};

/* Stores a record in the batch. */
typedef enum assay_err (*blackout_sign_fn)(void *context,
                                           struct store_draft *record,
                                           struct assay_id *id_out);

/* Set the first group of members, and leave the rest zero. */
struct blackout {
    struct store_ledger *ledger;
    struct assay_authority by;
    struct assay_id claim;     /* Any wording; afterwards the current one. */
    struct assay_buffer files; /* Owned: ids of captures that go unread. */
    /* If it has a media type, the picture that takes the place of the one file:
     * its type, size and hash. There are no words then. */
    struct assay_capture cover;
    struct assay_bytes cover_bytes; /* Unless the ledger has them. */
    struct store_choosing choosing;
    bool keeps_files; /* The copies of saved files are stored. */
    blackout_sign_fn sign;
    void *context;

    enum blackout_refusal refusal;
    struct blackout_check *checks; /* The one that was named comes first. */
    size_t check_count;
    struct assay_buffer remainders;
    struct assay_buffer phrases;      /* See formats/quote/phrases.h. */
    struct assay_buffer short_links;  /* Keys, from its pages' archives. */
    struct assay_buffer twins;        /* Ids of the desk's captures. */
    struct assay_buffer forms;        /* Of struct blackout_form. */
    struct assay_buffer erased_files; /* Their hashes, as phrases. */
    struct blackout_words *words;
    size_t words_count;
    struct blackout_part *parts;
    size_t part_count;
    struct assay_id_entry *part_indexes;
    struct assay_buffer texts; /* An array of the buffers that bodies borrow. */
    enum assay_err err;        /* The first failure. Later steps do nothing. */
};

/* Borrows the words. False if they are no phrase. */
bool blackout_add_words(struct blackout *blackout, struct assay_bytes typed);

/* Sets refusal, checks and remainders, and may be run again. Errors are the
 * view's, and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err blackout_plan(struct blackout *blackout,
                             struct store_view *view);

/* Carries out an allowed plan of this batch. Also the errors of signing and of
 * files, and ASSAY_E_LIMIT if a copy is too large for a record. It sets the
 * refusal if only an editor may cancel a schedule; drop the batch then. */
ASSAY_MUST_CHECK
enum assay_err blackout_write(struct blackout *blackout,
                              struct store_batch *batch);

/* Adds the warnings of docs/engineers/json.md about a plan. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err blackout_doubts(const struct blackout *blackout, json_t *list);

/* Whether a record gets a copy. */
bool blackout_copies(const struct blackout *blackout,
                     const struct assay_id *id);

/* The id of a record's copy if it has one by now; else its own. */
struct assay_id blackout_new_id(const struct blackout *blackout,
                                const struct assay_id *id);

/* Whether a published file is erased, and its copy lacks more than the words:
 * a picture, a recording, an archive, or a document with pictures. */
bool blackout_takes_file(const struct blackout *blackout,
                         const struct assay_id *id);

/* Whether a claim was made in a capture. */
bool blackout_is_checked_file(const struct blackout *blackout,
                              const struct assay_id *id);

/* Whether a capture is the sentence that takes the place of a file without a
 * text. */
bool blackout_is_placeholder(const struct assay_capture *capture);

/* Whether a text has the words; also true if memory ran out. */
bool blackout_is_in(const struct blackout *blackout, struct assay_bytes text);

void blackout_clear(struct blackout *blackout);

#endif
