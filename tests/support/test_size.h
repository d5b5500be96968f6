/* SPDX-License-Identifier: Apache-2.0 */
/*
 * test_size.h - the size of a test that repeats the same code many times.
 *
 * Sanitizers and emulators see all of that code at a small size. The optimised
 * build has the full size; for a test with the label "extra", .ci/release runs
 * that.
 */
#ifndef ASSAY_TESTS_SUPPORT_TEST_SIZE_H
#define ASSAY_TESTS_SUPPORT_TEST_SIZE_H

#if defined(TEST_IS_SANITIZED) || defined(TEST_IS_EMULATED)
#define TEST_SIZE(small, full) (small)
#else
#define TEST_SIZE(small, full) (full)
#endif

#endif
