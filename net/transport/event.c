#include <assert.h>
#include <stdlib.h>
#include <unistd.h>

#include "net/transport/priv.h"

enum { SPARE_MAX = 64 };

/* Bytes on the wire: the frame header (ZMTP 3), and the CurveZMQ box around flags and message. */
static size_t wire_bytes(size_t len)
{
    size_t boxed = len + 33;
    return boxed + (boxed > 255 ? 9 : 2);
}

void fc_transport_push(struct fc_transport *t, enum fc_event_kind kind,
                       const struct fc_transport_link *link)
{
    if (link->leaving)
        return;
    assert(t->event_count < t->event_cap);
    struct fc_event *event = &t->events[(t->event_first + t->event_count++) % t->event_cap];
    *event = (struct fc_event){.kind = kind,
                               .link = link->id,
                               .key = link->key,
                               .inbound = link->inbound,
                               .refused = link->refused};
}

struct fc_transport_message *fc_transport_message_take(struct fc_transport *t)
{
    struct fc_transport_message *message = t->spare;
    if (message) {
        t->spare = message->next;
        t->spare_count--;
    } else {
        message = malloc(sizeof *message);
    }
    if (message)
        fc_frame_init(&message->frame);
    return message;
}

void fc_transport_message_give(struct fc_transport *t, struct fc_transport_message *message)
{
    if (!message)
        return;
    fc_frame_close(&message->frame);
    if (t->spare_count == SPARE_MAX) {
        free(message);
        return;
    }
    message->next = t->spare;
    t->spare = message;
    t->spare_count++;
}

void fc_transport_hand_out(struct fc_transport *t, const struct fc_transport_link *link,
                           struct fc_transport_message *message, struct fc_event *event)
{
    message->next = t->held;
    t->held = message;
    struct fc_span bytes = fc_frame_bytes(&message->frame);
    t->stats.bytes_in += bytes.len;
    *event = (struct fc_event){.kind = FC_EVENT_MESSAGE,
                               .link = link->id,
                               .key = link->key,
                               .inbound = link->inbound,
                               .bytes = bytes,
                               .clear = fc_intake_is_clear(t->intake, link->watched),
                               .crowded =
                                   fc_intake_took(t->intake, link->watched, wire_bytes(bytes.len))};
}

void fc_transport_release(struct fc_transport *t)
{
    while (t->held) {
        struct fc_transport_message *message = t->held;
        t->held = message->next;
        fc_transport_message_give(t, message);
    }
}

bool fc_transport_tick(struct fc_transport *t)
{
    uint64_t count = 0;
    if (read(t->timer_fd, &count, sizeof count) != (ssize_t)sizeof count)
        return false;
    t->now_ms += count * FC_TRANSPORT_TICK_MS;
    fc_names_tick(t->names, t->now_ms);
    return true;
}
