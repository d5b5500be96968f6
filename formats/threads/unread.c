/* SPDX-License-Identifier: Apache-2.0 */
#include "unread.h"

#include "../container/unzip.h"
#include "protocol/reading/ascii.h"

/* What a ZIP file may unpack to. A large workbook has a few hundred MiB. */
#define UNPACKED_MAX ((uint64_t)1 << 30)

/* An export shows what it is within so many bytes. */
#define HEAD_LEN 65536

#define PAGE_MARK "-pre-plain-text="

#define MARK(offset, bytes)                                                    \
    {offset, {(const uint8_t *)(bytes), sizeof(bytes) - 1}}

/* gzip, bzip2, xz, Zstandard, 7-Zip, RAR and tar: no reader looks inside. */
static const struct {
    size_t offset;
    struct assay_bytes bytes;
} packed_marks[] = {MARK(0, "\037\213\010"), MARK(4, "1AY&SY"),
                    MARK(0, "\3757zXZ"),     MARK(0, "(\265/\375"),
                    MARK(0, "7z\274\257"),   MARK(0, "Rar!\032\007"),
                    MARK(257, "ustar\0"),    MARK(257, "ustar  \0")};

bool fmt_is_packed(struct assay_bytes bytes)
{
    for (size_t i = 0; i < sizeof(packed_marks) / sizeof(packed_marks[0]);
         i++) {
        const size_t at = packed_marks[i].offset;
        const struct assay_bytes mark = packed_marks[i].bytes;

        if (bytes.len >= at + mark.len &&
            memcmp(bytes.data + at, mark.data, mark.len) == 0) {
            return true;
        }
    }
    return false;
}

/* Its messages may come after megabytes of scripts. */
static bool is_whatsapp_page(struct assay_bytes bytes)
{
    const uint8_t *dash = NULL;

    while (bytes.len > 0 &&
           (dash = memchr(bytes.data, PAGE_MARK[0], bytes.len)) != NULL) {
        const size_t pos = (size_t)(dash - bytes.data);

        if (assay_ascii_has(bytes, pos, PAGE_MARK)) {
            return true;
        }
        bytes = assay_ascii_slice(bytes, pos + 1, bytes.len);
    }
    return false;
}

/* Without zeros and carriage returns, UTF-16 and files from Windows read alike.
 */
static bool begins_as_export(struct assay_bytes bytes)
{
    static const char *const marks[] = {
        "window.ytd.direct_message", "<smses",
        "\ntype: incoming\nsent: ", "\ntype: outgoing\nsent: "};
    uint8_t kept[HEAD_LEN];
    struct assay_bytes head = {kept, 0};
    bool has_mark = false;

    for (size_t i = 0; i < bytes.len && i < HEAD_LEN; i++) {
        if (bytes.data[i] != 0 && bytes.data[i] != '\r') {
            kept[head.len++] = bytes.data[i];
        }
    }
    for (size_t i = 0; i < sizeof(marks) / sizeof(marks[0]); i++) {
        has_mark |= assay_ascii_find(head, 0, marks[i]) < head.len;
    }
    return has_mark;
}

bool fmt_is_unread_chat(struct assay_bytes bytes)
{
    return begins_as_export(bytes) || is_whatsapp_page(bytes);
}

static enum assay_err read_at(void *context, uint64_t offset, uint8_t *out,
                              size_t len)
{
    const struct assay_bytes *zip = context;

    memcpy(out, zip->data + offset, len);
    return ASSAY_OK;
}

/* The members of a ZIP file, as far as they were unpacked. */
struct members {
    uint64_t size;
    bool is_at_start; /* Of a member. */
    bool has_closed;  /* One is itself a file that may hold a chat. */
    /* The end of the last piece, and then the start of this one. */
    uint8_t seam[2 * sizeof(PAGE_MARK)];
};

static bool has_page_mark(struct members *members, struct assay_bytes piece)
{
    const size_t half = sizeof(PAGE_MARK);
    const struct assay_bytes start = assay_ascii_slice(piece, 0, half);

    memcpy(members->seam + half, start.data, start.len);
    const bool is_across =
        is_whatsapp_page((struct assay_bytes){members->seam, half + start.len});

    if (piece.len >= half) {
        memcpy(members->seam, piece.data + piece.len - half, half);
    }
    return is_across || is_whatsapp_page(piece);
}

static enum assay_err note_piece(void *context, struct assay_bytes piece)
{
    struct members *members = context;

    members->has_closed |=
        members->is_at_start &&
        (fmt_is_packed(piece) || assay_ascii_has(piece, 0, "%pdf") ||
         begins_as_export(piece));
    members->has_closed |= has_page_mark(members, piece);
    members->is_at_start = false;
    members->size += piece.len;
    return members->size > UNPACKED_MAX ? ASSAY_E_LIMIT : ASSAY_OK;
}

static bool has_ending(struct assay_bytes name, const char *ending)
{
    return name.len > strlen(ending) &&
           assay_ascii_has(name, name.len - strlen(ending), ending);
}

/* The readers of chats open only members with a likely name. An office document
 * may hold another one, which is a ZIP file by another name. */
enum assay_err fmt_zip_look(struct assay_bytes zip, bool *has_closed_out)
{
    struct members members = {.size = 0};
    const struct fmt_unzip_source source = {zip.len, &zip, read_at};
    struct fmt_unzip *opened = NULL;
    enum assay_err err = fmt_unzip_open(&source, &opened);

    for (size_t i = 0; err == ASSAY_OK && fmt_unzip_name(opened, i) != NULL;
         i++) {
        const struct assay_bytes name =
            assay_bytes_of(fmt_unzip_name(opened, i));

        members.has_closed |=
            has_ending(name, ".zip") || has_ending(name, ".eml");
        /* Office packs its drawings with gzip. */
        members.is_at_start =
            !has_ending(name, ".emz") && !has_ending(name, ".wmz");
        err = fmt_unzip_read(opened, i, note_piece, &members);
    }
    fmt_unzip_close(opened);
    *has_closed_out = members.has_closed;
    return err;
}
