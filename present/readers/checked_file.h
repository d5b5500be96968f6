/* SPDX-License-Identifier: Apache-2.0 */
/*
 * checked_file.h - whether a place has the file in which a claim was made. That
 * file never goes out without the finding, nor after its erasure (RECORDS
 * 12.8).
 */
#ifndef ASSAY_PRESENT_READERS_CHECKED_FILE_H
#define ASSAY_PRESENT_READERS_CHECKED_FILE_H

#include "store/presented/check.h"
#include "store/public/visibility.h"

/* Later ones weigh more. */
enum present_checked_file {
    PRESENT_CHECKED_NO,
    PRESENT_CHECKED_PERHAPS, /* A wording's file is erased, and may be this one.
                              */
    PRESENT_CHECKED_EARLIER, /* In a wording that the chain lacks. */
    PRESENT_CHECKED_YES
};

/* The place has a capture with its body. Failures are noted in the visibility.
 */
enum present_checked_file
present_checked_file_of(struct store_visibility *visibility,
                        const struct store_check *check,
                        const struct store_place *place);

#endif
