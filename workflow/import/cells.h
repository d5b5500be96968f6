/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cells.h - turns the cells of a row into the values of a check. A wrong value
 * refuses the entry if the check depends on it; else the entry gets a remark.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_CELLS_H
#define ASSAY_WORKFLOW_IMPORT_CELLS_H

#include "formats/tables/date_column.h"
#include "job.h"

struct import_cell_rules {
    const struct fmt_body_field *fields[FMT_FIELD_COUNT]; /* Of each column. */
    struct fmt_date_rule published;
    struct fmt_date_rule said;
    bool is_wrapped; /* Texts have quotation marks of the collection's own. */
    bool is_speaker_given; /* By a page, or a column that is left out. */
};

struct import_cell_rules import_cell_rules_of(const struct import_job *job);

/* Fills all of the check but its rating, is_verdict, and its headline and
 * rationale, which wait in the entry for reasons.h. */
void import_cells_read(struct import_job *job,
                       const struct import_cell_rules *rules,
                       struct import_entry *entry);

/* A whole cell, as a record may have it. */
struct assay_bytes import_cells_text(struct import_job *job,
                                     struct import_entry *entry,
                                     enum fmt_field field);

/* Whether a link is known to lead to a sender. The row then gets a remark. */
bool import_cells_drop_short_link(const struct import_job *job,
                                  struct import_entry *entry,
                                  struct assay_bytes url);

/* Whether a row is of our own export, and so is taken to the letter. */
bool import_cells_are_exact(const struct import_job *job,
                            const struct import_entry *entry);

/* The text, or its beginning and an ellipsis, in at most len_max bytes. */
struct assay_bytes import_cells_shorten(struct fmt_table *table,
                                        struct assay_bytes text,
                                        size_t len_max);

/* Gives a verdict the date and the language that it lacks, from its page or
 * else its feed. Only for one that is written anyway, so that neither is a
 * change. */
void import_cells_fill_from_page(struct import_job *job,
                                 struct import_entry *entry);

#endif
