/* SPDX-License-Identifier: Apache-2.0 */
#include "config_internal.h"

#include "protocol/check.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/charset.h"
#include "protocol/text.h"
#include "system/array.h"
#include "system/files.h"
#include "system/launcher.h"
#include "system/listing.h"
#include "system/message.h"

#include <errno.h>
#include <ini.h>
#include <stdarg.h>
#include <stdlib.h>

/* Room to note which keys were read. */
#define KEYS_MAX 64

struct reading {
    struct assay_bytes text;
    size_t pos;
    unsigned line; /* The last one that was read. */
    struct node_config *config;
    bool is_seen[KEYS_MAX];
    enum assay_err err; /* The first failure; it stays. */
    struct node_config_fault fault;
};

static void fail(struct reading *reading, enum assay_err err)
{
    if (reading->err == ASSAY_OK) {
        reading->err = err;
        reading->fault.line = reading->line;
    }
}

__attribute__((format(printf, 2, 3))) static void
refuse(struct reading *reading, const char *format, ...)
{
    va_list values;

    if (reading->err != ASSAY_OK) {
        return;
    }
    va_start(values, format);
    system_message_format(reading->fault.text, sizeof(reading->fault.text),
                          format, values);
    va_end(values);
    fail(reading, ASSAY_E_MALFORMED);
}

/* Gives inih the next line, like fgets. inih would take a longer one for two.
 */
static char *next_line(char *line_out, int cap, void *stream)
{
    struct reading *reading = stream;
    struct assay_bytes rest = {reading->text.data + reading->pos,
                               reading->text.len - reading->pos};
    const uint8_t *end = NULL;

    if (reading->err != ASSAY_OK || rest.len == 0) {
        return NULL;
    }
    end = memchr(rest.data, '\n', rest.len);
    size_t len = end == NULL ? rest.len : (size_t)(end - rest.data) + 1;

    reading->line++;
    if (len >= (size_t)cap) {
        refuse(reading,
               "the line is longer than %d bytes. Continue a long list on the "
               "next line, which must begin with a blank",
               cap - 2);
        return NULL;
    }
    memcpy(line_out, rest.data, len);
    line_out[len] = '\0';
    reading->pos += len;
    return line_out;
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

/* inih calls this for every value. 0 refuses it. */
static int take_value(void *user, const char *section, const char *name,
                      const char *value)
{
    struct reading *reading = user;
    const struct node_config_key *key = node_config_find(section, name);
    enum assay_err err;

    if (reading->err != ASSAY_OK) {
        return 0;
    }
    if (key == NULL && section[0] == '\0') {
        refuse(reading, "\"%s\" comes before any [section]", name);
    } else if (key == NULL && !is_section(section)) {
        refuse(reading, "unknown section [%s]", section);
    } else if (key == NULL) {
        refuse(reading, "unknown key \"%s\" in [%s]", name, section);
    } else if (!note_seen(reading, key)) {
        refuse(reading, "\"%s\" is set twice", name);
    } else {
        err = node_config_set(reading->config, key, assay_bytes_of(value),
                              &reading->fault);
        if (err != ASSAY_OK) {
            fail(reading, err);
        }
    }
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

static void check_text(struct reading *reading)
{
    struct assay_fault fault = {0, NULL};

    if (assay_text_check(reading->text, &fault) == ASSAY_OK) {
        return;
    }
    for (size_t i = 0; i < fault.offset; i++) {
        reading->line += reading->text.data[i] == '\n';
    }
    reading->line++;
    refuse(reading, "the file is not plain text (%s)", fault.rule);
}

static enum assay_err add_decoded(struct assay_bytes text,
                                  struct node_config *config,
                                  struct node_config_fault *fault_out)
{
    struct reading reading = {.text = text, .config = config};

    check_text(&reading);
    if (reading.err == ASSAY_OK) {
        int line = ini_parse_stream(next_line, &reading, take_value, &reading);

        if (line > 0 &&
            (reading.err == ASSAY_OK || (unsigned)line < reading.fault.line)) {
            /* inih does not know the form of this line. */
            reading.err = ASSAY_OK;
            reading.line = (unsigned)line;
            refuse(&reading,
                   "the line is neither a [section] nor a key = value");
        } else if (line < 0 && reading.err == ASSAY_OK) {
            fail(&reading, ASSAY_E_NOMEM);
        }
    }
    if (reading.err != ASSAY_OK) {
        *fault_out = reading.fault;
    }
    return reading.err;
}

static enum assay_err add_text(struct assay_bytes text,
                               struct node_config *config,
                               struct node_config_fault *fault_out)
{
    struct assay_buffer decoded = {0};
    size_t len = 0;

    (void)assay_charset_decode(assay_charset_find(assay_bytes_of("utf-8")),
                               text, &decoded);
    /* No code page is guessed, since a path would name another folder. The
     * bytes as they are get the message with their line. */
    if (assay_ascii_find(assay_buffer_bytes(&decoded), 0, "\ufffd") <
        decoded.len) {
        decoded.len = 0;
        assay_buffer_add(&decoded, text);
    }
    /* Windows ends a line with CR LF. */
    for (size_t i = 0; i < decoded.len; i++) {
        if (decoded.data[i] == '\n' && len > 0 &&
            decoded.data[len - 1] == '\r') {
            len--;
        }
        decoded.data[len++] = decoded.data[i];
    }
    decoded.len = len;
    enum assay_err err = assay_buffer_err(&decoded);
    if (err == ASSAY_OK) {
        err = add_decoded(assay_buffer_bytes(&decoded), config, fault_out);
    }
    assay_buffer_clear(&decoded);
    return err;
}

enum assay_err node_config_read(struct assay_bytes text,
                                struct node_config *config_out,
                                struct node_config_fault *fault_out)
{
    struct node_config config;
    enum assay_err err = node_config_init(&config);

    if (err == ASSAY_OK) {
        err = add_text(text, &config, fault_out);
    }
    if (err != ASSAY_OK) {
        node_config_clear(&config);
        return err;
    }
    *config_out = config;
    return ASSAY_OK;
}

enum assay_err node_config_add_file(struct node_config *config,
                                    const char *path,
                                    struct node_config_fault *fault_out)
{
    struct assay_buffer text = {0};
    const int fd = system_launcher_open(path);
    enum assay_err err =
        fd < 0 ? system_files_err(errno)
               : system_files_load(fd, NODE_CONFIG_SIZE_MAX, -1, &text);

    system_files_close(fd);
    *fault_out = (struct node_config_fault){0, ""};
    if (err == ASSAY_E_LIMIT) {
        *fault_out =
            (struct node_config_fault){0, "the file is larger than 1 MiB"};
        err = ASSAY_E_MALFORMED;
    } else if (err == ASSAY_OK) {
        err = add_text(assay_buffer_bytes(&text), config, fault_out);
    }
    assay_buffer_clear(&text);
    return err;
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
