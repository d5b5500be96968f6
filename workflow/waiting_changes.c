/* SPDX-License-Identifier: Apache-2.0 */
#include "waiting_changes.h"

#include "formats/text/json_dump.h"
#include "formats/text/json_writer.h"
#include "store/contents.h"
#include "store/handle.h"
#include "system/aside.h"
#include "system/listing.h"

#include <errno.h>
#include <sodium.h>
#include <unistd.h>

#define SUBFOLDER "waiting"
#define FOLDER STORE_PATH_CACHE "/" SUBFOLDER

/* The inbox shows at most this many. Later imports list the rest. */
#define CHANGES_MAX 1000
#define FILE_MAX ((size_t)1024 * 1024)

#define HEX_LEN ((size_t)2 * ASSAY_ID_SIZE)
#define PATH_SIZE (sizeof(FOLDER) + 2 * HEX_LEN + 2)

/* The last stands for those of other versions, too. */
static const char *const causes[] = {"draft",    "rivals",   "covered",
                                     "blackout", "conflict", "resembles",
                                     "removed",  "gone",     "question"};

/* Writes FOLDER/TEAM-SOURCE, and returns the file's name in it. */
static const char *write_path(const struct assay_id *team,
                              const struct assay_id *source,
                              char path_out[PATH_SIZE])
{
    char *name = path_out + sizeof(FOLDER);

    memcpy(path_out, FOLDER "/", sizeof(FOLDER "/"));
    sodium_bin2hex(name, HEX_LEN + 1, team->hash, ASSAY_ID_SIZE);
    name[HEX_LEN] = '-';
    sodium_bin2hex(name + HEX_LEN + 1, HEX_LEN + 1, source->hash,
                   ASSAY_ID_SIZE);
    return name;
}

static enum assay_err encode(const struct workflow_change_source *source,
                             const struct workflow_waiting_change *changes,
                             size_t count, struct assay_buffer *content)
{
    struct fmt_doc doc = {false};
    json_t *file = fmt_doc_object(&doc);
    json_t *head = fmt_doc_object(&doc);
    json_t *list = fmt_doc_list(&doc);

    fmt_doc_put_word(&doc, head, "name", source->name);
    fmt_doc_put_word(&doc, head, "map", source->map);
    fmt_doc_put_bool(&doc, head, "is_own", source->is_own);
    fmt_doc_put_bool(&doc, head, "allows_private", source->allows_private);
    fmt_doc_put_bool(&doc, head, "publishes", source->publishes);
    for (size_t i = 0; i < count && i < CHANGES_MAX; i++) {
        json_t *change = fmt_doc_object(&doc);

        fmt_doc_put_hash(&doc, change, "record", changes[i].record.hash);
        fmt_doc_put_word(&doc, change, "cause", changes[i].cause);
        fmt_doc_put_number(&doc, change, "code", changes[i].code);
        fmt_doc_add(&doc, list, change);
    }
    fmt_doc_put(&doc, file, "source", head);
    fmt_doc_put(&doc, file, "changes", list);
    if (!doc.has_failed) {
        fmt_json_dump(file, FMT_JSON_COMPACT, content);
    }
    json_decref(file);
    return doc.has_failed ? ASSAY_E_NOMEM : assay_buffer_err(content);
}

static enum assay_err replace(int ledger, const char *name,
                              struct assay_bytes content)
{
    int cache = -1;
    int folder = -1;
    enum assay_err err =
        system_files_folder(ledger, STORE_PATH_CACHE, true, &cache);

    if (err == ASSAY_OK) {
        err = system_files_folder(cache, SUBFOLDER, true, &folder);
    }
    if (err == ASSAY_OK) {
        system_aside_sweep(folder);
        err = system_aside_replace(folder, name, content);
    }
    system_files_close(folder);
    system_files_close(cache);
    return err;
}

/* NULL if it can't be read. */
static json_t *load(struct store_ledger *ledger, const struct assay_id *team,
                    const struct assay_id *source)
{
    struct assay_buffer content = {0};
    char path[PATH_SIZE];
    struct stat info;
    json_t *file = NULL;
    int fd = -1;

    (void)write_path(team, source, path);
    if (system_files_open(store_ledger_dir_fd(ledger), path, &fd, &info) ==
            ASSAY_OK &&
        system_files_load(fd, FILE_MAX, -1, &content) == ASSAY_OK) {
        file = json_loadb((const char *)content.data, content.len, 0, NULL);
    }
    system_files_close(fd);
    assay_buffer_clear(&content);
    return file;
}

static struct workflow_waiting_change decode(const json_t *object)
{
    struct workflow_waiting_change change = {
        .code = (uint32_t)json_integer_value(json_object_get(object, "code"))};
    const struct assay_bytes hex = fmt_doc_text(object, "record");

    if (hex.len == HEX_LEN) {
        (void)sodium_hex2bin(change.record.hash, ASSAY_ID_SIZE,
                             (const char *)hex.data, hex.len, NULL, NULL, NULL);
    }
    for (size_t i = 0; i < sizeof(causes) / sizeof(causes[0]); i++) {
        change.cause = causes[i];
        if (assay_bytes_equal(fmt_doc_text(object, "cause"),
                              assay_bytes_of(change.cause))) {
            break;
        }
    }
    return change;
}

static bool read_name(const char *name, const struct assay_id *team,
                      struct assay_id *source_out)
{
    char path[PATH_SIZE];

    return strlen(name) == 2 * HEX_LEN + 1 &&
           sodium_hex2bin(source_out->hash, ASSAY_ID_SIZE, name + HEX_LEN + 1,
                          HEX_LEN, NULL, NULL, NULL) == 0 &&
           strcmp(name, write_path(team, source_out, path)) == 0;
}

enum assay_err workflow_waiting_changes_save(
    struct store_ledger *ledger, const struct assay_id *team,
    const struct workflow_change_source *source,
    const struct workflow_waiting_change *changes, size_t count)
{
    const int folder = store_ledger_dir_fd(ledger);
    struct assay_buffer content = {0};
    char path[PATH_SIZE];
    struct assay_id id;

    crypto_hash_sha256(id.hash, (const uint8_t *)source->name,
                       strlen(source->name));
    const char *name = write_path(team, &id, path);

    if (count == 0) {
        return unlinkat(folder, path, 0) == 0 || errno == ENOENT
                   ? ASSAY_OK
                   : system_files_err(errno);
    }
    enum assay_err err = encode(source, changes, count, &content);

    if (err == ASSAY_OK) {
        err = replace(folder, name, assay_buffer_bytes(&content));
    }
    assay_buffer_clear(&content);
    return err;
}

enum assay_err workflow_waiting_changes_each(struct store_ledger *ledger,
                                             const struct assay_id *team,
                                             workflow_waiting_change_fn visit,
                                             void *context)
{
    struct system_listing list =
        system_listing_open(store_ledger_dir_fd(ledger), FOLDER);
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && system_listing_next(&list)) {
        struct assay_id source;
        json_t *file = read_name(list.name, team, &source)
                           ? load(ledger, team, &source)
                           : NULL;
        const json_t *changes = json_object_get(file, "changes");

        for (size_t i = 0; err == ASSAY_OK && i < json_array_size(changes);
             i++) {
            const struct workflow_waiting_change change =
                decode(json_array_get(changes, i));

            err = visit(context, &source, &change);
        }
        json_decref(file);
    }
    (void)system_listing_close(&list);
    return err;
}

json_t *workflow_waiting_changes_source(struct store_ledger *ledger,
                                        const struct assay_id *team,
                                        const struct assay_id *source)
{
    json_t *file = load(ledger, team, source);
    json_t *head = json_incref(json_object_get(file, "source"));

    json_decref(file);
    return head;
}
