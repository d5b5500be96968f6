/* SPDX-License-Identifier: Apache-2.0 */
/*
 * integrity.h - the job that runs assay check --background once a day.
 *
 * A damaged page can crash whoever reads it, and a node must go on serving its
 * other checks. So the check has a process of its own, which also keeps the
 * whole database out of the node's memory. It leaves a note of damage
 * (store/integrity/damage.h), which the job monitor watches from then on.
 */
#ifndef ASSAY_NODE_JOBS_INTEGRITY_H
#define ASSAY_NODE_JOBS_INTEGRITY_H

#include "job.h"

void node_integrity_run(struct node_job_run *run);

#endif
