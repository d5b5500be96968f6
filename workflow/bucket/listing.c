/* SPDX-License-Identifier: Apache-2.0 */
#include "listing.h"

#include "formats/text/characters.h"
#include "formats/url/clean.h"
#include "xml.h"

#include <sodium.h>
#include <stdio.h>

#define NOT_S3                                                                 \
    "the answer is not that of an S3 bucket. The address must have the "       \
    "form " BUCKET_ADDRESS_FORM

struct page {
    const char *folder;
    bucket_object_fn visit;
    void *context;
    enum assay_err err;
    bool has_more;
    struct bucket_object object;
    char key[BUCKET_XML_TEXT_SIZE];
    char token[BUCKET_XML_TEXT_SIZE];
};

static void end_object(struct page *page)
{
    const size_t len = strlen(page->folder);

    if (page->err == ASSAY_OK && strncmp(page->key, page->folder, len) == 0) {
        page->object.name = page->key + len;
        page->err = page->visit(page->context, &page->object);
    }
    page->object = (struct bucket_object){.size = 0};
    page->key[0] = '\0';
}

static void hear_page(void *context, const char *name, const char *text)
{
    struct page *page = context;

    if (strcmp(name, "Key") == 0) {
        (void)snprintf(page->key, sizeof(page->key), "%s", text);
    } else if (strcmp(name, "Size") == 0) {
        (void)fmt_chars_number(assay_bytes_of(text), FMT_DIGITS_MAX,
                               &page->object.size);
    } else if (strcmp(name, "ETag") == 0) {
        (void)sodium_hex2bin(page->object.md5, FMT_MD5_SIZE, text, strlen(text),
                             "\"", NULL, NULL);
    } else if (strcmp(name, "Contents") == 0) {
        end_object(page);
    } else if (strcmp(name, "IsTruncated") == 0) {
        page->has_more = strcmp(text, "true") == 0;
    } else if (strcmp(name, "NextContinuationToken") == 0) {
        (void)snprintf(page->token, sizeof(page->token), "%s", text);
    }
}

static void add_encoded(struct assay_buffer *query, const char *name,
                        const char *value)
{
    assay_buffer_add(query, assay_bytes_of(name));
    fmt_url_escape(assay_bytes_of(value), "-._~", query);
}

static enum assay_err ask(struct bucket_client *client, const char *query,
                          const char *root, bucket_xml_fn hear, void *context)
{
    struct assay_buffer body = {0};
    enum assay_err err =
        bucket_load(client, (struct bucket_request){.query = query}, &body);

    if (err == ASSAY_OK) {
        err = bucket_xml_read(assay_buffer_bytes(&body), root, hear, context);
    }
    assay_buffer_clear(&body);
    return err == ASSAY_E_MALFORMED ? bucket_fail(client, NOT_S3) : err;
}

/* libcurl signs the query as it is, so the names are in order. */
static enum assay_err read_page(struct bucket_client *client, struct page *page)
{
    struct assay_buffer query = {0};
    char token[sizeof(page->token)];

    memcpy(token, page->token, sizeof(token));
    if (token[0] != '\0') {
        add_encoded(&query, "continuation-token=", token);
        assay_buffer_add_byte(&query, '&');
    }
    add_encoded(&query, "list-type=2&prefix=", page->folder);
    assay_buffer_add_byte(&query, 0);
    page->has_more = false;
    enum assay_err err = assay_buffer_err(&query);

    if (err == ASSAY_OK) {
        err = ask(client, (const char *)query.data, "ListBucketResult",
                  hear_page, page);
    }
    assay_buffer_clear(&query);
    if (err == ASSAY_OK && page->has_more &&
        (page->token[0] == '\0' || strcmp(token, page->token) == 0)) {
        return bucket_fail(client, "the store's list of objects never ends");
    }
    return err == ASSAY_OK ? page->err : err;
}

enum assay_err bucket_list(struct bucket_client *client, bucket_object_fn visit,
                           void *context)
{
    struct page page = {.folder = bucket_address_folder(client->address),
                        .visit = visit,
                        .context = context,
                        .has_more = true};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && page.has_more) {
        err = read_page(client, &page);
    }
    return err;
}

static void hear_versioning(void *has_versions, const char *name,
                            const char *text)
{
    *(bool *)has_versions |=
        strcmp(name, "Status") == 0 &&
        (strcmp(text, "Enabled") == 0 || strcmp(text, "Suspended") == 0);
}

enum assay_err bucket_refuse_versions(struct bucket_client *client)
{
    bool has_versions = false;
    const enum assay_err err =
        ask(client, "versioning=", "VersioningConfiguration", hear_versioning,
            &has_versions);

    if (err == ASSAY_OK && has_versions) {
        return bucket_fail(client,
                           "the bucket keeps old versions, so erased files "
                           "would stay. Use one that never had versioning");
    }
    /* Some stores have no versions at all. */
    return err == ASSAY_E_REMOTE && client->status == 501 ? ASSAY_OK : err;
}
