/* A budget for the resident size of the process. When it is exceeded, the pages of registered file
 * mappings are unmapped from the process. They stay in the page cache, and come back unchanged when
 * they are touched. Other memory counts towards the budget, but is never released. */
#ifndef FC_STORE_UTIL_OS_RESIDENT_BUDGET_H
#define FC_STORE_UTIL_OS_RESIDENT_BUDGET_H

#include <stddef.h>
#include <stdint.h>

/* Registers a mapping. It must be a MAP_SHARED mapping of a file, because any other memory would
 * lose its content. Thread-safe. */
void fc_resident_add(void *mapping, size_t bytes);

/* Unregisters a mapping, which must be done before it is unmapped. Ignores unknown addresses.
 * Thread-safe. */
void fc_resident_remove(const void *mapping);

/* Starts a thread that enforces the budget, as far as the system allows. The budget is soft: the
 * mappings always get a share that grows with their size. Each start must be paired with a stop on
 * the same thread. */
void fc_resident_budget_start(size_t bytes);
void fc_resident_budget_stop(void);

/* Whether memory is tight: a budget is in force, and at least one mapping is registered, which
 * happens only for large data. Thread-safe. */
bool fc_resident_is_tight(void);

/* Enforces the budget now and then. Call it for each item in loops that access mappings at random,
 * which can add pages faster than the budget's thread is scheduled. It is cheap and thread-safe,
 * and does nothing without a budget. */
void fc_resident_step(void);

/* Releases the part of a large input that has been read, whether or not there is a budget. `*from`
 * is the first byte not released yet, and `to` the reading position. Once they are several
 * megabytes apart, the pages between them are paged out and `*from` advances. The content stays
 * readable. */
void fc_memory_page_out(const uint8_t **from, const uint8_t *to);

#endif
