/* SPDX-License-Identifier: Apache-2.0 */
/*
 * origin.h - what readers are told of a post's origin (RECORDS 12.10). The
 * verifier has the same rule, in view/expected/post.js.
 */
#ifndef ASSAY_FORMATS_THREADS_ORIGIN_H
#define ASSAY_FORMATS_THREADS_ORIGIN_H

#include "protocol/kinds/capture.h"

/* The origin without what a reader would assume anyway. link is the address
 * that is shown for the post, and may be empty. Borrows from the post. */
struct assay_post_origin fmt_origin_notable(const struct assay_capture *post,
                                            struct assay_bytes link);

#endif
