/* SPDX-License-Identifier: Apache-2.0 */
#include "ready.h"

#include "net/net.h"
#include "system/launcher.h"

#include <stdlib.h>
#include <unistd.h>

static void put_endpoints(FILE *file, const char *word,
                          const struct node_listeners *listeners)
{
    for (size_t i = 0; i < node_listeners_count(listeners); i++) {
        char text[NODE_ENDPOINT_TEXT_MAX];

        node_endpoint_format(node_listeners_at(listeners, i), text);
        (void)fprintf(file, "%s=%s\n", word, text);
    }
}

enum assay_err node_ready_write(const char *path,
                                const struct node_ready *ready)
{
    char *text = NULL;
    size_t len = 0;
    FILE *file = open_memstream(&text, &len);

    if (file == NULL) {
        return ASSAY_E_NOMEM;
    }
    if (ready->node != NULL) {
        (void)fprintf(file, "node=%s\n", ready->node);
    }
    put_endpoints(file, "listen", ready->listeners);
    put_endpoints(file, "metrics", ready->metrics);
    put_endpoints(file, "http", ready->http);
    if (ready->control != NULL) {
        (void)fprintf(file, "control=%s\n", ready->control);
    }
    (void)fprintf(file, "pid=%ld\n", (long)getpid());
    const bool is_whole = ferror(file) == 0;
    const enum assay_err err = fclose(file) == 0 && is_whole && text != NULL
                                   ? system_launcher_write(path, text)
                                   : ASSAY_E_NOMEM;

    free(text);
    return err;
}
