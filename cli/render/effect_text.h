/* SPDX-License-Identifier: Apache-2.0 */
/*
 * effect_text.h - an assay-effect/1 for people.
 */
#ifndef ASSAY_CLI_RENDER_EFFECT_TEXT_H
#define ASSAY_CLI_RENDER_EFFECT_TEXT_H

#include "store/view.h"

#include <jansson.h>
#include <stdio.h>

enum cli_effect_form {
    CLI_EFFECT_PLANNED,
    CLI_EFFECT_DONE,
    CLI_EFFECT_STAYS /* Only what stays. */
};

void cli_effect_text(FILE *out, struct store_view *view, const json_t *effect,
                     enum cli_effect_form form);

#endif
