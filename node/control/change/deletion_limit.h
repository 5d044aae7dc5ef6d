/* How many of a catalogue's entries one import or harvest may delete. */
#ifndef FC_NODE_CONTROL_CHANGE_DELETION_LIMIT_H
#define FC_NODE_CONTROL_CHANGE_DELETION_LIMIT_H

#include <stdint.h>

/* Without a limit from the user, this many entries may go, or this share if that is more. But never
 * more than half of them may. */
enum { FC_DELETIONS_FREE = 10, FC_DELETIONS_FREE_PERCENT = 10 };

struct fc_deletion_limit { /* all zero is the default */
    bool is_given;
    bool is_percent; /* `max` is a share of the entries that there were */
    uint64_t max;
};

/* Whether `gone` of `total` entries may be deleted. */
bool fc_deletion_limit_allows(const struct fc_deletion_limit *limit, uint64_t gone, uint64_t total);

#endif
