/* SPDX-License-Identifier: Apache-2.0 */
#include "wacz.h"

#include "digest.h"
#include "zip.h"

#include <stdio.h>
#include <stdlib.h>

#define PACKAGE "datapackage.json"
#define PACKAGE_DIGEST "datapackage-digest.json"

struct wacz {
    struct fmt_catalog *catalog;
    struct fmt_reader *reader;
    struct fmt_zip *zip;
    json_t *unread; /* The resources of the package, by path. */
};

static const char *text_of(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));

    return text == NULL ? "" : text;
}

static bool is_warc(const char *name)
{
    return strstr(name, "archive/") == name && strstr(name, ".warc") != NULL;
}

static bool is_page_list(const char *name)
{
    return strstr(name, "pages/") == name && strstr(name, ".jsonl") != NULL;
}

/* ASSAY_E_BODY unless the bytes have the hash of a resource. */
static enum assay_err check_hash(const json_t *resource, struct fmt_span span)
{
    const char *hash = text_of(resource, "hash");
    char early[4 * FMT_DIGEST_MAX];
    struct fmt_digest digest;

    /* Before WACZ 1.0, algorithm and value stood apart. */
    if (hash[0] == '\0') {
        (void)snprintf(early, sizeof(early), "%s:%s",
                       text_of(resource, "hashing"),
                       text_of(json_object_get(resource, "stats"), "hash"));
        hash = early;
    }
    return fmt_digest_read(assay_bytes_of(hash), &digest)
               ? fmt_digest_check(&digest, span)
               : ASSAY_E_BODY;
}

/* *json_out is NULL if the bytes are too many or no JSON. */
static enum assay_err parse(struct fmt_span span, json_t **json_out)
{
    struct assay_buffer text = {0};
    enum assay_err err =
        span.len > FMT_WACZ_JSON_MAX ? ASSAY_OK : fmt_span_load(span, &text);

    *json_out = err == ASSAY_OK
                    ? json_loadb((const char *)text.data, text.len, 0, NULL)
                    : NULL;
    assay_buffer_clear(&text);
    return err;
}

static enum assay_err read_json(struct wacz *wacz, const char *name,
                                struct fmt_span *span_out, json_t **json_out)
{
    for (size_t i = 0; fmt_zip_name(wacz->zip, i) != NULL; i++) {
        const char *why = NULL;

        if (strcmp(fmt_zip_name(wacz->zip, i), name) == 0) {
            enum assay_err err = fmt_zip_read(wacz->zip, i, span_out, &why);

            return err == ASSAY_OK ? parse(*span_out, json_out) : err;
        }
    }
    return ASSAY_E_NOT_FOUND;
}

static enum assay_err check_package(struct wacz *wacz, struct fmt_span package)
{
    struct fmt_span span;
    json_t *digest = NULL;
    enum assay_err err = read_json(wacz, PACKAGE_DIGEST, &span, &digest);

    if (err == ASSAY_OK) {
        wacz->catalog->is_signed =
            json_object_get(digest, "signedData") != NULL;
        err = check_hash(digest, package);
    }
    json_decref(digest);
    if (err == ASSAY_E_BODY || err == ASSAY_E_MALFORMED) {
        return fmt_reader_refuse(wacz->reader,
                                 "was changed or damaged: " PACKAGE
                                 " does not match " PACKAGE_DIGEST
                                 ". Get another copy of it");
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err read_package(struct wacz *wacz)
{
    struct fmt_span span = {.fd = -1};
    json_t *package = NULL;
    enum assay_err err = read_json(wacz, PACKAGE, &span, &package);
    const json_t *resources = json_object_get(package, "resources");

    if (err == ASSAY_E_NOT_FOUND || err == ASSAY_E_MALFORMED ||
        (err == ASSAY_OK && !json_is_array(resources))) {
        err = fmt_reader_refuse(wacz->reader,
                                "is not a valid WACZ file: " PACKAGE
                                " is missing or damaged. Unzip it, and give "
                                "its WARC files to --warc");
    }
    if (err == ASSAY_OK) {
        err = check_package(wacz, span);
    }
    for (size_t i = 0; err == ASSAY_OK && i < json_array_size(resources); i++) {
        json_t *resource = json_array_get(resources, i);

        if (json_object_set(wacz->unread, text_of(resource, "path"),
                            resource) != 0) {
            err = ASSAY_E_NOMEM;
        }
    }
    fmt_catalog_set_software(wacz->catalog,
                             assay_bytes_of(text_of(package, "software")));
    json_decref(package);
    return err;
}

static enum assay_err read_titles(struct fmt_catalog *catalog,
                                  struct fmt_span span)
{
    struct fmt_window *list = fmt_window_new(span);
    enum assay_err err = list == NULL ? ASSAY_E_NOMEM : ASSAY_OK;
    uint64_t pos = 0;

    while (err == ASSAY_OK && pos < span.len &&
           catalog->title_count < FMT_CATALOG_TITLES_MAX) {
        uint64_t end = fmt_window_find(list, pos, "\n");
        json_t *page = NULL;

        err = list->err != ASSAY_OK
                  ? list->err
                  : parse(fmt_span_part(span, pos, end - pos), &page);
        if (err == ASSAY_OK) {
            err = fmt_catalog_add_title(catalog, text_of(page, "url"),
                                        text_of(page, "title"));
        }
        json_decref(page);
        pos = end + 1;
    }
    free(list);
    return err;
}

static enum assay_err read_member(struct wacz *wacz, size_t index)
{
    const char *name = fmt_zip_name(wacz->zip, index);
    const json_t *resource = json_object_get(wacz->unread, name);
    const char *why = PACKAGE " does not list it";
    struct fmt_span span;
    enum assay_err err = resource == NULL
                             ? ASSAY_E_MALFORMED
                             : fmt_zip_read(wacz->zip, index, &span, &why);

    if (err == ASSAY_OK) {
        why = "it does not match its hash in " PACKAGE;
        err = check_hash(resource, span);
    }
    (void)json_object_del(wacz->unread, name);
    if (err == ASSAY_OK && is_page_list(name)) {
        err = read_titles(wacz->catalog, span);
    } else if (err == ASSAY_OK && is_warc(name)) {
        why = "it is not a WARC file";
        wacz->reader->member = name;
        err = fmt_catalog_add(wacz->catalog, span);
        wacz->reader->member = NULL;
    }
    if (err == ASSAY_E_MALFORMED || err == ASSAY_E_BODY) {
        return fmt_reader_damage(wacz->reader, name, ASSAY_BYTES_NONE, why);
    }
    return err;
}

static enum assay_err read_members(struct wacz *wacz)
{
    enum assay_err err = read_package(wacz);

    for (size_t i = 0; err == ASSAY_OK && fmt_zip_name(wacz->zip, i) != NULL;
         i++) {
        const char *name = fmt_zip_name(wacz->zip, i);

        if (is_warc(name) || json_object_get(wacz->unread, name) != NULL) {
            err = read_member(wacz, i);
        }
    }
    for (void *at = json_object_iter(wacz->unread);
         err == ASSAY_OK && at != NULL;
         at = json_object_iter_next(wacz->unread, at)) {
        err = fmt_reader_damage(wacz->reader, json_object_iter_key(at),
                                ASSAY_BYTES_NONE,
                                PACKAGE " lists it, but it is missing");
    }
    return err;
}

enum assay_err fmt_wacz_read(struct fmt_catalog *catalog, struct fmt_span file)
{
    struct wacz wacz = {.catalog = catalog,
                        .reader = &catalog->reader,
                        .unread = json_object()};
    enum assay_err err = wacz.unread == NULL
                             ? ASSAY_E_NOMEM
                             : fmt_zip_open(wacz.reader, file, &wacz.zip);

    if (err == ASSAY_OK) {
        err = read_members(&wacz);
    }
    fmt_zip_close(wacz.zip);
    json_decref(wacz.unread);
    return err;
}
