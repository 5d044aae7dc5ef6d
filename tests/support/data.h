/* Skipping tests, and test data from outside the project (docs/develop/testing.md). */
#ifndef FC_TESTS_SUPPORT_DATA_H
#define FC_TESTS_SUPPORT_DATA_H

/* Skips the running test, and prints the reason in the form that tests/run reports. */
void skip_because(const char *reason);

/* The path of a public file or folder, given relative to the folder of public data; valid until the
 * next call. Skips the running test if there is no such folder. Fails it if the folder lacks the
 * file, or if data_sources.txt does not list its origin. */
__attribute__((format(printf, 1, 2))) const char *data_path(const char *format, ...);

#endif
