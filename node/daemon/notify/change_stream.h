/* The stream of notifications (docs/use/api.md): reads the changelog in batches, and makes a
 * message of each change ("activity").
 *
 * A message's topic is PARTICIPANT/EVENT, with the participant's id in hex, and subscribers choose
 * topics by prefix. ZeroMQ may drop messages, so they are numbered, both overall and per
 * participant, and heartbeats repeat the latest numbers. A subscriber that sees a gap catches up
 * over HTTP, from the `cursor` of the last message before it. */
#ifndef FC_NODE_DAEMON_NOTIFY_CHANGE_STREAM_H
#define FC_NODE_DAEMON_NOTIFY_CHANGE_STREAM_H

#include "store/core/replica/replica.h"

/* The most participants for which subscribers can have a separate heartbeat at one time. */
enum { FC_STREAM_WATCHED_MAX = 2048 };

struct fc_change_stream;

/* Receives the finished messages. `topic` and `body` are valid only during the call. */
struct fc_change_sink {
    void (*send)(void *ctx, const char *topic, struct fc_span body);
    void *ctx;
};

/* Creates a stream with a new id, which starts at the end of the log. May fail with FC_E_NOMEM,
 * FC_E_IO or a store error. */
enum fc_err fc_change_stream_create(struct fc_replica *replica, struct fc_change_stream **out);
void fc_change_stream_destroy(struct fc_change_stream *stream); /* NULL is fine */

/* Reads the next batch of changes from `replica`, which is a snapshot, and keeps it in the stream.
 * A batch that was not sent is read again. Sets `*more` if further changes follow the batch.
 *
 * Cursors are positions in the arrival log, the replica's list of updates in the order in which
 * they reached this node. Returns FC_E_STALE if that log was reset: the caller must then create a
 * new stream. May also return a store error. */
enum fc_err fc_change_stream_read(struct fc_change_stream *stream, struct fc_replica *replica,
                                  bool *more);
/* Sends one message for each change in the batch that was last read. */
void fc_change_stream_send(struct fc_change_stream *stream, struct fc_change_sink sink);

/* Sends the general heartbeat, and one for each participant that is subscribed to. */
void fc_change_stream_heartbeat(struct fc_change_stream *stream, struct fc_change_sink sink);

/* Records that a topic prefix has a subscriber, or none any more. Returns FC_E_BOUND beyond
 * FC_STREAM_WATCHED_MAX participants, or FC_E_NOMEM. */
enum fc_err fc_change_stream_subscribe(struct fc_change_stream *stream, const char *prefix,
                                       bool active);
void fc_change_stream_unsubscribe_all(struct fc_change_stream *stream);

#endif
