/* Who may read the documents of a publish request, and what else it does with groups. */
#ifndef FC_NODE_CONTROL_ENCRYPTION_AUDIENCE_H
#define FC_NODE_CONTROL_ENCRYPTION_AUDIENCE_H

#include "store/base/crypto.h"
#include "store/base/limits.h"
#include "store/base/pack.h"

#define FC_GROUP_OF_MEMBERS "members" /* the built-in group of all current members */

/* What a request does with the group. The numbers are part of the request format. */
enum fc_group_action {
    FC_GROUP_PUBLISH = 0, /* encrypts the request's documents for it */
    FC_GROUP_NEW = 1,
    FC_GROUP_ADD = 2,
    FC_GROUP_REMOVE = 3,
    FC_GROUP_DELETE = 4,
    /* These name no group. */
    FC_GROUP_REFRESH = 5,     /* only brings the groups up to date */
    FC_GROUP_READING_KEY = 6, /* publishes `reading_key`, which is in the node's home */
    FC_GROUP_DISCARD = 7,     /* deletes groups and restricted offers, as many as fit a delta */
};

/* All zero: the caller does not say. Documents are then public, but never replace a restricted
 * offer. */
struct fc_audience {
    const char *group; /* a group's name, or NULL */
    bool is_public;    /* documents may replace restricted offers; refused together with `group` */
    enum fc_group_action action;
    const struct fc_hash *members; /* to add or remove */
    uint32_t member_count;
    struct fc_key reading_key;
};

/* Whether the request needs the sixth argument. */
bool fc_audience_is_set(const struct fc_audience *audience);
/* Appends [group or nil, is public, action, members, reading key]. */
void fc_audience_put(struct fc_buf *out, const struct fc_audience *audience);
/* `out` borrows from the request and from `name`. A fault sticks to `in`. */
void fc_audience_get(struct fc_unpack *in, char name[FC_TEXT_BYTES_MAX + 1],
                     struct fc_audience *out);

#endif
