/* SPDX-License-Identifier: Apache-2.0 */
#include "domain.h"

#include "../report.h"
#include "../subfolder.h"
#include "formats/url/clean.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"

#include <stdio.h>

#define DIGITS "0123456789"
#define LABEL_MAX 63

static bool is_host_name(const char *name)
{
    for (;;) {
        const size_t len = strspn(name, "abcdefghijklmnopqrstuvwxyz-" DIGITS);

        if (len == 0 || len > LABEL_MAX || name[0] == '-' ||
            name[len - 1] == '-') {
            return false;
        }
        if (name[len] != '.') {
            /* The last label of an IP address is a number. */
            return name[len] == '\0' && strspn(name, DIGITS) < len;
        }
        name += len + 1;
    }
}

static void cut_ending(char *name, const char *ending)
{
    const size_t len = strlen(name);

    if (len > strlen(ending) &&
        strcmp(name + len - strlen(ending), ending) == 0) {
        name[len - strlen(ending)] = '\0';
    }
}

static enum cli_exit take_host(const char *typed, struct assay_bytes host,
                               char name_out[CLI_DOMAIN_MAX + 1])
{
    char name[ASSAY_URL_MAX + 1] = "";

    for (size_t i = 0; i < host.len; i++) {
        name[i] = (char)assay_ascii_lower(host.data[i]);
    }
    cut_ending(name, ":443");
    cut_ending(name, ".");
    if (strlen(name) > CLI_DOMAIN_MAX || !is_host_name(name)) {
        cli_report("\"%s\" is not a host name. Give one such as "
                   "checks.example.org, without a port and with at most %d "
                   "characters. An IP address won't do.",
                   typed, CLI_DOMAIN_MAX);
        return CLI_USAGE;
    }
    memcpy(name_out, name, strlen(name) + 1);
    return CLI_DONE;
}

enum cli_exit cli_domain_read(const char *typed,
                              char name_out[CLI_DOMAIN_MAX + 1])
{
    char text[ASSAY_URL_MAX + 1];
    char url[ASSAY_URL_MAX + 1];
    struct fmt_remark remark = {.words = ""};

    (void)snprintf(text, sizeof(text), "%s", typed);
    if (strchr(typed, '@') != NULL || !fmt_url_clean(text, url, &remark)) {
        return take_host(typed, ASSAY_BYTES_NONE, name_out);
    }
    const struct store_url parts = store_url_split(assay_bytes_of(url));
    const enum cli_exit code = cli_subfolder_refuse(assay_bytes_of(url));

    return code == CLI_DONE ? take_host(typed, parts.host, name_out) : code;
}
