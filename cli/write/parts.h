/* SPDX-License-Identifier: Apache-2.0 */
/*
 * parts.h - asks which parts of a split claim a command takes along. The
 * answers are in the context's effect, so a command that runs twice asks once.
 */
#ifndef ASSAY_CLI_WRITE_PARTS_H
#define ASSAY_CLI_WRITE_PARTS_H

#include "statement.h"
#include "store/fact_check/whole.h"
#include "system/array.h"

/* Whether a person is there to choose, and has not yet. */
bool cli_parts_asks(const struct cli_context *context,
                    const struct cli_args *args);

/* Reads an answer, and repeats the question until is_valid accepts one. CLI_NO,
 * with a note, at the end of the input. */
enum cli_exit cli_parts_ask(const char *question,
                            bool (*is_valid)(struct assay_bytes answer,
                                             void *context),
                            void *context);

struct cli_parts_offer {
    struct assay_id whole;
    struct store_part_query query; /* Without keep, which --keep gives. */
    const char *question;          /* Such as "Erase them, too". */
    /* Whether the command can change a part; NULL for the published ones. */
    bool (*is_due)(void *context, const struct store_item *part);
    void *context;
};

/* Makes the offer one of the whole's own team. False if the command leaves the
 * check in place, since it takes only a wording that has been replaced. */
bool cli_parts_find_whole(struct store_view *view, bool takes_all,
                          struct cli_parts_offer *offer);

/* Adds the parts of --keep to those that are kept. On a terminal, it adds each
 * of the others to those that are kept or taken. */
enum cli_exit cli_parts_choose(struct cli_context *context,
                               const struct cli_args *args,
                               struct store_view *view,
                               const struct cli_parts_offer *offer);

/* While a request is read that may give a claim another speaker: offers that
 * for the parts with the old one. Those that nobody chooses are kept. */
enum cli_exit cli_parts_offer_speaker(struct cli_statement *statement,
                                      const struct assay_id *claim,
                                      struct assay_bytes speaker);

/* Plans it for the parts that are taken, with the cause and note of an edit.
 * rewords stands for claim correct, which signs no verdict again. */
void cli_parts_plan_speaker(const struct cli_context *context,
                            struct store_act *act,
                            const struct store_edit *edit, bool rewords);

/* After the command, names the parts that are kept, unless its effect does. */
void cli_parts_tell_speaker(struct cli_context *context, enum cli_exit code);

static inline struct store_ids cli_parts_ids(const struct assay_buffer *ids)
{
    return (struct store_ids){system_array_items(ids),
                              ids->len / ASSAY_ID_SIZE};
}

#endif
