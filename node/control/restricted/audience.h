/* The access-related part of a write request: the requester's rights, who may read the documents
 * (the audience), and any change to the participant's groups. */
#ifndef FC_NODE_CONTROL_RESTRICTED_AUDIENCE_H
#define FC_NODE_CONTROL_RESTRICTED_AUDIENCE_H

#include "store/util/crypto.h"
#include "store/util/limits.h"
#include "store/util/pack.h"

#define FC_GROUP_OF_MEMBERS "members" /* the built-in group of all current members */

/* What a request does with the group. The numbers are part of the request format. */
enum fc_group_action {
    FC_GROUP_PUBLISH = 0, /* encrypts the request's documents for it */
    FC_GROUP_NEW = 1,     /* creates the group */
    FC_GROUP_ADD = 2,     /* adds `members` to it */
    FC_GROUP_REMOVE = 3,  /* removes `members` from it */
    FC_GROUP_DELETE = 4,
    /* The remaining actions take no group name. */
    FC_GROUP_REFRESH = 5,     /* only brings the groups up to date */
    FC_GROUP_READING_KEY = 6, /* publishes `reading_key`, which is in the node's home */
    FC_GROUP_DISCARD = 7,     /* deletes groups and restricted offers, as many as fit a delta */
    FC_GROUP_CONFIRM = 8,     /* accepts the imposed keys of one member, which has `reading_key` */
};

/* The rights of whoever makes a request. Each level includes the ones before it. The numbers are
 * part of the request format. */
enum fc_asker {
    FC_ASKER_STRANGER = 0,  /* may change nothing */
    FC_ASKER_PUBLISHER = 1, /* may change public entries, and send documents to a group */
    FC_ASKER_OWNER = 2,     /* may read too, and so edit, move and delete restricted offers */
    FC_ASKER_FORCING = 3,   /* an operator who means to delete groups or the reading key */
};

/* What becomes of a document for which the user named neither a group nor "public". */
enum fc_audience_otherwise {
    FC_AUDIENCE_NOT_STATED,    /* it is refused */
    FC_AUDIENCE_PUBLIC_IF_NEW, /* it is public, but never replaces a restricted offer */
    FC_AUDIENCE_UNCHANGED,     /* it replaces an existing entry, and keeps that entry's audience */
};

struct fc_audience {
    const char *group; /* a group's name, or NULL */
    bool is_public;    /* documents may replace restricted offers; refused together with `group` */
    enum fc_audience_otherwise otherwise;
    enum fc_group_action action;
    const struct fc_hash *members; /* to add or remove */
    uint32_t member_count;
    struct fc_key reading_key;
};

/* Whether a group, "public" or a group action was specified. Only then is the audience sent, as the
 * write request's sixth argument. */
bool fc_audience_is_set(const struct fc_audience *audience);

/* Appends [group or nil, is public, action, members, reading key]. */
void fc_audience_put(struct fc_buf *out, const struct fc_audience *audience);

/* Reads what fc_audience_put wrote. `out` borrows from the request and from `name`; its member
 * `otherwise` is left unchanged. Errors are recorded in `in`. */
void fc_audience_get(struct fc_unpack *in, char name[FC_TEXT_BYTES_MAX + 1],
                     struct fc_audience *out);

#endif
