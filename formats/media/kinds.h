/* SPDX-License-Identifier: Apache-2.0 */
/*
 * kinds.h - the kinds of video and sound, by media type and by first bytes.
 */
#ifndef ASSAY_FORMATS_MEDIA_KINDS_H
#define ASSAY_FORMATS_MEDIA_KINDS_H

#include "protocol/bytes.h"

/* How many first bytes tell the kind. */
#define FMT_MEDIA_HEAD_SIZE 1024

enum fmt_media_container {
    FMT_CONTAINER_OTHER,
    FMT_CONTAINER_MP4,
    FMT_CONTAINER_MATROSKA,
    FMT_CONTAINER_OGG,
    FMT_CONTAINER_RIFF
};

struct fmt_media_kind {
    const char *type;
    const char *extension; /* Without the dot. */
    bool is_video;
    bool is_playable; /* Browsers know the container. */
    enum fmt_media_container container;
};

/* Each gives a static kind, or NULL. */

/* By a media type or one of its usual other names; parameters don't count. */
const struct fmt_media_kind *fmt_media_kind(struct assay_bytes media_type);

/* The same for the kinds that are safe to serve inline, to <video> or <audio>.
 */
const struct fmt_media_kind *fmt_media_playable(struct assay_bytes media_type);

/* By the extension of a file's name. */
const struct fmt_media_kind *fmt_media_named(const char *name);

/* By the first bytes of a file. */
const struct fmt_media_kind *fmt_media_sniff(struct assay_bytes head);
const struct fmt_media_kind *fmt_media_sniff_file(int fd);

/* The same with the help of its name. Android gives sound the first bytes of a
 * video, and lists the tracks only at the end. */
const struct fmt_media_kind *fmt_media_sniff_named(struct assay_bytes head,
                                                   const char *name);

/* Whether a file that begins with head lacks what its media type says, or else
 * its name. Either may be empty. A name may promise another kind. */
bool fmt_media_is_mislabelled(struct assay_bytes head,
                              struct assay_bytes media_type, const char *name);

#endif
