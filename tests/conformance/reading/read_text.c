/* SPDX-License-Identifier: Apache-2.0 */
/*
 * read_text.c - makes the texts of captures, for tests in other languages.
 *
 * For each capture, standard input has a line "LENGTH MEDIA-TYPE" and then the
 * bytes. Standard output gets a line "LENGTH ROOT" and then the text, or the
 * line "0 none". With an argument, the texts are those of rule 3.
 */
#include "protocol/check.h"
#include "protocol/reading/markup.h"
#include "protocol/reading/reading.h"

#include <stdio.h>
#include <stdlib.h>

static enum assay_err read_marked(struct assay_bytes media_type,
                                  struct assay_bytes bytes,
                                  struct assay_buffer *text_out)
{
    struct assay_lines lines = {0};
    const enum assay_err err =
        assay_reading_add_marked(media_type, bytes, &lines);

    *text_out = lines.text;
    return err;
}

static void answer(const char *media_type, struct assay_bytes bytes,
                   bool is_marked)
{
    const struct assay_bytes type = assay_bytes_of(media_type);
    struct assay_buffer made = {0};
    uint8_t root[ASSAY_HASH_SIZE];
    const enum assay_err err = is_marked
                                   ? read_marked(type, bytes, &made)
                                   : assay_reading_text(type, bytes, &made);

    if (err != ASSAY_OK) {
        printf("0 none\n");
        return;
    }
    struct assay_bytes text = assay_buffer_bytes(&made);
    assay_reading_root(text, root);
    printf("%zu ", text.len);
    for (size_t i = 0; i < sizeof(root); i++) {
        printf("%02x", root[i]);
    }
    printf("\n");
    size_t written = fwrite(text.data, 1, text.len, stdout);
    ASSAY_CHECK(written == text.len);
    assay_buffer_clear(&made);
}

int main(int argc, char **argv)
{
    char line[1024];

    (void)argv;
    while (fgets(line, sizeof(line), stdin) != NULL) {
        char *rest = NULL;
        size_t len = strtoul(line, &rest, 10);
        uint8_t *data = malloc(len > 0 ? len : 1);

        ASSAY_CHECK(data != NULL && *rest == ' ');
        rest[strcspn(rest, "\n")] = '\0';
        answer(rest + 1, (struct assay_bytes){data, fread(data, 1, len, stdin)},
               argc > 1);
        free(data);
    }
    return 0;
}
