#include "node/ingest/publish/error_position.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Removes and returns the number after the last colon of a position; 0 if there is none. */
static unsigned cut_number(char *place)
{
    char *colon = strrchr(place, ':');
    if (!colon || !colon[1] || strspn(colon + 1, "0123456789") != strlen(colon + 1))
        return 0;
    *colon = '\0';
    return (unsigned)strtoul(colon + 1, NULL, 10);
}

char *fc_error_position(const char *place, const struct fc_document_fault *fault)
{
    char *file = strdup(place), *where = NULL;
    if (!file || fault->line == 0)
        return file;
    unsigned column = cut_number(file), line = cut_number(file);
    if (line == 0) {
        line = column;
        column = 0;
    }
    column = fault->line == 1 && column > 0 ? column - 1 + fault->column : fault->column;
    line = line > 0 ? line - 1 + fault->line : fault->line;
    int made = asprintf(&where, "%s:%u:%u", file, line, column);
    free(file);
    return made < 0 ? NULL : where;
}
