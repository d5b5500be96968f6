/* SPDX-License-Identifier: Apache-2.0 */
/* Writes what a draft waits for as JSON. */
#include "waiting.h"

static const char *reason_of(const struct present_waiting *entry)
{
    if (entry->schedule.state != STORE_SCHEDULE_OVER) {
        return entry->schedule.state == STORE_SCHEDULE_SET ? "hour" : "stopped";
    }
    return entry->approvals.lacking > 0 ? "signoff" : "publish";
}

void present_waiting_put(struct fmt_doc *doc, json_t *record,
                         const struct present_waiting *entry)
{
    const bool is_scheduled = entry->schedule.state != STORE_SCHEDULE_OVER;
    json_t *editors = fmt_doc_list(doc);

    fmt_doc_put_word(doc, record, "waits_for", reason_of(entry));
    fmt_doc_put_number(doc, record, "record_count", entry->record_count);
    fmt_doc_put_number(doc, record, "signoffs_lacking",
                       entry->approvals.lacking);
    for (size_t i = 0; i < entry->editor_count; i++) {
        fmt_doc_add_text(doc, editors, entry->editors[i]);
    }
    fmt_doc_put(doc, record, "editors", editors);
    fmt_doc_put_bool(doc, record, "is_restored",
                     is_scheduled && entry->schedule.is_restored);
    fmt_doc_put_id(doc, record, "schedule", ASSAY_ID_RECORD,
                   is_scheduled ? entry->schedule.id.hash : NULL);
    if (is_scheduled) {
        fmt_doc_put_time(doc, record, "publish_at", entry->schedule.at_s);
    } else {
        fmt_doc_put_null(doc, record, "publish_at");
    }
    if (!is_scheduled && entry->earlier_at_s != 0) {
        fmt_doc_put_time(doc, record, "was_scheduled_for", entry->earlier_at_s);
    } else {
        fmt_doc_put_null(doc, record, "was_scheduled_for");
    }
}
