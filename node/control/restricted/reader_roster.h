/* The roster: which participants can read restricted offers now, and with which reading keys,
 * according to the ledger and the feeds.
 *
 * The provider is the participant that owns a group. It chooses the members of its named groups,
 * while the built-in group "members" holds every member of the federation that can read. Keys that
 * the governors certified for a member without its choosing them are imposed (protocol.md, 11.13).
 * Governors could use those to read in the member's name, so the provider must confirm them.
 *
 * A group that has moved from another federation lists its members as "awaited". Whoever has a
 * member's first feed key could be admitted here under its id, so an awaited member reads only with
 * the reading key that it had there, or with one that the provider has confirmed. */
#ifndef FC_NODE_CONTROL_RESTRICTED_READER_ROSTER_H
#define FC_NODE_CONTROL_RESTRICTED_READER_ROSTER_H

#include "node/formats/restricted/group.h"
#include "node/state/home/home.h"
#include "store/core/replica/replica.h"

struct fc_board;

/* Whether a participant can read a group's offers, or else why not. The numbers are part of the
 * response to the control request GROUP. */
enum fc_reader_state {
    FC_READER_READS = 0,
    FC_READER_NO_KEY = 1, /* it has published no usable reading key */
    FC_READER_REVOKED = 2,
    FC_READER_EXPIRED = 3,
    FC_READER_CONTESTED = 4,
    FC_READER_UNKNOWN = 5,     /* it has no certificate */
    FC_READER_PENDING = 6,     /* it could read, but the group's entry does not include it yet */
    FC_READER_UNCONFIRMED = 7, /* the governors set its keys, and the provider has not agreed */
    /* This node lacks the disk space to update the participant's feed, which may have a newer
     * reading key. */
    FC_READER_BEHIND = 8,
};

const char *fc_reader_state_name(enum fc_reader_state state);

/* Reads a participant's published reading key. Returns FC_E_MISSING if it has none, FC_E_AGAIN if
 * the document has not arrived, FC_E_FORMAT, FC_E_WITHHELD or the store's errors. */
enum fc_err fc_roster_published_key(struct fc_replica *replica, const struct fc_hash *participant,
                                    struct fc_key *key);

/* A hash that changes whenever the result of fc_roster_find may have changed for anybody. */
enum fc_err fc_roster_fingerprint(struct fc_replica *replica, const struct fc_home *home,
                                  struct fc_board *board, uint64_t now_ms, struct fc_hash *out);

/* A cache that reads each participant's key at most once. Set the first four members and zero the
 * rest. It is valid until the replica changes. */
struct fc_roster {
    struct fc_replica *replica;
    const struct fc_home *home; /* holds the provider's confirmations; may be NULL */
    struct fc_board *board;     /* NULL if the node is stopped */
    uint64_t now_ms;
    struct fc_roster_row *rows;
    size_t count;
};

void fc_roster_finish(struct fc_roster *roster);

/* Finds out whether a participant can read a provider's group, and with which reading key. `*key`
 * is zero unless `*state` is FC_READER_READS. Returns the store's errors.
 *
 * In a named group, a member with imposed keys is FC_READER_UNCONFIRMED until the provider confirms
 * them. The exception is a member whose reading key is still the one that the group lists. */
enum fc_err fc_roster_find(struct fc_roster *roster, const struct fc_hash *provider,
                           const struct fc_restricted_group *group,
                           const struct fc_hash *participant, enum fc_reader_state *state,
                           struct fc_key *key);

/* Records that the provider accepts this reading key of the participant, and all keys imposed on it
 * so far. Sets `*had_imposed` if there are any. Returns an error of the store or of writing files.
 */
enum fc_err fc_roster_confirm(const struct fc_roster *roster, const struct fc_hash *provider,
                              const struct fc_hash *participant, const struct fc_key *reading_key,
                              bool *had_imposed);

/* Returns what a group lists in place of an awaited member's reading key. `expected` is the key
 * that the member had, or zero. Nobody has a secret key for the result. It is stored in the feed,
 * so that the rule also holds on a node that has taken the feed over. */
struct fc_key fc_roster_awaiting(const struct fc_hash *participant, const struct fc_key *expected);
bool fc_roster_is_awaited(const struct fc_restricted_member *member);

enum fc_roster_change {
    FC_ROSTER_SAME,
    FC_ROSTER_GREW,   /* there are new readers */
    FC_ROSTER_SHRANK, /* a reading key lost its access, so the group needs a new key */
};

/* Sets each member's reading key to its current one, or to zero if the member cannot read. For the
 * built-in group, also rebuilds the list of members. */
enum fc_err fc_roster_update(struct fc_roster *roster, const struct fc_hash *provider,
                             struct fc_restricted_group *group, enum fc_roster_change *change);

/* The member with this id, or NULL. Members are sorted by id. */
struct fc_restricted_member *fc_roster_find_group_member(const struct fc_restricted_group *group,
                                                         const struct fc_hash *participant);
/* Sorts the group's members by id. */
void fc_roster_sort_group_members(struct fc_restricted_group *group);

#endif
