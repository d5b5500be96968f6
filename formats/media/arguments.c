/* SPDX-License-Identifier: Apache-2.0 */
#include "arguments.h"

#include <stdio.h>

#define ZOOM "min(1,1920/max(iw*sar,ih))"

/* White paper has 203 nits in HDR (ITU-R BT.2408). What is darker than 0.7 of
 * that stays as it is, and the rest, up to 1,000 nits, is compressed. */
#define TONE_MAP                                                               \
    ":pin=bt2020:min=bt2020nc:t=linear:npl=203:p=bt709,format=gbrpf32le,"      \
    "tonemap=mobius:param=0.7:peak=4.9:desat=0,zscale=tin=linear"

#define TO_BT709 ":t=bt709:p=bt709:m=bt709:r=tv,format=yuv420p,"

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

void fmt_media_filters(enum fmt_media_colours colours, bool is_still,
                       char filters_out[FMT_MEDIA_FILTERS_SIZE])
{
    /* H.264 and zscale need even sides. */
    static const char size[] = "scale='2*max(1,round(iw*sar*" ZOOM "/2))':"
                               "'2*max(1,round(ih*" ZOOM "/2))',setsar=1";

    (void)snprintf(filters_out, FMT_MEDIA_FILTERS_SIZE,
                   "%s,%ssidedata=delete,scale=out_color_matrix=%s", size,
                   colour_filters(colours),
                   is_still ? "bt601:out_range=pc,format=yuvj420p"
                            : "bt709:out_range=tv,format=yuv420p");
}
