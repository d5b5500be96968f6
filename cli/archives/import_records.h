/* SPDX-License-Identifier: Apache-2.0 */
/*
 * import_records.h - the records of an import, while a batch is written.
 * Failures go to the writer.
 */
#ifndef ASSAY_CLI_ARCHIVES_IMPORT_RECORDS_H
#define ASSAY_CLI_ARCHIVES_IMPORT_RECORDS_H

#include "batch_signer.h"
#include "store/desk/imports.h"
#include "store/desk/stage.h"
#include "store/transfer/lsn_set.h"

/* Valid until the writer signs. */
struct cli_import_record {
    struct store_view *view;
    struct store_row row;
    struct store_stage stage;
    struct assay_id on; /* Zeros for a claim. */
};

/* Lists the records from the last to the first. The caller clears the set. */
void cli_import_records_find(struct cli_batch_signer *writer,
                             const struct assay_id *import,
                             struct store_lsn_set *parts);

bool cli_import_records_read(struct cli_batch_signer *writer, uint64_t lsn,
                             struct cli_import_record *part_out);

#endif
