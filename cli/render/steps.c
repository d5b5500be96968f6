/* SPDX-License-Identifier: Apache-2.0 */
#include "steps.h"

#include "present/inbox/rows.h"
#include "web/app_messages.h"

/* A command is never wrapped, so that it can be copied. */
static void put_step(struct cli_term *term, const char *purpose,
                     struct assay_bytes command)
{
    cli_putf(term, CLI_DIM, "%s:", purpose);
    if (cli_text_width(term, command) < cli_room_left(term)) {
        cli_put(term, CLI_PLAIN, " ");
    } else {
        cli_end(term);
    }
    cli_unwrap(term);
    cli_put_text(term, CLI_PLAIN, command, CLI_LINE);
    cli_end(term);
}

void cli_steps_put(struct cli_term *term, const json_t *steps)
{
    for (size_t i = 0; i < json_array_size(steps); i++) {
        const json_t *step = json_array_get(steps, i);

        put_step(term, json_string_value(json_object_get(step, "purpose")),
                 fmt_doc_text(step, "command"));
    }
}

void cli_steps_advise(struct cli_page *page, const char *label,
                      const struct present_inbox_item *item)
{
    const struct present_desk desk = {.view = page->view};
    json_t *steps =
        present_inbox_steps(&page->doc, &desk, item, &(struct present_taker){});
    const json_t *messages = web_app_messages(nullptr);

    cli_putf(&page->term, CLI_WARN, "! %s: ", label);
    cli_put_text(&page->term, CLI_PLAIN,
                 assay_bytes_of(present_row_detail(messages, item)), CLI_LINE);
    cli_end(&page->term);
    cli_steps_put(&page->term, steps);
    json_decref(steps);
}
