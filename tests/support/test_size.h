/* SPDX-License-Identifier: Apache-2.0 */
/*
 * test_size.h - the size of a test that repeats the same code many times.
 *
 * Sanitizers see all of that code at a small size. The optimised build has the
 * full size; for a test with the label "extra", .ci/release runs that.
 */
#ifndef ASSAY_TESTS_SUPPORT_TEST_SIZE_H
#define ASSAY_TESTS_SUPPORT_TEST_SIZE_H

#ifdef TEST_IS_SANITIZED
#define TEST_SIZE(sanitized, full) (sanitized)
#else
#define TEST_SIZE(sanitized, full) (full)
#endif

#endif
