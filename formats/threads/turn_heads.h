/* SPDX-License-Identifier: Apache-2.0 */
/*
 * turn_heads.h - the line with which a turn begins, in the forms in which
 * messengers and transcribers write it. One line proves little; turns.c decides
 * by the whole text.
 */
#ifndef ASSAY_FORMATS_THREADS_TURN_HEADS_H
#define ASSAY_FORMATS_THREADS_TURN_HEADS_H

#include "protocol/bytes.h"

enum fmt_turn_form {
    FMT_TURN_NAME_BRACKETS, /* Ann, [27.03.2026 21:20]   Ann (00:03): words */
    FMT_TURN_BRACKETS_NAME, /* [21:20] Ann: words        [21:20] <ann> words */
    FMT_TURN_TIME_NAME,     /* 21:20 Ann: words, also with tabs or commas */
    FMT_TURN_NAME_TIME,     /* Ann - Today at 9:20 PM */
    FMT_TURN_NAME_ABOVE,    /* Ann, and a line with only a time */
    FMT_TURN_MARKED_NAME,   /* > Ann: */
    FMT_TURN_QUOTED,        /* > 27/03/2026, 21:20 - Ann: words */
    FMT_TURN_TIME,          /* 0:03 */
    FMT_TURN_NAME,          /* ANN BIRCH: words */
    FMT_TURN_FORM_COUNT
};

/* All of it is borrowed, and any part may be empty. */
struct fmt_turn_head {
    struct assay_bytes name;
    struct assay_bytes stamp; /* The time, perhaps with a date. */
    struct assay_bytes words; /* Those that follow in the same line. */
    bool is_of_chat;          /* Only messengers write such a line, */
    bool is_of_recording;     /* or only transcribers. */
    bool
        names_sender; /* As <Ann> or "From Ann to", which no transcript does. */
};

/* False if the line has no such head. It may take the next line off rest. */
bool fmt_turn_head_read(enum fmt_turn_form form, struct assay_bytes line,
                        struct assay_bytes *rest,
                        struct fmt_turn_head *head_out);

/* Reads "name: words" with any name that a person may give an account. */
bool fmt_turn_label_read(struct assay_bytes line,
                         struct fmt_turn_head *head_out);

/* Whether a line begins as "Bob Lind, once our mayor: words", "van der Berg:
 * words" or "Q  words" do, or is a remark in brackets with somebody's words. */
bool fmt_turn_line_may_be_head(struct assay_bytes line);

/* Whether a stamp is only a time such as "12:03", without a day or "PM". */
bool fmt_turn_stamp_is_bare(struct assay_bytes stamp);

bool fmt_turn_name_is_capitals(struct assay_bytes name);

#endif
