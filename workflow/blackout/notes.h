/* SPDX-License-Identifier: Apache-2.0 */
/*
 * notes.h - the JSON of colleagues' notes and unfinished verdicts, and the note
 * by which a desk remembers what it has blacked out. Failures are those of the
 * buffers.
 */
#ifndef ASSAY_WORKFLOW_BLACKOUT_NOTES_H
#define ASSAY_WORKFLOW_BLACKOUT_NOTES_H

#include "body.h"
#include "formats/quote/phrases.h"
#include "protocol/buffer.h"
#include "store/view.h"

bool blackout_kind_is_note(uint64_t kind);

/* Visits each string in a note's value, and adds the note as it is then. False
 * if it is no JSON object. */
bool blackout_note_each(struct assay_bytes note, blackout_text_fn visit,
                        void *context, struct assay_buffer *out);

/* Adds a note as somebody else repeats it: a remark begins with its author's
 * name. False, and nothing is added, if only its author can say it. */
bool blackout_note_repeat(struct assay_bytes note, struct assay_bytes author,
                          struct assay_buffer *out);

/* A file is remembered as a phrase without a length, which no text has. */
struct fmt_phrase blackout_phrase_of_file(const struct assay_capture *file);

bool blackout_phrases_have(const struct assay_buffer *phrases,
                           struct fmt_phrase wanted);
bool blackout_phrases_have_file(const struct assay_buffer *phrases,
                                const struct assay_capture *file);

/* is_shared: the black-out was asked for in another check. */
void blackout_note_write_phrases(const struct assay_buffer *phrases,
                                 bool is_shared, struct assay_buffer *out);

bool blackout_note_is_shared(struct assay_bytes note);

/* Adds nothing for a note of another type. */
void blackout_note_read_phrases(struct assay_bytes note,
                                struct assay_buffer *phrases);

/* A neighbour's notes and originals are not this desk's to search. */
bool blackout_is_of_team(struct store_view *view,
                         const struct assay_record *record,
                         const struct assay_id *team);

/* Adds the phrases of a team's notes on a record, which may be NULL. */
void blackout_notes_load(struct store_view *view, const struct assay_id *team,
                         const struct assay_id *on,
                         struct assay_buffer *phrases);

/* Fills an empty array with the phrases of all of a team's notes, each once. */
void blackout_notes_load_all(struct store_view *view,
                             const struct assay_id *team,
                             struct assay_buffer *phrases);

#endif
