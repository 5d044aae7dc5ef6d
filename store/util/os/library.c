#include "store/util/os/library.h"

#include <dlfcn.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "store/util/os/address_space.h"

enum { LOADER_EXIT_STATUS = 127 };

[[noreturn]] static void fail(const char *file)
{
    const char *cause = dlerror();
    const char *limit = cause && strstr(cause, "map") ? fc_address_space_problem() : nullptr;
    (void)fprintf(stderr, "%s: cannot load the library %s (%s); %s\n",
                  program_invocation_short_name, file, cause,
                  limit ? limit : "install or upgrade its package");
    _exit(LOADER_EXIT_STATUS);
}

void *fc_library_load(const char *file)
{
    void *library = dlopen(file, RTLD_LAZY);
    if (!library)
        fail(file);
    return library;
}

void *fc_library_resolve(const char *file, const char *function)
{
    const int error = errno;
    void *address = dlsym(fc_library_load(file), function);
    if (!address)
        fail(file);
    errno = error;
    return address;
}
