/* A program with many unit tests, of which it runs the one that is named. The build renames each
 * test's main() and lists them in UNIT_TESTS, as UNIT(name). */
#include <stdio.h>
#include <string.h>

#define UNIT(name) int name##_main(void);
#include UNIT_TESTS
#undef UNIT

int main(int argc, char **argv)
{
    static const struct {
        const char *name;
        int (*run)(void);
    } tests[] = {
#define UNIT(name) {#name, name##_main},
#include UNIT_TESTS
    };
    for (size_t i = 0; argc == 2 && i < sizeof tests / sizeof tests[0]; i++)
        if (strcmp(argv[1], tests[i].name) == 0)
            return tests[i].run();
    fprintf(stderr, "usage: %s TEST, which is one of:\n", argv[0]);
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++)
        fprintf(stderr, "  %s\n", tests[i].name);
    return 2;
}
