/* SPDX-License-Identifier: Apache-2.0 */
#include "import_records.h"

void cli_import_records_find(struct cli_batch_signer *writer,
                             const struct assay_id *import,
                             struct store_lsn_set *parts)
{
    struct store_view *view =
        writer->code == CLI_DONE ? store_batch_view(writer->batch) : NULL;
    struct store_row last;

    if (view == NULL ||
        !cli_batch_ok(writer, store_view_by_id(view, import, &last)) ||
        !cli_batch_ok(writer,
                      store_lsn_set_init(parts, store_view_last_lsn(view)))) {
        return;
    }
    struct store_row row = last;
    while (cli_batch_ok(writer, store_import_step(view, &last.record, &row))) {
        (void)cli_batch_ok(writer, store_lsn_set_add(parts, row.lsn));
    }
}

bool cli_import_records_read(struct cli_batch_signer *writer, uint64_t lsn,
                             struct cli_import_record *part_out)
{
    struct store_view *view = store_batch_view(writer->batch);

    if (!cli_batch_ok(writer, store_view_by_lsn(view, lsn, &part_out->row))) {
        return false;
    }
    const struct assay_id *on =
        assay_record_about(&part_out->row.record, ASSAY_REL_ON);
    part_out->view = view;
    part_out->on = on != NULL ? *on : (struct assay_id){{0}};
    return cli_batch_ok(writer,
                        store_stage_of(view, &part_out->row, &part_out->stage));
}
