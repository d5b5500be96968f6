/* SPDX-License-Identifier: Apache-2.0 */
#include "zip.h"

#include "system/library.h"

#include <stdlib.h>
#include <zip.h>

/* libzip holds the directory in memory before its members can be counted. */
#define DIRECTORY_MAX ((uint64_t)FMT_ZIP_MEMBERS_MAX * 1024)
#define PIECE_SIZE 32768

/* clang-format off */
#define ZIP_MAP(X)                                                             \
    X(zip_discard)                                                             \
    X(zip_fclose)                                                              \
    X(zip_fopen_index)                                                         \
    X(zip_fread)                                                               \
    X(zip_get_name)                                                            \
    X(zip_open_from_source)                                                    \
    X(zip_source_free)                                                         \
    X(zip_source_function_create)                                              \
    X(zip_source_seek_compute_offset)                                          \
    X(zip_stat_index)
/* clang-format on */

struct fmt_zip {
    struct {
        ZIP_MAP(SYSTEM_LIBRARY_MEMBER)
    } lib;
    zip_t *archive; /* NULL while the directory is read. */
    struct fmt_reader *reader;
    struct fmt_span file;
    uint64_t pos;
    uint64_t read_len;
    enum assay_err err; /* Ours, which ends all reading. */
};

static enum assay_err refuse_count(struct fmt_zip *zip)
{
    return fmt_reader_refuse(zip->reader,
                             "holds more than 10,000 files. Unzip it, and give "
                             "its WARC files to --warc");
}

static zip_int64_t read_file(struct fmt_zip *zip, void *out, uint64_t len)
{
    const struct fmt_span part = fmt_span_part(zip->file, zip->pos, len);

    zip->pos += part.len;
    zip->read_len += part.len;
    /* Members may overlap, so even packed bytes count. */
    if (zip->err == ASSAY_OK) {
        zip->err = zip->archive == NULL && zip->read_len > DIRECTORY_MAX
                       ? refuse_count(zip)
                       : fmt_reader_spend(zip->reader, part.len);
    }
    if (zip->err == ASSAY_OK) {
        zip->err = fmt_span_read(part, out);
    }
    return zip->err == ASSAY_OK ? (zip_int64_t)part.len : -1;
}

/* The file as libzip asks for it: zip_source_function(3). */
static zip_int64_t serve(void *context, void *data, zip_uint64_t len,
                         zip_source_cmd_t command)
{
    static const int error[2] = {ZIP_ER_READ, 0};
    struct fmt_zip *zip = context;
    zip_int64_t pos = 0;

    switch ((int)command) {
    case ZIP_SOURCE_SUPPORTS:
        return ZIP_SOURCE_SUPPORTS_SEEKABLE;
    case ZIP_SOURCE_STAT:
        *(zip_stat_t *)data =
            (zip_stat_t){.valid = ZIP_STAT_SIZE, .size = zip->file.len};
        return sizeof(zip_stat_t);
    case ZIP_SOURCE_READ:
        return read_file(zip, data, len);
    case ZIP_SOURCE_SEEK:
        pos = zip->lib.zip_source_seek_compute_offset(zip->pos, zip->file.len,
                                                      data, len, NULL);
        zip->pos = pos < 0 ? zip->pos : (uint64_t)pos;
        return pos < 0 ? -1 : 0;
    case ZIP_SOURCE_TELL:
        return (zip_int64_t)zip->pos;
    case ZIP_SOURCE_ERROR:
        memcpy(data, error, sizeof(error));
        return sizeof(error);
    default:
        return 0;
    }
}

/* Returns the length if the checksum is right, else -1. */
static int64_t read_member(struct fmt_zip *zip, size_t index, bool spools)
{
    zip_file_t *member = zip->lib.zip_fopen_index(zip->archive, index, 0);
    uint8_t piece[PIECE_SIZE];
    zip_int64_t len = -1;
    int64_t size = 0;

    if (member == NULL) {
        return -1;
    }
    while (zip->err == ASSAY_OK &&
           (len = zip->lib.zip_fread(member, piece, sizeof(piece))) > 0 &&
           zip->err == ASSAY_OK) {
        const struct assay_bytes bytes = {piece, (size_t)len};

        zip->err = spools ? fmt_reader_spool(zip->reader, bytes) : ASSAY_OK;
        size += len;
    }
    return zip->lib.zip_fclose(member) == 0 && len == 0 ? size : -1;
}

enum assay_err fmt_zip_open(struct fmt_reader *reader, struct fmt_span file,
                            struct fmt_zip **zip_out)
{
    static const char *const names[] = {ZIP_MAP(SYSTEM_LIBRARY_NAME) NULL};
    struct fmt_zip *zip = malloc(sizeof(*zip));
    zip_error_t unused = {0};

    if (zip == NULL) {
        return ASSAY_E_NOMEM;
    }
    *zip = (struct fmt_zip){.reader = reader, .file = file};
    *zip_out = zip;
    if (!system_library_load("libzip.so.5", names, &zip->lib) &&
        !system_library_load("libzip.so.4", names, &zip->lib)) {
        return ASSAY_E_LIBRARY;
    }
    zip_source_t *source =
        zip->lib.zip_source_function_create(serve, zip, &unused);
    zip->archive = zip->lib.zip_open_from_source(source, ZIP_RDONLY, &unused);
    if (zip->archive == NULL) {
        zip->lib.zip_source_free(source);
        return zip->err != ASSAY_OK ? zip->err : ASSAY_E_MALFORMED;
    }
    return fmt_zip_name(zip, FMT_ZIP_MEMBERS_MAX) != NULL ? refuse_count(zip)
                                                          : zip->err;
}

void fmt_zip_close(struct fmt_zip *zip)
{
    if (zip != NULL && zip->archive != NULL) {
        zip->lib.zip_discard(zip->archive);
    }
    free(zip);
}

const char *fmt_zip_name(const struct fmt_zip *zip, size_t index)
{
    return zip->lib.zip_get_name(zip->archive, index, ZIP_FL_ENC_RAW);
}

enum assay_err fmt_zip_read(struct fmt_zip *zip, size_t index,
                            struct fmt_span *span_out, const char **why_out)
{
    const struct fmt_span *spool = &zip->reader->spool;
    zip_stat_t about = {0};

    (void)zip->lib.zip_stat_index(zip->archive, index, 0, &about);
    const bool is_packed = about.comp_method != ZIP_CM_STORE;
    if (about.encryption_method != ZIP_EM_NONE) {
        *why_out = "it is encrypted";
    } else if (is_packed && about.comp_method != ZIP_CM_DEFLATE) {
        *why_out = "it is packed with another method than deflate";
    } else if (about.size > INT64_MAX ||
               read_member(zip, index, is_packed) != (int64_t)about.size) {
        *why_out = "it does not match its length or checksum";
    } else {
        /* A stored member stays in the file, where reading has just ended. */
        *span_out = fmt_span_part(
            is_packed ? *spool : zip->file,
            (is_packed ? spool->len : zip->pos) - about.size, about.size);
        return zip->err;
    }
    return zip->err != ASSAY_OK ? zip->err : ASSAY_E_MALFORMED;
}
