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
    FC_GROUP_PUBLISH = 0, /* encrypts the request's documents for the group, if one is named */
    FC_GROUP_NEW = 1,     /* creates the group */
    FC_GROUP_ADD = 2,     /* adds `members` to it */
    FC_GROUP_REMOVE = 3,  /* removes `members` from it */
    FC_GROUP_DELETE = 4,  /* deletes the group, which must have no offers */
    /* The next four actions take no group name. */
    FC_GROUP_REFRESH = 5,     /* only encrypts again those groups whose readers have changed */
    FC_GROUP_READING_KEY = 6, /* publishes `reading_key`, which is in the node's home */
    FC_GROUP_DISCARD = 7,     /* deletes groups and restricted offers, as many as fit a delta */
    /* Accepts the keys that the governors have set on behalf of the one participant in `members`.
     * `reading_key` must be the reading key that this participant has published. */
    FC_GROUP_CONFIRM = 8,
    /* Creates the named group as it was in another federation, unless it exists with the same
     * members. In `members`, each id is followed by the reading key that the member had there, or
     * by zeros. The members need not be participants here. */
    FC_GROUP_MOVE_IN = 9,
};

/* The rights of whoever makes a request. Each level includes the ones before it. */
enum fc_asker {
    FC_ASKER_STRANGER = 0,  /* may change nothing */
    FC_ASKER_PUBLISHER = 1, /* may change public entries, and send documents to a group */
    /* may also read restricted offers, and so edit them, delete them and change their audience */
    FC_ASKER_OWNER = 2,
    FC_ASKER_FORCING = 3, /* an operator who means to delete groups or the reading key */
};

/* What becomes of a document for which the user named neither a group nor "public". */
enum fc_audience_otherwise {
    FC_AUDIENCE_NOT_STATED,    /* it is refused */
    FC_AUDIENCE_PUBLIC_IF_NEW, /* it is public, but never replaces a restricted offer */
    FC_AUDIENCE_UNCHANGED,     /* it replaces an existing entry, and keeps that entry's audience */
};

struct fc_audience {
    const char *group; /* a group's name, or NULL */
    /* The user explicitly said "public", so a document may replace a restricted offer. A request
     * that sets both this and `group` is refused. */
    bool is_public;
    enum fc_audience_otherwise otherwise; /* applies if neither of the two above is set */
    enum fc_group_action action;
    const struct fc_hash *members; /* the ids of the participants to add, remove or confirm */
    uint32_t member_count;
    struct fc_key reading_key; /* for FC_GROUP_READING_KEY and FC_GROUP_CONFIRM */
};

/* Whether a group, "public" or a group action was specified. */
bool fc_audience_is_set(const struct fc_audience *audience);

/* Appends [group or nil, is public, otherwise, action, members, reading key]. */
void fc_audience_put(struct fc_buf *out, const struct fc_audience *audience);

/* Reads what fc_audience_put wrote, and records errors in `in`. The group's name is copied into
 * `name`, to which `out->group` then points. `out->members` points into the request. */
void fc_audience_get(struct fc_unpack *in, char name[FC_TEXT_BYTES_MAX + 1],
                     struct fc_audience *out);

#endif
