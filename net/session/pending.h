/* Pending records are those that a peer has sent or announced, but that cannot be accepted yet.
 * Each session has a list of them.
 *
 * The peer numbers its records in its arrival log, and the sync cursor is this node's position in
 * that log. The cursor that is saved for the next session stays below all pending records, so that
 * they are fetched again.
 *
 * An honest peer holds whatever its records depend on. A record that still waits for another when
 * the peer's whole log has been read is therefore an orphan. Either it depends on a record that
 * this node has declined, or no record vouches for it. Orphans do not hold up a sync, and are
 * dropped after a minute. */
#ifndef FC_NET_PENDING_H
#define FC_NET_PENDING_H

#include "net/session/session.h"

enum {
    FC_PENDING_MAX = 2048, /* pending records per peer */
    FC_PENDING_BYTES_MAX = 8 * 1024 * 1024,
    FC_ORPHAN_US = 60 * FC_SECOND_US,
    FC_NEWS_US = 4 * FC_SECOND_US, /* wait for an announced record; then anti-entropy fetches it */
    /* How long to wait for the push of a record that was reported over a non-broadcast link. */
    FC_PUSH_US = 3 * FC_SECOND_US,
};

enum fc_wait {
    FC_WAIT_RECORD, /* refers to a missing record */
    FC_WAIT_TIME,   /* a future-dated head */
    FC_WAIT_LOAD,   /* a head whose feed must be caught up; its signature has been verified */
    FC_WAIT_NEWS,   /* announced but not received */
};

struct fc_pending {
    enum fc_wait wait;
    uint64_t index; /* its position in the peer's arrival log */
    enum fc_record_type type;
    struct fc_hash hash;
    struct fc_hash participant; /* of a head */
    fc_version version;
    uint64_t entries;     /* of a head's feed */
    uint64_t news;        /* the id of an announced item (struct fc_spread_item) */
    uint64_t due_us;      /* when to retry or fetch it */
    bool is_pushed;       /* the peer sent it without being asked */
    bool may_be_borrowed; /* a head of a backlog, whose feed other peers are likely to hold too */
    struct fc_span bytes; /* owned */
};

/* Where a record came from. */
struct fc_pending_source {
    struct fc_session *session;
    bool pushed;  /* broadcast; otherwise it was requested, or sent in the handshake */
    uint32_t tag; /* the value that the broadcast module sent with the push */
};

/* Whether more may be requested from this peer. Records that wait for another do not count, because
 * they can be evicted. */
bool fc_pending_has_room(const struct fc_session *session);

/* Adds a copy of the record. `head` is the parsed record if it is a head, and NULL otherwise.
 * Returns false if the list is full, even after evicting the records that wait for another. The
 * cursor then stays where it is, and the record is requested again. */
bool fc_pending_add(struct fc_core *core, const struct fc_pending_source *from, enum fc_wait wait,
                    uint64_t index, const struct fc_record *record, const struct fc_head *head);

/* The same for an item that the peer has announced, and that this node does not have. */
bool fc_pending_add_news(struct fc_core *core, struct fc_session *session,
                         const struct fc_spread_item *item);

/* Removes and returns a record, which the caller frees with fc_pending_finish. Another record takes
 * its position. */
struct fc_pending fc_pending_take(struct fc_session *session, uint32_t at);
void fc_pending_finish(struct fc_pending *taken);

/* Stops waiting for an announced item, because it or a newer one was accepted or refused. */
void fc_pending_drop_news(struct fc_core *core, struct fc_session *session,
                          const struct fc_spread_item *item);

/* Drops all peers' pending heads of this feed up to `version`. */
void fc_pending_drop_feed(struct fc_core *core, const struct fc_hash *participant,
                          fc_version version);

/* Drops this peer's pending records of a feed, because the peer cannot serve them. */
void fc_pending_drop_here(struct fc_core *core, struct fc_session *session,
                          const struct fc_hash *participant);
void fc_pending_clear(struct fc_session *session);

/* The cursor to save for the next session, which will not know this one's pending records. */
uint64_t fc_pending_cursor(const struct fc_session *session);

#endif
