/* SPDX-License-Identifier: Apache-2.0 */
/*
 * picture.h - draws the pictures that readers see: a stranger's picture anew,
 * perhaps with a finding on it, and the card of a link preview.
 *
 * Decoding and drawing happen in a confined child. Any thread may call; a call
 * waits while two others are drawing. Texts are UTF-8, and never markup. A text
 * that doesn't fit ends with an ellipsis.
 */
#ifndef ASSAY_FORMATS_IMAGE_PICTURE_H
#define ASSAY_FORMATS_IMAGE_PICTURE_H

#include "protocol/buffer.h"
#include "system/failure.h"

#define FMT_PICTURE_CHILD "assay-picture"

/* More than any phone takes. Decoding needs four bytes for each. */
#define FMT_PICTURE_PIXELS_MAX (120 * 1000 * 1000)

#define FMT_PICTURE_SIDE_DEFAULT 1600
#define FMT_PICTURE_SIDE_MAX 4096

#define FMT_PICTURE_CARD_WIDTH 1200
#define FMT_PICTURE_CARD_HEIGHT 630

struct fmt_picture_finding {
    struct assay_bytes words; /* "False". Empty: there is no finding. */
    struct assay_bytes by;    /* Who found it, and of what; or empty. */
    /* A class of room.css: "true", "mixed", "differ", "false" or "misleading".
     * NULL and all others give the question mark. */
    const char *sign;
};

struct fmt_picture_options {
    unsigned side_max; /* Pixels; 0: FMT_PICTURE_SIDE_DEFAULT. */
    struct fmt_picture_finding finding;
};

struct fmt_picture_card {
    struct fmt_picture_finding finding; /* Without one, the name is large. */
    struct assay_bytes site_name;
    struct assay_bytes logo; /* A picture. Left out if it can't be read. */
    uint32_t site_colour;    /* 0xRRGGBB; 0: the colour of the room's ink. */
};

/*
 * Adds a JPEG to jpeg_out that shows a JPEG, PNG, WebP, GIF, HEIC or AVIF file:
 * upright, on white, and without metadata. With a finding, a picture that is
 * too small or too narrow for the band is enlarged or gets a margin.
 *
 * ASSAY_E_TRUNCATED if the file is cut; ASSAY_E_MALFORMED if it is damaged or
 * in another format; ASSAY_E_LIMIT if it has too many bytes or pixels, or takes
 * too long; ASSAY_E_LIBRARY; ASSAY_E_UNSAFE if this system can't confine the
 * child; ASSAY_E_STOPPED; ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK enum assay_err
fmt_picture_redraw(struct assay_bytes file,
                   const struct fmt_picture_options *options,
                   struct assay_buffer *jpeg_out);

/* Adds a PNG to png_out. The errors are the last four of the above. */
ASSAY_MUST_CHECK enum assay_err
fmt_picture_card(const struct fmt_picture_card *card,
                 struct assay_buffer *png_out);

/* After fmt_picture_redraw has failed on this thread: a space and a sentence
 * with the decoder's reason, in printable ASCII; or "". */
const char *fmt_picture_reason(void);

/* Likewise, why the decoder did not finish. */
enum system_failure fmt_picture_failure(void);

/* The media type of a file that fmt_picture_redraw reads; else NULL. Static. */
const char *fmt_picture_type(struct assay_bytes file);

#endif
