/* SPDX-License-Identifier: Apache-2.0 */
#include "config_internal.h"

#include "formats/input/settings.h"
#include "protocol/check.h"
#include "system/array.h"
#include "system/files.h"
#include "system/launcher.h"
#include "system/listing.h"
#include "system/message.h"

#include <errno.h>
#include <stdarg.h>
#include <stdlib.h>

/* Room to note which keys were read. */
#define KEYS_MAX 64

struct reading {
    struct node_config *config;
    bool is_seen[KEYS_MAX];
    enum assay_err err;
    struct node_config_fault fault;
};

__attribute__((format(printf, 2, 3))) static void
refuse(struct reading *reading, const char *format, ...)
{
    va_list values;

    va_start(values, format);
    system_message_format(reading->fault.text, sizeof(reading->fault.text),
                          format, values);
    va_end(values);
    reading->err = ASSAY_E_MALFORMED;
}

/* The first line of a list replaces the default; further ones add to it. */
static bool note_seen(struct reading *reading,
                      const struct node_config_key *key)
{
    size_t count = 0;
    size_t index = (size_t)(key - node_config_keys(&count));

    ASSAY_CHECK(count <= KEYS_MAX);
    if (reading->is_seen[index]) {
        return node_config_item_size(key) > 0;
    }
    reading->is_seen[index] = true;
    node_config_forget(reading->config, key);
    return true;
}

static bool is_section(const char *name)
{
    size_t count = 0;
    const struct node_config_key *keys = node_config_keys(&count);

    for (size_t i = 0; i < count; i++) {
        if (strcmp(keys[i].section, name) == 0) {
            return true;
        }
    }
    return false;
}

/* No other value can have a word that begins with "#". */
static bool is_free_text(const struct node_config_key *key)
{
    return key->kind == NODE_CONFIG_TEXT || key->kind == NODE_CONFIG_PATH ||
           key->kind == NODE_CONFIG_SOCKET;
}

static bool take_setting(void *context, const struct fmt_setting *setting)
{
    struct reading *reading = context;
    const char *section = setting->section;
    const char *name = setting->key;
    const struct node_config_key *key = node_config_find(section, name);

    if (setting->fault != nullptr) {
        refuse(reading, "%s", setting->fault);
    } else if (key == NULL && section[0] == '\0') {
        refuse(reading, "\"%s\" comes before any [section]", name);
    } else if (key == NULL && !is_section(section)) {
        refuse(reading, "unknown section [%s]", section);
    } else if (key == NULL) {
        refuse(reading, "unknown key \"%s\" in [%s]", name, section);
    } else if (!note_seen(reading, key)) {
        refuse(reading, "\"%s\" is set twice", name);
    } else if (setting->may_be_cut && is_free_text(key)) {
        refuse(reading,
               "the #, ; or // may begin a comment or belong to \"%s\". Put "
               "the value "
               "in quotation marks",
               name);
    } else {
        reading->err = node_config_set(reading->config, key, setting->value,
                                       &reading->fault);
    }
    reading->fault.line = reading->err != ASSAY_OK ? setting->line : 0;
    return reading->err == ASSAY_OK;
}

enum assay_err node_config_init(struct node_config *config_out)
{
    struct node_config_fault fault = {0, ""};
    size_t count = 0;
    const struct node_config_key *keys = node_config_keys(&count);
    enum assay_err err = ASSAY_OK;

    memset(config_out, 0, sizeof(*config_out));
    config_out->vouched_steps = 1;
    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        err = node_config_set(config_out, &keys[i],
                              assay_bytes_of(keys[i].preset), &fault);
    }
    config_out->has_capture_size_max = false;
    config_out->has_media_size_max = false;
    config_out->has_named_quota = false;
    ASSAY_CHECK(err == ASSAY_OK || err == ASSAY_E_NOMEM);
    if (err != ASSAY_OK) {
        node_config_clear(config_out);
    }
    return err;
}

void node_config_clear(struct node_config *config)
{
    size_t count = 0;
    const struct node_config_key *keys = node_config_keys(&count);

    for (size_t i = 0; i < count; i++) {
        if (node_config_item_size(&keys[i]) > 0) {
            free(NODE_CONFIG_FIELD(config, &keys[i], struct node_list)->items);
        }
    }
    memset(config, 0, sizeof(*config));
}

enum assay_err node_config_add_file(struct node_config *config,
                                    const char *path,
                                    struct node_config_fault *fault_out)
{
    struct reading reading = {.config = config};
    struct assay_buffer text = {0};
    const int fd = system_launcher_open(path);
    enum assay_err err =
        fd < 0 ? system_files_err(errno)
               : system_files_load(fd, FMT_SETTINGS_SIZE_MAX, -1, &text);

    system_files_close(fd);
    if (err == ASSAY_E_LIMIT) {
        refuse(&reading, "the file is larger than 1 MiB");
    } else if (err == ASSAY_OK) {
        err = fmt_settings_read(assay_buffer_bytes(&text), take_setting,
                                &reading);
    }
    assay_buffer_clear(&text);
    *fault_out = reading.fault;
    return reading.err != ASSAY_OK ? reading.err : err;
}

struct file_name {
    char text[NAME_MAX + 1];
};

static bool is_settings(const char *name)
{
    const char *ending = strrchr(name, '.');

    return name[0] != '.' && ending != NULL && strcmp(ending, ".conf") == 0;
}

/* The order must not depend on the locale. */
static int by_bytes(const void *a, const void *b)
{
    return strcmp(a, b);
}

static enum assay_err list_settings(const char *folder,
                                    struct assay_buffer *names)
{
    const int fd = system_launcher_open(folder);

    if (fd < 0) {
        return assay_allow_not_found(system_files_err(errno));
    }
    struct system_listing list = system_listing_take(fd);

    while (system_listing_next(&list)) {
        struct file_name name = {""};

        if (is_settings(list.name)) {
            (void)snprintf(name.text, sizeof(name.text), "%s", list.name);
            SYSTEM_ARRAY_ADD(names, name);
            list.err = assay_buffer_err(names);
        }
    }
    return system_listing_close(&list);
}

enum assay_err node_config_add_folder(struct node_config *config,
                                      const char *folder,
                                      char file_out[NODE_PATH_MAX],
                                      struct node_config_fault *fault_out)
{
    struct assay_buffer list = {0};
    enum assay_err err = list_settings(folder, &list);
    const size_t count =
        system_array_unique(&list, sizeof(struct file_name), by_bytes);
    const struct file_name *names = system_array_items(&list);

    (void)snprintf(file_out, NODE_PATH_MAX, "%s", folder);
    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        (void)snprintf(file_out, NODE_PATH_MAX, "%s/%s", folder, names[i].text);
        err = node_config_add_file(config, file_out, fault_out);
    }
    assay_buffer_clear(&list);
    return err;
}

uint64_t node_config_media_max(const struct node_config *config)
{
    return config->has_capture_size_max && !config->has_media_size_max &&
                   config->capture_size_max < ASSAY_MEDIA_MAX
               ? config->capture_size_max
               : config->media_size_max;
}

uint64_t node_config_team_quota(const struct node_config *config)
{
    return config->quota_per_team > 0 ? config->quota_per_team
                                      : config->captures_quota;
}
