/* SPDX-License-Identifier: Apache-2.0 */
#include "look.h"

#include <langinfo.h>
#include <locale.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/ioctl.h>
#include <unistd.h>

/* NULL if it is unset or empty. */
static const char *variable(const char *name)
{
    const char *value = getenv(name);

    return value != NULL && value[0] != '\0' ? value : NULL;
}

/* The locale that the user has chosen for characters, or NULL. */
static const char *locale_name(void)
{
    static const char *const names[] = {"LC_ALL", "LC_CTYPE", "LANG"};
    const char *value = NULL;

    for (size_t i = 0; value == NULL && i < sizeof(names) / sizeof(names[0]);
         i++) {
        value = variable(names[i]);
    }
    return value;
}

/* A minimal server lacks the locale that ssh passes on, so its name decides. */
static bool locale_is_utf8(const char *name)
{
    locale_t locale = newlocale(LC_CTYPE_MASK, name, (locale_t)0);
    bool is_utf8;

    if (locale == (locale_t)0) {
        const char *codeset = strchr(name, '.');

        return codeset != NULL && (strcasecmp(codeset, ".UTF-8") == 0 ||
                                   strcasecmp(codeset, ".utf8") == 0);
    }
    is_utf8 = strcmp(nl_langinfo_l(CODESET, locale), "UTF-8") == 0;
    freelocale(locale);
    return is_utf8;
}

static bool wants_colour(void)
{
    const char *terminal = variable("TERM");

    return variable("NO_COLOR") == NULL &&
           (terminal == NULL || strcmp(terminal, "dumb") != 0);
}

size_t cli_width_within(size_t width)
{
    if (width < CLI_WIDTH_MIN) {
        return CLI_WIDTH_MIN;
    }
    return width > CLI_WIDTH_MAX ? CLI_WIDTH_MAX : width;
}

bool cli_is_terminal(FILE *out)
{
    int fd = fileno(out);

    return fd >= 0 && isatty(fd) != 0;
}

struct cli_look cli_look_of(FILE *out)
{
    const bool is_terminal = cli_is_terminal(out);
    const char *locale = locale_name();
    struct cli_look look = {.width = CLI_WIDTH_DEFAULT,
                            .has_colour = is_terminal && wants_colour(),
                            .is_utf8 = locale != NULL ? locale_is_utf8(locale)
                                                      : !is_terminal,
                            .is_terminal = is_terminal,
                            .keeps_texts = !is_terminal};
    struct winsize size;

    if (is_terminal && ioctl(fileno(out), TIOCGWINSZ, &size) == 0 &&
        size.ws_col > 0) {
        look.width = cli_width_within(size.ws_col);
    }
    return look;
}
