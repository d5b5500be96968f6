/* SPDX-License-Identifier: Apache-2.0 */
/*
 * pace.h - when a service takes the next request of a fetch. Times are those of
 * capture_fetch_now_ms.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_PACE_H
#define ASSAY_WORKFLOW_CAPTURE_PACE_H

#include "fetch.h"
#include "formats/threads/services.h"

/* No service's rate counts more requests. */
#define CAPTURE_PACE_MEMORY 300

/* Begin with zeros. */
struct capture_pace {
    uint64_t answered_ms[CAPTURE_PACE_MEMORY]; /* A ring. */
    size_t count;
    uint64_t retry_ms; /* Of the latest answer's Retry-After; else 0. */
    struct assay_id retry_host; /* The key of the host that sent it. */
};

/* Notes the requests of a visit that has just ended. */
void capture_pace_note(struct capture_pace *pace,
                       const struct capture_visit *visit);

/* When an address may be asked. service may be NULL. */
uint64_t capture_pace_next_ms(const struct capture_pace *pace,
                              const struct fmt_service *service,
                              struct assay_bytes url);

/* Returns at that time, or with ASSAY_E_STOPPED. */
ASSAY_MUST_CHECK
enum assay_err capture_pace_wait(const struct store_watch *watch,
                                 uint64_t until_ms);

#endif
