/* Small ordered sets of strings, searched linearly. */
#ifndef FC_SIM_FIGURE_STRING_SET_H
#define FC_SIM_FIGURE_STRING_SET_H

#include <stdint.h>

/* A set of strings in the order of their first use. It owns copies of them, and is empty when
 * zeroed. */
struct fc_strings {
    char **list;
    uint32_t count;
};

/* Returns the index of a name, which is added if it is new, or UINT32_MAX when out of memory. */
uint32_t fc_strings_add(struct fc_strings *names, const char *name);
uint32_t fc_strings_find(const struct fc_strings *names, const char *name); /* `count` if absent */
void fc_strings_finish(struct fc_strings *names);

#endif
