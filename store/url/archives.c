/* SPDX-License-Identifier: Apache-2.0 */
#include "archives.h"

#include "protocol/reading/ascii.h"
#include "split.h"

#include <strings.h>

static const char archives[] = STORE_URL_ARCHIVE_TODAY
    " archive.org web.archive.org wayback.archive.org wayback.archive-it.org "
    "perma.cc ghostarchive.org webcitation.org arquivo.pt megalodon.jp "
    "webarchive.loc.gov webarchive.org.uk webarchive.nationalarchives.gov.uk "
    "webarchive.nla.gov.au webcache.googleusercontent.com";

/* Unlike a copy's date or code, a host has a dot with a letter behind it. */
static bool is_host(struct assay_bytes part)
{
    size_t last = part.len;

    while (last > 0 && part.data[last - 1] != '.') {
        last--;
    }
    return last > 1 && assay_ascii_is_letter(assay_ascii_at(part, last));
}

/* "2024", "2024.03.01-120000", or "20240301120000id_". */
static bool is_date(struct assay_bytes part)
{
    size_t len = 0;

    while (len < part.len && part.data[len] != 0 &&
           strchr("0123456789.-*", part.data[len]) != nullptr) {
        len++;
    }
    return len > 0 && (len == part.len || part.data[part.len - 1] == '_');
}

/* Takes the first host off the rest of an archive's address. It follows a
 * scheme, which may be escaped or have lost a slash, or else the copy's date.
 */
static struct assay_bytes cut_inner_host(struct assay_bytes *rest)
{
    bool may_follow = false;

    while (rest->len > 0) {
        const size_t end = assay_ascii_until(*rest, 0, "/:?=&#%");
        const struct assay_bytes part = assay_ascii_slice(*rest, 0, end);
        const struct assay_bytes host = store_url_site(part);
        const size_t mark_len =
            assay_ascii_at(*rest, end) == '%' ? strlen("%2F") : 1;

        if (may_follow && is_host(host)) {
            return host;
        }
        may_follow = (may_follow && part.len == 0) ||
                     assay_ascii_is(part, "http") ||
                     assay_ascii_is(part, "https") || is_date(part);
        *rest = assay_ascii_slice(*rest, end + mark_len, rest->len);
    }
    return *rest;
}

bool store_url_is_archive(struct assay_bytes text)
{
    const struct assay_bytes site = store_url_site(text);

    for (const char *name = archives; *name != '\0';) {
        const size_t len = strcspn(name, " ");

        if (len == site.len &&
            strncasecmp(name, (const char *)site.data, len) == 0) {
            return true;
        }
        name += len + (name[len] == ' ');
    }
    return false;
}

struct assay_bytes store_url_publisher(struct assay_bytes text)
{
    struct assay_bytes site = store_url_site(text);
    struct assay_bytes rest = store_url_split(text).rest;

    while (store_url_is_archive(site)) {
        site = cut_inner_host(&rest);
    }
    return site;
}
