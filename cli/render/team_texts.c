/* SPDX-License-Identifier: Apache-2.0 */
#include "team_texts.h"

static const char *const headings[ASSAY_TEAM_TEXT_COUNT] = {
    [ASSAY_TEAM_ABOUT] = "About the desk",
    [ASSAY_TEAM_METHOD] = "Method",
    [ASSAY_TEAM_CORRECTIONS] = "Corrections policy",
};

void cli_team_texts_show(struct cli_term *term,
                         const struct assay_team_texts *texts)
{
    for (size_t i = 0; i < ASSAY_TEAM_TEXT_COUNT; i++) {
        if (texts->items[i].len > 0) {
            cli_gap_line(term);
            cli_put(term, CLI_BOLD, headings[i]);
            cli_end(term);
            cli_put_text(term, CLI_PLAIN, texts->items[i], CLI_PROSE);
            cli_end(term);
        }
    }
}
