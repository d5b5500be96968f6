/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Text gets the nearest shade of the desk's colour that is legible, in light
 * and in dark mode; findings keep their colours. The logo is also the icon,
 * unless it is wide.
 *
 * A look applies only to the desk's own room. In STORE_DESKS_FOLDER, the
 * setting title doesn't override it. Proofs leave it out, but the single file
 * of assay prove --html has the name and the colour.
 */
#include "look.h"

#include <inttypes.h>
#include <math.h>
#include <sodium.h>
#include <stdio.h>

/* The backgrounds of room.css on which a link is hardest to read. */
#define LIGHT_WASH 0xf2efe6
#define DARK_WASH 0x22242a

/* A little more than WCAG 2.2 asks for text at level AA. */
#define CONTRAST_MIN 4.6

#define SHADE_STEPS 50

static double luminance_of(uint32_t colour)
{
    static const double weights[] = {0.0722, 0.7152, 0.2126};
    double sum = 0;

    for (unsigned i = 0; i < 3; i++) {
        const double c = (colour >> 8 * i & 0xff) / 255.0;

        sum += weights[i] *
               (c <= 0.04045 ? c / 12.92 : pow((c + 0.055) / 1.055, 2.4));
    }
    return sum;
}

static double contrast_of(uint32_t text, uint32_t paper)
{
    const double ratio =
        (luminance_of(text) + 0.05) / (luminance_of(paper) + 0.05);

    return ratio < 1 ? 1 / ratio : ratio;
}

/* Mixes in as little black or white as gives enough contrast. */
static uint32_t legible(uint32_t colour, bool is_on_dark)
{
    const uint32_t goal = is_on_dark ? 0xff : 0;
    uint32_t shade = colour;

    for (uint32_t step = 1;
         contrast_of(shade, is_on_dark ? DARK_WASH : LIGHT_WASH) < CONTRAST_MIN;
         step++) {
        shade = 0;
        for (unsigned shift = 0; shift < 24; shift += 8) {
            const uint32_t own = colour >> shift & 0xff;

            shade |= (own * (SHADE_STEPS - step) + goal * step) / SHADE_STEPS
                     << shift;
        }
    }
    return shade;
}

static void write_logo_address(struct web_html *html, struct assay_bytes logo)
{
    char version[WEB_LOOK_VERSION_SIZE];

    web_look_version(logo, version);
    WEB_HTML(html, "{/}" WEB_LOOK_FOLDER "logo-{}.png", web_string(version));
}

struct web_value web_look_name(const struct present_room *room,
                               struct present_visit *visit)
{
    if (visit != NULL && (room->title == NULL || room->is_title_spare) &&
        present_visit_site(visit)->name.len > 0) {
        return web_name(present_visit_site(visit)->name);
    }
    return room->title != NULL ? web_name(assay_bytes_of(room->title))
                               : web_word("room.title", NULL);
}

void web_look_version(struct assay_bytes content,
                      char version_out[WEB_LOOK_VERSION_SIZE])
{
    uint8_t hash[crypto_generichash_BYTES_MIN];

    (void)crypto_generichash(hash, sizeof(hash), content.data, content.len,
                             NULL, 0);
    (void)sodium_bin2hex(version_out, WEB_LOOK_VERSION_SIZE, hash,
                         WEB_LOOK_VERSION_SIZE / 2);
}

void web_look_link_colour(struct web_html *html, const struct assay_site *site)
{
    char digits[sizeof("ffffffff")];

    if (site->has_colour) {
        (void)snprintf(digits, sizeof(digits), "%06" PRIx32, site->colour);
        WEB_HTML(html,
                 "<link rel='stylesheet' href='{/}" WEB_LOOK_FOLDER
                 "colour-{}.css'>\n",
                 web_string(digits));
    }
}

void web_look_logo(struct web_html *html, const struct assay_site *site)
{
    uint32_t width = 0;
    uint32_t height = 0;

    if (assay_logo_measure(site->logo, &width, &height) == ASSAY_OK) {
        WEB_HTML(html, "<img alt='' width='{}' height='{}' src='",
                 web_digits(width), web_digits(height));
        write_logo_address(html, site->logo);
        WEB_HTML(html, "'>");
    }
}

void web_look_link_icon(struct web_html *html, const struct assay_site *site)
{
    uint32_t width = 0;
    uint32_t height = 0;

    WEB_HTML(html, "<link rel='icon' href='");
    /* A wide logo would be a smear in a browser's tab. */
    if (assay_logo_measure(site->logo, &width, &height) == ASSAY_OK &&
        width < 2 * height) {
        write_logo_address(html, site->logo);
    } else {
        WEB_HTML(html, "{/}assets/pages/icon.svg");
    }
    WEB_HTML(html, "'>\n");
}

void web_look_style(uint32_t colour, struct assay_buffer *css)
{
    char text[256];

    (void)snprintf(text, sizeof(text),
                   ":root { --brand: #%06" PRIx32 "; --link: #%06" PRIx32
                   "; --name: var(--link) }\n"
                   "@media screen and (prefers-color-scheme: dark) {\n"
                   "  :root { --brand: var(--link); --link: #%06" PRIx32
                   " }\n}\n",
                   colour, legible(colour, false), legible(colour, true));
    assay_buffer_add(css, assay_bytes_of(text));
}
