/* SPDX-License-Identifier: Apache-2.0 */
/*
 * questions.h - what an import asks a person, and the answers in its map
 * (docs/fact-checkers/importing.md, "Questions").
 */
#ifndef ASSAY_WORKFLOW_IMPORT_QUESTIONS_H
#define ASSAY_WORKFLOW_IMPORT_QUESTIONS_H

#include "formats/tables/table.h"

/* Leaves room for twenty statuses. An entry has a bit for each question. */
#define IMPORT_QUESTIONS_MAX (IMPORT_DOUBT_COUNT + 21)
/* Rows that a question shows. */
#define IMPORT_EXAMPLES_MAX 3

enum import_doubt {
    IMPORT_DOUBT_COLUMNS,   /* They were guessed by their cells. */
    IMPORT_DOUBT_HIDDEN,    /* The workbook hides the rows. */
    IMPORT_DOUBT_STRUCK,    /* Words in them are struck out. */
    IMPORT_DOUBT_HEADLINES, /* The claims read like debunking headlines. */
    IMPORT_DOUBT_SPEAKERS,  /* They seem to be the checkers. */
    IMPORT_DOUBT_SITES,     /* The checks may be other desks'. */
    IMPORT_DOUBT_STATUS,    /* The rows seem unfinished. */
    IMPORT_DOUBT_FUTURE,    /* They are dated in the future. */
    IMPORT_DOUBT_DATES,     /* They are older than their claims. */
    IMPORT_DOUBT_UNMARKED,  /* Articles without a claim and a rating. */
    IMPORT_DOUBT_WORDING,   /* Other claims would replace known ones. */
    IMPORT_DOUBT_SHUFFLED,  /* Known claims have moved to other rows. */
    IMPORT_DOUBT_CHANGES,   /* Many published checks would change. */
    IMPORT_DOUBT_COUNT
};

enum import_answer {
    IMPORT_ANSWER_OPEN,
    IMPORT_ANSWER_IMPORT,   /* The rows are right as they are. */
    IMPORT_ANSWER_DROP,     /* Without the doubtful cell or words. */
    IMPORT_ANSWER_SWAP,     /* With the two dates exchanged. */
    IMPORT_ANSWER_EVIDENCE, /* As other desks' checks. */
    IMPORT_ANSWER_ADD,      /* As new checks; the known ones stay. */
    IMPORT_ANSWER_SKIP,
    IMPORT_ANSWER_COUNT
};

struct import_job;
struct import_entry;

struct import_question {
    enum import_doubt doubt;
    const char *detail;
    const char *key;     /* As in the map: "answer KEY = skip". */
    const char *subject; /* The column or the value in doubt; may be empty. */
    enum import_answer answer;
    bool is_assumed; /* The answer follows from a map of an earlier version. */
    /* Once the plan is made, the rows that depend on the answer: */
    size_t count;
    const struct import_entry *examples[IMPORT_EXAMPLES_MAX];
};

const char *import_doubt_name(enum import_doubt doubt);
const char *import_answer_name(enum import_answer answer);
bool import_doubt_takes(enum import_doubt doubt, enum import_answer answer);

/* By a question's key; IMPORT_DOUBT_COUNT if there is no such doubt. */
enum import_doubt import_doubt_of(struct assay_bytes key);

/* IMPORT_ANSWER_OPEN for a word that the doubt doesn't take. */
enum import_answer import_answer_of(enum import_doubt doubt,
                                    struct assay_bytes word);

/* Finds or makes the question, with its answer. detail, which may be NULL,
 * tells questions of one doubt apart. column is the one in doubt, or NULL. */
struct import_question *import_question_get(struct import_job *job,
                                            enum import_doubt doubt,
                                            const char *detail,
                                            const char *column);

/* The rows that one question is about. */
struct import_group {
    struct import_entry **entries;
    size_t count;
};

/* An empty one with room for all rows, unless the table has failed. */
struct import_group import_group_for(struct import_job *job);

/* A detail that stands for exactly these rows, in any order. */
const char *import_group_code(struct import_job *job,
                              const struct import_group *group);

/* Makes a row depend on a question, and returns the answer. Skips the row if
 * that is the answer; other answers are for the caller to follow. */
enum import_answer import_question_ask(struct import_job *job,
                                       const struct import_question *question,
                                       struct import_entry *entry);

/* Counts a row that would be written or that an answer skips, and makes it wait
 * if an answer is open.
 */
void import_questions_hold(struct import_job *job, struct import_entry *entry);

/* Whether rows wait for its answer. */
bool import_question_is_open(const struct import_question *question);

#endif
