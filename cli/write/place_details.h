/* SPDX-License-Identifier: Apache-2.0 */
/*
 * place_details.h - the options that say where in a file a place is, what
 * readers get of the file, and that it is an interview.
 */
#ifndef ASSAY_CLI_WRITE_PLACE_DETAILS_H
#define ASSAY_CLI_WRITE_PLACE_DETAILS_H

#include "originals.h"

/* clang-format off */
#define CLI_PLACE_DETAIL_OPTIONS \
    {"page", "N", "the page of the document (default: where the quote is)", \
     false, false}, \
    {"moment", "MOMENT", "where in the video or recording, such as 1:23", \
     false, false}, \
    {"show", "picture|player", \
     "give readers the picture or a still, or the whole recording", \
     false, false}, \
    CLI_WHOLE_OPTION, \
    {"interview", "NAME", "the capture is your interview with this person", \
     false, false}, \
    {"interview-by", "in-person|phone|written", \
     "how it took place (default: in-person)", false, false}, \
    {"interview-on", "DATE", "when it took place", false, false}
/* clang-format on */

/* Reads --page, which says where to look for the quote in a PDF. */
enum cli_exit cli_statement_page(const struct cli_args *args,
                                 struct assay_place *place);

/* The place of --url, --capture, --quote, --prefix, --suffix and --page, with
 * its quote in the page's words; all zeros where none was given. It borrows
 * from the statement, whose post it fills in. */
enum cli_exit cli_statement_quote(struct cli_statement *statement,
                                  struct assay_place *place_out);

/* Whether those options fit a page that is not signed yet; reports why not. */
enum cli_exit cli_statement_try_quote(const struct cli_statement *statement,
                                      const struct assay_capture *capture,
                                      const struct fmt_thread *thread);

/* The same for the options of CLI_PLACE_DETAIL_OPTIONS. */
enum cli_exit cli_statement_try_details(const struct cli_statement *statement,
                                        const struct assay_capture *capture);

/* As cli_statement_quote, with these options, too. The place names a quoted
 * post; one that is new has zeros for its id until it is signed,
 * which writes to *place_out.
 */
enum cli_exit cli_statement_place(struct cli_statement *statement,
                                  struct assay_place *place_out);

#endif
