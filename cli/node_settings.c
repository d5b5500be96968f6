/* SPDX-License-Identifier: Apache-2.0 */
#include "node_settings.h"

#include "formats/input/settings.h"
#include "report.h"
#include "store/service.h"
#include "system/files.h"

#include <glob.h>
#include <string.h>

struct reading {
    const struct cli_node_setting *setting;
    struct assay_buffer *value;
    bool is_seen;
};

static bool take_line(void *context, const struct fmt_setting *line)
{
    struct reading *reading = context;

    if (line->fault != nullptr ||
        strcmp(line->section, reading->setting->section) != 0 ||
        strcmp(line->key, reading->setting->key) != 0) {
        return true;
    }
    if (!reading->is_seen) {
        reading->value->len = 0;
    } else if (reading->value->len > 0) {
        assay_buffer_add(reading->value, assay_bytes_of(" "));
    }
    assay_buffer_add(reading->value, line->value);
    reading->is_seen = true;
    return true;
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
        struct reading reading = {setting, value, false};
        struct assay_buffer text = {};

        if (system_files_load_path(files.gl_pathv[i], FMT_SETTINGS_SIZE_MAX,
                                   &text) == ASSAY_OK) {
            value->has_failed |=
                fmt_settings_read(assay_buffer_bytes(&text), take_line,
                                  &reading) != ASSAY_OK;
        }
        assay_buffer_clear(&text);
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
