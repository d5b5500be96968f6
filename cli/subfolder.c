/* SPDX-License-Identifier: Apache-2.0 */
#include "subfolder.h"

#include "formats/text/shell.h"
#include "report.h"
#include "store/teams/hosted.h"
#include "store/url/split.h"

#include <stdio.h>

enum cli_exit cli_subfolder_refuse(struct assay_bytes url)
{
    if (url.len == 0 || store_url_split(url).path.len == 0) {
        return CLI_DONE;
    }
    const struct assay_bytes site = store_url_site(url);
    char name[FMT_SHELL_WORD_MAX];

    (void)snprintf(name, sizeof(name), "checks.%.*s", (int)site.len, site.data);
    cli_report("%.*s is a subfolder, where any other page of the site could "
               "sign with the members' keys. A new desk needs a host name of "
               "its own. For example: assay host setup %s",
               (int)url.len, url.data, fmt_shell_word(name).text);
    return CLI_REFUSED;
}

enum cli_exit cli_subfolder_refuse_own(struct cli_context *context)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_open(context, STORE_WRITE);

    if (code == CLI_DONE) {
        code = cli_context_view(context, STORE_NOW, &view);
    }
    if (code == CLI_DONE) {
        code = cli_subfolder_refuse(store_hosted_address(view));
    }
    store_view_end(view);
    return code;
}
