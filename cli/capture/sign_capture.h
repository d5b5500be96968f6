/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sign_capture.h - runs a capture, and signs and prints what it has saved.
 */
#ifndef ASSAY_CLI_CAPTURE_SIGN_CAPTURE_H
#define ASSAY_CLI_CAPTURE_SIGN_CAPTURE_H

#include "../write/signer.h"
#include "formats/threads/thread.h"
#include "workflow/capture/job.h"

struct cli_capture_input {
    const char *name; /* Of a file, or a web address. */
    int fd;           /* -1 for an address. */
    bool is_web_archive;
    bool is_whole;  /* A local file is signed like a fetched page. */
    bool may_reuse; /* An earlier capture of the file (write/same_file.h). */
    bool is_apart;  /* The new one never serves again. */
    struct assay_id *id_out; /* Gets the page's id; NULL prints it. */
    /* Can refuse a page before anything is signed; may be NULL. */
    enum cli_exit (*check)(void *context, const struct assay_capture *page,
                           const struct fmt_thread *thread);
    void *context;
};

/* job has the options. If the signer has no secret, the bodies of the records
 * are printed for another program to sign. */
enum cli_exit cli_capture_run(struct cli_context *context,
                              const struct cli_signer *signer,
                              struct capture_job job,
                              struct cli_capture_input input);

#endif
