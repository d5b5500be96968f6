/* SPDX-License-Identifier: Apache-2.0 */
/*
 * damage.h - rows whose letters were damaged on the way. A program has saved
 * them in a code page that lacks them, so they are question marks. Or it has
 * read UTF-8 as a code page, so they are encoded twice.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_DAMAGE_H
#define ASSAY_WORKFLOW_IMPORT_DAMAGE_H

#include "job.h"

/* Once the changes are known: sets is_damaged of new and changed rows. */
void import_damage_find(struct import_job *job);

#endif
