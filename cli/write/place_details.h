/* SPDX-License-Identifier: Apache-2.0 */
/*
 * place_details.h - the options that say where in a file a place is, what
 * readers get of the file, and that it is an interview.
 */
#ifndef ASSAY_CLI_WRITE_PLACE_DETAILS_H
#define ASSAY_CLI_WRITE_PLACE_DETAILS_H

#include "statement.h"

/* clang-format off */
#define CLI_PLACE_DETAIL_OPTIONS \
    {"page", "N", "the page of the document; a quote finds it by itself", \
     false, false}, \
    {"moment", "MOMENT", "where in the video or recording, such as 1:23", \
     false, false}, \
    {"show", "picture|player", \
     "give readers the picture or a still, or the whole recording", \
     false, false}, \
    {"interview", "NAME", "the capture is your interview with this person", \
     false, false}, \
    {"interview-by", "in-person|phone|written", \
     "how it took place (default: in-person)", false, false}, \
    {"interview-on", "DATE", "when it took place", false, false}
/* clang-format on */

/* The place of cli_builder_place, with these options. */
enum cli_exit cli_statement_place(struct cli_statement *statement,
                                  struct assay_place *place_out);

#endif
