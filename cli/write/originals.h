/* SPDX-License-Identifier: Apache-2.0 */
/*
 * originals.h - a local file stays in the desk as an original, unless a member
 * says that all of it goes out. Places then name a copy: of the quoted words
 * (quote/post.h), or of the picture or recording (media_copy.h).
 */
#ifndef ASSAY_CLI_WRITE_ORIGINALS_H
#define ASSAY_CLI_WRITE_ORIGINALS_H

#include "statement.h"
#include "store/desk/stage.h"

/* clang-format off */
#define CLI_WHOLE_OPTION \
    {"whole", NULL, "publish all of a local file, with its metadata", \
     false, false}
/* clang-format on */

/* Whether the statement's place must name a copy in place of this capture. */
bool cli_original_stays(const struct cli_statement *statement,
                        const struct store_row *row,
                        const struct store_stage *stage);

/* For a waiting capture that a place names. CLI_REFUSED if it is a local text
 * that is not here, or a picture of which parts were blacked out. */
enum cli_exit cli_original_check(const struct cli_statement *statement,
                                 const struct store_row *row);

/* Says that a file stays, and how to publish it. option is for the latter. */
void cli_original_tell(const char *option);

#endif
