/* SPDX-License-Identifier: Apache-2.0 */
/*
 * notes.h - what the node reads in the desk app's notes. The text of such a
 * note is JSON with a "type" and a "value".
 */
#ifndef ASSAY_PRESENT_DESK_NOTES_H
#define ASSAY_PRESENT_DESK_NOTES_H

#include "formats/text/json_writer.h"
#include "store/acts/begin.h"
#include "store/fact_check/wordings.h"

/* The value of a note of this type that the team has signed and not withdrawn.
 * The caller frees it. NULL for any other record. */
json_t *present_note_value(struct store_view *view, const struct assay_id *team,
                           const char *type, struct store_row *row);

/* Whether the app may take a record for the team's public address, to which all
 * links that members share then lead. */
bool present_note_may_set_address(const struct assay_record *record,
                                  const struct assay_id *team);

/* Signs the note that closes the inbox's item with this key. */
void present_note_put_done(struct store_act *act, const struct assay_id *on,
                           const char *key);

/* Who signed a record; NULL if that is not known. Lent by the view. */
const struct assay_authority *present_note_author(struct store_view *view,
                                                  const struct store_row *row);

/* The newest grant in force of a team's key; NULL if the member has left. */
ASSAY_MUST_CHECK
enum assay_err
present_note_find_member(struct store_view *view, const struct assay_id *team,
                         const struct assay_key *key,
                         const struct assay_authority **member_out);

/* Whether a note says that somebody is on a check, who has left since. */
bool present_note_has_lapsed(struct store_view *view,
                             const struct assay_id *team,
                             struct store_row *row);

/* Finds the remark that has sent a verdict back: the newest that names the
 * verdict, unless the verdict's author wrote it. */
bool present_note_find_sent_back(struct store_view *view,
                                 const struct store_row *verdict,
                                 struct store_row *remark_out);

#endif
