#include "tests/support/data.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { LINE_BYTES = 512 };

void skip_because(const char *reason)
{
    print_message("SKIP: %s\n", reason);
    skip();
}

/* Finds `name` in data_sources.txt: puts its folder into `line`, and returns its origin. */
static const char *find_source(const char *name, char line[LINE_BYTES])
{
    FILE *file = fopen(FEDCAT_SOURCE_DIR "/tests/support/data_sources.txt", "r");
    const char *source = nullptr;
    assert_non_null(file);
    while (!source && fgets(line, LINE_BYTES, file)) {
        size_t len = strcspn(line, " ");
        line[strcspn(line, "\n")] = 0;
        line[len] = 0;
        if (strncmp(name, line, len) == 0 && (name[len] == '/' || name[len] == 0))
            source = line + len + 1;
    }
    (void)fclose(file);
    if (!source)
        fail_msg("tests/support/data_sources.txt does not say where %s comes from", name);
    return source;
}

const char *data_path(const char *format, ...)
{
    static char path[PATH_MAX];
    char name[LINE_BYTES], line[LINE_BYTES], reason[3 * LINE_BYTES];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(name, sizeof name, format, arguments);
    va_end(arguments);

    const char *source = find_source(name, line);
    const char *named = getenv("FEDCAT_TEST_DATA");
    const char *folder = named ? named : FEDCAT_SOURCE_DIR "/../shared/data";
    if (named ? *named == 0 : access(folder, F_OK) != 0) {
        (void)snprintf(
            reason, sizeof reason,
            "needs the public data %s, from %s (see FEDCAT_TEST_DATA in docs/develop/testing.md)",
            line, source);
        skip_because(reason);
    }
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    if (access(path, R_OK) != 0)
        fail_msg("the public test data in %s has no %s", folder, name);
    return path;
}
