/* SPDX-License-Identifier: Apache-2.0 */
/*
 * website_pending LEDGER TEAM URL [settle]
 *
 * Prints the addresses of the pending articles, or the file, as an import reads
 * them. With "settle", it reads its input to the end and then settles them.
 */
#include "protocol/check.h"
#include "workflow/website/website.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

static size_t list(struct website *site, char **urls)
{
    struct website_cursor cursor = {0, 0};
    struct website_article article;
    struct assay_bytes file;
    size_t count = 0;
    enum assay_err err;

    if (website_file(site, &file)) {
        (void)printf("%.*s\n", (int)file.len, file.data);
        urls[count++] = strdup(website_url(site));
    }
    while ((err = website_next_pending(site, &cursor, &article)) == ASSAY_OK) {
        ASSAY_CHECK(count < WEBSITE_PENDING_MAX);
        ASSAY_CHECK(article.page.len == article.saved.parts[0].size);
        (void)puts(article.url);
        urls[count++] = strdup(article.url);
    }
    ASSAY_CHECK(err == ASSAY_E_NOT_FOUND);
    (void)fflush(stdout);
    return count;
}

int main(int argc, char **argv)
{
    char *urls[WEBSITE_PENDING_MAX];
    struct store_ledger *ledger = NULL;
    struct website *site = NULL;
    struct assay_id team;

    ASSAY_CHECK(argc >= 4 && sodium_init() >= 0);
    ASSAY_CHECK(sodium_hex2bin(team.hash, sizeof(team.hash), argv[2],
                               strlen(argv[2]), NULL, NULL, NULL) == 0);
    ASSAY_CHECK(store_ledger_open(argv[1], STORE_READ, &ledger, NULL) ==
                ASSAY_OK);
    ASSAY_CHECK(website_open(ledger, &team, argv[3], &site) == ASSAY_OK);
    const size_t count = list(site, urls);
    while (argc > 4 && getchar() != EOF) {
    }
    for (size_t i = 0; i < count; i++) {
        ASSAY_CHECK(argc == 4 || website_settle(site, urls[i]) == ASSAY_OK);
        free(urls[i]);
    }
    website_close(site);
    store_ledger_close(ledger);
    return 0;
}
