#include "sim/sweep/errors.h"

#include <errno.h>
#include <stdarg.h>

#include "store/util/os/file.h"

bool fc_fail(const char *format, ...)
{
    char text[2048];
    va_list args;
    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    for (char *at = text; *at; at++) /* names from files must not control the terminal */
        if ((unsigned char)*at < ' ')
            *at = ' ';
    fprintf(stderr, "fedcat-sim: %s\n", text);
    return false;
}

bool fc_fail_file(const char *path, enum fc_err err)
{
    int number = err == FC_E_MISSING ? ENOENT : errno;
    bool by_system = err == FC_E_IO || err == FC_E_MISSING;
    return fc_fail("%s: %s", path, by_system ? strerror(number) : fc_file_err_text(err));
}

bool fc_fail_memory(void)
{
    return fc_fail("out of memory");
}
