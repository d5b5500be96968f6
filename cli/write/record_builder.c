/* SPDX-License-Identifier: Apache-2.0 */
#include "record_builder.h"

#include "../report.h"
#include "protocol/kinds/team.h"

#include "protocol/kinds/erased_article.h"
#include "protocol/kinds/team.h"
#include "store/view_rules.h"
#include "workflow/import/erasure_marks.h"

void cli_builder_begin(struct cli_builder *builder, enum assay_kind kind)
{
    memset(builder, 0, sizeof(*builder));
    builder->store.kind = kind;
    cli_signer_salt(builder->salt);
    assay_cbor_writer_init(&builder->writer, builder->buffer,
                           sizeof(builder->buffer));
}

enum cli_exit cli_builder_about(struct cli_builder *builder,
                                enum assay_relation relation,
                                const struct assay_id *id)
{
    struct store_draft *store = &builder->store;

    for (size_t index = 0; index < store->about_count; index++) {
        if (store->about[index].relation == (uint64_t)relation &&
            assay_id_equal(&store->about[index].id, id)) {
            return CLI_DONE;
        }
    }
    if (store->about_count == ASSAY_LIST_MAX) {
        cli_report("a record can refer to at most %d others", ASSAY_LIST_MAX);
        return CLI_REFUSED;
    }
    store->about[store->about_count].relation = (uint64_t)relation;
    store->about[store->about_count].id = *id;
    store->about_count++;
    return CLI_DONE;
}

enum cli_exit cli_builder_end(struct cli_builder *builder)
{
    enum assay_err err =
        assay_cbor_writer_finish(&builder->writer, &builder->store.body);

    if (err != ASSAY_OK) {
        cli_report("all texts of a record together can have at most %d bytes",
                   ASSAY_RECORD_MAX);
        return CLI_REFUSED;
    }
    return CLI_DONE;
}

enum cli_exit cli_builder_retraction(struct cli_builder *builder,
                                     struct store_view *view,
                                     const struct assay_id *id,
                                     const char *reason, bool erases)
{
    struct assay_id key;
    const struct assay_id *article =
        erases ? import_mark_article(view, id, &key) : NULL;

    cli_builder_begin(builder, ASSAY_KIND_RETRACT);
    assay_erased_article_write(article, assay_bytes_of(reason), builder->salt,
                               &builder->writer);
    const enum cli_exit code = cli_builder_about(builder, ASSAY_REL_ON, id);

    return code == CLI_DONE && erases
               ? cli_builder_about(builder, ASSAY_REL_ERASES, id)
               : code;
}

enum cli_exit cli_builder_view(struct cli_context *context,
                               struct store_view **view_out)
{
    enum cli_exit exit_code = cli_context_open(context, STORE_WRITE);

    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    return cli_context_view(context, STORE_NOW, view_out);
}

/* Who speaks under a grant; refuses one whose path is not held. */
static enum cli_exit find_authority(struct store_view *view,
                                    const struct assay_id *grant,
                                    const struct assay_authority **by_out)
{
    const struct assay_authority *by = NULL;
    enum assay_err err = store_view_authority(view, grant, &by);

    if (err != ASSAY_OK) {
        return cli_report_err("looking up the signer", err, NULL);
    }
    if (by == NULL) {
        cli_report(
            "the author of this record is unknown, because this ledger lacks "
            "some of the team's records. To fetch them: assay sync");
        return CLI_REFUSED;
    }
    *by_out = by;
    return CLI_DONE;
}

enum cli_exit cli_builder_target(struct store_view *view,
                                 const struct assay_id *id,
                                 struct store_row *row_out,
                                 const struct assay_authority **by_out)
{
    enum assay_err err = store_view_by_id(view, id, row_out);

    if (err != ASSAY_OK) {
        return cli_report_err("reading the record", err, NULL);
    }
    return find_authority(view, assay_record_log(&row_out->record), by_out);
}

enum cli_exit cli_builder_signer(struct store_view *view,
                                 const struct cli_signer *signer,
                                 const struct assay_authority **by_out)
{
    return find_authority(view, &signer->grant, by_out);
}
