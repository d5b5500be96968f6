/* SPDX-License-Identifier: Apache-2.0 */
/*
 * job.h - an import of fact checks under way. Its steps, in order:
 *
 *   known_checks.h  finds the checks that the ledger has
 *   entries.h       makes a check of each row, of a file or of a page
 *   doubts.h        finds the rows that a person should look at
 *   pairing.h       finds the known check that each row is
 *   last_signed.h   finds what the source has changed since it was last signed
 *   compare.h       makes an edit of those fields
 *   waits.h         holds back what can't be signed, and asks about it
 *
 * plan.h runs them.
 *
 * Whoever has the key then signs the plan.
 *
 * The table has the memory of all steps, and their first error.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_JOB_H
#define ASSAY_WORKFLOW_IMPORT_JOB_H

#include "../capture/job.h"
#include "../stored_check.h"
#include "formats/quote/fold.h"
#include "formats/tables/map.h"
#include "protocol/id_table.h"
#include "questions.h"
#include "store/desk/imports.h"
#include "store/lsn_set.h"
#include "store/public/visibility.h"
#include "store/watch.h"

/* The format of a website's rows, which the note of an import record names. */
#define IMPORT_SITE_FORMAT "website"

/* What becomes of a row. */
enum import_row_status {
    IMPORT_ROW_STATUS_NEW,
    IMPORT_ROW_STATUS_CHANGED,
    IMPORT_ROW_STATUS_HERE,
    IMPORT_ROW_STATUS_REPEATED, /* Another row of the file is the same check. */
    IMPORT_ROW_STATUS_KEPT_OUT, /* Withdrawn, erased or corrected in the ledger.
                                 */
    IMPORT_ROW_STATUS_SKIPPED,
    IMPORT_ROW_STATUS_REFUSED,
    IMPORT_ROW_STATUS_WAITING, /* For the answer to a question. */
    IMPORT_ROW_STATUS_COUNT
};

/* The ways to find a check again. */
enum import_key {
    IMPORT_KEY_CHECK, /* Its address and its claim. */
    IMPORT_KEY_ADDRESS,
    IMPORT_KEY_WORDING,
    IMPORT_KEY_COUNT
};

/* In the order in which a row prefers them. */
enum import_state {
    IMPORT_LIVE,
    IMPORT_GONE,      /* Withdrawn because its source had withdrawn it. */
    IMPORT_WITHDRAWN, /* By hand. */
    IMPORT_REPLACED
};

/* A version of a verdict, or a source that reports a check. */
struct import_known {
    uint64_t lsn;
    struct assay_id address; /* Its keys. */
    struct assay_id wording;
    enum import_state state;
    unsigned removal; /* Of enum import_removal; 0 for none. */
    bool is_ours;
    bool is_verdict;
    bool is_reworded;           /* Its claim has a newer wording. */
    struct import_known *last;  /* Of its check, once that is looked up. */
    struct import_known *next;  /* Among the team's last versions. */
    struct import_entry *entry; /* The row that stands for it; or NULL. */

    /* For a website, and only of a last version (signed_pages.h): */
    struct import_page *page;  /* NULL if it has none. */
    struct import_page *named; /* The page at its own address; or NULL. */
    struct import_known *next_on_page;
    bool has_copy;
};

struct import_link {
    struct import_known *known;
    struct import_link *next;
};

/* What a check says before a row changes it. */
struct import_earlier {
    struct assay_bytes claim;
    struct assay_bytes word;
    enum assay_rating rating;
    const struct assay_bytes *values; /* By field; see import_preview_values. */
    struct assay_bytes new_sources;   /* Of the row; a line each. */
};

/* A file or an article that rows come from. */
struct import_input {
    uint8_t origin[STORE_MARK_ORIGIN_SIZE];
    const struct capture_saved *saved; /* Of an article; else NULL. */
    const char *feed_date;             /* What its feed says of it; or NULL. */
    const char *feed_language;
    bool is_backlog;    /* An old article without markup. */
    bool may_be_erased; /* See struct website_article. */
    bool is_old_copy;   /* Of a file at an address, by the server's answer. */
    bool is_piped;      /* So its origin stands only for its header. */
    const char *confirmed; /* The code of its columns (sheets.h); or NULL. */
    bool has_added_column; /* That is not confirmed. */
};

/* An article that the website did not give when it was last asked. */
struct import_absence {
    const char *url;
    const char *moved_to; /* Where it redirects to; or "". */
    bool is_gone; /* That is certain, and nobody has decided on its checks. */
    bool is_settled;
    size_t file; /* Of one that is gone. */
};

enum import_difference_kind {
    IMPORT_DIFFERENCE_NEW,
    IMPORT_DIFFERENCE_MOVED,
    IMPORT_DIFFERENCE_CORRECTED,
    IMPORT_DIFFERENCE_REMOVED,
    IMPORT_DIFFERENCE_WITHDRAWN,
    IMPORT_DIFFERENCE_RESTORED
};

/* Something that was signed from a row, and is no longer in it. */
struct import_loss {
    struct import_loss *next;
    const char *part; /* "speaker", "source" or "appearance" */
    struct assay_bytes text;
    bool is_source;
    struct assay_id source;
    uint64_t lsn;
    struct assay_id record; /* The imported one that has brought it. */
};

/* How a row differs from its check. */
struct import_difference {
    enum import_difference_kind kind;
    struct assay_bytes named_url; /* Another page that the markup names. */
    struct assay_bytes earlier_url;
    struct assay_bytes note;
    bool is_update; /* The note tells of new facts, not of an error. */
    struct import_loss *losses;
};

/* How sure pairing.h is that a row is its check. */
enum import_pairing {
    IMPORT_PAIR_SURE,
    IMPORT_PAIR_BY_WORDS, /* It may be another claim. */
    IMPORT_PAIR_BY_MOVE   /* It may be another check of the same claim. */
};

/* Why a change is not signed (waits.h). */
enum import_obstacle {
    IMPORT_NO_OBSTACLE,
    IMPORT_DRAFT_WAITS,
    IMPORT_RIVALS,       /* The check has two current versions. */
    IMPORT_FIXED_CLAIM,  /* The desk can't give it another wording. */
    IMPORT_IS_COVERED,   /* Taken down or hidden. */
    IMPORT_TOUCHES_BARS, /* Or words of an erased version. */
    IMPORT_CONFLICT,
    IMPORT_DAMAGED,
    IMPORT_RESEMBLES, /* The row may be a removed check. */
    IMPORT_OBSTACLE_COUNT
};

struct import_entry {
    const struct fmt_row *row;
    struct fmt_check check;
    struct assay_bytes rating_phrase; /* The word without an explanation. */
    enum assay_rating own_rating; /* Set before the check's may replace it. */
    enum assay_rating likely_rating; /* If a person must confirm it; else 0. */
    struct assay_bytes title;
    struct assay_bytes body;     /* The rationale without the title. */
    struct assay_bytes headline; /* From assay-headline. */
    bool states_headline;        /* Or that the verdict has none. */
    bool keeps_layout;           /* Its title stays a paragraph. */
    bool is_rating_given;        /* Not guessed from the word. */
    bool has_unknown_word;  /* Neither the map nor Assay has a rating for it. */
    bool has_no_speaker;    /* Not even the one of its earlier version. */
    bool has_whole_reasons; /* A title or text that they lack is gone. */
    bool is_withdrawn;      /* Its status says so. */
    struct assay_id keys[IMPORT_KEY_COUNT];
    struct assay_id row_key; /* Of its address and claim, as it came. */
    bool has_mark;           /* An import has signed a row with that key: */
    struct store_mark_value mark;
    struct import_asked *questions;
    /* Parts of its change that wait while the rest is signed. Each is a copy of
     * the row with questions of its own. */
    struct import_entry *next_part;

    enum import_row_status status;
    const char *remark; /* Why it is refused, or what was left out of it. */
    enum import_obstacle obstacle;
    struct import_difference difference;
    bool is_damaged;    /* See damage.h. */
    bool has_odd_signs; /* Likewise. */
    bool has_left_out;  /* Its remark names a change that is not signed. */
    bool needs_editor;  /* It is refused only for the signer's role. */
    bool is_concealed;  /* It may have removed words, so its check is empty. */
    bool hides_page;    /* Its page is neither named, signed nor kept. */
    unsigned trail;     /* A bit for each key that is new to a removed check. */
    unsigned as_erased; /* The fields that are those of an erased version. */
    /* Of the version marks of its blacked-out check with the row's reasons:
     * with the check's rating, and with the row's. */
    struct assay_id unedited_keys[2];
    bool lacks_bars;    /* The words of its check's black-out are not known. */
    bool stays_pending; /* Its page is looked at again, although nothing waits.
                         */

    /* For a known check: */
    struct import_known *pair; /* Its last version. */
    enum import_pairing pairing;
    const struct import_known *known; /* The version that the row replaces. */
    struct import_change *change;     /* See last_signed.h. */
    struct assay_id record;           /* That version, */
    struct assay_id claim;            /* its claim, */
    struct assay_id first;            /* and the first version. */
    struct import_earlier *earlier;
    bool keeps_claim;
    bool keeps_words; /* Its claim differs at most in topics and places. */
    bool keeps_finding;
    bool is_unrelated; /* Its words have little to do with the known ones. */
    bool is_wording_asked;
    bool has_other_speaker;
    struct assay_bytes stale_headline; /* See reasons.h. */
    bool rewrites; /* It takes something away that readers have. */
};

enum import_removal {
    IMPORT_ERASED = 1,
    IMPORT_COVERED = 2, /* Taken down or hidden. */
    IMPORT_BLACKED_OUT = 4,
    IMPORT_ALIKE = 8 /* The row only resembles such a check. */
};

/* All that has one key. */
struct import_slot {
    struct assay_id_entry entry;
    struct import_link *links; /* The newest first. */
    struct import_entry *row;
    size_t row_count;      /* Of an address, */
    size_t unpaired_count; /* and those of its rows that have no check. */
    /* For the key of a whole claim, which several desks' checks can share: */
    struct assay_id claim;
    size_t use_count;
    bool has_verdict;
    unsigned removals;            /* For a key of erasure_marks.h. */
    struct import_page *page;     /* See signed_pages.h. */
    struct import_undone *undone; /* See undone.h; the last one first. */
};

struct import_job {
    struct fmt_table table;
    struct fmt_map map;
    struct assay_id team;
    uint64_t now_s;
    struct import_input *inputs; /* By the file of a row. */
    bool is_forced;
    bool shows_all_changes; /* In the preview, for the app. */
    bool says_yes;          /* To the confirmation of a sheet (sheets.h). */
    bool is_upset;          /* A website has changed many articles at once. */
    bool is_site;           /* The rows are from articles. Then: */
    struct assay_bytes site_url;
    const struct import_absence *absences;
    size_t absence_count;
    struct assay_authority signer;
    bool does_team_hold;
    size_t spare_count;      /* Entries beyond the rows, for withdrawals. */
    size_t withdrawal_count; /* The last rows, which the plan has added. */
    struct import_entry *entries; /* One for each row. */
    size_t counts[IMPORT_ROW_STATUS_COUNT];
    struct import_question questions[IMPORT_QUESTIONS_MAX];
    size_t question_count;
    enum fmt_date_order
        dates;            /* How 3/4/2024 is read in the articles' dates. */
    size_t verdict_count; /* Of new and changed checks. */
    bool corrects_public; /* A published verdict has changed. */
    struct assay_id_entry *slots;
    struct import_known *checks;  /* The team's last versions. */
    struct assay_buffer imports;  /* Where their records are in the logs. */
    struct store_lsn_set undone;  /* Records of imports that were taken back. */
    uint64_t upgraded_lsn;        /* See last_signed.h. */
    struct store_visibility room; /* Has the view while the plan is made. */
    /* These three are removed_checks.c's. */
    struct import_covered *covered;
    struct assay_buffer blacked_out; /* The phrases of all such checks. */
    bool has_removals;
    struct workflow_check held;
    struct fmt_folded folded;
    const struct store_watch
        *watch; /* Counts the rows of each step. Optional. */
    size_t done_count;
};

/* Leaves a mark (store/desk/imports.h) with the origin of a row. */
struct import_marker {
    void (*mark)(void *context, const struct assay_id *key,
                 const struct assay_id *record);
    void *context;
};

/* NULL if memory ran out. */
struct import_job *import_job_new(void);
void import_job_free(struct import_job *job);

/* Forgets the plan, so that it can be made again with further answers. */
void import_job_reset(struct import_job *job);

/* Whether there was neither an error nor a stop by the watch. */
bool import_job_goes_on(struct import_job *job);

/* The slot of a key, which is made if there is none; NULL if memory ran out. */
struct import_slot *import_job_slot(struct import_job *job,
                                    const struct assay_id *key);

/* Whether an entry gets records. */
bool import_entry_is_written(const struct import_entry *entry);

/* Whether the row's claim and verdict are signed as a minor edit. */
bool import_entry_is_minor(const struct import_entry *entry);

bool import_entry_is(const struct import_entry *entry,
                     enum import_difference_kind kind);

/* "moved". NULL for a row of a file, unless it takes something back. */
const char *import_entry_difference(const struct import_job *job,
                                    const struct import_entry *entry);

#define IMPORT_HIDDEN_PAGE "an article of the website"

/* Where the row is, without an address that may have removed words. */
const char *import_entry_place(struct import_job *job,
                               const struct import_entry *entry);

/* Adds a part to a row (see next_part); NULL if memory ran out. */
struct import_entry *import_entry_split(struct import_job *job,
                                        struct import_entry *entry);

/* Whether a row has a part that nobody has decided on. */
bool import_entry_defers(const struct import_entry *entry);

/* Whether a lookup succeeded. Any error but "not found" fails the job. */
bool import_job_has_found(struct import_job *job, enum assay_err err);

/* The rows of a kind that get records. */
size_t import_job_count(const struct import_job *job,
                        enum import_difference_kind kind);

/* A copy that lives as long as the job; none for an empty text. */
struct assay_bytes import_job_keep(struct import_job *job,
                                   struct assay_bytes text);

void import_entry_decide(struct import_entry *entry,
                         enum import_row_status status, const char *remark);

/* Keeps the first remark. */
void import_entry_note(struct import_entry *entry, const char *remark);

/* Adds to what the row's remark says already. */
void import_entry_add_remark(struct import_job *job, struct import_entry *entry,
                             const char *remark);

/* Keeps the first reason. */
void import_entry_refuse(struct import_entry *entry, const char *reason);

#endif
