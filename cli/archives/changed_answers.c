/* SPDX-License-Identifier: Apache-2.0 */
#include "changed_answers.h"

#include "../report.h"
#include "protocol/reading/ascii.h"

/* In place of a question's key: the map's line "rating ADDRESS". */
#define RATING "rating"

static bool accepts(const void *map, struct assay_bytes url, const char *key)
{
    const struct assay_bytes said =
        assay_bytes_of(strcmp(key, RATING) == 0
                           ? fmt_map_said(map, RATING, url)
                           : fmt_map_said(map, "answer", assay_bytes_of(key)));

    return said.len > 0 && !assay_ascii_is(said, "skip") &&
           !assay_ascii_is(said, "?");
}

/* Ignores a key that already accepts the row. The row's own answer has
 * overruled that key, so the key must not reopen the article. */
static void remember(const struct cli_inputs *inputs, const char *url,
                     const char *key)
{
    if (!accepts(&inputs->job->map, assay_bytes_of(url), key)) {
        (void)!website_decline(inputs->site, url, key);
    }
}

static void remember_codes(const struct cli_inputs *inputs, const char *url,
                           const struct import_asked *asked)
{
    struct import_job *job = inputs->job;
    const char *name = import_doubt_name(asked->question->doubt);
    const char *code =
        fmt_table_say(&job->table, "%08x", (unsigned)asked->code);
    const char *group = NULL;
    json_t *codes = NULL;

    remember(inputs, url, import_asked_key(job, asked));
    if (asked->standing != IMPORT_STANDING_NONE) {
        remember(inputs, url, name);
        remember(inputs, url,
                 fmt_table_say(&job->table, "%s " IMPORT_ALWAYS, name));
    }
    json_object_foreach(json_object_get(job->map.said, "rows"), group, codes)
    {
        if (strstr(json_string_value(codes), code) != NULL) {
            remember(inputs, url, group);
        }
    }
}

static void remember_row(const struct cli_inputs *inputs, const char *url,
                         const struct import_entry *entry)
{
    for (const struct import_asked *asked = entry->questions; asked != NULL;
         asked = asked->next_of_entry) {
        const struct import_question *question = asked->question;

        if (asked->answer != IMPORT_ANSWER_SKIP) {
            continue;
        }
        remember(inputs, url,
                 question->doubt == IMPORT_DOUBT_UNMARKED ? RATING
                                                          : question->key);
        if (question->codes != NULL) {
            remember_codes(inputs, url, asked);
        }
    }
}

static bool has_question(const struct import_job *job, enum import_doubt doubt)
{
    for (size_t i = 0; i < job->question_count; i++) {
        if (job->questions[i].doubt == doubt) {
            return true;
        }
    }
    return false;
}

void cli_answers_remember(const struct cli_inputs *inputs)
{
    const struct import_job *job = inputs->job;

    for (size_t i = 0; i < job->table.row_count; i++) {
        const struct import_entry *entry = &job->entries[i];
        const char *url = job->table.files[job->table.rows[i].file].name;

        for (; entry != NULL; entry = entry->next_part) {
            remember_row(inputs, url, entry);
        }
        if (fmt_map_said(&job->map, RATING, assay_bytes_of(url)) != NULL) {
            remember(inputs, url, RATING);
        }
    }
}

enum cli_exit cli_answers_reopen(const struct cli_inputs *inputs)
{
    const enum assay_err err =
        website_reopen(inputs->site, accepts, &inputs->job->map);

    return err == ASSAY_OK ? CLI_DONE : cli_report_err(inputs->name, err, NULL);
}

void cli_answers_note_unused(const struct import_job *job,
                             const struct cli_args *args)
{
    for (size_t i = 0; job->is_site && i < args->option_count; i++) {
        const char *value = args->values[i];

        if (strcmp(args->names[i], "answer") != 0) {
            continue;
        }
        const char *code = value + strcspn(value, " =");
        if (*code == ' ' &&
            strspn(code + 1, "0123456789abcdef") == 2 * sizeof(uint32_t) &&
            !has_question(job, import_doubt_of(assay_bytes_of(value)))) {
            cli_note("The answer \"%s\" matches no open question. To change "
                     "what is signed, see \"assay help verdict\" and \"assay "
                     "help retract\".",
                     value);
        }
    }
}
