/* An allocation has no header: its size tells how it was made. Below HUGE_PAGE_BYTES it comes from
 * malloc. Anything larger is a mapping, of huge pages up to FC_SPILL_BYTES and of a temporary file
 * beyond. While a memory budget is in force and has mappings to release (it is "tight"), all
 * mappings use files. */
#include "store/util/os/spill.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "store/util/os/resident_budget.h"
#include "store/util/os/temporary_file.h"

/* Registers a mapping, and turns off read-ahead if the budget is tight. With read-ahead, the kernel
 * caches a file in units of up to 2 MiB and maps a whole unit on each fault, so a few scattered
 * reads would exceed the budget. */
static void add_to_budget(void *memory, size_t bytes)
{
    fc_resident_add(memory, bytes);
    if (fc_resident_is_tight())
        (void)madvise(memory, bytes, MADV_RANDOM);
}

/* Maps a new temporary file, or anonymous memory if that fails. The file's disk blocks are
 * allocated at once, because a disk that fills up later would kill the process. */
static void *map_temporary_file(size_t bytes)
{
    void *memory = MAP_FAILED;
    int fd = fc_temporary_file_open();
    if (fd >= 0 && posix_fallocate(fd, 0, (off_t)bytes) == 0)
        memory = mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    if (fd >= 0)
        close(fd);
    if (memory != MAP_FAILED)
        add_to_budget(memory, bytes);
    else /* also shared, so that its pages can be released */
        memory = mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    return memory == MAP_FAILED ? nullptr : memory;
}

enum { HUGE_PAGE_BYTES = 2 * 1024 * 1024 };

/* Maps anonymous memory, in 2 MiB huge pages where available and the remainder in small pages. With
 * 4 KiB pages alone, page faults take a tenth of the time spent on an RDF graph. */
static void *map_huge_pages(size_t bytes)
{
    const size_t small_page = (size_t)sysconf(_SC_PAGESIZE);
    /* Map one huge page too much, then trim both ends so that the start is aligned. */
    uint8_t *mapping = mmap(nullptr, bytes + HUGE_PAGE_BYTES, PROT_READ | PROT_WRITE,
                            MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (mapping == MAP_FAILED)
        return nullptr;
    size_t padding = (HUGE_PAGE_BYTES - (uintptr_t)mapping % HUGE_PAGE_BYTES) % HUGE_PAGE_BYTES;
    uint8_t *memory = mapping + padding,
            *end = memory + (bytes + small_page - 1) / small_page * small_page;
    if (padding > 0)
        munmap(mapping, padding);
    munmap(end, HUGE_PAGE_BYTES - padding);
    (void)madvise(memory, bytes / HUGE_PAGE_BYTES * HUGE_PAGE_BYTES, MADV_HUGEPAGE);
    return memory;
}

void *fc_spill_alloc(size_t bytes)
{
    if (bytes < HUGE_PAGE_BYTES)
        return calloc(1, bytes);
    if (bytes > FC_SPILL_BYTES || fc_resident_is_tight())
        return map_temporary_file(bytes);
    return map_huge_pages(bytes);
}

void *fc_spill_grow(void *memory, size_t old_bytes, size_t bytes)
{
    if (bytes < HUGE_PAGE_BYTES)
        return realloc(memory, bytes);
    void *grown = fc_spill_alloc(bytes);
    if (!grown)
        return nullptr;
    if (old_bytes > 0)
        memcpy(grown, memory, old_bytes);
    fc_spill_free(memory, old_bytes);
    return grown;
}

void fc_spill_free(void *memory, size_t bytes)
{
    if (!memory || bytes < HUGE_PAGE_BYTES) {
        free(memory);
        return;
    }
    fc_resident_remove(memory);
    munmap(memory, bytes);
}

/* Releases the resident pages of a large allocation that is idle. */
void fc_spill_rest(void *memory, size_t bytes)
{
    /* An allocation of this size is a shared mapping, so MADV_DONTNEED does not discard its
     * content. */
    if (memory && bytes > FC_SPILL_BYTES)
        (void)madvise(memory, bytes, MADV_DONTNEED);
}

static void *allocate_arena_block(size_t bytes)
{
    return fc_spill_grow(nullptr, 0, bytes); /* need not be cleared */
}

const struct fc_arena_source fc_spill_source = {allocate_arena_block, fc_spill_free, fc_spill_rest};

/* `list` is the address of the pointer to the items. Returns the new capacity, or `cap` on
 * failure. */
static size_t grow_list(void *list, size_t item_bytes, size_t cap, size_t new_cap)
{
    void *items;
    memcpy(&items, list, sizeof items);
    items = fc_spill_grow(items, cap * item_bytes, new_cap * item_bytes);
    if (!items)
        return cap;
    memcpy(list, &items, sizeof items);
    return new_cap;
}

size_t fc_spill_double(void *list, size_t item_bytes, size_t cap)
{
    return grow_list(list, item_bytes, cap, cap ? 2 * cap : 4);
}

size_t fc_spill_reserve(void *list, size_t item_bytes, size_t count, size_t cap)
{
    if (count <= cap)
        return cap;
    return grow_list(list, item_bytes, cap, count > 2 * cap ? count : 2 * cap);
}
