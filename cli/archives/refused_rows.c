/* SPDX-License-Identifier: Apache-2.0 */
#include "refused_rows.h"

#include "../report.h"
#include "files.h"
#include "formats/tables/csv.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#define NAMES_MAX 1000
#define STEM_MAX 200
#define PADDING_MAX 256

/* The reason comes first, since a refused row may have too many cells. */
static void put_row(struct assay_buffer *out, const struct fmt_table *table,
                    const struct fmt_row *row, const char *reason)
{
    const char separator = table->separator == ';' ? ';' : ',';
    struct assay_bytes cell = assay_bytes_of(reason);

    for (size_t i = 0; i < row->count; i++) {
        if (i + 1 != table->columns[FMT_FIELD_REFUSAL]) {
            fmt_csv_put(out, cell, separator);
            cell = assay_bytes_of(row->cells[i]);
        }
    }
    /* Other programs want rows of equal width, but a vast header is not a
     * table.
     */
    for (size_t i = row->count; i < table->header.count && i < PADDING_MAX;
         i++) {
        fmt_csv_put(out, cell, separator);
        cell = assay_bytes_of("");
    }
    fmt_csv_put(out, cell, '\n');
}

/* Whether writing to path would lose nothing, such as a person's corrections.
 */
static bool is_free(const char *path, const struct assay_buffer *wanted)
{
    struct assay_buffer bytes = {0};
    struct stat about;

    if (lstat(path, &about) != 0) {
        return true;
    }
    const int fd =
        S_ISREG(about.st_mode) && (size_t)about.st_size == wanted->len
            ? open(path, O_RDONLY | O_CLOEXEC)
            : -1;
    if (fd < 0) {
        return false;
    }
    const bool is_same =
        cli_files_read(fd, path, 2 * FMT_TABLE_FILE_MIB, &bytes) == CLI_DONE &&
        assay_bytes_equal(assay_buffer_bytes(&bytes),
                          assay_buffer_bytes(wanted));
    (void)close(fd);
    assay_buffer_clear(&bytes);
    return is_same;
}

static const char *choose_path(struct fmt_table *table, const char *input,
                               const struct assay_buffer *sheet)
{
    const char *slash = strrchr(input, '/');
    const char *name = slash != NULL ? slash + 1 : input;

    if (name[0] == '-' || name[0] == '.' || strcspn(name, ".") > STEM_MAX) {
        name = "checks";
    }
    const int len = (int)strcspn(name, ".");
    const char *path = fmt_table_say(table, "%.*s.refused.csv", len, name);
    for (int number = 2; !is_free(path, sheet); number++) {
        if (number > NAMES_MAX) {
            cli_report("there are too many files like %s. Remove them, or add "
                       "--refused FILE.",
                       path);
            return NULL;
        }
        path = fmt_table_say(table, "%.*s.refused-%d.csv", len, name, number);
    }
    return path;
}

const char *cli_refusals_save(struct import_job *job, const char *path,
                              const char *input)
{
    struct fmt_table *table = &job->table;
    struct assay_buffer sheet = {0};

    fmt_csv_begin(&sheet);
    put_row(&sheet, table, &table->header, fmt_field_name(FMT_FIELD_REFUSAL));
    for (size_t i = 0; i < table->row_count; i++) {
        const struct import_entry *entry = &job->entries[i];

        if (entry->status == IMPORT_ROW_STATUS_REFUSED && !entry->hides_page) {
            put_row(&sheet, table, entry->row,
                    fmt_table_say(table, "%s: %s",
                                  fmt_table_place(table, entry->row),
                                  entry->remark));
        }
    }
    path = path != NULL ? path : choose_path(table, input, &sheet);
    if (path != NULL && cli_files_write(path, &sheet) != CLI_DONE) {
        path = NULL;
    }
    assay_buffer_clear(&sheet);
    return path;
}
