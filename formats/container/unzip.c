/* SPDX-License-Identifier: Apache-2.0 */
#include "unzip.h"

#include "assay_features.h"
#include "system/library.h"

#include <stdlib.h>

#if ASSAY_HAS_ZIP
#include <zip.h>

#define PIECE_LEN 65536

/* clang-format off */
#define FUNCTIONS(X) \
    X(zip_discard) X(zip_fclose) X(zip_fopen_index) X(zip_fread) \
    X(zip_get_name) X(zip_name_locate) X(zip_open_from_source) \
    X(zip_source_free) X(zip_source_function_create) \
    X(zip_source_seek_compute_offset) X(zip_stat_index)
/* clang-format on */

struct fmt_unzip {
    struct {
        FUNCTIONS(SYSTEM_LIBRARY_MEMBER)
    } lib;
    zip_t *archive;
    struct fmt_unzip_source source;
    uint64_t pos;
    enum assay_err err; /* Of the source. */
};

static zip_int64_t read_file(struct fmt_unzip *zip, void *out, uint64_t len)
{
    if (len > zip->source.len - zip->pos) {
        len = zip->source.len - zip->pos;
    }
    if (zip->err == ASSAY_OK && len > 0) {
        zip->err =
            zip->source.read(zip->source.context, zip->pos, out, (size_t)len);
    }
    zip->pos += len;
    return zip->err == ASSAY_OK ? (zip_int64_t)len : -1;
}

/* The file as libzip asks for it: zip_source_function(3). */
static zip_int64_t serve(void *context, void *data, zip_uint64_t len,
                         zip_source_cmd_t command)
{
    static const int error[2] = {ZIP_ER_READ, 0};
    struct fmt_unzip *zip = context;
    zip_int64_t pos = 0;

    switch ((int)command) {
    case ZIP_SOURCE_SUPPORTS:
        return ZIP_SOURCE_SUPPORTS_SEEKABLE;
    case ZIP_SOURCE_STAT:
        *(zip_stat_t *)data =
            (zip_stat_t){.valid = ZIP_STAT_SIZE, .size = zip->source.len};
        return sizeof(zip_stat_t);
    case ZIP_SOURCE_READ:
        return read_file(zip, data, len);
    case ZIP_SOURCE_SEEK:
        pos = zip->lib.zip_source_seek_compute_offset(zip->pos, zip->source.len,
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

static enum assay_err read_directory(struct fmt_unzip *zip)
{
    static const char *const names[] = {FUNCTIONS(SYSTEM_LIBRARY_NAME) NULL};
    zip_error_t unused = {0};

    if (!system_library_load(SYSTEM_LIBRARY_ZIP, names, &zip->lib)) {
        return ASSAY_E_LIBRARY;
    }
    zip_source_t *source =
        zip->lib.zip_source_function_create(serve, zip, &unused);

    zip->archive = zip->lib.zip_open_from_source(source, ZIP_RDONLY, &unused);
    if (zip->archive == NULL) {
        zip->lib.zip_source_free(source);
        return zip->err != ASSAY_OK ? zip->err : ASSAY_E_MALFORMED;
    }
    return zip->err;
}

static enum assay_err read_pieces(const struct fmt_unzip *zip, zip_file_t *file,
                                  system_piece_fn take, void *context)
{
    uint8_t piece[PIECE_LEN];
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        const zip_int64_t len = zip->lib.zip_fread(file, piece, sizeof(piece));

        if (len <= 0 || zip->err != ASSAY_OK) {
            return len == 0 ? ASSAY_OK : ASSAY_E_MALFORMED;
        }
        err = take(context, (struct assay_bytes){piece, (size_t)len});
    }
    return err;
}

enum assay_err fmt_unzip_open(const struct fmt_unzip_source *source,
                              struct fmt_unzip **zip_out)
{
    struct fmt_unzip *zip = calloc(1, sizeof(*zip));

    if (zip == NULL) {
        return ASSAY_E_NOMEM;
    }
    zip->source = *source;
    const enum assay_err err = read_directory(zip);

    if (err != ASSAY_OK) {
        fmt_unzip_close(zip);
        return err;
    }
    *zip_out = zip;
    return ASSAY_OK;
}

void fmt_unzip_close(struct fmt_unzip *zip)
{
    if (zip != NULL && zip->archive != NULL) {
        zip->lib.zip_discard(zip->archive);
    }
    free(zip);
}

const char *fmt_unzip_name(const struct fmt_unzip *zip, size_t index)
{
    return zip->lib.zip_get_name(zip->archive, index, ZIP_FL_ENC_RAW);
}

bool fmt_unzip_find(const struct fmt_unzip *zip, const char *name,
                    size_t *index_out)
{
    zip_int64_t index = zip->lib.zip_name_locate(zip->archive, name, 0);

    if (index < 0) {
        /* This search goes through all names, so it comes second. */
        index = zip->lib.zip_name_locate(zip->archive, name, ZIP_FL_NOCASE);
    }
    if (index >= 0) {
        *index_out = (size_t)index;
    }
    return index >= 0;
}

struct fmt_unzip_member fmt_unzip_stat(const struct fmt_unzip *zip,
                                       size_t index)
{
    zip_stat_t about = {0};

    /* After a failure here, the member can't be opened either. */
    (void)zip->lib.zip_stat_index(zip->archive, index, 0, &about);
    return (struct fmt_unzip_member){
        .len = about.size,
        .packed_len = about.comp_size,
        .is_encrypted = about.encryption_method != ZIP_EM_NONE,
        .is_packed = about.comp_method != ZIP_CM_STORE,
        .has_known_method = about.comp_method == ZIP_CM_STORE ||
                            about.comp_method == ZIP_CM_DEFLATE};
}

enum assay_err fmt_unzip_read(struct fmt_unzip *zip, size_t index,
                              system_piece_fn take, void *context)
{
    const struct fmt_unzip_member member = fmt_unzip_stat(zip, index);
    enum assay_err err = ASSAY_E_MALFORMED;
    zip_file_t *file = NULL;

    if (member.has_known_method && !member.is_encrypted) {
        file = zip->lib.zip_fopen_index(zip->archive, index, 0);
    }
    if (file != NULL) {
        err = read_pieces(zip, file, take, context);
        if (zip->lib.zip_fclose(file) != 0 && err == ASSAY_OK) {
            err = ASSAY_E_MALFORMED;
        }
    }
    return zip->err != ASSAY_OK ? zip->err : err;
}

uint64_t fmt_unzip_offset(const struct fmt_unzip *zip)
{
    return zip->pos;
}

#else

enum assay_err fmt_unzip_open(const struct fmt_unzip_source *source,
                              struct fmt_unzip **zip_out)
{
    (void)source;
    (void)zip_out;
    return system_library_fail(SYSTEM_LIBRARY_ZIP);
}

void fmt_unzip_close(struct fmt_unzip *zip)
{
    (void)zip;
}

const char *fmt_unzip_name(const struct fmt_unzip *zip, size_t index)
{
    (void)zip;
    (void)index;
    return NULL;
}

bool fmt_unzip_find(const struct fmt_unzip *zip, const char *name,
                    size_t *index_out)
{
    (void)zip;
    (void)name;
    *index_out = 0;
    return false;
}

struct fmt_unzip_member fmt_unzip_stat(const struct fmt_unzip *zip,
                                       size_t index)
{
    (void)zip;
    (void)index;
    return (struct fmt_unzip_member){0};
}

enum assay_err fmt_unzip_read(struct fmt_unzip *zip, size_t index,
                              system_piece_fn take, void *context)
{
    (void)zip;
    (void)index;
    (void)take;
    (void)context;
    return ASSAY_E_LIBRARY;
}

uint64_t fmt_unzip_offset(const struct fmt_unzip *zip)
{
    (void)zip;
    return 0;
}

#endif
