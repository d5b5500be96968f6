/* SPDX-License-Identifier: Apache-2.0 */
/*
 * same_file.h - a desk's captures of one chat, picture or other file: the
 * original, its posts and copies, and the same of each time that the file was
 * saved again.
 *
 * The *twins* among them have all that one capture has: the same bytes, or the
 * same picture or recording in another format. An edited copy is no twin.
 */
#ifndef ASSAY_WORKFLOW_BLACKOUT_SAME_FILE_H
#define ASSAY_WORKFLOW_BLACKOUT_SAME_FILE_H

#include "protocol/buffer.h"
#include "store/desk/stage.h"
#include "store/lsn_set.h"
#include "store/view.h"

struct blackout_same_file {
    struct store_lsn_set files;
    /* The current wordings of the checks that have one of them, in any version
     * and state; and of those in which it is a picture. */
    struct store_lsn_set checks;
    struct store_lsn_set pictured;
    /* What was blacked out in those checks, or when a copy was made. See
     * formats/quote/phrases.h. */
    struct assay_buffer phrases;
};

/* The original of a copy, the thread of a post, or NULL. */
const struct assay_id *blackout_taken_from(const struct assay_record *file);

/* Adds to a set of captures their originals, posts and copies, and the captures
 * of the same bytes, as far as a team may know of them. The view's errors;
 * ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err blackout_same_file_extend(struct store_view *view,
                                         const struct assay_id *team,
                                         struct store_lsn_set *files);

/* The same with only their twins, and the stills of these. */
ASSAY_MUST_CHECK
enum assay_err blackout_same_file_add_twins(struct store_view *view,
                                            const struct assay_id *team,
                                            struct store_lsn_set *files);

/* A neighbour's drafts and originals are none of a team's business. */
static inline bool blackout_may_know(const struct assay_id *team,
                                     const struct store_stage *stage)
{
    return stage->author != NULL &&
           (!stage->waits || assay_id_equal(&stage->author->team, team));
}

/* Clear the result in any case. The view's
 * errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err blackout_same_file_find(struct store_view *view,
                                       const struct assay_id *team,
                                       const struct store_row *capture,
                                       struct blackout_same_file *same_out);

void blackout_same_file_clear(struct blackout_same_file *same);

#endif
