/* SPDX-License-Identifier: Apache-2.0 */
#include "questions.h"

#include "identity.h"
#include "protocol/check.h"
#include "protocol/reading/ascii.h"

#define TAKES(answer) (1U << IMPORT_ANSWER_##answer)

/* Each takes skip, too. */
static const struct {
    const char *name;
    unsigned answers;
    bool is_general; /* An answer without the detail holds for every detail. */
} doubts[IMPORT_DOUBT_COUNT] = {
    [IMPORT_DOUBT_COLUMNS] = {"columns", TAKES(IMPORT), false},
    [IMPORT_DOUBT_HIDDEN] = {"hidden", TAKES(IMPORT), false},
    [IMPORT_DOUBT_STRUCK] = {"struck", TAKES(IMPORT) | TAKES(DROP), false},
    [IMPORT_DOUBT_HEADLINES] = {"headlines", TAKES(IMPORT), true},
    [IMPORT_DOUBT_SPEAKERS] = {"speakers", TAKES(IMPORT) | TAKES(DROP), false},
    [IMPORT_DOUBT_SITES] = {"sites", TAKES(IMPORT) | TAKES(EVIDENCE), true},
    [IMPORT_DOUBT_STATUS] = {"status", TAKES(IMPORT), false},
    [IMPORT_DOUBT_FUTURE] = {"future", TAKES(IMPORT), true},
    [IMPORT_DOUBT_DATES] = {"dates", TAKES(IMPORT) | TAKES(DROP) | TAKES(SWAP),
                            false},
    [IMPORT_DOUBT_UNMARKED] = {"unmarked", 0, false},
    [IMPORT_DOUBT_WORDING] = {"wording", TAKES(IMPORT) | TAKES(ADD), false},
    [IMPORT_DOUBT_SHUFFLED] = {"shuffled", TAKES(IMPORT), false},
    [IMPORT_DOUBT_CHANGES] = {"changes", TAKES(IMPORT), false},
};

/* Whoever kept such a map has seen how its columns are read. */
static bool was_seen(const struct import_job *job, const char *column)
{
    return job->map.is_from_before && column != NULL &&
           (job->table.separator == 0 ||
            fmt_dictionary_find(&job->map.columns, assay_bytes_of(column)) !=
                0);
}

static const char *said_about(const struct import_job *job,
                              const struct import_question *question)
{
    const char *said =
        fmt_map_said(&job->map, "answer", assay_bytes_of(question->key));
    const char *general = fmt_map_said(
        &job->map, "answer", assay_bytes_of(doubts[question->doubt].name));

    return general != NULL && doubts[question->doubt].is_general &&
                   (said == NULL || strcmp(said, "?") == 0)
               ? general
               : said;
}

/* Whether the answer matters to a row that is not written. Nobody should have
 * to correct a refused row that its author has hidden or struck out. */
static bool decides_unwritten(const struct import_question *question,
                              enum import_row_status status)
{
    if (question->answer == IMPORT_ANSWER_DROP) {
        return question->doubt == IMPORT_DOUBT_STRUCK &&
               status == IMPORT_ROW_STATUS_SKIPPED;
    }
    return question->answer == IMPORT_ANSWER_SKIP ||
           (status == IMPORT_ROW_STATUS_REFUSED &&
            (question->doubt == IMPORT_DOUBT_HIDDEN ||
             question->doubt == IMPORT_DOUBT_STRUCK));
}

const char *import_doubt_name(enum import_doubt doubt)
{
    return doubts[doubt].name;
}

const char *import_answer_name(enum import_answer answer)
{
    static const char *const names[IMPORT_ANSWER_COUNT] = {
        "?", "import", "drop", "swap", "evidence", "add", "skip"};

    return names[answer];
}

bool import_doubt_takes(enum import_doubt doubt, enum import_answer answer)
{
    return ((doubts[doubt].answers | TAKES(SKIP)) & 1U << answer) != 0;
}

enum import_doubt import_doubt_of(struct assay_bytes key)
{
    enum import_doubt doubt = 0;

    key.len = assay_ascii_until(key, 0, " ");
    while (doubt < IMPORT_DOUBT_COUNT &&
           !assay_ascii_is(key, doubts[doubt].name)) {
        doubt++;
    }
    return doubt;
}

enum import_answer import_answer_of(enum import_doubt doubt,
                                    struct assay_bytes word)
{
    for (enum import_answer answer = IMPORT_ANSWER_IMPORT;
         answer < IMPORT_ANSWER_COUNT; answer++) {
        if (import_doubt_takes(doubt, answer) &&
            assay_ascii_is(word, import_answer_name(answer))) {
            return answer;
        }
    }
    return IMPORT_ANSWER_OPEN;
}

struct import_question *import_question_get(struct import_job *job,
                                            enum import_doubt doubt,
                                            const char *detail,
                                            const char *column)
{
    struct import_question *question = job->questions;

    detail = detail != NULL ? detail : "";
    for (; question < job->questions + job->question_count; question++) {
        if (question->doubt == doubt && strcmp(question->detail, detail) == 0) {
            return question;
        }
    }
    ASSAY_CHECK(job->question_count < IMPORT_QUESTIONS_MAX);
    job->question_count++;
    *question = (struct import_question){
        .doubt = doubt,
        .detail = detail,
        .key = fmt_table_say(&job->table, "%s%s%s", doubts[doubt].name,
                             detail[0] != '\0' ? " " : "", detail),
        .subject = doubt == IMPORT_DOUBT_STATUS ? detail
                   : column != NULL             ? column
                                                : ""};
    const char *said = said_about(job, question);
    question->is_assumed = said == NULL && was_seen(job, column);
    question->answer = question->is_assumed
                           ? IMPORT_ANSWER_IMPORT
                           : import_answer_of(doubt, assay_bytes_of(said));
    return question;
}

struct import_group import_group_for(struct import_job *job)
{
    return (struct import_group){
        (struct import_entry **)fmt_table_alloc(
            &job->table, job->table.row_count, sizeof(struct import_entry *)),
        0};
}

const char *import_group_code(struct import_job *job,
                              const struct import_group *group)
{
    uint32_t code = 0;

    for (size_t i = 0; i < group->count; i++) {
        uint8_t hash[ASSAY_HASH_SIZE];

        import_identity_of_entry(group->entries[i], hash);
        code += (uint32_t)hash[0] << 24 | (uint32_t)hash[1] << 16 |
                (uint32_t)hash[2] << 8 | hash[3];
    }
    return fmt_table_say(&job->table, "%08x", (unsigned)code);
}

enum import_answer import_question_ask(struct import_job *job,
                                       const struct import_question *question,
                                       struct import_entry *entry)
{
    entry->questions |= UINT64_C(1) << (question - job->questions);
    if (question->answer == IMPORT_ANSWER_SKIP) {
        entry->status = IMPORT_ROW_STATUS_SKIPPED;
        entry->remark = NULL;
    }
    return question->answer;
}

void import_questions_hold(struct import_job *job, struct import_entry *entry)
{
    const bool is_written = import_entry_is_written(entry);
    const enum import_row_status status = entry->status;

    for (size_t i = 0; i < job->question_count; i++) {
        struct import_question *question = &job->questions[i];

        if ((entry->questions & UINT64_C(1) << i) == 0 ||
            !(is_written || decides_unwritten(question, status))) {
            continue;
        }
        if (question->count < IMPORT_EXAMPLES_MAX) {
            question->examples[question->count] = entry;
        }
        question->count++;
        if (question->answer == IMPORT_ANSWER_OPEN) {
            entry->status = IMPORT_ROW_STATUS_WAITING;
        }
    }
}

bool import_question_is_open(const struct import_question *question)
{
    return question->count > 0 && question->answer == IMPORT_ANSWER_OPEN;
}
