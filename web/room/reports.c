/* SPDX-License-Identifier: Apache-2.0 */
#include "reports.h"

#include "choice.h"
#include "system/files.h"

#include <errno.h>
#include <fcntl.h>
#include <sodium.h>
#include <stdlib.h>
#include <unistd.h>

#define ID_LEN 16

static bool is_id(const char *name)
{
    return strlen(name) == ID_LEN && strspn(name, "0123456789abcdef") == ID_LEN;
}

static enum assay_err open_box(struct store_ledger *ledger,
                               const struct assay_id *team, bool makes,
                               DIR **box_out)
{
    char name[ASSAY_ID_TEXT_MAX];
    int top =
        open(store_ledger_dir(ledger), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    int all = -1;
    int box = -1;
    enum assay_err err =
        top < 0 ? ASSAY_E_IO : system_files_folder(top, "reports", makes, &all);

    assay_id_format(ASSAY_ID_TEAM, team->hash, name);
    if (err == ASSAY_OK) {
        err = system_files_folder(all, name, makes, &box);
    }
    if (err == ASSAY_OK) {
        err = system_files_list(all, name, box_out);
    }
    system_files_close(box);
    system_files_close(all);
    system_files_close(top);
    return err;
}

/* The name of the next report, or NULL. */
static const char *next_in(DIR *box)
{
    struct dirent *entry = readdir(box);

    while (entry != NULL && !is_id(entry->d_name)) {
        entry = readdir(box);
    }
    return entry == NULL ? NULL : entry->d_name;
}

static void make_id(const struct web_report *report, char id[ID_LEN + 1])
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
static char *json_of(const struct web_report *report, const char *id)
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

static enum assay_err write_report(int box, const struct web_report *report)
{
    struct system_aside aside = {.fd = -1};
    char id[ID_LEN + 1];

    make_id(report, id);
    char *text = json_of(report, id);
    enum assay_err err =
        text == NULL ? ASSAY_E_NOMEM : system_aside_begin(box, &aside);
    if (err == ASSAY_OK) {
        err = system_files_write(aside.fd, assay_bytes_of(text));
    }
    if (err == ASSAY_OK) {
        err = system_aside_place(&aside, box, id, SYSTEM_ASIDE_NEW);
    }
    system_aside_drop(&aside);
    free(text);
    return err == ASSAY_E_EXISTS ? ASSAY_OK : err;
}

bool web_reports_reach(const struct web_visit *visit,
                       const struct assay_id *team)
{
    return !visit->room->is_static &&
           (web_choice_of_team(visit->choice, team) & STORE_SHOWS_OURS) != 0;
}

enum assay_err web_reports_add(const struct web_visit *visit,
                               const struct web_report *report)
{
    DIR *box = NULL;
    size_t count = 0;
    enum assay_err err;

    if (!web_reports_reach(visit, &report->team)) {
        return ASSAY_E_AUTH;
    }
    if (report->text.len == 0) {
        return ASSAY_E_MALFORMED;
    }
    if (report->text.len > WEB_REPORT_TEXT_MAX ||
        report->contact.len > WEB_REPORT_CONTACT_MAX) {
        return ASSAY_E_LIMIT;
    }
    err = open_box(visit->room->ledger, &report->team, true, &box);
    if (err != ASSAY_OK) {
        return err;
    }
    while (next_in(box) != NULL) {
        count++;
    }
    err = count < WEB_REPORTS_MAX ? write_report(dirfd(box), report)
                                  : ASSAY_E_BUSY;
    closedir(box);
    return err;
}

static const char *time_of(const json_t *report)
{
    const char *time = json_string_value(json_object_get(report, "time"));

    return time == NULL ? "" : time;
}

/* A damaged file, or one that was just deleted, must not hide the others. */
static enum assay_err insert(int box, const char *id, json_t *list)
{
    size_t index = json_array_size(list);
    struct stat info;
    int fd = -1;
    enum assay_err err = system_files_open(box, id, &fd, &info);

    if (err != ASSAY_OK) {
        return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    FILE *file = fdopen(fd, "r");
    if (file == NULL) {
        system_files_close(fd);
        return ASSAY_E_NOMEM;
    }
    json_t *report = json_loadf(file, JSON_ALLOW_NUL, NULL);
    fclose(file);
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

enum assay_err web_reports_list(struct store_ledger *ledger,
                                const struct assay_id *team, json_t *list)
{
    DIR *box = NULL;
    enum assay_err err = open_box(ledger, team, false, &box);

    if (err != ASSAY_OK) {
        return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    for (const char *id = next_in(box); err == ASSAY_OK && id != NULL;
         id = next_in(box)) {
        err = insert(dirfd(box), id, list);
    }
    closedir(box);
    return err;
}

enum assay_err web_reports_close(struct store_ledger *ledger,
                                 const struct assay_id *team, const char *id)
{
    DIR *box = NULL;
    enum assay_err err =
        is_id(id) ? open_box(ledger, team, false, &box) : ASSAY_E_NOT_FOUND;

    if (err == ASSAY_OK) {
        err = unlinkat(dirfd(box), id, 0) == 0 ? ASSAY_OK
                                               : system_files_err(errno);
        closedir(box);
    }
    return err;
}
