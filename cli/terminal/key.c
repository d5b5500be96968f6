/* SPDX-License-Identifier: Apache-2.0 */
#include "key.h"

#include "system/files.h"

#include <stdio.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

char cli_key_ask(const char *prompt, int stop_fd, const char *keys)
{
    const int stop_fds[] = {stop_fd, -1};
    struct termios before;
    char answer[] = {0, 0};
    char key = 0;

    if (tcgetattr(STDIN_FILENO, &before) != 0) {
        return 0;
    }
    struct termios raw = before;
    raw.c_lflag &= ~(tcflag_t)(ICANON | ECHO);
    raw.c_cc[VMIN] = 1;
    raw.c_cc[VTIME] = 0;
    (void)tcsetattr(STDIN_FILENO, TCSAFLUSH, &raw);
    (void)fputs(prompt, stdout);
    (void)fflush(stdout);
    while (answer[0] == 0 &&
           system_files_wait(STDIN_FILENO, stop_fds) == ASSAY_OK &&
           read(STDIN_FILENO, &key, 1) == 1 && (cc_t)key != before.c_cc[VEOF]) {
        if (strchr(keys, key) != NULL) {
            answer[0] = key;
        }
    }
    (void)tcsetattr(STDIN_FILENO, TCSAFLUSH, &before);
    (void)puts(answer);
    return answer[0];
}
