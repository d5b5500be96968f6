/* SPDX-License-Identifier: Apache-2.0 */
/*
 * questions.h - what an import asks a person, and the answers in its map
 * (docs/engineers/json.md, "The questions of an import").
 *
 * A question is about a column or a status, and has one answer; or about a
 * group of rows, and has an answer for each. A row's code is a hash of what it
 * would sign, and a group's code is the sum of its rows' codes. A row takes the
 * first answer that the map has for:
 *
 *   1. the row's own code;
 *   2. the code of all rows that raise the doubt;
 *   3. an earlier group, if the line "rows KEY = CODE ..." lists the row;
 *   4. the code of the rows that are left, which is the open question's key;
 *   5. "always" or no code at all, if the doubt takes a standing answer.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_QUESTIONS_H
#define ASSAY_WORKFLOW_IMPORT_QUESTIONS_H

#include "formats/tables/table.h"
#include "protocol/hash.h"
#include "protocol/kinds/verdict.h"

/* Each status and each set of columns has a question of its own. */
#define IMPORT_STATUSES_MAX 21
#define IMPORT_SHEETS_MAX 100
#define IMPORT_QUESTIONS_MAX                                                   \
    (IMPORT_DOUBT_COUNT + IMPORT_STATUSES_MAX + 2 * IMPORT_SHEETS_MAX)
/* Rows that stand for a whole column in a question. */
#define IMPORT_EXAMPLES_MAX 3
/* In place of a code: the answer also holds for later rows. */
#define IMPORT_ALWAYS "always"

enum import_doubt {
    IMPORT_DOUBT_COLUMNS,   /* Guessed by their cells, or new. */
    IMPORT_DOUBT_HIDDEN,    /* The workbook hides the rows. */
    IMPORT_DOUBT_STRUCK,    /* Words in them are struck out. */
    IMPORT_DOUBT_HEADLINES, /* The claims read like debunking headlines. */
    IMPORT_DOUBT_SPEAKERS,  /* They seem to be the checkers. */
    IMPORT_DOUBT_SITES,     /* The checks may be other desks'. */
    IMPORT_DOUBT_RATINGS,   /* Their ratings only begin with a known phrase. */
    IMPORT_DOUBT_STATUS,    /* The rows seem unfinished. */
    IMPORT_DOUBT_FUTURE,    /* They are dated in the future. */
    IMPORT_DOUBT_DATES,     /* They are older than their claims. */
    IMPORT_DOUBT_UNMARKED,  /* Articles without a claim and a rating. */
    IMPORT_DOUBT_WORDING,   /* Other claims would replace known ones. */
    IMPORT_DOUBT_SHUFFLED,  /* Known claims have moved to other rows. */
    IMPORT_DOUBT_CHANGES,   /* Many published checks would change. */
    IMPORT_DOUBT_ADDRESS,   /* An article's markup names another page. */
    IMPORT_DOUBT_REMOVED,   /* It has lost a speaker, source or appearance. */
    IMPORT_DOUBT_GONE,      /* A check is no longer on the website. */
    IMPORT_DOUBT_RESTORED,  /* It was withdrawn for that, and is back. */
    IMPORT_DOUBT_UNDONE,    /* Its import was taken back. */
    IMPORT_DOUBT_RETITLED,  /* An article without markup has another title. */
    IMPORT_DOUBT_UNRATED,   /* An article's rating is unknown. */
    IMPORT_DOUBT_SHEET,     /* Nobody has confirmed what its columns hold. */
    IMPORT_DOUBT_CLAIMS,    /* The rows are of a sheet that is mixed. */
    IMPORT_DOUBT_CONFLICT,  /* The check was edited here, too. */
    IMPORT_DOUBT_BLOCKED,   /* Something else has to be settled first. */
    IMPORT_DOUBT_RESEMBLES, /* The rows may be checks that were removed. */
    IMPORT_DOUBT_OLDER,     /* A page is older than the one that was signed. */
    IMPORT_DOUBT_MOVED,     /* Checks may have moved, or be further ones. */
    IMPORT_DOUBT_UNREAD,    /* Columns of long texts would be left out. */
    IMPORT_DOUBT_COUNT
};

enum import_answer {
    IMPORT_ANSWER_OPEN,
    IMPORT_ANSWER_IMPORT,   /* The rows are right as they are. */
    IMPORT_ANSWER_DROP,     /* Without the doubtful cell or words. */
    IMPORT_ANSWER_SWAP,     /* With the two dates exchanged. */
    IMPORT_ANSWER_EVIDENCE, /* As other desks' checks. */
    IMPORT_ANSWER_ADD,      /* As new checks; the known ones stay. */
    IMPORT_ANSWER_WITHDRAW,
    IMPORT_ANSWER_MIXED,  /* Some rows are right, so each is asked about. */
    IMPORT_ANSWER_RATING, /* The first of them; the others follow. */
    IMPORT_ANSWER_SKIP = IMPORT_ANSWER_RATING + ASSAY_RATING_COUNT,
    IMPORT_ANSWER_COUNT
};

struct import_job;
struct import_entry;

/* Why a row has an answer that nobody gave for it. */
enum import_standing {
    IMPORT_STANDING_NONE,
    IMPORT_STANDING_ALWAYS,
    IMPORT_STANDING_CODELESS, /* It means always, but doesn't say so. */
    IMPORT_STANDING_IMPLIED   /* By another answer. The map gets a line. */
};

/* One question about one row. */
struct import_asked {
    struct import_question *question;
    struct import_entry *entry;
    uint32_t code;
    enum import_answer answer;
    enum import_standing standing;
    struct import_asked *next_of_entry;
    struct import_asked *next; /* Of the question's rows. */
};

struct import_question {
    enum import_doubt doubt;
    const char *detail;
    const char *key;     /* As in the map: "answer KEY = skip". */
    const char *subject; /* The column or the value in doubt; may be empty. */
    const char *speaker_column; /* Of a sheet that has one; else NULL. */
    /* Of a group: the codes of the rows that the key stands for. Else NULL. */
    const char *codes;
    enum import_standing standing; /* Unless it is about a group. */
    /* Once the plan is made, the rows that depend on an answer: */
    struct import_asked *rows;
    struct import_asked *last_row;
    enum import_answer answer; /* If theirs differ, the first of the enum. */
    size_t count;              /* Of the rows with that answer. */
};

const char *import_doubt_name(enum import_doubt doubt);
const char *import_answer_name(enum import_answer answer);
bool import_doubt_takes(enum import_doubt doubt, enum import_answer answer);
bool import_doubt_takes_always(enum import_doubt doubt);

/* Whether the doubt takes the answer, and it would change something. */
bool import_question_offers(const struct import_question *question,
                            enum import_answer answer);

/* 0 if the answer is no rating. */
enum assay_rating import_answer_rating(enum import_answer answer);

/* By a question's key; IMPORT_DOUBT_COUNT if there is no such doubt. */
enum import_doubt import_doubt_of(struct assay_bytes key);

/* IMPORT_ANSWER_OPEN for a word that the doubt doesn't take. */
enum import_answer import_answer_of(enum import_doubt doubt,
                                    struct assay_bytes word);

/* Finds or makes a question about a column or a status. detail, which may be
 * NULL, tells questions of one doubt apart. column is in doubt, or NULL. */
struct import_question *import_question_get(struct import_job *job,
                                            enum import_doubt doubt,
                                            const char *detail,
                                            const char *column);

/* How many questions of the doubt come before the one with this detail. */
size_t import_questions_before(const struct import_job *job,
                               enum import_doubt doubt, const char *detail);

/* Makes a row depend on such a question, and returns the answer. Skips the row
 * if that is the answer; other answers are for the caller to follow. */
enum import_answer import_question_ask(struct import_job *job,
                                       struct import_question *question,
                                       struct import_entry *entry);

/* The rows that one question is about. */
struct import_group {
    struct import_entry **entries;
    size_t count;
    /* Optional: */
    const char *column; /* The one in doubt. */
    uint32_t *codes;    /* In place of those of import_entry_code. */
};

/* An empty one with room for all rows, unless the table has failed. */
struct import_group import_group_for(struct import_job *job);

/* Adds a row with a code of its own. Then all of the group's rows need one. */
void import_group_add(struct import_job *job, struct import_group *group,
                      struct import_entry *entry, uint32_t code);

uint32_t import_entry_code(const struct import_entry *entry);
uint32_t import_code_end(struct assay_hasher *hasher);

/* Asks about each row, and skips those with that answer. Other answers are for
 * the caller to follow. At most once for a doubt; NULL if there are no rows. */
struct import_question *import_group_ask(struct import_job *job,
                                         enum import_doubt doubt,
                                         const struct import_group *group);

/* The two halves of import_group_ask. The first gives an item for each row, or
 * NULL if there are none or memory ran out. */
struct import_asked *
import_group_find_answers(struct import_job *job, enum import_doubt doubt,
                          const struct import_group *group);
void import_asked_follow(struct import_asked *asked);

/* The map's answers by the codes of single rows. The caller clears it. */
struct fmt_dictionary import_row_answers(struct import_job *job,
                                         enum import_doubt doubt);

enum import_answer import_code_answer(const struct fmt_dictionary *answers,
                                      uint32_t code);

/* Whether the row has one of those, other than import. A doubt that depends on
 * the rest of the file must keep such a row, or the answer would be lost. */
bool import_row_is_declined(const struct fmt_dictionary *answers,
                            const struct import_entry *entry);

bool import_entry_is_asked(const struct import_entry *entry,
                           enum import_doubt doubt);

void import_entry_drop_question(struct import_entry *entry,
                                enum import_doubt doubt);

/* IMPORT_ANSWER_OPEN also if the row wasn't asked about. */
enum import_answer import_answer_for(const struct import_entry *entry,
                                     enum import_doubt doubt);

/* The key that answers for this row of a group alone. The table keeps it. */
const char *import_asked_key(struct import_job *job,
                             const struct import_asked *asked);

/* Counts a row that would be written or that an answer skips, and makes it wait
 * if an answer is open.
 */
void import_questions_hold(struct import_entry *entry);

/* Once all rows are held: an open question also shows those of its group that
 * another question skips or holds up, since its key would cover them when they
 * come back. */
void import_questions_show_skipped(struct import_job *job);

/* Whether rows wait for its answer. */
bool import_question_is_open(const struct import_question *question);

#endif
