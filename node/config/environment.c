/* SPDX-License-Identifier: Apache-2.0 */
#include "environment.h"

#include "protocol/text.h"

#include <ctype.h>
#include <stdlib.h>

#define PREFIX "ASSAYD_"
#define NAME_SIZE 80
#define NAME_CHARS                                                             \
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-."

extern char **environ;

typedef bool (*match_fn)(const struct node_config_key *key, const char *name);

static void name_of(const struct node_config_key *key, char name_out[NAME_SIZE])
{
    (void)snprintf(name_out, NAME_SIZE, PREFIX "%s_%s", key->section,
                   key->name);
    for (char *at = name_out; *at != '\0'; at++) {
        *at = (char)(*at == '-' ? '_' : toupper((unsigned char)*at));
    }
}

static bool is_name_of(const struct node_config_key *key, const char *name)
{
    char own[NAME_SIZE];

    name_of(key, own);
    return strcmp(own, name) == 0;
}

/* Other programs set names with the prefix, such as ASSAYD_SERVICE_HOST. So a
 * name is a typo only if it has a key's section or ends like a key. */
static bool resembles(const struct node_config_key *key, const char *name)
{
    const size_t head_len = strlen(PREFIX) + strlen(key->section);
    const size_t tail_len = strlen(key->name) + 1;
    const size_t len = strlen(name);
    char own[NAME_SIZE];

    name_of(key, own);
    return strncmp(name, own, head_len) == 0 ||
           (len > tail_len &&
            strcmp(name + len - tail_len, own + head_len) == 0);
}

static bool any_key(match_fn matches, const char *name)
{
    size_t count = 0;
    const struct node_config_key *keys = node_config_keys(&count);

    for (size_t i = 0; i < count; i++) {
        if (matches(&keys[i], name)) {
            return true;
        }
    }
    return false;
}

static enum assay_err set(struct node_config *config,
                          const struct node_config_key *key, const char *value,
                          struct node_config_fault *fault_out)
{
    if (assay_text_check(assay_bytes_of(value), NULL) != ASSAY_OK ||
        strchr(value, '\n') != NULL) {
        *fault_out = (struct node_config_fault){
            0, "the value must be one line of plain text"};
        return ASSAY_E_MALFORMED;
    }
    node_config_forget(config, key);
    return node_config_set(config, key, assay_bytes_of(value), fault_out);
}

enum assay_err node_environment_add(struct node_config *config,
                                    char name_out[NODE_PATH_MAX],
                                    struct node_config_fault *fault_out)
{
    size_t count = 0;
    const struct node_config_key *keys = node_config_keys(&count);
    char name[NAME_SIZE];

    for (size_t i = 0; i < count; i++) {
        name_of(&keys[i], name);
        const char *value = getenv(name);
        const enum assay_err err =
            value == NULL ? ASSAY_OK : set(config, &keys[i], value, fault_out);

        if (err != ASSAY_OK) {
            name_of(&keys[i], name_out);
            return err;
        }
    }
    return ASSAY_OK;
}

bool node_environment_is_known(const char *name)
{
    return any_key(is_name_of, name);
}

void node_environment_warn(FILE *out, const char *program)
{
    char name[NAME_SIZE];

    for (char **at = environ; *at != NULL; at++) {
        (void)snprintf(name, sizeof(name), "%.*s", (int)strspn(*at, NAME_CHARS),
                       *at);
        if (strncmp(name, PREFIX, strlen(PREFIX)) == 0 &&
            !node_environment_is_known(name) && any_key(resembles, name)) {
            (void)fprintf(
                out,
                "%s: ignoring the unknown %s. See: assayd --sample-config\n",
                program, name);
        }
    }
}
