/* SPDX-License-Identifier: Apache-2.0 */
#include "arguments.h"

#include <stdio.h>

#define SIDE_MAX 1920
#define ZOOM "min(1,1920/max(iw*sar,ih))"

/* White paper has 203 nits in HDR (ITU-R BT.2408). What is darker than 0.7 of
 * that stays as it is, and the rest, up to 1,000 nits, is compressed. */
#define TONE_MAP                                                               \
    ":pin=bt2020:min=bt2020nc:t=linear:npl=203:p=bt709,format=gbrpf32le,"      \
    "tonemap=mobius:param=0.7:peak=4.9:desat=0,zscale=tin=linear"

#define TO_BT709 ":t=bt709:p=bt709:m=bt709:r=tv,format=yuv420p,"

struct frame {
    char filters[160];
};

const char fmt_media_demuxers[] = "mov,matroska,ogg,wav,avi,mp3,aac,flac,aiff,"
                                  "amr,flv,mpeg,mpegvideo,mpegts,asf";

static const char *colour_filters(enum fmt_media_colours colours)
{
    switch (colours) {
    case FMT_COLOURS_HLG:
        return "zscale=tin=arib-std-b67" TONE_MAP TO_BT709;
    case FMT_COLOURS_PQ:
        return "zscale=tin=smpte2084" TONE_MAP TO_BT709;
    case FMT_COLOURS_WIDE:
        return "zscale=tin=bt709" TO_BT709;
    case FMT_COLOURS_UNTAGGED_HD:
        return "setparams=colorspace=bt709,";
    case FMT_COLOURS_ORDINARY:
        break;
    }
    return "";
}

/* As the filter for the size rounds it. */
static int even_side(double side, const struct fmt_media_facts *facts)
{
    const double longer =
        facts->width > facts->height ? facts->width : facts->height;
    const double zoom = longer > SIDE_MAX ? SIDE_MAX / longer : 1;
    const int half = (int)(side * zoom / 2 + 0.5);

    return half > 0 ? 2 * half : 2;
}

/* Else ffmpeg stretches a part for which the phone was turned. */
static struct frame frame_of(const struct fmt_media_facts *facts)
{
    struct frame frame = {""};

    if (facts->width > 0 && facts->height > 0) {
        const int width = even_side(facts->width, facts);
        const int height = even_side(facts->height, facts);

        (void)snprintf(frame.filters, sizeof(frame.filters),
                       ",scale=%d:%d:force_original_aspect_ratio=decrease:"
                       "force_divisible_by=2,pad=%d:%d:-1:-1,setsar=1",
                       width, height, width, height);
    }
    return frame;
}

void fmt_media_filters(const struct fmt_media_facts *facts, bool is_still,
                       char filters_out[FMT_MEDIA_FILTERS_SIZE])
{
    /* H.264 and zscale need even sides. */
    static const char size[] = "scale='2*max(1,round(iw*sar*" ZOOM "/2))':"
                               "'2*max(1,round(ih*" ZOOM "/2))',setsar=1";
    /* From ffmpeg 7 on, the frames' tags overrule the encoder's options. */
    static const char of_copy[] =
        "bt709:out_range=tv,format=yuv420p,"
        "setparams=color_primaries=bt709:color_trc=bt709:colorspace=bt709";
    const struct frame frame = frame_of(facts);

    (void)snprintf(filters_out, FMT_MEDIA_FILTERS_SIZE,
                   "%s,%ssidedata=delete,scale=out_color_matrix=%s%s", size,
                   colour_filters(facts->colours),
                   is_still ? "bt601:out_range=pc,format=yuvj420p" : of_copy,
                   is_still ? "" : frame.filters);
}
