/* SPDX-License-Identifier: Apache-2.0 */
/* Reads [text, is_commonmark] from each line, and prints its parts as JSON, for
 * reasons.mjs. */
#include "formats/input/reasons.h"

#include <jansson.h>
#include <stdio.h>

static json_t *text_of(struct assay_bytes text)
{
    return json_stringn(text.len > 0 ? (const char *)text.data : "", text.len);
}

static void add_part(void *parts, const struct fmt_reasons_event *event)
{
    char capture[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_CAPTURE, event->capture.hash, capture);
    json_array_append_new(
        parts, json_pack("[ibooisi]", (int)event->part, event->is_end,
                         text_of(event->text), text_of(event->url),
                         (int)event->start, capture, (int)event->moment_s));
}

int main(void)
{
    json_t *input = NULL;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (input = json_loadf(stdin, JSON_DISABLE_EOF_CHECK, NULL)) != NULL) {
        json_t *parts = json_array();

        err = fmt_reasons_read(
            assay_bytes_of(json_string_value(json_array_get(input, 0))),
            json_is_true(json_array_get(input, 1)), add_part, parts);
        json_dumpf(parts, stdout, JSON_COMPACT);
        putchar('\n');
        json_decref(parts);
        json_decref(input);
    }
    return err != ASSAY_OK;
}
