/* SPDX-License-Identifier: Apache-2.0 */
/*
 * manifest.h - the list of a whole backup's files with their hashes
 * (docs/engineers/store.md), and copying such files. Errors are those of
 * system/files.h. Not installed.
 */
#ifndef ASSAY_STORE_TRANSFER_MANIFEST_H
#define ASSAY_STORE_TRANSFER_MANIFEST_H

#include "../watch.h"
#include "protocol/id.h"
#include "system/files.h"

#include <limits.h>

#define STORE_MANIFEST "manifest"

/* All but the saved pages is in one of two folders, which take turns. */
#define STORE_MANIFEST_SIDE_SIZE sizeof("ledger-a")
const char *store_manifest_side(unsigned side);

/* Begin with zeros; end with store_manifest_clear. */
struct store_manifest {
    unsigned side;         /* 0 or 1. */
    struct assay_id first; /* FIRST of docs/engineers/store.md. */
    struct assay_buffer lines;
};

struct store_manifest_file {
    uint8_t sha256[ASSAY_HASH_SIZE];
    char path[PATH_MAX]; /* In the backup. */
    const char *place;   /* In a ledger; a part of path. */
};

void store_manifest_clear(struct store_manifest *manifest);

/* ASSAY_E_LIMIT for a path with a line break or a backslash. */
ASSAY_MUST_CHECK
enum assay_err store_manifest_add(struct store_manifest *manifest,
                                  const char *path,
                                  const uint8_t sha256[ASSAY_HASH_SIZE]);

/* Replaces the manifest of a backup in one step. */
ASSAY_MUST_CHECK
enum assay_err store_manifest_write(const struct store_manifest *manifest,
                                    int backup);

/* ASSAY_E_NOT_FOUND, ASSAY_E_VERSION; ASSAY_E_CORRUPT if it was cut or changed,
 * or names a file that no ledger keeps. */
ASSAY_MUST_CHECK
enum assay_err store_manifest_read(struct store_manifest *manifest, int backup);

/* The same from memory. */
ASSAY_MUST_CHECK
enum assay_err store_manifest_parse(struct store_manifest *manifest,
                                    struct assay_bytes text);

/* Reads the line at *at (begin with 0) and moves on; false at the end. */
bool store_manifest_next(const struct store_manifest *manifest, size_t *at,
                         struct store_manifest_file *file_out);

/* How far work on many files has come, in bytes. */
struct store_progress {
    const struct store_watch *watch;
    uint64_t done;
};

/* Hashes the rest of a file, and writes it to another unless that is -1. */
ASSAY_MUST_CHECK
enum assay_err store_manifest_hash(int from, int to,
                                   struct store_progress *progress,
                                   uint8_t sha256_out[ASSAY_HASH_SIZE]);

/* A file to be copied. */
struct store_copy {
    int from;
    int top;
    const char *path; /* Below top; its folders are made. */
    bool must_match;  /* Else sha256 is set. */
    uint8_t sha256[ASSAY_HASH_SIZE];
};

/* Replaces the file in one step. ASSAY_E_CORRUPT if the hash doesn't match. */
ASSAY_MUST_CHECK
enum assay_err store_manifest_copy(struct store_copy *copy,
                                   struct store_progress *progress);

/* Opens a regular file below a folder. */
ASSAY_MUST_CHECK
enum assay_err store_manifest_open(int top, const char *path, int *fd_out,
                                   struct stat *status_out);

/* ASSAY_E_CORRUPT unless the file has this hash. */
ASSAY_MUST_CHECK
enum assay_err store_manifest_verify(int top, const char *path,
                                     const uint8_t sha256[ASSAY_HASH_SIZE],
                                     struct store_progress *progress);

#endif
