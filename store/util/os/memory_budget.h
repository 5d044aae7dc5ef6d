/* A budget for the resident size of the process. When it is exceeded, the pages of registered file
 * mappings are unmapped from the process. They stay in the page cache, and come back unchanged when
 * they are touched. Other memory counts towards the budget, but is never released. */
#ifndef FC_STORE_UTIL_OS_MEMORY_BUDGET_H
#define FC_STORE_UTIL_OS_MEMORY_BUDGET_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Registers a MAP_SHARED mapping of a file; any other memory would lose its content. Any thread. */
void fc_resident_add(void *mapping, size_t bytes);
/* Must be called before the mapping is unmapped. Ignores unknown addresses. Any thread. */
void fc_resident_remove(const void *mapping);

/* Starts a thread that enforces the budget, as far as the system allows. The budget is soft: the
 * mappings always get a share that grows with their size. One thread calls both, in pairs. */
void fc_resident_budget_start(size_t bytes);
void fc_resident_budget_stop(void);
/* Whether there is a budget, and the job is large enough to have mappings. Any thread. */
bool fc_resident_is_tight(void);
/* Call for each item in loops that jump around in mappings: they can add pages faster than that
 * thread is scheduled. Cheap; does nothing without a budget. Any thread. */
void fc_resident_step(void);

/* For large inputs that are read once, with or without a budget: lets the bytes from `*from` up to
 * `to` leave the resident set once they are several megabytes, and then moves `*from`. Their
 * content stays readable. */
void fc_page_out(const uint8_t **from, const uint8_t *to);

#endif
