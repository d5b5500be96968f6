/* SPDX-License-Identifier: Apache-2.0 */
#include "sender.h"

#include "fetch.h"
#include "formats/warc/content_coding.h"
#include "protocol/reading/ascii.h"
#include "store/captures/captures.h"
#include "store/memo.h"
#include "store/url/compare.h"
#include "store/url/senders.h"
#include "system/array.h"

#include <sodium.h>

/* A shorter value could stand in any page, and the beginning of a longer one is
 * enough. Each value costs a pass over the page; TikTok's links have six. */
#define VALUE_MIN 6
#define VALUE_MAX 32
#define VALUES_MAX 16

#define FORWARDING_MAX 16384

#define MEMO_SIZE (sizeof(STORE_MEMO_SHORT_LINK) + (size_t)2 * ASSAY_ID_SIZE)
#define VERSION_MEMO STORE_MEMO_SHORT_LINK "version"

#define WARC_TARGET "\nwarc-target-uri: "

/* What was left out of a visit's addresses, in small letters. */
struct values {
    char items[VALUES_MAX][VALUE_MAX + 1];
    size_t count;
};

static void add_values(struct values *values, const struct fmt_exchange *answer)
{
    struct assay_bytes lines = assay_buffer_bytes(&answer->sender);

    while (lines.len > 0 && values->count < VALUES_MAX) {
        const struct assay_bytes line = assay_ascii_line(&lines);
        /* A page may have these signs in another encoding. */
        const size_t len = assay_ascii_until(line, 0, "%=+/");

        for (size_t i = 0; len >= VALUE_MIN && i < len && i < VALUE_MAX; i++) {
            values->items[values->count][i] =
                (char)assay_ascii_lower(line.data[i]);
        }
        values->count += len >= VALUE_MIN;
    }
}

static bool has_value(const struct assay_buffer *text,
                      const struct values *values)
{
    for (size_t i = 0; i < values->count; i++) {
        if (assay_ascii_find(assay_buffer_bytes(text), 0, values->items[i]) <
            text->len) {
            return true;
        }
    }
    return false;
}

static bool has_code(struct assay_bytes text)
{
    return store_sender_find_code(text, false).len > 0;
}

static enum assay_err collect(void *context, struct assay_bytes bytes)
{
    return fmt_buffer_add(context, bytes, ASSAY_CAPTURE_MAX);
}

/* A page that only forwards may do so with a script. A longer one may well cite
 * other people's links. */
static bool forwards_to_sender(const struct fmt_exchange *answer)
{
    struct assay_buffer body = {0};
    const bool does =
        answer->body.len > 0 &&
        fmt_unpack(answer, FORWARDING_MAX, collect, &body) == ASSAY_OK &&
        has_code(assay_buffer_bytes(&body));

    assay_buffer_clear(&body);
    return does;
}

/* A body that can't be unpacked may have anything. */
static bool is_in_body(const struct fmt_exchange *answer,
                       const struct values *values)
{
    struct assay_buffer body = {0};
    const bool is_in =
        values->count > 0 && answer->body.len > 0 &&
        (fmt_unpack(answer, ASSAY_CAPTURE_MAX, collect, &body) != ASSAY_OK ||
         has_value(&body, values));

    assay_buffer_clear(&body);
    return is_in;
}

static bool tells_of_sender(const struct fmt_exchange *answer,
                            const struct values *values)
{
    return has_code(assay_buffer_bytes(&answer->head)) ||
           has_code(assay_buffer_bytes(&answer->request)) ||
           has_value(&answer->head, values) ||
           has_value(&answer->request, values) || is_in_body(answer, values);
}

static void name_memo(struct assay_bytes url, char name_out[MEMO_SIZE])
{
    const struct assay_id key = store_url_key(url, STORE_URL_PAGE);
    const size_t len = strlen(STORE_MEMO_SHORT_LINK);

    memcpy(name_out, STORE_MEMO_SHORT_LINK, len + 1);
    (void)sodium_bin2hex(name_out + len, MEMO_SIZE - len, key.hash,
                         sizeof(key.hash));
}

/* The page's own address is none, even if a redirect has added a sender. */
static void remember(const struct capture_job *job,
                     const struct capture_web_page *page, size_t count)
{
    char own[MEMO_SIZE];
    char name[MEMO_SIZE];

    name_memo(assay_buffer_bytes(&page->document->url), own);
    for (size_t i = 0; i < count; i++) {
        const struct assay_bytes url =
            assay_buffer_bytes(&page->answers[i].url);
        uint8_t version[sizeof(uint32_t)];

        name_memo(url, name);
        if (strcmp(name, own) != 0 &&
            !capture_is_short_link(job->ledger, url)) {
            randombytes_buf(version, sizeof(version));
            store_memo_save(job->ledger, name, assay_bytes_of("1"));
            store_memo_replace(job->ledger, VERSION_MEMO,
                               (struct assay_bytes){version, sizeof(version)});
        }
    }
}

bool capture_sender_leave_out(const struct capture_job *job,
                              struct capture_web_page *page)
{
    const struct fmt_exchange *document = page->document;
    /* Only Assay's own fetch asks for the address without its sender. */
    const bool was_made_for_sender =
        document->sender.len > 0 &&
        strcmp(page->tool, capture_fetch_agent()) != 0;
    struct values values = {.count = 0};
    size_t link_count = 0;

    add_values(&values, document);
    for (size_t i = 0; i < page->answer_count; i++) {
        if (page->answers[i].sender.len > 0) {
            link_count = i;
            add_values(&values, &page->answers[i]);
        }
    }
    link_count = was_made_for_sender ? page->answer_count : link_count;
    remember(job, page, link_count);
    const bool is_in_page =
        was_made_for_sender || forwards_to_sender(document) ||
        has_value(&document->url, &values) || is_in_body(document, &values);
    size_t cut = link_count;

    for (size_t i = cut; i < page->answer_count; i++) {
        cut = tells_of_sender(&page->answers[i], &values) ? i + 1 : cut;
    }
    if (cut > 0 || document->sender.len > 0) {
        job->note(job->context, CAPTURE_NOTE_SENDER, "", 0);
    }
    if (is_in_page) {
        job->note(job->context, CAPTURE_NOTE_SENDER_IN_PAGE,
                  (const char *)document->url.data, 0);
    }
    if (cut > 0) {
        page->answers += cut;
        page->answer_count -= cut;
    }
    return is_in_page;
}

bool capture_is_short_link(struct store_ledger *ledger, struct assay_bytes url)
{
    struct assay_buffer memo = {0};
    char name[MEMO_SIZE];

    name_memo(url, name);
    const bool is_known = url.len > 0 && store_memo_load(ledger, name, &memo);

    assay_buffer_clear(&memo);
    return is_known;
}

struct assay_bytes capture_find_short_link(struct store_ledger *ledger,
                                           struct assay_bytes text)
{
    for (size_t pos = 0; pos < text.len;) {
        const struct assay_bytes link = store_url_next_in_text(text, &pos);

        if (capture_is_short_link(ledger, link)) {
            return link;
        }
    }
    return ASSAY_BYTES_NONE;
}

uint32_t capture_short_links_version(struct store_ledger *ledger)
{
    struct assay_buffer memo = {0};
    uint32_t version = 0;

    if (store_memo_load(ledger, VERSION_MEMO, &memo) &&
        memo.len == sizeof(version)) {
        memcpy(&version, memo.data, sizeof(version));
    }
    assay_buffer_clear(&memo);
    return version;
}

void capture_short_links_in_warc(struct store_ledger *ledger,
                                 const struct assay_capture *capture,
                                 struct assay_buffer *keys)
{
    struct assay_bytes warc = ASSAY_BYTES_NONE;
    size_t kept_len = keys->len;

    if (!assay_ascii_is(capture->media_type, "application/warc") ||
        store_captures_read(ledger, capture->sha256, &warc) != ASSAY_OK) {
        return;
    }
    for (size_t pos = 0;
         (pos = assay_ascii_find(warc, pos, WARC_TARGET)) < warc.len;) {
        const size_t begin = pos + strlen(WARC_TARGET);

        pos = assay_ascii_until(warc, begin, "\r\n");
        const struct assay_bytes url = assay_ascii_slice(warc, begin, pos);
        const struct assay_id key = store_url_key(url, STORE_URL_PAGE);

        if (store_sender_is_in_url(url)) {
            kept_len = keys->len;
        } else {
            SYSTEM_ARRAY_ADD(keys, key);
        }
    }
    keys->len = kept_len;
    store_captures_release(warc);
}

bool capture_sender_is_in_file(struct store_ledger *ledger,
                               const struct assay_capture *capture)
{
    struct assay_bytes bytes = ASSAY_BYTES_NONE;
    const bool is_in =
        capture->url.len > 0 && !assay_capture_is_media(capture->media_type) &&
        store_captures_read(ledger, capture->sha256, &bytes) == ASSAY_OK &&
        has_code(bytes);

    store_captures_release(bytes);
    return is_in;
}
