#include "tests/support/memory.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

double own_memory(const char *name)
{
    char line[128];
    double kib = -1;
    FILE *status = fopen("/proc/self/status", "re");
    while (status && kib < 0 && fgets(line, sizeof line, status))
        if (strncmp(line, name, strlen(name)) == 0)
            kib = strtod(line + strlen(name), nullptr);
    if (status)
        (void)fclose(status);
    return kib < 0 ? -1 : kib * 1024;
}
