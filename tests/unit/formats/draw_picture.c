/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Draws one picture to the standard output, for test_picture.py and for a look:
 *
 *     draw_picture FILE SIDE_MAX WORDS BY SIGN
 *     draw_picture LOGO card WORDS BY SIGN SITE_NAME SITE_COLOUR
 */
#include "formats/image/picture.h"
#include "system/files.h"
#include "system/library.h"

#include <stdio.h>
#include <stdlib.h>

static enum assay_err draw(struct assay_bytes file, char **argv,
                           struct assay_buffer *drawn)
{
    const struct fmt_picture_options options = {
        .side_max = (unsigned)strtoul(argv[2], NULL, 10),
        .finding = {.words = assay_bytes_of(argv[3]),
                    .by = assay_bytes_of(argv[4]),
                    .sign = argv[5]}};

    if (argv[6] == NULL) {
        return fmt_picture_redraw(file, &options, drawn);
    }
    const struct fmt_picture_card card = {
        .finding = options.finding,
        .site_name = assay_bytes_of(argv[6]),
        .logo = file,
        .site_colour = (uint32_t)strtoul(argv[7], NULL, 16)};
    return fmt_picture_card(&card, drawn);
}

int main(int argc, char **argv)
{
    struct assay_buffer file = {0};
    struct assay_buffer drawn = {0};
    enum assay_err err =
        argc == 6 || argc == 8
            ? system_files_load_path(argv[1], (size_t)1 << 27, &file)
            : ASSAY_E_MALFORMED;

    if (err == ASSAY_OK) {
        err = draw(assay_buffer_bytes(&file), argv, &drawn);
    }
    if (err == ASSAY_OK) {
        err = system_files_write(1, assay_buffer_bytes(&drawn));
    }
    (void)fprintf(stderr, "%s %s%s\n", assay_err_name(err),
                  system_library_package(), fmt_picture_reason());
    assay_buffer_clear(&file);
    assay_buffer_clear(&drawn);
    return err == ASSAY_OK ? EXIT_SUCCESS : EXIT_FAILURE;
}
