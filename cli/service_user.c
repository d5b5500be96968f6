/* SPDX-License-Identifier: Apache-2.0 */
#include "service_user.h"

#include "node_settings.h"
#include "report.h"
#include "store/service.h"
#include "store/where.h"
#include "system/proxy.h"
#include "system/user.h"

#include <errno.h>
#include <pwd.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static bool means_service(const struct cli_context *context,
                          const struct stat *service)
{
    char *folder = NULL;
    struct stat meant;
    const bool is_same =
        store_where(context->ledger_option, &folder) == ASSAY_OK &&
        stat(folder, &meant) == 0 && meant.st_dev == service->st_dev &&
        meant.st_ino == service->st_ino;

    free(folder);
    return is_same;
}

/* Commands that fetch a link need the same way out as the node. */
void cli_service_user_take_proxy(void)
{
    const struct cli_node_setting setting = {"network", "proxy",
                                             STORE_SERVICE_PROXY_CONF};
    struct assay_buffer proxy = {};

    if (cli_node_setting_read(setting, &proxy) == CLI_DONE &&
        proxy.data[0] != '\0') {
        (void)setenv(SYSTEM_PROXY_VARIABLE, (const char *)proxy.data, 0);
    }
    assay_buffer_clear(&proxy);
}

enum cli_exit cli_service_user_enter(const struct cli_context *context)
{
    struct stat service;

    if (geteuid() != 0 || stat(STORE_SERVICE_LEDGER, &service) != 0 ||
        service.st_uid == 0 || !means_service(context, &service)) {
        return CLI_DONE;
    }
    const struct passwd *user = getpwuid(service.st_uid);
    if (user == NULL) {
        cli_report("the service's ledger belongs to no user of this machine. "
                   "Run: chown -R " STORE_SERVICE_USER
                   ": " STORE_SERVICE_LEDGER);
        return CLI_ENVIRONMENT;
    }
    cli_service_user_take_proxy();
    /* The programs that this one starts can't use root's home. */
    if (setenv("HOME", user->pw_dir, 1) != 0 ||
        setenv("ASSAY_LEDGER", STORE_SERVICE_LEDGER, 1) != 0 ||
        !system_user_become(user->pw_uid, user->pw_gid)) {
        cli_report("root can't act as the user %s here: %s. Run the command as "
                   "that user.",
                   user->pw_name, strerror(errno));
        return CLI_ENVIRONMENT;
    }
    return CLI_DONE;
}

void cli_service_user_leave(struct cli_context *context)
{
    const struct passwd *root =
        system_user_acts_for_root() ? getpwuid(0) : NULL;

    store_ledger_close(context->ledger);
    context->ledger = NULL;
    if (root != NULL) {
        (void)setenv("HOME", root->pw_dir, 1);
    }
    system_user_return();
}
