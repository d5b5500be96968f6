/* SPDX-License-Identifier: Apache-2.0 */
/*
 * test_size.h - the size of a test that repeats the same code many times.
 *
 * Sanitizers see all of that code at a small size. CI runs the full size in the
 * optimised build, so such a test needs the label "sized".
 */
#ifndef ASSAY_TESTS_SUPPORT_TEST_SIZE_H
#define ASSAY_TESTS_SUPPORT_TEST_SIZE_H

#ifdef TEST_IS_SANITIZED
#define TEST_SIZE(sanitized, full) (sanitized)
#else
#define TEST_SIZE(sanitized, full) (full)
#endif

#endif
