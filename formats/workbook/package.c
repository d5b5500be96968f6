/* SPDX-License-Identifier: Apache-2.0 */
#include "package.h"

#include "../container/unzip.h"
#include "../container/xml.h"

#include <stdio.h>

#define MIB ((uint64_t)1 << 20)

/* Real workbooks unpack to 5 to 50 times their size, and a bomb to 1,000. */
#define GROWTH_MAX 100
#define ALLOWANCE (32 * MIB)
#define UNPACKED_MAX (1024 * MIB)

/* libzip holds the whole directory in memory; a sheet has a few files. */
#define MEMBERS_MAX 65536

/* More than any name that the readers ask for. */
#define NAME_SIZE 1024

/* Of elements and attributes in one file. Real ones have a few hundred. */
#define NAMES_MAX 4096

#define TOO_LARGE                                                              \
    "unpacks to far more data than a workbook of its size has. Save the "      \
    "sheet with the checks as \"CSV UTF-8\", and import that."

struct parse {
    struct fmt_package *package;
    const struct fmt_package_hooks *hooks;
    struct fmt_xml *xml;
};

static uint64_t at_most(uint64_t value, uint64_t limit)
{
    return value < limit ? value : limit;
}

static uint64_t allowed_for(size_t file_len)
{
    return ALLOWANCE + GROWTH_MAX * (uint64_t)file_len;
}

static const char *without_prefix(const char *name)
{
    const char *colon = strchr(name, ':');

    return colon != NULL ? colon + 1 : name;
}

static bool on_start(void *context, const char *name, const char **attributes)
{
    const struct parse *parse = context;

    parse->hooks->start(parse->hooks->context, without_prefix(name),
                        attributes);
    return parse->package->err == ASSAY_OK;
}

static bool on_end(void *context, const char *name)
{
    const struct parse *parse = context;

    if (parse->hooks->end != NULL) {
        parse->hooks->end(parse->hooks->context, without_prefix(name));
    }
    return parse->package->err == ASSAY_OK;
}

static bool on_text(void *context, struct assay_bytes piece)
{
    const struct parse *parse = context;

    if (parse->hooks->text != NULL) {
        parse->hooks->text(parse->hooks->context, piece);
    }
    return parse->package->err == ASSAY_OK;
}

/* Notes what reading the ZIP file or its XML has returned. */
static void note_result(struct fmt_package *package, enum assay_err err)
{
    if (err == ASSAY_E_MALFORMED || err == ASSAY_E_LIMIT) {
        fmt_package_refuse(package, FMT_PACKAGE_DAMAGED);
    } else {
        fmt_package_fail(package, err);
    }
}

static enum assay_err parse_piece(void *context, struct assay_bytes piece)
{
    const struct parse *parse = context;
    struct fmt_package *package = parse->package;

    if (piece.len > package->unpacked_left) {
        fmt_package_refuse(package, TOO_LARGE);
        return ASSAY_E_LIMIT;
    }
    package->unpacked_left -= piece.len;
    const enum assay_err err = fmt_xml_feed(parse->xml, piece, false);

    if (fmt_xml_has_long_tag(parse->xml)) {
        fmt_package_refuse(package, TOO_LARGE);
    }
    return err;
}

static void parse_member(struct fmt_package *package, size_t index,
                         const struct fmt_package_hooks *hooks)
{
    struct parse parse = {.package = package, .hooks = hooks};
    const struct fmt_xml_options options = {.names_max = NAMES_MAX,
                                            .context = &parse,
                                            .start = on_start,
                                            .end = on_end,
                                            .text = on_text};
    enum assay_err err = fmt_xml_new(&options, &parse.xml);

    if (err == ASSAY_OK) {
        err = fmt_unzip_read(package->zip, index, parse_piece, &parse);
    }
    if (err == ASSAY_OK) {
        err = fmt_xml_feed(parse.xml, assay_bytes_of(""), true);
    }
    note_result(package, err);
    fmt_xml_free(parse.xml);
}

static bool has_too_many_members(struct assay_bytes bytes)
{
    const size_t mark_len = 4;
    size_t count = 0;

    for (size_t pos = 0; pos + mark_len <= bytes.len; pos++) {
        count += bytes.data[pos] == 'P' &&
                 memcmp(bytes.data + pos, "PK\1\2", mark_len) == 0;
    }
    return count > MEMBERS_MAX;
}

static enum assay_err read_bytes(void *context, uint64_t offset, uint8_t *out,
                                 size_t len)
{
    const struct fmt_package *package = context;

    memcpy(out, package->bytes.data + offset, len);
    return ASSAY_OK;
}

/* Ignores capitals, as Excel does. Some programs on Windows write names with
 * backslashes. */
static bool find(const struct fmt_package *package, const char *name,
                 size_t *index_out)
{
    char other[NAME_SIZE];

    if (package->err != ASSAY_OK) {
        return false;
    }
    (void)snprintf(other, sizeof(other), "%s", name);
    for (char *slash = strchr(other, '/'); slash != NULL;
         slash = strchr(slash, '/')) {
        *slash = '\\';
    }
    return fmt_unzip_find(package->zip, name, index_out) ||
           fmt_unzip_find(package->zip, other, index_out);
}

uint64_t fmt_package_kept_max(size_t file_len)
{
    return at_most(allowed_for(file_len), FMT_PACKAGE_KEPT_MAX);
}

void fmt_package_open(struct fmt_package *package, struct assay_bytes bytes,
                      struct fmt_remark *remark)
{
    const struct fmt_unzip_source source = {bytes.len, package, read_bytes};

    *package = (struct fmt_package){
        .remark = remark,
        .unpacked_left = at_most(allowed_for(bytes.len), UNPACKED_MAX),
        .kept_left = fmt_package_kept_max(bytes.len),
        .bytes = bytes};
    if (has_too_many_members(bytes)) {
        fmt_package_refuse(package, TOO_LARGE);
    } else {
        note_result(package, fmt_unzip_open(&source, &package->zip));
    }
}

void fmt_package_close(struct fmt_package *package)
{
    fmt_unzip_close(package->zip);
}

void fmt_package_fail(struct fmt_package *package, enum assay_err err)
{
    if (package->err == ASSAY_OK) {
        package->err = err;
    }
}

void fmt_package_refuse(struct fmt_package *package, const char *why)
{
    if (package->err == ASSAY_OK) {
        package->err = ASSAY_E_MALFORMED;
        (void)fmt_remark_set(package->remark, "%s", why);
    }
}

bool fmt_package_spend(struct fmt_package *package, uint64_t len)
{
    if (len > package->kept_left) {
        fmt_package_refuse(package, TOO_LARGE);
    }
    package->kept_left -= at_most(len, package->kept_left);
    return package->err == ASSAY_OK;
}

bool fmt_package_has(const struct fmt_package *package, const char *name)
{
    size_t unused = 0;

    return find(package, name, &unused);
}

void fmt_package_read(struct fmt_package *package, const char *name,
                      const struct fmt_package_hooks *hooks)
{
    size_t index = 0;

    if (!find(package, name, &index)) {
        fmt_package_refuse(package, FMT_PACKAGE_DAMAGED);
        return;
    }
    const struct fmt_unzip_member member = fmt_unzip_stat(package->zip, index);

    if (member.is_encrypted) {
        fmt_package_refuse(package, FMT_PACKAGE_ENCRYPTED);
    } else if (member.len > package->unpacked_left ||
               member.packed_len > package->unpacked_left) {
        fmt_package_refuse(package, TOO_LARGE);
    }
    /* Packed bytes count, too: many sheets may name one file. */
    package->unpacked_left -=
        at_most(member.packed_len, package->unpacked_left);
    if (package->err == ASSAY_OK) {
        parse_member(package, index, hooks);
    }
}

const char *fmt_package_attribute(const char **attributes, const char *name)
{
    for (size_t i = 0; attributes[i] != NULL; i += 2) {
        if (strcmp(without_prefix(attributes[i]), name) == 0 ||
            strcmp(attributes[i], name) == 0) {
            return attributes[i + 1];
        }
    }
    return "";
}
