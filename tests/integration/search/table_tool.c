/* SPDX-License-Identifier: Apache-2.0 */
/*
 * table_tool.c - makes a table from files that are not the standard model's, or
 * prints the tokens of each line of its input.
 *
 *     table_tool make TOKENIZER WEIGHTS > TABLE
 *     table_tool tokens FOLDER < LINES
 */
#include "search/model/convert.h"
#include "search/model/tokens.h"
#include "system/array.h"

#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

static int print_tokens(const char *folder)
{
    struct search_tokens tokens = {};
    struct search_table table = {};
    char *line = nullptr;
    size_t size = 0;

    if (search_table_open(open(folder, O_RDONLY | O_CLOEXEC), false, &table) !=
        ASSAY_OK) {
        return EXIT_FAILURE;
    }
    while (getline(&line, &size, stdin) > 0) {
        search_tokens_of(&tokens, &table, assay_bytes_of(line));
        const struct search_token *list = system_array_items(&tokens.list);

        for (size_t i = 0; i < tokens.list.len / sizeof(*list); i++) {
            (void)printf("%u ", (unsigned)list[i].number);
        }
        (void)putchar('\n');
    }
    free(line);
    search_tokens_clear(&tokens);
    search_table_close(&table);
    return EXIT_SUCCESS;
}

int main(int argc, char **argv)
{
    if (argc == 3) {
        return print_tokens(argv[2]);
    }
    return argc != 4 ||
           search_model_convert(open(argv[2], O_RDONLY | O_CLOEXEC),
                                open(argv[3], O_RDONLY | O_CLOEXEC),
                                STDOUT_FILENO) != ASSAY_OK;
}
