/* SPDX-License-Identifier: Apache-2.0 */
#include "lost_markup.h"

#include "protocol/reading/ascii.h"
#include "protocol/reading/markup.h"
#include "protocol/text.h"
#include "system/array.h"

/* Gives a character of plain the marks with which rest begins with it, and
 * takes it off rest. */
static bool take_character(struct assay_bytes plain, struct assay_run *run,
                           struct assay_bytes *rest, struct assay_buffer *form)
{
    static const unsigned heights[] = {0, ASSAY_MARK_RAISED,
                                       ASSAY_MARK_LOWERED};

    for (size_t i = 0; i < sizeof(heights) / sizeof(heights[0]); i++) {
        run->marks = heights[i];
        form->len = 0;
        assay_markup_write_run(plain, *run, run->end, form);
        if (!assay_bytes_equal(assay_ascii_slice(*rest, 0, form->len),
                               assay_buffer_bytes(form))) {
            continue;
        }
        if (assay_ascii_has(*rest, form->len, ASSAY_STROKE) &&
            !assay_ascii_has(plain, run->end, ASSAY_STROKE)) {
            run->marks |= ASSAY_MARK_STRUCK;
            assay_buffer_add(form, assay_bytes_of(ASSAY_STROKE));
        }
        *rest = assay_ascii_slice(*rest, form->len, rest->len);
        return true;
    }
    return false;
}

static void add_run(struct assay_buffer *runs, struct assay_run run)
{
    struct assay_run *list = system_array_items(runs);
    const size_t count = runs->len / sizeof(run);

    if (count > 0 && list[count - 1].end == run.begin &&
        list[count - 1].marks == run.marks) {
        list[count - 1].end = run.end;
    } else if (run.marks != 0) {
        SYSTEM_ARRAY_ADD(runs, run);
    }
}

bool fmt_lost_markup_find(struct assay_bytes plain, struct assay_bytes marked,
                          struct assay_buffer *runs)
{
    struct assay_buffer form = {0};
    struct assay_run run = {0, 0, 0};
    bool is_same = true;

    runs->len = 0;
    while (is_same && run.end < plain.len) {
        run.begin = run.end;
        (void)assay_text_next(plain, &run.end);
        is_same = take_character(plain, &run, &marked, &form);
        add_run(runs, run);
    }
    assay_buffer_clear_for(&form, runs);
    return is_same && marked.len == 0;
}
