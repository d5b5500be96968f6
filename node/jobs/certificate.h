/* SPDX-License-Identifier: Apache-2.0 */
/*
 * certificate.h - the job that asks the web server in front of the node for its
 * certificate, and reports one that ends soon. It doesn't judge who issued it.
 */
#ifndef ASSAY_NODE_JOBS_CERTIFICATE_H
#define ASSAY_NODE_JOBS_CERTIFICATE_H

#include "job.h"

/* One for IPv4 and one for IPv6, of two web servers. */
#define NODE_CERTIFICATES_MAX 4

struct node_certificates {
    struct node_endpoint servers[NODE_CERTIFICATES_MAX];
    size_t count;
    char host[NODE_HOST_MAX + 1]; /* Of the room's address. */
    uint64_t looked_s;
    bool has_fault;
};

void node_certificates_prepare(void *state,
                               const struct node_job_shared *shared);
void node_certificates_run(struct node_job_run *run);

#endif
