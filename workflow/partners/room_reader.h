/* SPDX-License-Identifier: Apache-2.0 */
/*
 * room_reader.h - reads another desk's room through its public API, as any
 * reader may. Addresses are judged as for a saved page (../capture/fetch.h).
 */
#ifndef ASSAY_WORKFLOW_PARTNERS_ROOM_READER_H
#define ASSAY_WORKFLOW_PARTNERS_ROOM_READER_H

#include "../capture/job.h"
#include "protocol/buffer.h"
#include "protocol/proof/changes.h"
#include "store/teams/former.h"

/* Longer than the cursor of any release. */
#define PARTNERS_CURSOR_SIZE 512

/* Set the job's now_s, allows_private and watch, and the room. After a few
 * failures in a row, nothing more is asked. */
struct partners_reader {
    struct capture_job job;
    char room[STORE_FORMER_ROOM_SIZE]; /* With a final slash. */
    bool has_failed;
    unsigned failures_in_row;
};

/* A place in the room's list of changes. Begin with zeros. */
struct partners_cursor {
    uint64_t after;
    char takedowns[PARTNERS_CURSOR_SIZE];
};

/* Fetches api/v1/LIST/ID/WHAT into an empty buffer. NULL if the room has no
 * such proof, and after a failure. */
struct assay_proof *partners_reader_proof(struct partners_reader *reader,
                                          const char *list, const char *id,
                                          const char *what,
                                          struct assay_buffer *file);

/* Whether the room still learns of a team's corrections. If it has moved for
 * good, the reader then has its new address. */
bool partners_reader_hears(struct partners_reader *reader,
                           const struct assay_id *team);

/* Moves the cursor to the end, and adds the ids of the claims and records that
 * it has passed. Returns false if anything else may have changed, too. */
bool partners_reader_changes(struct partners_reader *reader,
                             struct partners_cursor *cursor,
                             struct assay_buffer *ids);

#endif
