/* SPDX-License-Identifier: Apache-2.0 */
#include "paging.h"

#include "../report.h"
#include "json.h"
#include "present/json/record.h"
#include "record_text.h"
#include "store/chain/version.h"
#include "store/damaged.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum cli_exit cli_page_begin(struct cli_page *page, struct store_view *view,
                             const struct cli_args *args, bool is_json)
{
    *page = (struct cli_page){.view = view,
                              .limit = CLI_PAGE_DEFAULT,
                              .if_empty = "No matching records."};
    if (!cli_args_number(args, "limit", 1, CLI_PAGE_MAX, &page->limit) ||
        !cli_args_number(args, "after", 0, UINT64_MAX - 1, &page->after)) {
        return CLI_USAGE;
    }
    if (is_json) {
        page->list = fmt_doc_list(&page->doc);
        if (page->list == NULL) {
            return cli_report_err("the list", ASSAY_E_NOMEM, NULL);
        }
    }
    cli_term_open(&page->term, stdout, NULL);
    return CLI_DONE;
}

static enum assay_err put_lines(struct cli_page *page, struct store_row *row)
{
    struct store_fence fence = store_fence_begin(page->view);
    struct store_item item;
    enum assay_err err = store_item_fill(page->view, row, false, &item);

    if (err == ASSAY_OK) {
        err = store_version_fill(page->view, &item);
    }
    if (err == ASSAY_OK) {
        page->count++;
        cli_record_lines(&page->term, page->view, &item);
    }
    return assay_allow_not_found(store_fence_end(&fence, err));
}

enum assay_err cli_page_add(struct cli_page *page, struct store_row *row)
{
    if (page->list == NULL) {
        return put_lines(page, row);
    }
    const size_t count = json_array_size(page->list);
    const enum assay_err err =
        present_record_add_whole(&page->doc, page->list, page->view, row);

    page->count += json_array_size(page->list) - count;
    return page->doc.has_failed ? ASSAY_E_NOMEM : err;
}

void cli_page_put_next(struct cli_page *page, json_t *document)
{
    if (page->next > 0) {
        fmt_doc_put_number(&page->doc, document, "next", page->next);
    } else {
        fmt_doc_put_null(&page->doc, document, "next");
    }
}

static enum cli_exit end_json(struct cli_page *page, const char *format)
{
    json_t *document = fmt_doc_begin(&page->doc, format);

    fmt_doc_put(&page->doc, document, "records", json_incref(page->list));
    if (page->unsettled != NULL) {
        fmt_doc_put(&page->doc, document, "unsettled",
                    json_incref(page->unsettled));
    }
    cli_page_put_next(page, document);
    return cli_doc_print(&page->doc, document);
}

enum cli_exit cli_page_end(struct cli_page *page, enum assay_err err,
                           const char *format)
{
    const bool is_for_people = page->list == NULL;
    enum cli_exit code = CLI_DONE;

    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        code = cli_report_err("the list", err, NULL);
    } else if (page->list != NULL) {
        code = end_json(page, format);
    } else if (page->next != 0) {
        cli_gap_line(&page->term);
        cli_putf(&page->term, CLI_PLAIN,
                 "There are more. For the next page, add --after %" PRIu64 ".",
                 page->next);
        cli_end(&page->term);
    }
    cli_term_close(&page->term);
    json_decref(page->list);
    json_decref(page->unsettled);
    if (code == CLI_DONE) {
        code = cli_report_output();
    }
    if (code != CLI_DONE || page->count > 0) {
        return code;
    }
    if (is_for_people) {
        cli_note("%s", page->if_empty);
    }
    return CLI_NO;
}
