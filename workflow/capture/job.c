/* SPDX-License-Identifier: Apache-2.0 */
#include "job.h"

#include <stdio.h>

enum capture_reason capture_fail(struct capture_job *job,
                                 enum capture_reason reason,
                                 const char *subject, const char *detail)
{
    (void)snprintf(job->subject, sizeof(job->subject), "%s", subject);
    (void)snprintf(job->detail, sizeof(job->detail), "%s", detail);
    return reason;
}

enum capture_reason capture_fail_number(struct capture_job *job,
                                        enum capture_reason reason,
                                        const char *subject, unsigned detail)
{
    char text[sizeof("4294967295")];

    (void)snprintf(text, sizeof(text), "%u", detail);
    return capture_fail(job, reason, subject, text);
}

enum capture_reason capture_fail_err(struct capture_job *job,
                                     const char *subject, enum assay_err err)
{
    job->err = err;
    return capture_fail(job, CAPTURE_FAILED, subject, "");
}

enum capture_reason capture_deliver(const struct capture_job *job,
                                    const struct capture_saved *saved)
{
    return job->only_measures || job->take(job->context, saved)
               ? CAPTURE_OK
               : CAPTURE_NOT_TAKEN;
}
