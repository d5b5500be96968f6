/* SPDX-License-Identifier: Apache-2.0 */
#include "reports.h"

#include "formats/text/json_dump.h"
#include "protocol/text.h"
#include "store/desk/reports.h"
#include "store/handle.h"
#include "store/public/visibility.h"
#include "store/teams/grants.h"
#include "system/array.h"

#include <sodium.h>
#include <stdlib.h>
#include <unictype.h>

#define ID_LEN (STORE_REPORT_NAME_SIZE - 1)

static void make_id(const struct present_report *report, char id[ID_LEN + 1])
{
    crypto_hash_sha256_state state;
    uint8_t hash[crypto_hash_sha256_BYTES];

    crypto_hash_sha256_init(&state);
    crypto_hash_sha256_update(&state, report->team.hash, ASSAY_ID_SIZE);
    crypto_hash_sha256_update(&state, report->claim.hash, ASSAY_ID_SIZE);
    crypto_hash_sha256_update(&state, report->text.data, report->text.len);
    crypto_hash_sha256_update(&state, report->contact.data,
                              report->contact.len);
    crypto_hash_sha256_final(&state, hash);
    sodium_bin2hex(id, ID_LEN + 1, hash, ID_LEN / 2);
}

/* malloc'ed; NULL if memory is short. */
static char *json_of(const struct present_report *report, const char *id)
{
    struct fmt_doc doc = {false};
    json_t *object = fmt_doc_object(&doc);

    fmt_doc_put_word(&doc, object, "id", id);
    fmt_doc_put_id(&doc, object, "team", ASSAY_ID_TEAM, report->team.hash);
    fmt_doc_put_id(&doc, object, "claim", ASSAY_ID_CLAIM, report->claim.hash);
    fmt_doc_put_time(&doc, object, "time", report->time_s);
    fmt_doc_put_text(&doc, object, "text", report->text);
    fmt_doc_put_text(&doc, object, "contact",
                     report->contact.len > 0 ? report->contact
                                             : ASSAY_BYTES_NONE);
    char *text = doc.has_failed ? NULL : json_dumps(object, JSON_COMPACT);
    json_decref(object);
    return text;
}

static bool is_blank(struct assay_bytes text)
{
    for (size_t pos = 0; pos < text.len;) {
        const uint32_t c = assay_text_next(text, &pos);

        if (c > ' ' && !uc_is_property_white_space(c) &&
            !assay_text_is_hidden(c)) {
            return false;
        }
    }
    return true;
}

bool present_reports_reach(const struct present_visit *visit,
                           const struct assay_id *team)
{
    return !visit->room->is_static &&
           (store_visibility_of_team(visit->visibility, team) &
            STORE_SHOWS_OURS) != 0;
}

enum assay_err present_reports_add(const struct present_visit *visit,
                                   const struct present_report *report)
{
    char id[STORE_REPORT_NAME_SIZE];
    uint64_t number = 0;

    if (!present_reports_reach(visit, &report->team)) {
        return ASSAY_E_AUTH;
    }
    if (is_blank(report->text)) {
        return ASSAY_E_MALFORMED;
    }
    if (report->text.len > PRESENT_REPORT_TEXT_MAX ||
        report->contact.len > PRESENT_REPORT_CONTACT_MAX) {
        return ASSAY_E_LIMIT;
    }
    make_id(report, id);
    char *text = json_of(report, id);
    const enum assay_err err =
        text != NULL && store_report_number(id, &number)
            ? store_reports_add(visit->room->ledger, &report->team, number,
                                assay_bytes_of(text))
            : ASSAY_E_NOMEM;

    free(text);
    return err;
}

static const char *time_of(const json_t *report)
{
    const char *time = json_string_value(json_object_get(report, "time"));

    return time == NULL ? "" : time;
}

/* A report may have come from another node of the desk. */
static bool is_report(const json_t *report, uint64_t number)
{
    static const char *const texts[] = {"id", "team", "claim", "time", "text"};
    char id[STORE_REPORT_NAME_SIZE];

    for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
        if (!json_is_string(json_object_get(report, texts[i]))) {
            return false;
        }
    }
    store_report_name(number, id);
    return strcmp(json_string_value(json_object_get(report, "id")), id) == 0;
}

/* NULL if it is damaged, which must not hide the others. */
static json_t *parse(const struct store_report *stored)
{
    json_t *report = json_loadb((const char *)stored->bytes.data,
                                stored->bytes.len, JSON_ALLOW_NUL, NULL);

    if (!is_report(report, stored->number)) {
        json_decref(report);
        return NULL;
    }
    return report;
}

/* Takes the report, which may be NULL. */
static enum assay_err insert(json_t *report, json_t *list)
{
    size_t index = json_array_size(list);

    if (report == NULL) {
        return ASSAY_OK;
    }
    while (index > 0 && strcmp(time_of(json_array_get(list, index - 1)),
                               time_of(report)) > 0) {
        index--;
    }
    return json_array_insert_new(list, index, report) == 0 ? ASSAY_OK
                                                           : ASSAY_E_NOMEM;
}

enum assay_err present_reports_list(struct store_ledger *ledger,
                                    const struct assay_id *team, json_t *list)
{
    struct assay_buffer numbers = {0};
    struct assay_buffer memory = {0};
    enum assay_err err = store_reports_numbers(ledger, team, false, &numbers);
    const uint64_t *all = system_array_items(&numbers);

    for (size_t i = 0; err == ASSAY_OK && i < numbers.len / sizeof(*all); i++) {
        struct store_report report = {.number = all[i]};

        err = store_reports_get(ledger, team, &report, &memory);
        if (err == ASSAY_OK && report.is_open) {
            err = insert(parse(&report), list);
        }
        err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err; /* Just closed. */
    }
    assay_buffer_clear(&numbers);
    assay_buffer_clear(&memory);
    return err;
}

/* A damaged report names no claim, and leaves no trace. */
static enum assay_err add_trace(struct store_ledger *ledger,
                                const struct assay_id *team,
                                const json_t *report,
                                const struct assay_key *by, uint64_t now_s)
{
    struct fmt_doc doc = {false};
    struct assay_buffer line = {0};
    struct assay_id claim;

    if (!fmt_doc_id(report, "claim", ASSAY_ID_CLAIM, claim.hash)) {
        return ASSAY_OK;
    }
    json_t *trace = fmt_doc_object(&doc);

    fmt_doc_put_text(&doc, trace, "id", fmt_doc_text(report, "id"));
    fmt_doc_put_id(&doc, trace, "team", ASSAY_ID_TEAM, team->hash);
    fmt_doc_put_id(&doc, trace, "claim", ASSAY_ID_CLAIM, claim.hash);
    fmt_doc_put_text(&doc, trace, "time", fmt_doc_text(report, "time"));
    fmt_doc_put_time(&doc, trace, "closed", now_s);
    fmt_doc_put_id(&doc, trace, "closed_by", ASSAY_ID_KEY,
                   by != NULL ? by->bytes : NULL);
    fmt_json_add(trace, JSON_COMPACT, &line);
    assay_buffer_add_byte(&line, '\n');
    enum assay_err err =
        doc.has_failed ? ASSAY_E_NOMEM : assay_buffer_err(&line);

    if (err == ASSAY_OK) {
        err = store_reports_add_trace(ledger, team, &claim,
                                      assay_buffer_bytes(&line));
    }
    assay_buffer_clear(&line);
    json_decref(trace);
    return err;
}

/* The trace comes last, so that a full disk doesn't keep a report open. */
enum assay_err present_reports_close(struct store_ledger *ledger,
                                     const struct assay_id *team,
                                     const char *id, const struct assay_key *by,
                                     uint64_t now_s)
{
    struct store_report stored = {.number = 0};
    struct assay_buffer memory = {0};
    enum assay_err err = store_report_number(id, &stored.number)
                             ? store_reports_get(ledger, team, &stored, &memory)
                             : ASSAY_E_NOT_FOUND;

    if (err == ASSAY_OK) {
        err = store_reports_close(ledger, team, stored.number);
    }
    if (err == ASSAY_OK) {
        json_t *report = parse(&stored);

        err = add_trace(ledger, team, report, by, now_s);
        json_decref(report);
    }
    assay_buffer_clear(&memory);
    return err;
}

/* A trace has only the key, since a member's name can be erased. */
static enum assay_err put_name(struct store_view *view,
                               const struct assay_id *team, json_t *trace)
{
    struct assay_bytes name = ASSAY_BYTES_NONE;
    struct fmt_doc doc = {false};
    struct store_team_grant grant;
    struct assay_key key;
    uint64_t after = 0;
    enum assay_err err = fmt_doc_id(trace, "closed_by", ASSAY_ID_KEY, key.bytes)
                             ? ASSAY_OK
                             : ASSAY_E_NOT_FOUND;

    while (err == ASSAY_OK && name.len == 0) {
        err = store_team_grants_next(view, team, &after, &grant);
        if (err == ASSAY_OK && assay_key_equal(&grant.log.key, &key)) {
            name = grant.name;
        }
    }
    fmt_doc_put_text(&doc, trace, "closed_by_name", name);
    return doc.has_failed ? ASSAY_E_NOMEM : assay_allow_not_found(err);
}

static enum assay_err insert_trace(struct store_view *view,
                                   const struct assay_id *team,
                                   struct assay_bytes line, json_t *list)
{
    json_t *trace = json_loadb((const char *)line.data, line.len, 0, NULL);
    const enum assay_err err = json_is_string(json_object_get(trace, "closed"))
                                   ? put_name(view, team, trace)
                                   : ASSAY_E_NOT_FOUND; /* It is damaged. */

    if (err != ASSAY_OK) {
        json_decref(trace);
        return assay_allow_not_found(err);
    }
    return insert(trace, list);
}

enum assay_err present_reports_list_closed(struct store_view *view,
                                           const struct assay_id *team,
                                           const struct assay_id *claim,
                                           json_t *list)
{
    struct assay_buffer lines = {0};
    enum assay_err err =
        store_reports_traces(store_view_ledger(view), team, claim, &lines);
    size_t begin = 0;

    for (size_t at = 0; err == ASSAY_OK && at < lines.len; at++) {
        if (lines.data[at] == '\n') {
            const struct assay_bytes line = {lines.data + begin, at - begin};

            err = insert_trace(view, team, line, list);
            begin = at + 1;
        }
    }
    assay_buffer_clear(&lines);
    return err;
}
