/* SPDX-License-Identifier: Apache-2.0 */
/*
 * turn_survey.h - decides whether a text is made of turns, and in which form.
 *
 * An agenda, a log or an article has lines that look like the head of a turn.
 * So each form is tried on the whole text. It counts if only messengers write
 * it, or if its names come back as speakers do.
 *
 * Turns with the time of day are a chat, which is private. Turns without times,
 * with the moments of a recording, or with names in capitals are a transcript.
 */
#ifndef ASSAY_FORMATS_THREADS_TURN_SURVEY_H
#define ASSAY_FORMATS_THREADS_TURN_SURVEY_H

#include "chat_dates.h"
#include "turn_heads.h"

/* Later names are not compared. */
#define FMT_TURN_NAMES_MAX 64

/* The names of the heads. Begin with zeros. */
struct fmt_turn_names {
    struct assay_bytes list[FMT_TURN_NAMES_MAX];
    size_t uses[FMT_TURN_NAMES_MAX];
    size_t count;
    size_t head_count;
    size_t recurring_count;
    size_t capitals_count; /* Of heads. */
};

struct fmt_turn_survey {
    enum fmt_turn_form form;
    bool is_chat;
    bool may_be_bylines; /* Of a page's articles, teasers or live blog. */
    struct fmt_turn_names names;
    struct fmt_chat_dates dates;
};

void fmt_turn_names_add(struct fmt_turn_names *names, struct assay_bytes name);
bool fmt_turn_names_recur(const struct fmt_turn_names *names,
                          struct assay_bytes name);

/* Where a sentence begins with one of the names and a colon; or the end. */
size_t fmt_turn_names_find(const struct fmt_turn_names *names,
                           struct assay_bytes words);

/* False if the text has no turns. */
bool fmt_turn_survey_make(struct assay_bytes text,
                          struct fmt_turn_survey *survey_out);

/* Takes a line off rest. *ends_paragraph_out says if a form feed ended it. */
struct assay_bytes fmt_turn_line(struct assay_bytes *rest,
                                 bool *ends_paragraph_out);

/* Whether a line is empty or ends a sentence, so that a turn may follow. */
bool fmt_turn_line_is_closed(struct assay_bytes line);

/* Reads a head's stamp as WhatsApp's; false if it has no date in digits. */
bool fmt_turn_date_read(struct assay_bytes stamp, struct fmt_stamp *date_out);

#endif
