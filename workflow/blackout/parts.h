/* SPDX-License-Identifier: Apache-2.0 */
/*
 * parts.h - what the files of this folder share while they black out words.
 */
#ifndef ASSAY_WORKFLOW_BLACKOUT_PARTS_H
#define ASSAY_WORKFLOW_BLACKOUT_PARTS_H

#include "blackout.h"
#include "body.h"

struct blackout_words {
    struct assay_bytes typed;
    bool is_found;
    bool is_form; /* Of other words. These come last. */
};

/* Another form of some words, such as #FindAnnLee. */
struct blackout_form {
    struct assay_bytes text;
    size_t words_index;
    enum store_chosen chosen;
};

struct blackout_part {
    struct assay_id id;
    uint64_t kind;
    uint64_t lsn;
    uint64_t time_s;
    size_t check_index; /* Of the first check that has it. */
    bool is_ours;
    bool is_signers;
    bool is_draft;
    bool is_live;        /* It counts, or may once it is published. */
    bool is_covered;     /* Hidden or taken down, but not with its check. */
    bool is_blacked_out; /* Earlier. */
    bool has_words;
    struct assay_id origin; /* Of a claim, source or verdict. */

    /* Of a capture: */
    bool file_has_words;
    bool is_unread;      /* It has no text that a program reads reliably. */
    bool has_picture;    /* Beside its text, there may be one in the file. */
    bool has_screenshot; /* A picture belongs to this page. */
    bool is_checked;     /* A claim was made in it. */
    bool is_quoted;      /* By a live part of this desk. */
    bool is_original;    /* Private material, of which only a copy goes out. */
    bool is_picture;
    bool is_attached;               /* To a page, as its picture or archive. */
    bool has_users;                 /* The checks that share it are gathered. */
    struct assay_bytes lost_markup; /* Of struct assay_run; its copy gets it. */
    bool can_mislead;               /* Without that markup. */
    struct blackout_file *file;     /* Owned; open once it is copied. */

    /* Of a verdict that only gave its article a new address: */
    bool has_moved;
    struct assay_id moved_from;

    /* Of any verdict: */
    bool has_note;                         /* Of an update or a correction. */
    const struct blackout_part *note_from; /* Its copy gets that one's note. */

    bool is_copied;
    bool is_erased;
    bool is_cancelled; /* A schedule without the words keeps its plan. */
    bool loses_reason; /* A retraction with the words. */
    bool has_copy;     /* By now. */
    struct assay_id copy;
};

/* Notes a failure, and returns whether all went well so far.
 * ASSAY_E_NOT_FOUND is not noted. */
bool blackout_is_ok(struct blackout *blackout, enum assay_err err);

/* Adds a part that is new. Pointers to parts end here, and when they are
 * sorted.
 */
void blackout_add_part(struct blackout *blackout,
                       const struct blackout_part *part);

/* Leaves no checks, parts and remainders. */
void blackout_forget_parts(struct blackout *blackout);

/* Puts the parts from an index on each after those that it may name. */
void blackout_sort_parts(struct blackout *blackout, size_t first);

/* NULL if id is NULL, or no part. */
struct blackout_part *blackout_part_of(const struct blackout *blackout,
                                       const struct assay_id *id);

/* Takes a buffer, and lends its bytes until the black-out is cleared. */
struct assay_bytes blackout_keep(struct blackout *blackout,
                                 struct assay_buffer *text);

/* The text with bars, and with the ids of copies for those of originals. */
struct assay_bytes blackout_text(struct blackout *blackout,
                                 struct assay_bytes text);

/* words.c */

/* As blackout_is_in, and notes which words were found. */
bool blackout_search_exact(struct blackout *blackout, struct assay_bytes text);

/* The same, and the other forms in the text become choices. */
bool blackout_search(struct blackout *blackout, struct assay_bytes text);

/* The same for the source of a page. Its links may have other forms. */
bool blackout_search_source(struct blackout *blackout,
                            struct assay_bytes bytes);

/* Leaves only the words that were typed. */
void blackout_forget_forms(struct blackout *blackout);

/* Adds the forms from an index on to the words, if the member takes them.
 * Returns whether there were any. */
bool blackout_take_forms(struct blackout *blackout, size_t first);

bool blackout_is_undecided(const struct blackout *blackout);

/* Adds the phrases that the desk is to remember. */
void blackout_list_remembered(const struct blackout *blackout,
                              struct assay_buffer *phrases);

/* gather.c */

/* Adds the check that was named, and the twins. */
void blackout_gather(struct blackout *blackout, struct store_view *view);

/* Adds the checks that share a file which is known to have the words. */
void blackout_gather_sharing(struct blackout *blackout,
                             struct store_view *view);

/* repeat.c */

/* Whether another check's black-out has done what is asked of the named check,
 * and this is the first time that somebody asks since. */
bool blackout_is_done_by_other(struct blackout *blackout,
                               struct store_view *view);

/* same_material.c */

/* Adds to the twins, once the words were searched. Returns whether there are
 * new ones. */
bool blackout_find_twins(struct blackout *blackout, struct store_view *view);

/* Adds other checks to the remainders, once all parts are decided. */
void blackout_list_same_material(struct blackout *blackout,
                                 struct store_view *view);

/* rewrite.c */

/* Adds the text in which an address is searched for words. */
void blackout_decode_address(struct assay_bytes url, struct assay_buffer *out);

/* An article's address is never changed, so it is asked for by itself. */
bool blackout_is_in_record(struct blackout *blackout,
                           const struct assay_record *record);
bool blackout_is_in_article_address(struct blackout *blackout,
                                    const struct assay_record *record);

/* Makes a body that of the record's copy. */
void blackout_rewrite(struct blackout *blackout, struct blackout_body *body);

/* files.c */

/* Sets file_has_words, is_unread, has_picture and can_mislead, and
 * adds to short_links. */
void blackout_read_file(struct blackout *blackout,
                        const struct assay_record *capture,
                        struct blackout_part *part);

/* Makes a capture's body that of the file's copy. */
void blackout_copy_file(struct blackout *blackout, struct store_view *view,
                        struct blackout_part *part,
                        struct assay_capture *capture);

/* Moves a place's quote into the copy that a file has got. */
void blackout_quote(struct blackout *blackout, const struct blackout_file *file,
                    struct assay_place *place);

void blackout_file_free(struct blackout_file *file);

#endif
