/* SPDX-License-Identifier: Apache-2.0 */
#include "notes.h"

#include "../signed_article.h"
#include "cells.h"
#include "last_signed.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "removed_checks.h"

/* Leaves a verdict room for the longest rationale. */
#define NOTE_MAX 4000

/* Whether any version of the check in job->held has this note. */
static bool was_noted(struct import_job *job, struct assay_bytes note)
{
    const struct assay_record *last = &job->held.row.record;
    struct assay_verdict body;
    struct store_row row;
    size_t index = 0;
    bool has_version = assay_verdict_read(last->body, &body, NULL) == ASSAY_OK;

    while (has_version && !assay_bytes_equal(body.change.what, note)) {
        has_version = workflow_article_next_version(job->room.view, last,
                                                    &index, &row, &body);
    }
    return has_version;
}

/* Some desks write each note after the last, in one text. */
static struct assay_bytes without_old_notes(struct assay_bytes line,
                                            const char *old_notes)
{
    struct assay_bytes rest = assay_bytes_of(old_notes);
    size_t len = 0;

    while (rest.len > 0) {
        const struct assay_bytes old = assay_ascii_line(&rest);

        if (old.len > len &&
            assay_bytes_equal(assay_ascii_slice(line, 0, old.len), old) &&
            (line.len == old.len ||
             (line.data[old.len] == ' ' && old.data[old.len - 1] == '.'))) {
            len = old.len;
        }
    }
    return assay_ascii_trim(assay_ascii_slice(line, len, line.len));
}

static struct assay_bytes as_note(struct import_job *job,
                                  struct assay_bytes text)
{
    text = import_cells_shorten(&job->table, import_removed_bar(job, text),
                                NOTE_MAX);
    return text.len > 0 && assay_text_check(text, NULL) == ASSAY_OK
               ? import_job_keep(job, text)
               : ASSAY_BYTES_NONE;
}

static struct assay_bytes new_notes(struct import_job *job, const char *lines,
                                    const struct import_entry *entry)
{
    const struct import_entry *review = entry->change->copy;
    struct assay_bytes rest = assay_bytes_of(job->is_site ? lines : NULL);
    struct assay_buffer notes = {0};

    while (rest.len > 0 && notes.len < NOTE_MAX) {
        const struct assay_bytes line =
            without_old_notes(assay_ascii_line(&rest),
                              review != NULL ? review->row->corrections : "");

        if (line.len > 0 &&
            (review != NULL || !was_noted(job, as_note(job, line)))) {
            assay_buffer_add(&notes, assay_bytes_of(notes.len > 0 ? "\n" : ""));
            assay_buffer_add(&notes, line);
        }
    }
    fmt_table_fail(&job->table, assay_buffer_err(&notes));
    const struct assay_bytes note = as_note(job, assay_buffer_bytes(&notes));
    assay_buffer_clear(&notes);
    return note;
}

bool import_notes_are_new(struct import_job *job,
                          const struct import_entry *entry)
{
    const struct assay_bytes note =
        entry->change->copy != NULL
            ? new_notes(job, entry->row->corrections, entry)
            : ASSAY_BYTES_NONE;

    return note.len > 0 && !was_noted(job, note);
}

/* A line stays in the map, but explains only one correction. Readers have not
 * yet had the note of a draft that is replaced. */
void import_notes_choose(struct import_job *job, struct import_entry *entry)
{
    struct import_difference *difference = &entry->difference;
    const struct assay_bytes of_markup =
        (entry->change->withheld & IMPORT_FINDING) == 0
            ? new_notes(job, entry->row->corrections, entry)
            : ASSAY_BYTES_NONE;
    const struct assay_bytes url = entry->check.texts[FMT_CHECK_URL];
    const char *update = fmt_map_said(&job->map, "update", url);
    const char *line =
        update != NULL ? update : fmt_map_said(&job->map, "note", url);
    const struct assay_bytes typed = as_note(job, assay_bytes_of(line));
    struct assay_verdict draft;

    if (typed.len > 0 &&
        (assay_bytes_equal(typed, of_markup) || !was_noted(job, typed))) {
        difference->note = typed;
        difference->is_update = update != NULL;
    } else if (of_markup.len == 0 && job->held.item.is_waiting &&
               assay_verdict_read(job->held.row.record.body, &draft, NULL) ==
                   ASSAY_OK) {
        difference->note = import_job_keep(job, draft.change.what);
        difference->is_update = draft.change.cause == ASSAY_CAUSE_NEW_FACTS;
    } else {
        difference->note = of_markup;
        difference->is_update =
            of_markup.len > 0 &&
            new_notes(job, entry->row->error_notes, entry).len == 0;
    }
}
