/* SPDX-License-Identifier: Apache-2.0 */
/*
 * edit_request.h - what assay edit has read from its options and the ledger.
 */
#ifndef ASSAY_CLI_WRITE_EDIT_REQUEST_H
#define ASSAY_CLI_WRITE_EDIT_REQUEST_H

#include "statement.h"
#include "store/acts/edit_again.h"
#include "store/chain/original.h"
#include "verdict_options.h"

/* A check's fields. */
struct cli_edit_fields {
    struct assay_claim claim;
    struct assay_verdict verdict;
    struct assay_source source;
};

#define CLI_EDIT_TAKEN_COUNT 4

struct cli_edit_request {
    struct store_edit edit;
    struct assay_id from;
    struct store_editing versions; /* Those that the edit begins from. */
    struct assay_buffer source_body;
    struct cli_edit_fields before;
    struct cli_edit_fields after;
    struct store_source_edit source;
    struct cli_ids cites;
    struct store_evidence evidence;
    struct store_original original;
    struct store_again again;
    struct assay_buffer taken[CLI_EDIT_TAKEN_COUNT]; /* A partner's texts. */
    bool moves_report; /* To another wording of its claim. */
};

#define CLI_EDIT_TEXT_COUNT 12

/* Lists the fields that are texts, with their options; the last is zeros. */
void cli_edit_list_texts(
    struct cli_edit_fields *fields,
    struct cli_field_option list_out[CLI_EDIT_TEXT_COUNT + 1]);

/* Shows the changes in a dry run and on a terminal, where it may ask. */
enum cli_exit cli_edit_show_changes(const struct cli_statement *statement,
                                    struct cli_edit_request *request);

/* For --take-over: makes the request follow the check that its verdict rests
 * on.
 */
enum cli_exit cli_edit_take_over(struct store_view *view,
                                 struct cli_edit_request *request);

/* The same for a --source that reports another desk's check. */
enum cli_exit cli_edit_update_report(const struct cli_statement *statement,
                                     struct cli_edit_request *request);

/* Plans such a request if it has moves_report. */
void cli_edit_move_report(struct store_act *act,
                          struct cli_edit_request *request);

#endif
