/* SPDX-License-Identifier: Apache-2.0 */
/*
 * job.h - a capture under way: what is asked for, and how its caller hears of
 * the result. save.h, live_page.h and web_archive.h each run a job. They store
 * the bytes; the caller signs the records, and has the words for each code.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_JOB_H
#define ASSAY_WORKFLOW_CAPTURE_JOB_H

#include "protocol/kinds/capture.h"
#include "store/ledger.h"
#include "store/watch.h"

/* Why a job ended. Each comment names the detail that comes with the code. */
enum capture_reason {
    CAPTURE_OK,
    CAPTURE_FAILED,    /* None; see err. */
    CAPTURE_NOT_TAKEN, /* None; take has returned false. */
    CAPTURE_BAD_URL,
    CAPTURE_BAD_REDIRECT,
    CAPTURE_PASSWORD_IN_URL,
    CAPTURE_SHORT_LINK,
    CAPTURE_PRIVATE_ADDRESS, /* The IP address. */
    CAPTURE_TOO_MANY_REDIRECTS,
    CAPTURE_TIMED_OUT,      /* Seconds. */
    CAPTURE_UNREACHABLE,    /* libcurl's words. */
    CAPTURE_HTTP_STATUS,    /* The status. */
    CAPTURE_THREAD_REFUSED, /* Sentences on why, and on what to do. */
    CAPTURE_PAGE_TOO_LARGE,
    CAPTURE_HEADERS_TOO_LARGE,
    CAPTURE_UNPACKED_TOO_LARGE,
    CAPTURE_FILE_TOO_LARGE,
    CAPTURE_OVER_BUDGET,
    CAPTURE_MEDIA_TOO_LARGE,
    CAPTURE_MEDIA_MISLABELLED, /* The type that the bytes have. */
    CAPTURE_MEDIA_CUT,
    CAPTURE_MEDIA_DAMAGED,
    CAPTURE_UNKNOWN_CODING,
    CAPTURE_NO_BROWSER,
    CAPTURE_WRONG_BROWSER,
    CAPTURE_NO_TEMPORARY_FOLDER,
    CAPTURE_BROWSER_FAILED, /* Chromium's or the system's words. */
    CAPTURE_BROWSER_ENDED,  /* Chromium's last line. */
    CAPTURE_BROWSER_TOO_LARGE,
    CAPTURE_ARCHIVE_NOT_A_FILE,
    CAPTURE_ARCHIVE_TOO_LARGE,
    CAPTURE_ARCHIVE_BAD_ZIP,
    CAPTURE_ARCHIVE_UNKNOWN,
    CAPTURE_ARCHIVE_REFUSED, /* The reader's refusal; see err, too. */
    CAPTURE_ARCHIVE_INTERRUPTED,
    CAPTURE_ARCHIVE_TOO_MANY,
    CAPTURE_ARCHIVE_EMPTY,
    CAPTURE_ARCHIVE_LACKS_URL, /* That address, then some that it has; a line
                                  each. */
    CAPTURE_REASON_COUNT
};

/* What a person should know though the job goes on, with its subject. */
enum capture_note {
    CAPTURE_NOTE_REDIRECT, /* An address; the number is the status. */
    CAPTURE_NOTE_REFRESH,  /* An address. */
    CAPTURE_NOTE_EMPTY,
    CAPTURE_NOTE_EMPTY_IN_BROWSER,
    CAPTURE_NOTE_ONLY_FORWARDS,
    CAPTURE_NOTE_CONSENT,
    CAPTURE_NOTE_SENDER,
    CAPTURE_NOTE_SENDER_IN_PAGE,   /* An address, or the name of a file. */
    CAPTURE_NOTE_UNCLEAR_ENCODING, /* The name of a file, or an address. */
    CAPTURE_NOTE_MISLABELLED, /* The name of a file, as for the next three. */
    CAPTURE_NOTE_MEDIA_CUT,
    CAPTURE_NOTE_MEDIA_DAMAGED,
    CAPTURE_NOTE_NO_FFMPEG,
    CAPTURE_NOTE_NOT_HTML,
    CAPTURE_NOTE_PRIVATE_PARTS, /* An IP address. */
    CAPTURE_NOTE_STILL_LOADING,
    CAPTURE_NOTE_PICTURE_CUT, /* The number is its height. */
    CAPTURE_NOTE_FOLDER_LEFT, /* A path. */
    CAPTURE_NOTE_DAMAGE,      /* The reader's sentence. */
    CAPTURE_NOTE_SIGNATURE_UNCHECKED,
    CAPTURE_NOTE_FILES_LEFT_OUT, /* The number counts them. */
    CAPTURE_NOTE_NEWEST_COPY,    /* The number counts the copies. */
    CAPTURE_NOTE_NO_DIGEST,      /* An address, as for the next two. */
    CAPTURE_NOTE_MAY_BE_NESTED,
    CAPTURE_NOTE_MAY_BE_CUT,
    CAPTURE_NOTE_THREAD, /* A sentence on posts that were not fetched. */
    CAPTURE_NOTE_COUNT
};

/* The document, which is quoted; the server's answers; a picture; the first
 * screen of a tall picture. */
enum capture_part {
    CAPTURE_DOCUMENT,
    CAPTURE_WARC,
    CAPTURE_PICTURE,
    CAPTURE_SCREEN,
    CAPTURE_PART_COUNT
};

/* The bodies of one page's records. The first screen belongs to the picture,
 * and all others to the document. */
struct capture_saved {
    bool has[CAPTURE_PART_COUNT];
    struct assay_capture parts[CAPTURE_PART_COUNT];
    bool is_one_of_many;
    bool asks_for_consent; /* In place of the page that was wanted. */
    const struct assay_id
        *earlier; /* The team has it: nothing to sign. Or NULL. */
};

struct capture_job {
    struct store_ledger *ledger;
    struct assay_id team;
    uint64_t now_s;
    struct assay_capture said; /* By a person. Goes before what a page says. */
    bool allows_private;       /* Addresses that are not public, too. */
    bool uses_browser;
    bool refuses_login; /* At any address, and not only at a thread's. */
    bool takes_all;     /* Every copy and every file of a web archive. */
    unsigned timeout_s;
    const char *post; /* JSON to send with the request; or NULL. */

    bool has_budget;
    uint64_t budget;    /* The bytes that it may still store. */
    bool only_measures; /* Pages use up the budget, but are not stored. */

    const struct store_watch *watch; /* Counts bytes. Optional. */
    void *context;
    void (*note)(void *context, enum capture_note note, const char *subject,
                 uint64_t number);
    bool (*take)(void *context, const struct capture_saved *saved);

    /* After a failure. The subject is an address or the name of a file. */
    enum assay_err err;
    char subject[2 * ASSAY_URL_MAX];
    char detail[2 * ASSAY_URL_MAX];
};

/* Each notes a failure in the job and returns its reason. */
enum capture_reason capture_fail(struct capture_job *job,
                                 enum capture_reason reason,
                                 const char *subject, const char *detail);
enum capture_reason capture_fail_number(struct capture_job *job,
                                        enum capture_reason reason,
                                        const char *subject, unsigned detail);
enum capture_reason capture_fail_err(struct capture_job *job,
                                     const char *subject, enum assay_err err);

/* Gives a page to the job's caller. */
enum capture_reason capture_deliver(const struct capture_job *job,
                                    const struct capture_saved *saved);

#endif
