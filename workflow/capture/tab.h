/* SPDX-License-Identifier: Apache-2.0 */
/*
 * tab.h - a tab of Chromium behind our proxy: sends it commands, and follows
 * what happens to its page. After the first failure, calls do nothing.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_TAB_H
#define ASSAY_WORKFLOW_CAPTURE_TAB_H

#include "chromium.h"
#include "devtools.h"
#include "proxy.h"

#include "protocol/limits.h"

#define CAPTURE_TAB_WORD_SIZE 128

/* The document that the tab shows. */
struct capture_tab_page {
    char url[ASSAY_URL_MAX + 2]; /* One that was cut off is too long. */
    char loader[CAPTURE_TAB_WORD_SIZE];
    unsigned status;
    uint64_t parsed_ms; /* When its HTML was read; 0: not yet. */
    bool is_loaded;
    bool is_idle;        /* It has asked for nothing for half a second. */
    bool is_unreachable; /* Chromium shows an error in its place. */
};

struct capture_tab {
    struct capture_proxy proxy;
    struct capture_chromium chromium;
    struct capture_devtools devtools;
    struct capture_job *job;
    uint64_t deadline_ms;                /* By capture_fetch_now_ms. */
    enum capture_reason failure;         /* CAPTURE_FAILED: interrupted. */
    char error[CAPTURE_TAB_WORD_SIZE];   /* In Chromium's words. */
    char product[CAPTURE_TAB_WORD_SIZE]; /* "Chrome/120.0.6099.71" */
    char session[CAPTURE_TAB_WORD_SIZE]; /* "" until the tab is open. */
    char frame[CAPTURE_TAB_WORD_SIZE];
    struct capture_tab_page page;
    unsigned page_count;  /* Documents that it has shown. */
    unsigned next_status; /* Of the document that is on its way. */
    bool is_leaving;      /* A document is on its way. */
    uint64_t size;        /* Bytes received, after unpacking. */
    json_t *answer;
};

/* Starts the proxy and the program, and opens an empty tab. tab is zeros but
 * for its job and deadline; close it in any case. */
void capture_tab_open(struct capture_tab *tab, const char *program);
void capture_tab_close(struct capture_tab *tab);

/* Runs a command; takes params, which may be NULL. The result is valid until
 * the next call; NULL on failure. */
const json_t *capture_tab_call(struct capture_tab *tab, const char *method,
                               json_t *params);

/* Takes the next event, or waits a moment for one. */
void capture_tab_step(struct capture_tab *tab);

/* Notes a failure unless there was one before. */
void capture_tab_fail(struct capture_tab *tab, enum capture_reason failure,
                      const char *error);

#endif
