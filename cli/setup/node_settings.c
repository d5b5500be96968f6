/* SPDX-License-Identifier: Apache-2.0 */
#include "node_settings.h"

#include "../report.h"
#include "store/service.h"

#include <glob.h>
#include <ini.h>
#include <string.h>

struct reading {
    const struct cli_node_setting *setting;
    struct assay_buffer *value;
    bool is_seen;
};

static int take_line(void *context, const char *section, const char *key,
                     const char *text)
{
    struct reading *reading = context;

    if (strcmp(section, reading->setting->section) != 0 ||
        strcmp(key, reading->setting->key) != 0) {
        return 1;
    }
    if (!reading->is_seen) {
        reading->value->len = 0;
    } else if (reading->value->len > 0) {
        assay_buffer_add(reading->value, assay_bytes_of(" "));
    }
    assay_buffer_add(reading->value, assay_bytes_of(text));
    reading->is_seen = true;
    return 1;
}

static void read_files(const char *pattern,
                       const struct cli_node_setting *setting,
                       struct assay_buffer *value)
{
    glob_t files;

    if (glob(pattern, 0, NULL, &files) != 0) {
        return;
    }
    for (size_t i = 0; i < files.gl_pathc; i++) {
        (void)ini_parse(files.gl_pathv[i], take_line,
                        &(struct reading){setting, value, false});
    }
    globfree(&files);
}

enum cli_exit cli_node_setting_read(struct cli_node_setting setting,
                                    struct assay_buffer *value)
{
    if (setting.file != NULL) {
        read_files(setting.file, &setting, value);
    } else {
        read_files(STORE_SERVICE_SETTINGS "/assayd.conf", &setting, value);
        read_files(STORE_SERVICE_CONF_D "/*.conf", &setting, value);
    }
    assay_buffer_add(value, (struct assay_bytes){(const uint8_t *)"", 1});
    return value->has_failed ? cli_report_err(setting.key, ASSAY_E_NOMEM, NULL)
                             : CLI_DONE;
}
