#include "store/rdf/graph/parse_error.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

/* Records a syntax error and its position, without trailing white space. Only the first error is
 * kept. */
void fc_rdf_say(struct fc_error *error, unsigned line, unsigned column, const char *format, ...)
{
    va_list args;
    if (error->text[0])
        return;
    va_start(args, format);
    (void)fc_error_vset(error, FC_E_FORMAT, format, args);
    va_end(args);
    size_t len = strlen(error->text);
    while (len > 0 && strchr(" \r\n", error->text[len - 1]))
        error->text[--len] = '\0';
    error->line = line;
    error->column = column;
}

void fc_rdf_snprintf(char *out, size_t size, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(out, size, format, args);
    va_end(args);
}
