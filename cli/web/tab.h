/* SPDX-License-Identifier: Apache-2.0 */
/*
 * tab.h - a tab of Chromium behind our proxy: sends it commands, and follows
 * what happens to its page. After the first failure, calls do nothing.
 */
#ifndef ASSAY_CLI_WEB_TAB_H
#define ASSAY_CLI_WEB_TAB_H

#include "../interrupt.h"
#include "chromium.h"
#include "devtools.h"
#include "proxy.h"

#include "protocol/limits.h"

#define CLI_TAB_WORD_SIZE 128

enum cli_tab_failure {
    CLI_TAB_FINE,
    CLI_TAB_INTERRUPTED,
    CLI_TAB_LATE,
    CLI_TAB_TOO_LARGE,
    CLI_TAB_RESTLESS, /* It went from page to page too often. */
    CLI_TAB_ENDED,    /* Chromium or the proxy is gone. */
    CLI_TAB_ERROR     /* See error. */
};

/* The document that the tab shows. */
struct cli_tab_page {
    char url[ASSAY_URL_MAX + 2]; /* One that was cut off is too long. */
    char loader[CLI_TAB_WORD_SIZE];
    unsigned status;
    uint64_t parsed_ms; /* When its HTML was read; 0: not yet. */
    bool is_loaded;
    bool is_idle;        /* It has asked for nothing for half a second. */
    bool is_unreachable; /* Chromium shows an error in its place. */
};

struct cli_tab {
    struct cli_proxy proxy;
    struct cli_chromium chromium;
    struct cli_devtools devtools;
    struct cli_watch watch;
    uint64_t deadline_ms; /* By cli_fetch_now_ms. */
    enum cli_tab_failure failure;
    char error[CLI_TAB_WORD_SIZE];   /* In Chromium's words. */
    char product[CLI_TAB_WORD_SIZE]; /* "Chrome/120.0.6099.71" */
    char frame[CLI_TAB_WORD_SIZE];
    struct cli_tab_page page;
    unsigned page_count;  /* Documents that it has shown. */
    unsigned next_status; /* Of the document that is on its way. */
    bool is_leaving;      /* A document is on its way. */
    uint64_t size;        /* Bytes received, after unpacking. */
    json_t *answer;
};

/* Starts the proxy and the program, and opens an empty tab. tab is zeros but
 * for its deadline; close it in any case. Reports why it returns false. */
bool cli_tab_open(struct cli_tab *tab, const char *program,
                  bool allows_private);
void cli_tab_close(struct cli_tab *tab);

/* Runs a command; takes params, which may be NULL. The result is valid until
 * the next call; NULL on failure. */
const json_t *cli_tab_call(struct cli_tab *tab, const char *method,
                           json_t *params);

/* Takes the next event, or waits a moment for one. */
void cli_tab_step(struct cli_tab *tab);

/* Notes a failure unless there was one before. */
void cli_tab_fail(struct cli_tab *tab, enum cli_tab_failure failure,
                  const char *error);

#endif
