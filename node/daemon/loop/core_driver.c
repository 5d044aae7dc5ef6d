/* Connects the protocol core to the transport. The core does no network I/O of its own. It is
 * stepped with events, and answers with effects: messages to send, peers to dial, links to close
 * and lines to log.
 *
 * A message that the transport cannot take now is queued in `d->returned`, and a dial that fails at
 * once in `d->failed_dials`. The event loop later reports both to the core. */
#include "node/daemon/loop/inside.h"

#include "node/os/clock.h"
#include "store/util/list.h"

/* Stamps an event with the current time and passes it to the core. The effects collect in
 * `d->effects` until fc_daemon_carry_out executes them. */
enum fc_err fc_daemon_step(struct fc_daemon *d, struct fc_event *event)
{
    event->now_us = fc_clock_mono_us();
    event->wall_ms = fc_clock_wall_ms();
    return fc_core_step(d->core, event, &d->effects);
}

enum fc_err fc_daemon_step_kind(struct fc_daemon *d, enum fc_event_kind kind)
{
    struct fc_event event = {.kind = kind};
    return fc_daemon_step(d, &event);
}

/* Whether a message for this link is waiting to be handed back to the core. */
static bool was_returned(const struct fc_daemon *d, fc_link link)
{
    for (size_t i = 0; i < d->returned_count; i++)
        if (d->returned[i].link == link)
            return true;
    return false;
}

/* Queues a message that the link did not accept, to be handed back to the core. Closes the link if
 * there is no memory for that. */
static void return_to_core(struct fc_daemon *d, fc_link link, struct fc_span bytes)
{
    if (!fc_list_room(d->returned, d->returned_count, d->returned_cap)) {
        fc_transport_close(d->transport, link); /* the peer resumes from its cursor */
        return;
    }
    struct returned *message = &d->returned[d->returned_count];
    *message = (struct returned){.link = link};
    fc_buf_append(&message->bytes, bytes.data, bytes.len);
    if (fc_buf_check(&message->bytes) != FC_OK) {
        fc_buf_finish(&message->bytes);
        fc_transport_close(d->transport, link);
        return;
    }
    d->returned_count++;
}

/* Once the transport refuses a message, later ones for that link are returned too, to keep order.
 */
static void execute_send(struct fc_daemon *d, const struct fc_effect *effect)
{
    if (was_returned(d, effect->link) ||
        fc_transport_send(d->transport, effect->link, effect->bytes) == FC_E_AGAIN) {
        return_to_core(d, effect->link, effect->bytes);
    }
}

static void execute_dial(struct fc_daemon *d, const struct fc_effect *effect)
{
    if (fc_transport_dial(d->transport, &effect->key, effect->bytes) == FC_OK)
        return;
    if (!fc_list_room(d->failed_dials, d->failed_count, d->failed_cap))
        return;
    d->failed_dials[d->failed_count++] = effect->key;
}

/* Executes the effects that the core has produced, and clears the list. */
void fc_daemon_carry_out(struct fc_daemon *d)
{
    for (size_t i = 0; i < d->effects.count; i++) {
        const struct fc_effect *effect = &d->effects.list[i];
        switch (effect->kind) {
        case FC_EFFECT_SEND:
            execute_send(d, effect);
            break;
        case FC_EFFECT_DIAL:
            execute_dial(d, effect);
            break;
        case FC_EFFECT_CLOSE:
            fc_transport_close(d->transport, effect->link);
            break;
        case FC_EFFECT_LOG:
            fc_log_say(&d->log, effect->level, "%.*s", (int)effect->bytes.len,
                       (const char *)effect->bytes.data);
            break;
        }
    }
    fc_effects_clear(&d->effects);
}
