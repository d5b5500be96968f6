/* SPDX-License-Identifier: Apache-2.0 */
/*
 * damage.h - rows whose letters were damaged on the way: by a wrong code page,
 * or by one that lacks them. In a known row, only characters beyond ASCII have
 * changed. A new row shows it by odd question marks, by U+FFFD, by underscores
 * in many of its words, or by UTF-8 that is encoded twice. Weaker signs count
 * if another row of the file is damaged in that way.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_DAMAGE_H
#define ASSAY_WORKFLOW_IMPORT_DAMAGE_H

#include "job.h"

/* Once the changes are known: sets is_damaged of new and changed rows, and
 * has_odd_signs if a new sign may stand for a letter, even without proof. */
void import_damage_find(struct import_job *job);

#endif
