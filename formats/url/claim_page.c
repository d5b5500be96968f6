/* SPDX-License-Identifier: Apache-2.0 */
#include "claim_page.h"

#include "protocol/text.h"
#include "store/url/split.h"

static bool read_id(struct assay_bytes path, struct fmt_claim_page *page)
{
    if (!store_url_skip(&path, "claim/") && !store_url_skip(&path, "card/") &&
        !store_url_skip(&path, "api/v1/claims/")) {
        return false;
    }
    const struct assay_bytes id = store_url_cut(&path, "/");

    if (id.len >= sizeof(page->id) ||
        assay_id_parse(id, &page->prefix, NULL) != ASSAY_OK ||
        page->prefix.type != ASSAY_ID_CLAIM) {
        return false;
    }
    memcpy(page->id, id.data, id.len);
    page->id[id.len] = '\0';
    return true;
}

bool fmt_claim_page_read(struct assay_bytes url,
                         struct fmt_claim_page *page_out)
{
    const struct store_url parts = store_url_split(url);
    struct assay_bytes path = parts.path;
    struct fmt_claim_page page;

    while (parts.scheme.len > 0 && path.len > 0) {
        if (read_id(path, &page)) {
            page.folder =
                (struct assay_bytes){url.data, (size_t)(path.data - url.data)};
            *page_out = page;
            return true;
        }
        (void)store_url_cut(&path, "/");
    }
    return false;
}

bool fmt_room_drop_language(struct assay_bytes *folder)
{
    struct assay_bytes path = store_url_split(*folder).path;
    struct assay_bytes last = ASSAY_BYTES_NONE;

    while (path.len > 0) {
        last = store_url_cut(&path, "/");
    }
    const size_t len = last.len;

    if (!assay_text_is_lang(last) || store_url_cut(&last, "-").len > 3) {
        return false;
    }
    folder->len -= len + 1;
    return true;
}
