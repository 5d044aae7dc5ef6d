/* Shared libraries that are loaded at their first use.
 *
 * Most commands need no network, archive or collation library, and loading those took most of a
 * short command's time. Such a library is not linked: CMake's fc_add_lazy_library gives its file
 * name as a macro, and a header of ours redefines each function that we call:
 *
 *     #define zmq_bind FC_LIBRARY_FUNCTION(FC_LIBZMQ, zmq_bind)
 *
 * Calls then look as usual and keep their types. One that lacks such a line does not link. */
#ifndef FC_STORE_UTIL_OS_LIBRARY_H
#define FC_STORE_UTIL_OS_LIBRARY_H

#include <stdatomic.h>

/* Loads a library for the rest of the process, and returns its handle. `file` is its soname. If
 * that fails, it prints the reason and ends the process with status 127, as the dynamic loader does
 * for a linked library. */
void *fc_library_load(const char *file);

/* Returns the address of a function, after loading its library. A missing function ends the process
 * in the same way. Preserves errno. */
void *fc_library_resolve(const char *file, const char *function);

static inline void *fc_library_resolve_once(const char *file, const char *function,
                                            void *_Atomic *cache)
{
    void *address = atomic_load_explicit(cache, memory_order_acquire);
    if (!address) {
        address = fc_library_resolve(file, function);
        atomic_store_explicit(cache, address, memory_order_release);
    }
    return address;
}

#define FC_LIBRARY_QUOTE(function) #function

/* A pointer to `function`, with the type that the library's header declares. */
#define FC_LIBRARY_FUNCTION(file, function)                                                        \
    __extension__({                                                                                \
        static void *_Atomic cached_address;                                                       \
        (typeof(function) *)fc_library_resolve_once(file, FC_LIBRARY_QUOTE(function),              \
                                                    &cached_address);                              \
    })

#endif
