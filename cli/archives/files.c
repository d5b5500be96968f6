/* SPDX-License-Identifier: Apache-2.0 */
#include "files.h"

#include "../output_file.h"
#include "../report.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/socket.h>
#include <unistd.h>

/* A file of records begins with a CBOR array of two. */
#define RECORDS_FIRST_BYTE 0x82

#define MIB ((size_t)1024 * 1024)

static bool peek_at_pipe(int fd, uint8_t *byte_out)
{
    int copy[2];

    if (pipe2(copy, O_CLOEXEC) != 0) {
        return false;
    }
    const bool has_byte =
        tee(fd, copy[1], 1, 0) == 1 && read(copy[0], byte_out, 1) == 1;
    system_files_close(copy[0]);
    system_files_close(copy[1]);
    return has_byte;
}

enum cli_exit cli_files_peek(int fd, const char *name, bool *has_records_out)
{
    const off_t offset = lseek(fd, 0, SEEK_CUR);
    uint8_t byte = 0;

    if (offset >= 0 && pread(fd, &byte, 1, offset) < 0) {
        cli_report("%s cannot be read: %s.", name, strerror(errno));
        return CLI_ENVIRONMENT;
    }
    if (offset < 0 && !peek_at_pipe(fd, &byte)) {
        (void)recv(fd, &byte, 1, MSG_PEEK);
    }
    *has_records_out = byte == RECORDS_FIRST_BYTE;
    return CLI_DONE;
}

enum cli_exit cli_files_read(int fd, const char *name, size_t mib_max,
                             struct assay_buffer *bytes)
{
    enum assay_err err = system_files_load(fd, mib_max * MIB, -1, bytes);

    if (err == ASSAY_E_LIMIT) {
        cli_report("%s is larger than %zu MiB. Split it into several files.",
                   name, mib_max);
        return CLI_REFUSED;
    }
    if (err == ASSAY_E_IO) {
        cli_report("%s cannot be read: %s.", name, strerror(errno));
        return CLI_ENVIRONMENT;
    }
    return err == ASSAY_OK ? CLI_DONE : cli_report_err(name, err, NULL);
}

enum cli_exit cli_files_write(const char *path,
                              const struct assay_buffer *bytes)
{
    const struct assay_bytes all = assay_buffer_bytes(bytes);
    struct cli_output_file file;

    if (bytes->has_failed) {
        return cli_report_err("memory", ASSAY_E_NOMEM, NULL);
    }
    if (path == NULL) {
        return fwrite(all.data, 1, all.len, stdout) == all.len
                   ? CLI_DONE
                   : cli_report_output();
    }
    const enum cli_exit code = cli_output_file_open(&file, path);
    return code == CLI_DONE
               ? cli_output_file_finish(&file, system_files_write(file.fd, all))
               : code;
}
