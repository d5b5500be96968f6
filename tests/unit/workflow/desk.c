/* SPDX-License-Identifier: Apache-2.0 */
#include "desk.h"

#include "cli/commands/table.h"
#include "cli/interrupt.h"
#include "cli/values.h"
#include "cli/write/confirm.h"
#include "formats/tables/csv.h"
#include "protocol/reading/ascii.h"
#include "workflow/export/sheet.h"

#include <stdlib.h>

/* Moves a buffer's bytes to the desk, with a zero after them. */
static const char *keep(struct desk *desk, struct assay_buffer *buffer)
{
    const char *text = fmt_table_keep(&desk->texts, assay_buffer_bytes(buffer));

    assay_buffer_clear(buffer);
    return text;
}

static struct desk *desk_new(const char *name, const char *url)
{
    struct desk *desk = calloc(1, sizeof(*desk));

    assert_non_null(desk);
    fmt_table_init(&desk->texts);
    test_folder_make(desk->folder);
    test_path(desk->path, desk->folder, "ledger");
    desk->now_s = DESK_NOW_S;
    desk->as = "root";
    DESK_RUN(desk, "init");
    DESK_RUN(desk, "key", "new", "--name", "root", "--no-passphrase");
    desk->team = DESK_RUN(desk, "team", "found", "--name", name, "--url", url,
                          "--hold", "no", "--no-passphrase");
    return desk;
}

static const struct cli_command *find_command(const char *const *words)
{
    const char *sub = words[1] != NULL ? words[1] : "";

    for (size_t i = 0; i < cli_commands.count; i++) {
        const struct cli_command *command = cli_commands.all[i].command;

        if (strcmp(command->name, words[0]) == 0 &&
            (command->sub == NULL || strcmp(command->sub, sub) == 0)) {
            return command;
        }
    }
    abort();
}

/* Swaps the streams and not the descriptors, so that sanitizers still report.
 */
static enum cli_exit run(struct cli_context *context,
                         const struct cli_command *command,
                         const struct cli_args *args)
{
    if (cli_args_has(args, "dry-run")) {
        return cli_confirm_run(context, command, args);
    }
    const enum cli_exit code = command->run(context, args);

    cli_confirm_clear(context);
    return code;
}

static enum cli_exit run_quietly(struct desk *desk,
                                 const struct cli_command *command,
                                 const struct cli_args *args)
{
    FILE *real_out = stdout;
    FILE *real_err = stderr;
    size_t out_len = 0;
    size_t messages_len = 0;

    free(desk->out);
    free(desk->messages);
    stdout = open_memstream(&desk->out, &out_len);
    stderr = open_memstream(&desk->messages, &messages_len);
    const enum cli_exit code = run(desk_context(desk), command, args);
    (void)fclose(stdout);
    (void)fclose(stderr);
    stdout = real_out;
    stderr = real_err;
    desk->ledger = desk->context.ledger;
    cli_interrupt_release();
    return code;
}

static const char *list_statuses(struct desk *desk)
{
    static const char *const names[IMPORT_ROW_STATUS_COUNT] = {
        "new",      "changed", "here",    "repeated",
        "kept-out", "skipped", "refused", "waiting"};
    const struct import_job *job = desk->import.job;
    struct assay_buffer list = {0};

    for (size_t i = 0; i < job->table.row_count; i++) {
        assay_buffer_add(&list, assay_bytes_of(i > 0 ? " " : ""));
        assay_buffer_add(&list, assay_bytes_of(names[job->entries[i].status]));
    }
    return keep(desk, &list);
}

int desk_setup(void **state)
{
    assert_int_equal(assay_key_self_test(), ASSAY_OK);
    *state = desk_new("Harbor", "https://harbor.example/");
    return 0;
}

int desk_teardown(void **state)
{
    for (struct desk *desk = *state; desk != NULL;) {
        struct desk *other = desk->other;

        store_view_end(desk->view);
        cli_import_clear(&desk->import);
        store_ledger_close(desk->ledger);
        test_folder_remove(desk->folder);
        fmt_table_clear(&desk->texts);
        free(desk->out);
        free(desk->messages);
        free(desk);
        desk = other;
    }
    return 0;
}

struct desk *desk_other(struct desk *desk)
{
    if (desk->other == NULL) {
        desk->other = desk_new("Hill", "https://hill.example/");
    }
    return desk->other;
}

enum cli_exit desk_try(struct desk *desk, const char *const *words)
{
    const struct cli_command *command = find_command(words);
    struct cli_values values = {.count = 0};
    struct cli_args args;
    char *copies[CLI_ARGS_MAX] = {NULL};
    int count = 0;

    words++;
    if (command->sub != NULL && words[0] != NULL) {
        words++;
    }
    for (; words[count] != NULL; count++) {
        const size_t size = strlen(words[count]) + 1;

        copies[count] = fmt_table_alloc(&desk->texts, size, 1);
        memcpy(copies[count], words[count], size);
    }
    assert_true(cli_args_parse(command, count, copies, &args));
    assert_int_equal(cli_values_convert(&values, command, &args), CLI_DONE);
    const enum cli_exit code = run_quietly(desk, command, &args);
    cli_values_clear(&values);
    return code;
}

struct desk_id desk_printed_id(struct desk *desk, enum cli_exit code)
{
    struct assay_bytes out = assay_bytes_of(desk->out);
    struct desk_id printed = {.text = ""};
    struct assay_id_prefix id;

    if (code != CLI_DONE) {
        fail_msg("exit code %d: %s", (int)code, desk->messages);
    }
    if (assay_id_parse(assay_ascii_line(&out), &id, NULL) == ASSAY_OK) {
        memcpy(printed.id.hash, id.bytes, ASSAY_ID_SIZE);
        assay_id_format(id.type, id.bytes, printed.text);
    }
    return printed;
}

struct cli_context *desk_context(struct desk *desk)
{
    store_view_end(desk->view);
    desk->view = NULL;
    desk->context = (struct cli_context){.ledger_option = desk->path,
                                         .as_option = desk->as,
                                         .ledger = desk->ledger,
                                         .now_s = desk->now_s};
    return &desk->context;
}

struct store_view *desk_view(struct desk *desk)
{
    if (desk->view == NULL) {
        assert_int_equal(store_view_begin(desk->ledger, STORE_NOW, &desk->view),
                         ASSAY_OK);
    }
    return desk->view;
}

struct desk_id desk_newest(struct desk *desk, enum assay_kind kind)
{
    struct store_view *view = desk_view(desk);
    uint64_t lsn = store_view_last_lsn(view);
    struct store_row row;

    do {
        assert_int_equal(store_view_by_lsn(view, lsn--, &row), ASSAY_OK);
    } while (row.record.payload.kind != kind);
    struct desk_id found = {.id = row.record.id};
    assay_id_format(assay_id_type_of_kind(kind), found.id.hash, found.text);
    return found;
}

struct assay_bytes desk_body(struct desk *desk, struct desk_id record)
{
    struct store_row row;

    assert_int_equal(store_view_by_id(desk_view(desk), &record.id, &row),
                     ASSAY_OK);
    return row.record.body;
}

const char *desk_file(struct desk *desk, const char *name, const char *text)
{
    char *path = fmt_table_alloc(&desk->texts, TEST_PATH_MAX, 1);

    test_path(path, desk->folder, name);
    test_file_write(path, text, strlen(text), 0600);
    return path;
}

const char *desk_import_file(struct desk *desk, const char *name,
                             struct assay_bytes bytes, const char *map)
{
    struct cli_context *context = desk_context(desk);
    struct cli_import *import = &desk->import;
    struct fmt_remark remark;

    cli_import_clear(import);
    assert_int_equal(cli_import_init(import, context), CLI_DONE);
    for (struct assay_bytes lines = assay_bytes_of(map); lines.len > 0;) {
        assert_true(fmt_map_read_line(&import->job->map,
                                      assay_ascii_line(&lines), &remark));
    }
    import->job->is_forced = desk->is_forced;
    import->job->says_yes = true;
    import->inputs.name = name;
    cli_inputs_add(&import->inputs, name, bytes, name);
    assert_int_equal(cli_import_outcome(import), CLI_DONE);
    assert_int_equal(cli_signer_choose(context, false, &import->signer),
                     CLI_DONE);
    assert_int_equal(cli_signer_unlock(context, &import->signer), CLI_DONE);
    assert_int_equal(cli_import_sign(import), CLI_DONE);
    cli_interrupt_release();
    return list_statuses(desk);
}

const char *desk_import(struct desk *desk, const char *text, const char *map)
{
    return desk_import_file(desk, "sheet", assay_bytes_of(text), map);
}

struct assay_bytes desk_export(struct desk *desk, bool is_workbook,
                               const struct export_selection *selection)
{
    struct assay_buffer file = {0};
    struct export_sheet sheet = {.out = &file, .is_workbook = is_workbook};

    assert_int_equal(export_sheet_begin(&sheet), ASSAY_OK);
    assert_int_equal(
        export_sheet_add(&sheet, desk_view(desk), &desk->team.id, selection),
        ASSAY_OK);
    assert_int_equal(export_sheet_end(&sheet), ASSAY_OK);
    export_sheet_clear(&sheet);
    const size_t len = file.len;
    return (struct assay_bytes){(const uint8_t *)keep(desk, &file), len};
}

const char *desk_column(struct desk *desk, const char *name)
{
    const struct assay_bytes file = desk_export(desk, false, NULL);
    struct fmt_csv csv = {
        .table = &desk->texts,
        .text = assay_ascii_slice(file, strlen("\ufeff"), file.len),
        .separator = ','};
    struct assay_buffer cells = {0};
    struct fmt_row row;
    size_t column = 0;

    assert_true(fmt_csv_next(&csv, &row));
    while (strcmp(row.cells[column], name) != 0) {
        column++;
        assert_true(column < row.count);
    }
    for (size_t i = 0; fmt_csv_next(&csv, &row) && row.count > 0; i++) {
        assay_buffer_add(&cells, assay_bytes_of(i > 0 ? "|" : ""));
        assay_buffer_add(
            &cells,
            assay_bytes_of(column < row.count ? row.cells[column] : ""));
    }
    fmt_csv_clear(&csv);
    return keep(desk, &cells);
}

bool desk_contains(const char *text, const char *part)
{
    if (text != NULL && strstr(text, part) != NULL) {
        return true;
    }
    print_error("\"%s\" is not in: %s\n", part, text != NULL ? text : "NULL");
    return false;
}
