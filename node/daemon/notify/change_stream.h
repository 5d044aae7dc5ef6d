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

enum { FC_STREAM_WATCHED_MAX = 2048 }; /* participants whose own heartbeats are subscribed to */

struct fc_change_stream;

struct fc_change_sink {
    void (*send)(void *ctx, const char *topic, struct fc_span body);
    void *ctx;
};

/* Creates a stream with a new id, which starts at the end of the log. May fail with FC_E_NOMEM,
 * FC_E_IO or a store error. */
FC_MUST_USE enum fc_err fc_change_stream_create(struct fc_replica *replica,
                                                struct fc_change_stream **out);
void fc_change_stream_destroy(struct fc_change_stream *stream); /* NULL is fine */

/* Reads the next batch from a snapshot; send it before reading again. Sets `*more` if the log
 * continues. Returns FC_E_STALE if the arrival log was reset, which needs a new stream, or a store
 * error. */
FC_MUST_USE enum fc_err fc_change_stream_read(struct fc_change_stream *stream,
                                              struct fc_replica *replica, bool *more);
void fc_change_stream_send(struct fc_change_stream *stream, struct fc_change_sink sink);

/* Sends the general heartbeat, and one for each participant that is subscribed to. */
void fc_change_stream_heartbeat(struct fc_change_stream *stream, struct fc_change_sink sink);

/* Records that a topic prefix has a subscriber, or none any more. Returns FC_E_BOUND beyond
 * FC_STREAM_WATCHED_MAX participants, or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_change_stream_subscribe(struct fc_change_stream *stream,
                                                   const char *prefix, bool active);
void fc_change_stream_unsubscribe_all(struct fc_change_stream *stream);

#endif
