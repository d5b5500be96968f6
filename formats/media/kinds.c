/* SPDX-License-Identifier: Apache-2.0 */
#include "kinds.h"

#include "protocol/reading/ascii.h"
#include "protocol/reading/headers.h"
#include "system/files.h"

#include <strings.h>

#define COUNT(list) (sizeof(list) / sizeof((list)[0]))

#define TS_PACKET_SIZE ((size_t)188)

static const struct fmt_media_kind kinds[] = {
    {"video/mp4", "mp4", true, true, FMT_CONTAINER_MP4},
    {"video/quicktime", "mov", true, true, FMT_CONTAINER_MP4},
    {"video/3gpp", "3gp", true, true, FMT_CONTAINER_MP4},
    {"video/webm", "webm", true, true, FMT_CONTAINER_MATROSKA},
    {"video/ogg", "ogv", true, true, FMT_CONTAINER_OGG},
    {"video/matroska", "mkv", true, false, FMT_CONTAINER_MATROSKA},
    {"video/x-msvideo", "avi", true, false, FMT_CONTAINER_RIFF},
    {"video/mp2t", "mts", true, false, FMT_CONTAINER_OTHER},
    {"video/mpeg", "mpg", true, false, FMT_CONTAINER_OTHER},
    {"video/x-flv", "flv", true, false, FMT_CONTAINER_OTHER},
    {"video/x-ms-asf", "wmv", true, false, FMT_CONTAINER_OTHER},
    {"audio/mp4", "m4a", false, true, FMT_CONTAINER_MP4},
    {"audio/webm", "weba", false, true, FMT_CONTAINER_MATROSKA},
    {"audio/ogg", "ogg", false, true, FMT_CONTAINER_OGG},
    {"audio/wav", "wav", false, true, FMT_CONTAINER_RIFF},
    {"audio/mpeg", "mp3", false, true, FMT_CONTAINER_OTHER},
    {"audio/aac", "aac", false, true, FMT_CONTAINER_OTHER},
    {"audio/flac", "flac", false, true, FMT_CONTAINER_OTHER},
    {"audio/aiff", "aiff", false, false, FMT_CONTAINER_OTHER},
    {"audio/amr", "amr", false, false, FMT_CONTAINER_OTHER},
};

/* Other names of types, and other extensions. */
static const char *const aliases[][2] = {
    {"audio/mp3", "audio/mpeg"},
    {"audio/opus", "audio/ogg"},
    {"audio/vnd.wave", "audio/wav"},
    {"audio/wave", "audio/wav"},
    {"audio/x-flac", "audio/flac"},
    {"audio/x-m4a", "audio/mp4"},
    {"audio/x-wav", "audio/wav"},
    {"video/x-m4v", "video/mp4"},
    {"video/x-matroska", "video/matroska"},
    {"m4v", "video/mp4"},
    {"mpeg", "video/mpeg"},
    {"oga", "audio/ogg"},
    {"opus", "audio/ogg"},
};

/* In a pattern, "?" is any byte and "_" a zero. The first that fits counts. */
static const char *const signatures[][2] = {
    {"????ftypqt", "video/quicktime"},
    {"????ftypM4A", "audio/mp4"},
    {"????ftypM4B", "audio/mp4"},
    {"????ftyp3g", "video/3gpp"},
    {"????ftypiso", "video/mp4"},
    {"????ftypmp4", "video/mp4"},
    {"????ftypmmp4", "video/mp4"},
    {"????ftypavc1", "video/mp4"},
    {"????ftypdash", "video/mp4"},
    {"????ftypcmf", "video/mp4"},
    {"????ftypf4v", "video/mp4"},
    {"????ftypM4V", "video/mp4"},
    {"????ftypMSNV", "video/mp4"},
    {"????ftypXAVC", "video/mp4"},
    {"_???moov", "video/quicktime"},
    {"_???mdat", "video/quicktime"},
    {"___\x08wide", "video/quicktime"},
    {"\x1a\x45\xdf\xa3", "video/matroska"},
    {"OggS_", "audio/ogg"},
    {"RIFF????WAVE", "audio/wav"},
    {"RF64????WAVE", "audio/wav"},
    {"BW64????WAVE", "audio/wav"},
    {"RIFF????AVI ", "video/x-msvideo"},
    {"FORM????AIF", "audio/aiff"},
    {"fLaC?__", "audio/flac"},
    {"ID3\x02", "audio/mpeg"},
    {"ID3\x03", "audio/mpeg"},
    {"ID3\x04", "audio/mpeg"},
    {"\xff\xfb", "audio/mpeg"},
    {"\xff\xfa", "audio/mpeg"},
    {"\xff\xf3", "audio/mpeg"},
    {"\xff\xf2", "audio/mpeg"},
    {"\xff\xe3", "audio/mpeg"},
    {"\xff\xe2", "audio/mpeg"},
    {"\xff\xf1", "audio/aac"},
    {"\xff\xf9", "audio/aac"},
    {"#!AMR", "audio/amr"},
    {"FLV\x01", "video/x-flv"},
    {"__\x01\xba", "video/mpeg"},
    {"__\x01\xb3", "video/mpeg"},
    {"\x30\x26\xb2\x75\x8e\x66", "video/x-ms-asf"},
};

static const struct fmt_media_kind *by_type(struct assay_bytes type)
{
    for (size_t i = 0; i < COUNT(kinds); i++) {
        if (assay_ascii_is(type, kinds[i].type)) {
            return &kinds[i];
        }
    }
    return NULL;
}

static const struct fmt_media_kind *by_alias(struct assay_bytes name)
{
    for (size_t i = 0; i < COUNT(aliases); i++) {
        if (assay_ascii_is(name, aliases[i][0])) {
            return by_type(assay_bytes_of(aliases[i][1]));
        }
    }
    return NULL;
}

static bool begins_with(struct assay_bytes head, const char *pattern)
{
    for (size_t i = 0; pattern[i] != '\0'; i++) {
        const int wanted = pattern[i] == '_' ? 0 : (uint8_t)pattern[i];

        if (i >= head.len || (wanted != '?' && head.data[i] != wanted)) {
            return false;
        }
    }
    return true;
}

/* Cameras put four bytes before each packet. No text has a zero. */
static bool is_transport_stream(struct assay_bytes head, size_t before)
{
    for (size_t i = 0; i < 4; i++) {
        if (assay_ascii_at(head, before + i * (before + TS_PACKET_SIZE)) !=
            'G') {
            return false;
        }
    }
    return memchr(head.data, 0, head.len) != NULL;
}

static const char *refine(const char *type, struct assay_bytes head)
{
    if (strcmp(type, "video/matroska") == 0 &&
        assay_ascii_find(head, 0, "webm") < 64) {
        return "video/webm";
    }
    return strcmp(type, "audio/ogg") == 0 &&
                   assay_ascii_contains(head, "\x80theora")
               ? "video/ogg"
               : type;
}

/* Makers have brands of their own, and list the usual ones after them. */
static bool lists_mp4_brand(struct assay_bytes head)
{
    const struct assay_bytes brands = assay_ascii_slice(
        head, 0, begins_with(head, "___?ftyp") ? head.data[3] : 0);

    return assay_ascii_contains(brands, "mp4") &&
           assay_ascii_find(brands, 0, "mif1") >= brands.len;
}

/* "" if none fits. */
static const char *signed_type(struct assay_bytes head)
{
    for (size_t i = 0; i < COUNT(signatures); i++) {
        if (begins_with(head, signatures[i][0])) {
            return refine(signatures[i][1], head);
        }
    }
    return "";
}

static struct assay_bytes after_zeros(struct assay_bytes head)
{
    size_t count = 0;

    while (count < head.len && head.data[count] == 0) {
        count++;
    }
    return assay_ascii_slice(head, count, head.len);
}

/* The type of a container does not depend on its tracks. */
static bool are_alike(const struct fmt_media_kind *a,
                      const struct fmt_media_kind *b)
{
    return a == b || (a->container == b->container &&
                      a->container != FMT_CONTAINER_OTHER &&
                      a->container != FMT_CONTAINER_RIFF);
}

const struct fmt_media_kind *fmt_media_kind(struct assay_bytes media_type)
{
    const struct assay_bytes type = assay_header_essence(media_type);
    const struct fmt_media_kind *kind = by_type(type);

    return kind != NULL ? kind : by_alias(type);
}

const struct fmt_media_kind *fmt_media_playable(struct assay_bytes media_type)
{
    const struct fmt_media_kind *kind = fmt_media_kind(media_type);

    return kind != NULL && kind->is_playable ? kind : NULL;
}

const struct fmt_media_kind *fmt_media_named(const char *name)
{
    const char *dot = strrchr(name, '.');

    for (size_t i = 0; dot != NULL && i < COUNT(kinds); i++) {
        if (strcasecmp(dot + 1, kinds[i].extension) == 0) {
            return &kinds[i];
        }
    }
    return dot == NULL ? NULL : by_alias(assay_bytes_of(dot + 1));
}

const struct fmt_media_kind *fmt_media_sniff(struct assay_bytes head)
{
    head = assay_ascii_slice(head, 0, FMT_MEDIA_HEAD_SIZE);
    const char *type = signed_type(head);

    if (type[0] != '\0') {
        return by_type(assay_bytes_of(type));
    }
    if (lists_mp4_brand(head)) {
        return by_type(assay_bytes_of("video/mp4"));
    }
    if (is_transport_stream(head, 0) || is_transport_stream(head, 4)) {
        return by_type(assay_bytes_of("video/mp2t"));
    }
    /* Players skip zeros before the first frame of an MP3 file. */
    type = signed_type(after_zeros(head));
    return strcmp(type, "audio/mpeg") == 0 ? by_type(assay_bytes_of(type))
                                           : NULL;
}

const struct fmt_media_kind *fmt_media_sniff_file(int fd)
{
    uint8_t room[FMT_MEDIA_HEAD_SIZE];
    struct assay_bytes head = {room, 0};

    return system_files_read_at(fd, 0, room, sizeof(room), &head.len) ==
                   ASSAY_OK
               ? fmt_media_sniff(head)
               : NULL;
}

const struct fmt_media_kind *fmt_media_sniff_named(struct assay_bytes head,
                                                   const char *name)
{
    const struct fmt_media_kind *kind = fmt_media_sniff(head);
    const struct fmt_media_kind *sound = by_type(assay_bytes_of("audio/mp4"));

    if (kind != NULL && kind->container == FMT_CONTAINER_MP4 &&
        fmt_media_named(name) == sound) {
        return sound;
    }
    return kind;
}

bool fmt_media_is_mislabelled(struct assay_bytes head,
                              struct assay_bytes media_type, const char *name)
{
    const struct fmt_media_kind *kind = fmt_media_sniff(head);
    const struct fmt_media_kind *said = fmt_media_kind(media_type);

    if (kind != NULL) {
        return said != NULL && !are_alike(kind, said);
    }
    said = media_type.len > 0 ? said : fmt_media_named(name);
    /* The zeros of an MP3 file may go on behind the head. */
    return said != NULL &&
           (strcmp(said->type, "audio/mpeg") != 0 ||
            head.len < FMT_MEDIA_HEAD_SIZE || after_zeros(head).len > 3);
}
