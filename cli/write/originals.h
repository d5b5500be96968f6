/* SPDX-License-Identifier: Apache-2.0 */
/*
 * originals.h - keeps a private file that waits in the desk from going out with
 * a check.
 */
#ifndef ASSAY_CLI_WRITE_ORIGINALS_H
#define ASSAY_CLI_WRITE_ORIGINALS_H

#include "statement.h"

/* Whether a waiting thread counts as an original though nobody has said so. */
bool cli_original_is_dropped_thread(const struct assay_capture *capture,
                                    const struct fmt_thread *thread);

/* Makes a local file CAPTURE_KEPT if its bytes are those of a private original.
 */
enum cli_exit cli_original_recognise(struct cli_context *context,
                                     const struct assay_capture *capture,
                                     bool does_team_hold,
                                     struct capture_file *file);

/* For a waiting capture that a place names, before its quote is settled: sets
 * is_original and url in posts. A person may be asked. CLI_REFUSED if the file
 * is not here, or is a picture of which parts were blacked out. */
enum cli_exit cli_original_examine(struct cli_statement *statement,
                                   const struct store_row *row,
                                   struct cli_posts *posts);

/* For a waiting picture or recording that a place names whole, after all. A
 * person may be asked. CLI_REFUSED for an original of the desk app. */
enum cli_exit cli_original_check_whole(struct cli_statement *statement,
                                       const struct store_row *row);

#endif
