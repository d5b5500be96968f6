/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sample_room.h - a small reading room for fuzzers.
 *
 * Its desk has a corrected check with a source and a saved page, which a second
 * desk disputes. It also has a draft, a check that is taken down and a hidden
 * one; these three have SAMPLE_SECRET in their words.
 *
 * Once a room was opened, the process can open no socket, runs no `assay`, and
 * finds no sandbox. So no input reaches the network, and the fuzzer sees the
 * coverage of the parsers.
 */
#ifndef ASSAY_TESTS_FUZZ_SAMPLE_ROOM_H
#define ASSAY_TESTS_FUZZ_SAMPLE_ROOM_H

#include "history.h"
#include "present/readers/room.h"

#define SAMPLE_ORIGIN "https://harbor.example"
#define SAMPLE_CLAIM "The new ferry has cost the town 5 million euros."
#define SAMPLE_PAGE_URL "https://forum.example/t/ferry/7"
#define SAMPLE_SECRET "Zyzzogeton"
#define SAMPLE_NAMES_MAX 16

struct sample_name {
    const char *name;
    struct assay_id id;
};

struct sample_room {
    struct present_room room;
    struct assay_id claim;   /* The public one. */
    struct history *history; /* Has the keys. */
    size_t editor;           /* A grant, whose log is empty. */
    size_t unsent;           /* A claim of the editor that the ledger lacks. */
    struct sample_name names[SAMPLE_NAMES_MAX]; /* For seeds. */
    size_t name_count;
    uint64_t commits;
};

/* Lends the room until the next call. It has a new web_desk, and a new ledger
 * if the last input has written to the old one. */
const struct sample_room *sample_room_get(void);

#endif
