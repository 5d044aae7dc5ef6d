#include "tests/support/nomem.h"

#include <stddef.h>

static uint64_t left = UINT64_MAX; /* allocations until one fails */
static int failed;

/* The linker puts these in libc's place. */
void *real_malloc(size_t size) __asm__("__real_malloc");
void *real_calloc(size_t count, size_t size) __asm__("__real_calloc");
void *real_realloc(void *old, size_t size) __asm__("__real_realloc");
void *wrap_malloc(size_t size) __asm__("__wrap_malloc");
void *wrap_calloc(size_t count, size_t size) __asm__("__wrap_calloc");
void *wrap_realloc(void *old, size_t size) __asm__("__wrap_realloc");

void nomem_fail(uint64_t nth)
{
    left = nth;
    failed = 0;
}

int nomem_stop(void)
{
    left = UINT64_MAX;
    return failed;
}

static int fails(void)
{
    if (left == UINT64_MAX || left-- > 0)
        return 0;
    left = UINT64_MAX;
    failed = 1;
    return 1;
}

void *wrap_malloc(size_t size)
{
    return fails() ? nullptr : real_malloc(size);
}

void *wrap_calloc(size_t count, size_t size)
{
    return fails() ? nullptr : real_calloc(count, size);
}

void *wrap_realloc(void *old, size_t size)
{
    return fails() ? nullptr : real_realloc(old, size);
}
