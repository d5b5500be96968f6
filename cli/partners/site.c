/* SPDX-License-Identifier: Apache-2.0 */
#include "site.h"

#include "formats/warc/content_coding.h"
#include "protocol/reading/ascii.h"
#include "web/room/domain.h"

#include <stdio.h>

/* Room for a thousand ids. */
#define FILE_MAX ((size_t)64 * 1024)

/* A slow site must not hold up the link. */
#define TIMEOUT_S 8

/* An id is ASCII. Without the other bytes, UTF-16 and byte-order marks read
 * like a plain file. */
static enum assay_err put_ascii(void *text, struct assay_bytes bytes)
{
    for (size_t index = 0; index < bytes.len; index++) {
        if (bytes.data[index] != 0 && bytes.data[index] < 0x80) {
            assay_buffer_add_byte(text, bytes.data[index]);
        }
    }
    return assay_buffer_err(text);
}

/* A page of HTML does not count: it may show what visitors have posted. */
bool cli_site_names_team(const struct fmt_exchange *answer, const char *id)
{
    struct assay_bytes head = assay_buffer_bytes(&answer->head);
    struct assay_buffer text = {0};
    bool is_named = false;

    if (fmt_http_status(head) == 200 &&
        !fmt_http_is_html(fmt_http_field(head, "content-type")) &&
        fmt_unpack(answer, FILE_MAX, put_ascii, &text) == ASSAY_OK) {
        struct assay_bytes rest = assay_buffer_bytes(&text);

        while (rest.len > 0 && !is_named) {
            is_named =
                assay_ascii_is(assay_ascii_trim(assay_ascii_line(&rest)), id);
        }
    }
    assay_buffer_clear(&text);
    return is_named;
}

bool cli_site_confirms(struct assay_bytes origin, const struct assay_id *team,
                       bool allows_private)
{
    struct capture_job job = {.allows_private = allows_private,
                              .timeout_s = TIMEOUT_S};
    struct capture_visit visit = {0};
    char url[ASSAY_URL_MAX + sizeof(WEB_DOMAIN_FILE)];
    char id[ASSAY_ID_TEXT_MAX];

    if (!assay_ascii_has(origin, 0, allows_private ? "http" : "https:")) {
        return false;
    }
    (void)snprintf(url, sizeof(url), "%.*s" WEB_DOMAIN_FILE, (int)origin.len,
                   (const char *)origin.data);
    assay_id_format(ASSAY_ID_TEAM, team->hash, id);
    const bool confirms = capture_fetch_page(&job, url, &visit) == CAPTURE_OK &&
                          cli_site_names_team(capture_visit_page(&visit), id);

    capture_visit_clear(&visit);
    return confirms;
}
