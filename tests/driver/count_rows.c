/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Preloaded into a program, this counts the records that it fetches from LMDB:
 * a measure of work that doesn't depend on the machine. The count is a uint64_t
 * in the file that ASSAY_TEST_ROWS names.
 */
#include <dlfcn.h>
#include <fcntl.h>
#include <lmdb.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

static _Atomic uint64_t *count;
static _Atomic MDB_dbi records;

static int (*real_open)(MDB_txn *, const char *, unsigned, MDB_dbi *);
static int (*real_get)(MDB_txn *, MDB_dbi, MDB_val *, MDB_val *);
static int (*real_cursor_get)(MDB_cursor *, MDB_val *, MDB_val *,
                              MDB_cursor_op);

__attribute__((constructor)) static void begin(void)
{
    const char *path = getenv("ASSAY_TEST_ROWS");
    const int fd = path != NULL ? open(path, O_RDWR | O_CLOEXEC) : -1;

    if (fd < 0) {
        abort();
    }
    count =
        mmap(NULL, sizeof(*count), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    (void)close(fd);
    *(void **)&real_open = dlsym(RTLD_NEXT, "mdb_dbi_open");
    *(void **)&real_get = dlsym(RTLD_NEXT, "mdb_get");
    *(void **)&real_cursor_get = dlsym(RTLD_NEXT, "mdb_cursor_get");
}

int mdb_dbi_open(MDB_txn *txn, const char *name, unsigned flags, MDB_dbi *dbi)
{
    const int code = real_open(txn, name, flags, dbi);

    if (code == 0 && name != NULL && strcmp(name, "records") == 0) {
        records = *dbi;
    }
    return code;
}

int mdb_get(MDB_txn *txn, MDB_dbi dbi, MDB_val *key, MDB_val *data)
{
    *count += dbi == records;
    return real_get(txn, dbi, key, data);
}

int mdb_cursor_get(MDB_cursor *cursor, MDB_val *key, MDB_val *data,
                   MDB_cursor_op op)
{
    *count += mdb_cursor_dbi(cursor) == records;
    return real_cursor_get(cursor, key, data, op);
}
