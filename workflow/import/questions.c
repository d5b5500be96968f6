/* SPDX-License-Identifier: Apache-2.0 */
#include "questions.h"

#include "identity.h"
#include "protocol/check.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"

#include <stdio.h>

#define CODE_LEN 8
#define TAKES(answer) (1U << IMPORT_ANSWER_##answer)
#define TAKES_RATINGS (TAKES(SKIP) - TAKES(RATING))

/* Each takes skip, too. */
static const struct {
    const char *name;
    unsigned answers;
    bool takes_always;
} doubts[IMPORT_DOUBT_COUNT] = {
    [IMPORT_DOUBT_COLUMNS] = {"columns", TAKES(IMPORT), false},
    [IMPORT_DOUBT_UNREAD] = {"unread", TAKES(IMPORT), false},
    [IMPORT_DOUBT_HIDDEN] = {"hidden", TAKES(IMPORT), false},
    [IMPORT_DOUBT_STRUCK] = {"struck", TAKES(IMPORT) | TAKES(DROP), false},
    [IMPORT_DOUBT_HEADLINES] = {"headlines", TAKES(IMPORT), true},
    [IMPORT_DOUBT_SPEAKERS] = {"speakers", TAKES(IMPORT) | TAKES(DROP), false},
    [IMPORT_DOUBT_SITES] = {"sites", TAKES(IMPORT) | TAKES(EVIDENCE), true},
    [IMPORT_DOUBT_RATINGS] = {"ratings", TAKES(IMPORT), true},
    [IMPORT_DOUBT_STATUS] = {"status", TAKES(IMPORT), false},
    [IMPORT_DOUBT_FUTURE] = {"future", TAKES(IMPORT), true},
    [IMPORT_DOUBT_DATES] = {"dates", TAKES(IMPORT) | TAKES(DROP) | TAKES(SWAP),
                            false},
    [IMPORT_DOUBT_UNMARKED] = {"unmarked", 0, false},
    [IMPORT_DOUBT_WORDING] = {"wording", TAKES(IMPORT) | TAKES(ADD), false},
    [IMPORT_DOUBT_SHUFFLED] = {"shuffled", TAKES(IMPORT), false},
    [IMPORT_DOUBT_CHANGES] = {"changes", TAKES(IMPORT), false},
    [IMPORT_DOUBT_ADDRESS] = {"address", TAKES(IMPORT), true},
    [IMPORT_DOUBT_REMOVED] = {"removed", TAKES(IMPORT), false},
    [IMPORT_DOUBT_GONE] = {"gone", TAKES(WITHDRAW), false},
    [IMPORT_DOUBT_RESTORED] = {"restored", TAKES(IMPORT), false},
    [IMPORT_DOUBT_UNDONE] = {"undone", TAKES(IMPORT), false},
    [IMPORT_DOUBT_RETITLED] = {"retitled", TAKES(IMPORT), false},
    [IMPORT_DOUBT_UNRATED] = {"unrated", TAKES_RATINGS, false},
    [IMPORT_DOUBT_SHEET] = {"sheet", TAKES(IMPORT) | TAKES(DROP) | TAKES(MIXED),
                            false},
    [IMPORT_DOUBT_CLAIMS] = {"claims", TAKES(IMPORT), false},
    [IMPORT_DOUBT_CONFLICT] = {"conflict", TAKES(IMPORT), false},
    [IMPORT_DOUBT_BLOCKED] = {"blocked", 0, false},
    [IMPORT_DOUBT_RESEMBLES] = {"resembles", TAKES(IMPORT), false},
    [IMPORT_DOUBT_OLDER] = {"older", TAKES(IMPORT), false},
    [IMPORT_DOUBT_MOVED] = {"moved", TAKES(IMPORT) | TAKES(ADD), false},
};

static uint32_t code_of_hash(const uint8_t hash[ASSAY_HASH_SIZE])
{
    return (uint32_t)hash[0] << 24 | (uint32_t)hash[1] << 16 |
           (uint32_t)hash[2] << 8 | hash[3];
}

static const char *said_about(const struct import_job *job, const char *key)
{
    return fmt_map_said(&job->map, "answer", assay_bytes_of(key));
}

static enum import_answer answer_to(const struct import_job *job,
                                    enum import_doubt doubt, const char *key)
{
    return import_answer_of(doubt, assay_bytes_of(said_about(job, key)));
}

static const char *key_of(struct import_job *job, enum import_doubt doubt,
                          uint32_t code)
{
    return fmt_table_say(&job->table, "%s %08x", doubts[doubt].name,
                         (unsigned)code);
}

static struct import_question *add_question(struct import_job *job,
                                            enum import_doubt doubt,
                                            const char *subject)
{
    ASSAY_CHECK(job->question_count < IMPORT_QUESTIONS_MAX);
    struct import_question *question = &job->questions[job->question_count++];

    *question =
        (struct import_question){.doubt = doubt,
                                 .detail = "",
                                 .subject = subject != NULL ? subject : ""};
    return question;
}

/* The answers to the groups that the map lists, by the codes of their rows. */
static struct fmt_dictionary listed_answers(struct import_job *job,
                                            enum import_doubt doubt)
{
    struct fmt_dictionary answers = {.entries = NULL};
    const char *key = NULL;
    json_t *value = NULL;

    json_object_foreach(json_object_get(job->map.said, "rows"), key, value)
    {
        const enum import_answer answer = answer_to(job, doubt, key);
        struct assay_bytes codes = assay_bytes_of(json_string_value(value));

        if (import_doubt_of(assay_bytes_of(key)) != doubt) {
            continue;
        }
        while (answer != IMPORT_ANSWER_OPEN && codes.len > 0) {
            fmt_dictionary_put(&answers, store_url_cut(&codes, " "), answer);
        }
    }
    fmt_table_fail(&job->table, answers.has_failed ? ASSAY_E_NOMEM : ASSAY_OK);
    return answers;
}

/* Lets the question's key stand for the rows without an answer, if there are
 * any, and returns the answer to that key. */
static enum import_answer name_open_rows(struct import_job *job,
                                         const struct import_asked *rows,
                                         size_t count)
{
    struct import_question *question = rows[0].question;
    char *codes = fmt_table_alloc(&job->table, count + 1, CODE_LEN + 1);
    uint64_t sum = 0;
    size_t len = 0;

    for (size_t i = 0; codes != NULL && i < count; i++) {
        if (rows[i].answer == IMPORT_ANSWER_OPEN) {
            sum += rows[i].code;
            (void)snprintf(codes + len, CODE_LEN + 2, " %08x",
                           (unsigned)rows[i].code);
            len += CODE_LEN + 1;
        }
    }
    if (len > 0) {
        question->key = key_of(job, question->doubt, (uint32_t)sum);
        question->codes = codes + 1;
    }
    return answer_to(job, question->doubt, question->key);
}

static void fill(struct import_asked *row, enum import_answer answer,
                 enum import_standing standing)
{
    if (row->answer == IMPORT_ANSWER_OPEN && answer != IMPORT_ANSWER_OPEN) {
        row->answer = answer;
        row->standing = standing;
    }
}

/* Rules 1 to 3. */
static void answer_known_rows(struct import_job *job,
                              const struct import_group *group,
                              struct import_asked *rows)
{
    const enum import_doubt doubt = rows[0].question->doubt;
    const enum import_answer of_all = name_open_rows(job, rows, group->count);
    struct fmt_dictionary listed = listed_answers(job, doubt);

    for (size_t i = 0; i < group->count; i++) {
        const char *key = key_of(job, doubt, rows[i].code);
        struct assay_bytes code = assay_bytes_of(key);

        (void)store_url_cut(&code, " ");
        rows[i].answer = answer_to(job, doubt, key);
        fill(&rows[i], of_all, IMPORT_STANDING_NONE);
        fill(&rows[i], (enum import_answer)fmt_dictionary_find(&listed, code),
             IMPORT_STANDING_NONE);
    }
    fmt_dictionary_clear(&listed);
}

/* Rules 4 and 5. */
static void answer_other_rows(struct import_job *job,
                              const struct import_group *group,
                              struct import_asked *rows)
{
    const enum import_doubt doubt = rows[0].question->doubt;
    const char *name = doubts[doubt].name;
    const char *always = fmt_table_say(&job->table, "%s " IMPORT_ALWAYS, name);
    struct import_asked rest = {.answer =
                                    name_open_rows(job, rows, group->count)};

    if (doubts[doubt].takes_always) {
        fill(&rest, answer_to(job, doubt, always), IMPORT_STANDING_ALWAYS);
        fill(&rest, answer_to(job, doubt, name), IMPORT_STANDING_CODELESS);
    }
    for (size_t i = 0; i < group->count; i++) {
        fill(&rows[i], rest.answer, rest.standing);
    }
}

static void count_row(struct import_asked *asked)
{
    struct import_question *question = asked->question;

    if (question->rows == NULL || asked->answer < question->answer) {
        question->answer = asked->answer;
        question->count = 0;
    }
    question->count += asked->answer == question->answer;
    if (question->rows == NULL) {
        question->rows = asked;
    } else {
        question->last_row->next = asked;
    }
    question->last_row = asked;
}

/* Whether the answer matters to a row that is not written. Nobody should have
 * to correct a refused row that its author has hidden or struck out. */
static bool decides_unwritten(const struct import_asked *asked,
                              enum import_row_status status)
{
    const struct import_question *question = asked->question;

    if (asked->answer == IMPORT_ANSWER_DROP) {
        return question->doubt == IMPORT_DOUBT_STRUCK &&
               status == IMPORT_ROW_STATUS_SKIPPED;
    }
    return asked->answer == IMPORT_ANSWER_SKIP ||
           (status == IMPORT_ROW_STATUS_REFUSED &&
            (question->doubt == IMPORT_DOUBT_HIDDEN ||
             question->doubt == IMPORT_DOUBT_STRUCK));
}

static const struct import_asked *find_asked(const struct import_entry *entry,
                                             enum import_doubt doubt)
{
    const struct import_asked *asked = entry->questions;

    while (asked != NULL && asked->question->doubt != doubt) {
        asked = asked->next_of_entry;
    }
    return asked;
}

const char *import_doubt_name(enum import_doubt doubt)
{
    return doubts[doubt].name;
}

const char *import_answer_name(enum import_answer answer)
{
    static const char *const names[IMPORT_ANSWER_COUNT] = {
        "?",        "import",   "drop",
        "swap",     "evidence", "add",
        "withdraw", "mixed",    [IMPORT_ANSWER_SKIP] = "skip"};
    const enum assay_rating rating = import_answer_rating(answer);

    return rating != 0 ? assay_rating_name(rating) : names[answer];
}

bool import_doubt_takes(enum import_doubt doubt, enum import_answer answer)
{
    return ((doubts[doubt].answers | TAKES(SKIP)) & 1U << answer) != 0;
}

bool import_doubt_takes_always(enum import_doubt doubt)
{
    return doubts[doubt].takes_always;
}

bool import_question_offers(const struct import_question *question,
                            enum import_answer answer)
{
    const bool drops_nothing = question->doubt == IMPORT_DOUBT_SHEET &&
                               answer == IMPORT_ANSWER_DROP &&
                               question->speaker_column == NULL;

    return import_doubt_takes(question->doubt, answer) && !drops_nothing;
}

enum assay_rating import_answer_rating(enum import_answer answer)
{
    const bool is_rating =
        answer >= IMPORT_ANSWER_RATING && answer < IMPORT_ANSWER_SKIP;

    return (enum assay_rating)(is_rating ? answer - IMPORT_ANSWER_RATING + 1
                                         : 0);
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
    question = add_question(job, doubt,
                            doubt == IMPORT_DOUBT_STATUS ? detail : column);
    question->detail = detail;
    question->key = fmt_table_say(&job->table, "%s%s%s", doubts[doubt].name,
                                  detail[0] != '\0' ? " " : "", detail);
    question->answer = answer_to(job, doubt, question->key);
    return question;
}

size_t import_questions_before(const struct import_job *job,
                               enum import_doubt doubt, const char *detail)
{
    size_t count = 0;

    for (size_t i = 0; i < job->question_count; i++) {
        if (job->questions[i].doubt != doubt) {
            continue;
        }
        if (strcmp(job->questions[i].detail, detail) == 0) {
            break;
        }
        count++;
    }
    return count;
}

enum import_answer import_question_ask(struct import_job *job,
                                       struct import_question *question,
                                       struct import_entry *entry)
{
    struct import_asked *asked = entry->questions;

    for (; asked != NULL; asked = asked->next_of_entry) {
        if (asked->question == question) {
            return question->answer;
        }
    }
    asked = fmt_table_alloc(&job->table, 1, sizeof(*asked));
    if (asked != NULL) {
        *asked = (struct import_asked){.question = question,
                                       .entry = entry,
                                       .answer = question->answer,
                                       .standing = question->standing};
        import_asked_follow(asked);
    }
    return question->answer;
}

struct import_group import_group_for(struct import_job *job)
{
    return (struct import_group){
        .entries = (struct import_entry **)fmt_table_alloc(
            &job->table, job->table.row_count, sizeof(struct import_entry *))};
}

void import_group_add(struct import_job *job, struct import_group *group,
                      struct import_entry *entry, uint32_t code)
{
    if (group->codes == NULL) {
        group->codes =
            fmt_table_alloc(&job->table, job->table.row_count, sizeof(code));
    }
    if (job->table.err == ASSAY_OK) {
        group->codes[group->count] = code;
        group->entries[group->count++] = entry;
    }
}

uint32_t import_entry_code(const struct import_entry *entry)
{
    uint8_t hash[ASSAY_HASH_SIZE];

    import_identity_of_entry(entry, hash);
    return code_of_hash(hash);
}

uint32_t import_code_end(struct assay_hasher *hasher)
{
    uint8_t hash[ASSAY_HASH_SIZE];

    assay_hasher_end(hasher, hash);
    return code_of_hash(hash);
}

struct import_question *import_group_ask(struct import_job *job,
                                         enum import_doubt doubt,
                                         const struct import_group *group)
{
    struct import_asked *rows = import_group_find_answers(job, doubt, group);

    for (size_t i = 0; rows != NULL && i < group->count; i++) {
        import_asked_follow(&rows[i]);
    }
    return rows != NULL ? rows[0].question : NULL;
}

struct import_asked *import_group_find_answers(struct import_job *job,
                                               enum import_doubt doubt,
                                               const struct import_group *group)
{
    if (group->count == 0) {
        return NULL;
    }
    struct import_asked *rows =
        fmt_table_alloc(&job->table, group->count, sizeof(*rows));
    if (rows == NULL) {
        return NULL;
    }
    struct import_question *question = add_question(job, doubt, group->column);
    for (size_t i = 0; i < group->count; i++) {
        rows[i].question = question;
        rows[i].entry = group->entries[i];
        rows[i].code = group->codes != NULL ? group->codes[i]
                                            : import_entry_code(rows[i].entry);
    }
    answer_known_rows(job, group, rows);
    answer_other_rows(job, group, rows);
    return rows;
}

void import_asked_follow(struct import_asked *asked)
{
    struct import_entry *entry = asked->entry;

    asked->next_of_entry = entry->questions;
    entry->questions = asked;
    if (asked->answer == IMPORT_ANSWER_SKIP) {
        entry->status = IMPORT_ROW_STATUS_SKIPPED;
        entry->remark = NULL;
    }
}

struct fmt_dictionary import_row_answers(struct import_job *job,
                                         enum import_doubt doubt)
{
    struct fmt_dictionary answers = listed_answers(job, doubt);
    const char *key = NULL;
    json_t *value = NULL;

    json_object_foreach(json_object_get(job->map.said, "answer"), key, value)
    {
        const enum import_answer answer =
            import_answer_of(doubt, assay_bytes_of(json_string_value(value)));
        struct assay_bytes code = assay_bytes_of(key);

        if (import_doubt_of(store_url_cut(&code, " ")) == doubt &&
            code.len == CODE_LEN && answer != IMPORT_ANSWER_OPEN) {
            fmt_dictionary_put(&answers, code, answer);
        }
    }
    fmt_table_fail(&job->table, answers.has_failed ? ASSAY_E_NOMEM : ASSAY_OK);
    return answers;
}

enum import_answer import_code_answer(const struct fmt_dictionary *answers,
                                      uint32_t code)
{
    char text[CODE_LEN + 1];

    (void)snprintf(text, sizeof(text), "%08x", (unsigned)code);
    return (enum import_answer)fmt_dictionary_find(answers,
                                                   assay_bytes_of(text));
}

bool import_row_is_declined(const struct fmt_dictionary *answers,
                            const struct import_entry *entry)
{
    return answers->entries != NULL &&
           import_code_answer(answers, import_entry_code(entry)) >
               IMPORT_ANSWER_IMPORT;
}

bool import_entry_is_asked(const struct import_entry *entry,
                           enum import_doubt doubt)
{
    return find_asked(entry, doubt) != NULL;
}

void import_entry_drop_question(struct import_entry *entry,
                                enum import_doubt doubt)
{
    struct import_asked **link = &entry->questions;

    while (*link != NULL && (*link)->question->doubt != doubt) {
        link = &(*link)->next_of_entry;
    }
    *link = *link != NULL ? (*link)->next_of_entry : NULL;
}

enum import_answer import_answer_for(const struct import_entry *entry,
                                     enum import_doubt doubt)
{
    const struct import_asked *asked = find_asked(entry, doubt);

    return asked != NULL ? asked->answer : IMPORT_ANSWER_OPEN;
}

const char *import_asked_key(struct import_job *job,
                             const struct import_asked *asked)
{
    return key_of(job, asked->question->doubt, asked->code);
}

void import_questions_hold(struct import_entry *entry)
{
    const bool is_written = import_entry_is_written(entry);
    const enum import_row_status status = entry->status;

    for (struct import_asked *asked = entry->questions; asked != NULL;
         asked = asked->next_of_entry) {
        if (!is_written && !decides_unwritten(asked, status)) {
            continue;
        }
        count_row(asked);
        if (asked->answer == IMPORT_ANSWER_OPEN) {
            entry->status = IMPORT_ROW_STATUS_WAITING;
        }
    }
}

static void show_if_skipped(const struct import_entry *entry)
{
    for (struct import_asked *asked = entry->questions; asked != nullptr;
         asked = asked->next_of_entry) {
        if (entry->status == IMPORT_ROW_STATUS_SKIPPED &&
            asked->answer == IMPORT_ANSWER_OPEN &&
            asked->question->codes != nullptr &&
            import_question_is_open(asked->question)) {
            count_row(asked);
        }
    }
}

void import_questions_show_skipped(struct import_job *job)
{
    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        for (const struct import_entry *part = &job->entries[i];
             part != nullptr; part = part->next_part) {
            show_if_skipped(part);
        }
    }
}

bool import_question_is_open(const struct import_question *question)
{
    return question->count > 0 && question->answer == IMPORT_ANSWER_OPEN;
}
