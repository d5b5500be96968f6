/* SPDX-License-Identifier: Apache-2.0 */
#include "file_stamps.h"

#include "../captures/capture_stage.h"
#include "system/array.h"

#include <time.h>

#define NS_A_SECOND UINT64_C(1000000000)

/* File times move in ticks, so a fresh one may not move with the next change.
 */
#define FRESH_S 2
#define UNSURE UINT64_MAX

void store_file_stamps_update(struct store_ledger *ledger,
                              struct store_file_stamps *stamps,
                              struct store_changes *changes)
{
    const time_t now_s = time(NULL);
    int folder = -1;
    const bool has_files =
        store_captures_folder(ledger, false, &folder) == ASSAY_OK;

    for (uint32_t first = 0; first <= UINT8_MAX; first++) {
        const uint8_t sha256[ASSAY_HASH_SIZE] = {(uint8_t)first};
        const struct store_capture_name name = store_capture_name(sha256);
        const uint32_t input = STORE_INPUT_FILES + first;
        uint64_t changed_ns = 0;
        struct stat info;

        if (has_files && fstatat(folder, name.folder, &info, 0) == 0) {
            changed_ns = info.st_ctim.tv_sec + FRESH_S > now_s
                             ? UNSURE
                             : (uint64_t)info.st_ctim.tv_sec * NS_A_SECOND +
                                   (uint64_t)info.st_ctim.tv_nsec;
        }
        if (changed_ns == UNSURE || changed_ns != stamps->changed_ns[first]) {
            SYSTEM_ARRAY_ADD(&changes->inputs, input);
        }
        stamps->changed_ns[first] = changed_ns;
    }
    system_files_close(folder);
}
