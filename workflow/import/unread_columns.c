/* SPDX-License-Identifier: Apache-2.0 */
#include "unread_columns.h"

#include "formats/tables/cell_kinds.h"

/* The question names no more columns. */
#define NAMES_MAX 12

static const char *cell_at(const struct fmt_row *row, size_t index)
{
    return index < row->count ? row->cells[index] : "";
}

static bool has_unread_text(const struct import_job *job, size_t index)
{
    const struct fmt_table *table = &job->table;
    bool has = false;

    /* An export's own columns only repeat what the ledger has. */
    if (table->separator == 0 ||
        strcmp(table->header.cells[index], "assay-word") == 0 ||
        fmt_table_field(table, index) != FMT_FIELD_COUNT ||
        fmt_dictionary_find(&job->map.columns,
                            assay_bytes_of(table->header.cells[index])) != 0) {
        return false;
    }
    for (size_t i = 0; !has && i < table->row_count; i++) {
        has = fmt_cell_is_long(cell_at(&table->rows[i], index));
    }
    return has;
}

void import_unread_doubt(struct import_job *job,
                         const struct import_group *rows)
{
    struct fmt_table *table = &job->table;
    size_t *columns =
        fmt_table_alloc(table, table->header.count + 1, sizeof(*columns));
    const char *names = "";
    struct assay_hasher hasher;
    size_t count = 0;

    assay_hasher_init(&hasher);
    for (size_t i = 0; columns != nullptr && i < table->header.count; i++) {
        const char *name = table->header.cells[i];

        if (!has_unread_text(job, i)) {
            continue;
        }
        assay_hasher_add(&hasher, assay_bytes_of(name));
        if (count < NAMES_MAX) {
            names = fmt_table_say(table, "%s%s%s", names, count > 0 ? ", " : "",
                                  name[0] != '\0' ? name : "(no name)");
        }
        columns[count++] = i;
    }
    const char *code =
        fmt_table_say(table, "%08x", (unsigned)import_code_end(&hasher));

    for (size_t i = 0; i < rows->count * count; i++) {
        struct import_entry *entry = rows->entries[i / count];

        if (cell_at(entry->row, columns[i % count])[0] != '\0') {
            (void)import_question_ask(
                job, import_question_get(job, IMPORT_DOUBT_UNREAD, code, names),
                entry);
        }
    }
}
