#include "net/view/registry.h"

#include <stdlib.h>

#include "net/view/message.h"
#include "net/view/output.h"
#include "net/view/pick.h"
#include "net/view/registry_internal.h"

static bool is_in_use(void *ctx, const struct fc_key *key)
{
    const struct fc_registry_place *place = fc_registry_find(ctx, key);
    return place && (place->state != CONTACT || place->ours);
}

static enum fc_err create(const struct fc_view_host *host, struct fc_view **out)
{
    *out = calloc(1, sizeof **out);
    if (!*out)
        return FC_E_NOMEM;
    (*out)->host = *host;
    if (host->dial_only_max == 0)
        (*out)->host.dial_only_max = FC_REGISTRY_DIAL_ONLY;
    fc_served_init(&(*out)->served, &(*out)->host);
    fc_visits_init(&(*out)->visits, &(*out)->host, is_in_use, *out);
    (*out)->named_at_us = (*out)->trim_at_us = NEVER;
    (*out)->seek_at_us = 0;
    (*out)->audit_at_us = host->random(host->ctx, AUDIT_US);
    return FC_OK;
}

static void destroy(struct fc_view *view)
{
    fc_view_notes_finish(&view->avoided);
    fc_view_notes_finish(&view->missed);
    fc_view_notes_finish(&view->favoured);
    fc_view_notes_finish(&view->hubs.full);
    fc_served_finish(&view->served);
    fc_visits_finish(&view->visits);
    free(view->named);
    free(view->places);
    free(view);
}

/* -- places ----------------------------------------------------------------------------------- */

static uint32_t near_max(const struct fc_view *view)
{
    return view->host.active_max * 2 / 5;
}

/* Below this it looks for more; up to the bound it takes who asks. The one between leaves room for
 * newcomers, and keeps a full overlay from asking around for ever. */
static uint32_t active_low(const struct fc_view *view)
{
    if (view->dial_only)
        return fc_hubs_wanted(view);
    return view->host.active_max > 1 ? view->host.active_max - 1 : 1;
}

static uint32_t near_count(const struct fc_view *view)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < view->count; i++)
        count += view->places[i].state == ACTIVE && view->places[i].near;
    return count;
}

/* Records a link that another node opened. False when out of memory. */
static bool add_inbound(struct fc_view *view, const struct fc_key *key)
{
    if (fc_roles_is_dial_only(view, key))
        return fc_served_add(&view->served, key, FC_SERVED_IDLE, view->now_us);
    return fc_registry_add(view, key) != NULL;
}

/* -- looking for neighbours ------------------------------------------------------------------- */

static void seek_later(struct fc_view *view)
{
    uint32_t doublings = view->rejected < SEEK_DOUBLINGS_MAX ? view->rejected : SEEK_DOUBLINGS_MAX;
    uint64_t at_us = view->now_us + fc_registry_jitter(view, (uint64_t)SEEK_MIN_US << doublings);
    if (fc_registry_degree(view) < active_low(view) && at_us < view->seek_at_us)
        view->seek_at_us = at_us;
}

static void failed(struct fc_view *view, enum fc_registry_purpose purpose)
{
    if (purpose == SEEK)
        view->rejected++;
    seek_later(view);
}

static void ask(struct fc_view *view, struct fc_registry_place *place)
{
    struct fc_view_message message = {.kind = FC_VIEW_NEIGHBOR};
    bool alone = fc_registry_degree(view) == 0;
    if (fc_registry_is_found(place))
        message.priority = FC_VIEW_LOW;
    else if (view->dial_only)
        message.priority = place->named ? FC_VIEW_HIGH : fc_hubs_priority(view);
    else if (alone)
        message.priority = FC_VIEW_HIGH;
    else if (place->purpose == SWAP || place->named ||
             (place->purpose == SEEK && view->rejected >= SEEK_REJECTED_MAX))
        message.priority = FC_VIEW_SWAP;
    struct fc_key key = place->key;
    place->state = ASKED;
    place->ours = true;
    place->due_us = view->now_us + ASK_US;
    fc_view_send(&view->host, &key, message);
}

static void trim(struct fc_view *view);

static bool start(struct fc_view *view, const struct fc_key *key, enum fc_registry_purpose purpose)
{
    struct fc_registry_place *place = fc_registry_find(view, key);
    bool is_open = place != NULL;
    if (place && fc_registry_is_additional(place)) { /* the ordinary search has chosen it too */
        place->purpose = purpose;
        if (place->state == ACTIVE)
            place->due_us = NEVER;
        fc_view_unnote(&view->missed, key);
        trim(view);
        seek_later(view);
        return true;
    }
    if (!place)
        place = fc_registry_add(view, key);
    if (!place)
        return false;
    place->purpose = purpose;
    place->ours = true;
    place->early = false;
    if (is_open) {
        ask(view, place);
    } else {
        place->state = DIALLING;
        place->due_us = view->now_us + DIAL_US;
        view->host.dial(view->host.ctx, key);
    }
    return true;
}

static void seek(struct fc_view *view)
{
    struct fc_key key;
    uint32_t have = fc_registry_degree(view), asks = 0;
    view->seek_at_us = NEVER;
    view->starved = false;
    for (uint32_t i = 0; i < view->count; i++)
        asks += view->places[i].purpose == SEEK &&
                (view->places[i].state == ASKED || view->places[i].state == DIALLING);
    for (; have + asks < active_low(view) && asks < ASKS_MAX; asks++) {
        bool found = view->dial_only ? fc_hubs_pick(view, &key)
                                     : fc_view_pick(&view->host, fc_registry_may_seek, view, &key);
        if (!found || !start(view, &key, SEEK)) {
            view->starved = true;
            view->rejected++;
            seek_later(view);
            return;
        }
    }
}

/* Dials the named hubs that have no link; the host spaces out dials that keep failing. */
static void seek_named(struct fc_view *view)
{
    view->named_at_us =
        view->named_count ? view->now_us + fc_registry_jitter(view, NAMED_RETRY_US) : NEVER;
    for (uint32_t i = 0; i < view->named_count; i++) {
        const struct fc_registry_place *place = fc_registry_find(view, &view->named[i]);
        if (place ? place->state == CONTACT && (!place->ours || place->purpose == AUDIT)
                  : fc_view_can_dial(&view->host, &view->named[i]))
            start(view, &view->named[i], NAMED);
    }
}

static bool is_auditing(const struct fc_view *view)
{
    for (uint32_t i = 0; i < view->count; i++)
        if (!fc_registry_is_found(&view->places[i]) && view->places[i].purpose != SEEK &&
            view->places[i].ours && !view->places[i].named && view->places[i].state < ACTIVE &&
            !(view->dial_only && view->places[i].purpose == AUDIT))
            return true;
    return false;
}

/* A dial-only node moves at most one link at a time to a better hub. Its audits (hub_audits.h) only
 * compare and find a near hub: joining overlays is left to the reachable nodes. */
static void improve_hubs(struct fc_view *view)
{
    struct fc_key key;
    view->audit_at_us = view->now_us + fc_registry_jitter(view, AUDIT_US);
    if (!is_auditing(view) && fc_registry_degree(view) >= active_low(view) &&
        fc_hubs_pick_better(view, &key))
        start(view, &key, SWAP);
}

/* One random node that is no neighbour: both sides compare what they hold, which joins catalogues;
 * where it had been missed, or once in a while, it becomes a neighbour, which joins overlays. */
static void audit(struct fc_view *view)
{
    struct fc_key key;
    struct fc_view_node node;
    uint64_t nodes = fc_view_count_reachable(&view->host);
    uint64_t every = nodes > SWAP_NODES ? SWAP_EVERY * nodes / SWAP_NODES : SWAP_EVERY;
    enum fc_registry_purpose purpose = view->host.random(view->host.ctx, every) == 0 ? SWAP : AUDIT;
    uint32_t missed = view->missed.count;
    view->audit_at_us =
        view->now_us + fc_registry_jitter(view, missed ? AUDIT_MISSED_US : AUDIT_US);
    if (is_auditing(view))
        return; /* one at a time */
    bool found = false;
    if (missed != 0 && view->host.random(view->host.ctx, 2) == 0) {
        key = view->missed.list[view->host.random(view->host.ctx, missed)].key;
        found = !fc_registry_find(view, &key) &&
                view->host.find_node(view->host.ctx, &key, &node) && node.can_dial;
        if (!found)
            fc_view_unnote(&view->missed, &key);
    }
    if (found || fc_view_pick(&view->host, fc_registry_may_audit, view, &key))
        start(view, &key, purpose);
}

/* -- making room ------------------------------------------------------------------------------ */

/* The last few links that this node chose at random stay, whoever asks: nobody else had a say in
 * them. Without any, the last random link stays. */
static bool is_kept(const struct fc_view *view, const struct fc_registry_place *place,
                    const struct fc_key *except)
{
    uint32_t random = 0, chosen = 0;
    for (uint32_t i = 0; i < view->count; i++) {
        const struct fc_registry_place *other = &view->places[i];
        bool counts = other->state == ACTIVE && !other->near && !other->named &&
                      !fc_key_eq(&other->key, except);
        random += counts;
        chosen += counts && other->ours && !other->early;
    }
    if (place->near)
        return false;
    return chosen != 0 ? place->ours && !place->early && chosen <= fc_redraw_protected(view)
                       : random == 1;
}

static struct fc_registry_place *random_victim(struct fc_view *view, const struct fc_key *except)
{
    struct fc_registry_place *victim = NULL;
    uint64_t seen = 0;
    for (uint32_t i = 0; i < view->count; i++) {
        struct fc_registry_place *place = &view->places[i];
        if (place->state != ACTIVE || place->named || fc_key_eq(&place->key, except) ||
            is_kept(view, place, except))
            continue;
        if (view->host.random(view->host.ctx, ++seen) == 0)
            victim = place;
    }
    return victim;
}

static uint64_t round_trip_us(struct fc_view *view, const struct fc_registry_place *place)
{
    uint64_t measured_us = view->host.round_trip_us(view->host.ctx, &place->key);
    return measured_us ? measured_us : NEVER;
}

/* The slowest of the near links, or of the others; NULL: none may go. */
static struct fc_registry_place *slowest(struct fc_view *view, bool near,
                                         const struct fc_key *except)
{
    struct fc_registry_place *victim = NULL;
    for (uint32_t i = 0; i < view->count; i++) {
        struct fc_registry_place *place = &view->places[i];
        if (place->state != ACTIVE || place->named || place->near != near ||
            fc_key_eq(&place->key, except) || (!near && is_kept(view, place, except)))
            continue;
        if (!victim || round_trip_us(view, place) > round_trip_us(view, victim))
            victim = place;
    }
    return victim;
}

/* A few evictions in a while, whoever asks for them, and no operator gets two places by one: a
 * storm of joins, or a neighbour that plays one, leaves most of a view as it is. */
static bool may_evict(struct fc_view *view, const struct fc_key *asker)
{
    struct fc_view_node node, other;
    uint32_t at = view->evicted_us[0] <= view->evicted_us[1] ? 0 : 1;
    if (view->evicted_us[at] > view->now_us ||
        fc_view_noted(&view->favoured, asker, view->now_us) ||
        !view->host.find_node(view->host.ctx, asker, &node))
        return false;
    for (uint32_t i = 0; i < view->count; i++)
        if (view->places[i].state == ACTIVE &&
            view->host.find_node(view->host.ctx, &view->places[i].key, &other) &&
            fc_hash_eq(&other.participant, &node.participant))
            return false;
    return true;
}

static bool make_room(struct fc_view *view, const struct fc_key *asker)
{
    struct fc_registry_place *victim = may_evict(view, asker) ? random_victim(view, asker) : NULL;
    if (!victim)
        return false;
    view->evicted_us[view->evicted_us[0] <= view->evicted_us[1] ? 0 : 1] =
        view->now_us + EVICTION_US;
    fc_view_note(&view->favoured, asker, view->now_us + FAVOUR_US);
    fc_registry_disconnect(view, victim);
    return true;
}

/* -- neighbours ------------------------------------------------------------------------------- */

static void activate(struct fc_view *view, struct fc_registry_place *place)
{
    place->state = ACTIVE;
    place->due_us = fc_registry_is_found(place) ? view->now_us + FC_FOUND_LINK_US : NEVER;
    struct fc_key key = place->key;
    if (!fc_registry_is_additional(place))
        fc_view_unnote(&view->missed, &key);
    view->host.activate(view->host.ctx, &key);
}

static void on_neighbor(struct fc_view *view, const struct fc_key *key,
                        const struct fc_view_message *message)
{
    struct fc_registry_place *place = fc_registry_find(view, key);
    bool accepted = place->state == ACTIVE || place->named;
    if (place->state == LEAVING)
        return; /* a moment ago it was a neighbour: its patience ends with the link */
    /* A dial-only node chooses its hubs itself: one that it only audits or syncs with cannot make
     * itself one. */
    bool may_join =
        !(view->dial_only && (place->ours || place->outbound) && place->state == CONTACT);
    if (!accepted && may_join)
        accepted = fc_registry_degree(view) < view->host.active_max;
    if (!accepted && may_join && message->priority != FC_VIEW_LOW)
        accepted = make_room(view, key);
    fc_view_send(&view->host, key,
                 (struct fc_view_message){.kind = FC_VIEW_REPLY, .accepted = accepted});
    place = fc_registry_find(view, key); /* places move, and sending may close */
    if (accepted && place && place->state != ACTIVE) {
        place->near = false;
        place->ours = place->state == ASKED; /* both asked */
        activate(view, place);
    }
}

/* This node took one more than it has room for: another of its own choice goes. */
static void shed(struct fc_view *view, const struct fc_key *newcomer,
                 enum fc_registry_purpose purpose)
{
    struct fc_registry_place *victim;
    if (purpose == NEAR)
        victim = slowest(view, near_count(view) > near_max(view), newcomer);
    else
        victim = random_victim(view, newcomer);
    if (!victim)
        victim = fc_registry_find(view, newcomer);
    if (victim)
        fc_registry_disconnect(view, victim);
}

/* A link that is surplus stays while the node is catching up over it. */
static bool stays_for_catch_up(struct fc_view *view, struct fc_registry_place *place)
{
    if (!view->host.is_catching_up || !view->host.is_catching_up(view->host.ctx, &place->key))
        return false;
    if (view->trim_at_us > view->now_us + SECOND_US)
        view->trim_at_us = view->now_us + SECOND_US;
    return true;
}

/* Gives up links until the view is within its bound. */
static void trim(struct fc_view *view)
{
    for (;;) {
        struct fc_registry_place *victim = view->dial_only ? fc_local_hubs_surplus(view) : NULL;
        if (!victim && view->dial_only)
            victim = fc_hubs_surplus(view);
        if (!victim)
            victim = fc_hub_audits_surplus(view);
        if (!victim && fc_registry_degree(view) > view->host.active_max)
            victim = random_victim(view, &view->host.self);
        if (!victim || stays_for_catch_up(view, victim))
            return;
        fc_registry_disconnect(view, victim);
    }
}

static void on_accepted(struct fc_view *view, struct fc_registry_place *place)
{
    struct fc_key key = place->key;
    enum fc_registry_purpose purpose = place->purpose;
    bool full =
        !view->dial_only && !place->named && fc_registry_degree(view) >= view->host.active_max;
    if (full && purpose == SEEK) { /* others came first */
        fc_registry_disconnect(view, place);
        return;
    }
    for (uint32_t i = 0; view->dial_only && purpose == NEAR && i < view->count; i++)
        view->places[i].near = false; /* one near hub is enough */
    place->near = purpose == NEAR && !place->named;
    if (purpose != LOCAL && purpose != FOUND)
        view->rejected = 0;
    activate(view, place);
    if (full && fc_registry_find(view, &key))
        shed(view, &key, purpose);
    if (view->dial_only)
        trim(view);
    seek_later(view);
}

static void on_reply(struct fc_view *view, const struct fc_key *key, bool accepted)
{
    struct fc_registry_place *place = fc_registry_find(view, key);
    if (place->state == ACTIVE || place->state == LEAVING) /* both asked */
        return;
    if (place->state == CONTACT && accepted) {
        fc_registry_disconnect(view, place); /* it took too long */
    } else if (place->state == ASKED && accepted) {
        on_accepted(view, place);
    } else if (place->state == ASKED && fc_registry_is_found(place)) {
        place->state = CONTACT; /* the audit goes on, or the record might not be fetched */
        place->purpose = AUDIT;
        place->due_us = view->now_us + CONTACT_US;
        fc_hubs_on_refused(view, key);
    } else if (place->state == ASKED && fc_registry_is_additional(place)) {
        fc_registry_leave(view, place);
    } else if (place->state == ASKED) {
        /* The link stays a while: a newcomer learns over it who else there is. */
        place->state = CONTACT;
        place->due_us = view->now_us + CONTACT_US;
        fc_view_note(&view->avoided, key, view->now_us + AVOID_US);
        if (view->dial_only)
            fc_hubs_on_refused(view, key);
        failed(view, place->purpose);
        place->purpose = SEEK;
    }
}

static void on_disconnect(struct fc_view *view, const struct fc_key *key)
{
    struct fc_registry_place *place = fc_registry_find(view, key);
    fc_view_note(&view->avoided, key, view->now_us + AVOID_US);
    if (place->state == LEAVING)
        return; /* both gave it up */
    if (place->state == ACTIVE)
        fc_registry_retire(view, place, 2 * LEAVE_US); /* the other end closes it */
    else
        fc_registry_leave(view, place);
    if (view->dial_only) {
        fc_hubs_on_lost(view);
        fc_hubs_on_refused(view, key);
    }
    view->seek_at_us = view->now_us;
}

static void on_message(struct fc_view *view, const struct fc_key *key, struct fc_span bytes,
                       uint64_t now_us)
{
    struct fc_view_message message;
    view->now_us = now_us;
    if (!fc_registry_find(view, key) && !fc_served_has(&view->served, key) &&
        !add_inbound(view, key))
        return;
    enum fc_err err = fc_view_decode(bytes, &message);
    if (err != FC_OK) {
        view->host.punish(view->host.ctx, key, fc_err_text(err));
        return;
    }
    if (!fc_registry_find(view, key)) {
        fc_served_on_message(&view->served, key, &message, now_us);
        return;
    }
    switch (message.kind) {
    case FC_VIEW_NEIGHBOR:
        on_neighbor(view, key, &message);
        break;
    case FC_VIEW_REPLY:
        on_reply(view, key, message.accepted);
        break;
    case FC_VIEW_DISCONNECT:
        on_disconnect(view, key);
        break;
    case FC_VIEW_JOIN:
    case FC_VIEW_FORWARD_JOIN:
    case FC_VIEW_SHUFFLE:
    case FC_VIEW_SHUFFLE_REPLY:
        break; /* of another view: not for this one */
    }
}

/* -- links ------------------------------------------------------------------------------------ */

static void on_membership(struct fc_view *view, uint64_t now_us)
{
    view->now_us = now_us;
    fc_roles_update(view);
    fc_redraw_on_membership(view);
    trim(view);
    view->hubs.settled_count = 0;
    if (view->starved) { /* there may be someone now */
        view->starved = false;
        view->rejected = 0;
        seek_later(view);
    }
}

static void on_bootstrap(struct fc_view *view, const struct fc_bootstrap *list, uint32_t count)
{
    view->host.bootstrap = list;
    view->host.bootstrap_count = count;
    fc_visits_relist(&view->visits);
}

static void on_open(struct fc_view *view, const struct fc_key *key, bool inbound, uint64_t now_us)
{
    view->now_us = now_us;
    fc_visits_opened(&view->visits, key, now_us);
    struct fc_registry_place *place = fc_registry_find(view, key);
    bool local = place && fc_registry_is_additional(place);
    bool came_back = !local && fc_view_unnote(&view->missed, key);
    if (!place && !fc_served_has(&view->served, key) && add_inbound(view, key))
        place = fc_registry_find(view, key);
    if (!place)
        return;
    place->outbound = !inbound;
    if (place->state != DIALLING)
        return;
    if (place->named)
        place->purpose = NAMED;
    else if (place->purpose == AUDIT && came_back && !view->dial_only)
        place->purpose = SWAP;
    else if (!local && fc_registry_degree(view) < active_low(view))
        place->purpose = SEEK;
    place->state = CONTACT;
    place->due_us = view->now_us + CONTACT_US;
    if (place->purpose != AUDIT)
        ask(view, place);
}

static void miss(struct fc_view *view, const struct fc_key *key)
{
    fc_view_note(&view->avoided, key, view->now_us + AVOID_US);
    fc_view_note(&view->missed, key, view->now_us + MISSED_US);
}

/* A node was reached but did not answer. A dial-only node would otherwise choose it again. */
static void unanswered(struct fc_view *view, const struct fc_key *key)
{
    if (view->dial_only)
        miss(view, key);
    else
        fc_view_note(&view->avoided, key, view->now_us + AVOID_US);
}

static void on_closed(struct fc_view *view, const struct fc_key *key, uint64_t now_us)
{
    view->now_us = now_us;
    fc_visits_closed(&view->visits, key, now_us);
    fc_served_remove(&view->served, key);
    struct fc_registry_place *place = fc_registry_find(view, key);
    if (!place)
        return;
    struct fc_registry_place lost = *place;
    fc_registry_leave(view, place);
    if (fc_registry_is_additional(&lost))
        return; /* what becomes of an additional link must not reorder the ordinary search */
    if (lost.state == ACTIVE) {
        miss(view, key);
        fc_hubs_on_lost(view);
        view->seek_at_us = now_us;
    } else if (lost.state != LEAVING && lost.ours) {
        unanswered(view, key);
        failed(view, lost.purpose);
    }
}

/* The peer is as good over its other link: whoever of the two had asked to be neighbours asks again
 * when that opens. */
static void on_replaced(struct fc_view *view, const struct fc_key *key, uint64_t now_us)
{
    view->now_us = now_us;
    fc_visits_closed(&view->visits, key, now_us);
    struct fc_registry_place *place = fc_registry_find(view, key);
    fc_served_remove(&view->served, key);
    if (!place)
        return;
    if (!place->ours || place->state == LEAVING) {
        fc_registry_leave(view, place);
        return;
    }
    if (place->state == ACTIVE && !fc_registry_is_additional(place))
        place->purpose = place->near ? NEAR : SEEK;
    place->state = DIALLING;
    place->near = false;
    place->due_us = now_us + DIAL_US;
    view->host.dial(view->host.ctx, key);
}

static void on_unreachable(struct fc_view *view, const struct fc_key *key, uint64_t now_us)
{
    view->now_us = now_us;
    fc_visits_closed(&view->visits, key, now_us);
    struct fc_registry_place *place = fc_registry_find(view, key);
    if (!place || place->state != DIALLING)
        return;
    enum fc_registry_purpose purpose = place->purpose;
    bool local = fc_registry_is_additional(place);
    fc_registry_leave(view, place);
    if (local)
        return;
    miss(view, key);
    failed(view, purpose);
}

/* Worth a place among the near: clearly quicker than what would go for it. */
static bool is_nearer(struct fc_view *view, const struct fc_registry_place *place)
{
    if (view->dial_only)
        return fc_hub_audits_take_near_try(view) && fc_hubs_is_nearer(view, &place->key);
    uint64_t own_us = round_trip_us(view, place);
    bool full = near_count(view) >= near_max(view);
    struct fc_registry_place *other = slowest(view, full, &place->key);
    return near_max(view) != 0 && own_us != NEVER && other &&
           own_us < round_trip_us(view, other) / 4 * 3;
}

static void run_due(struct fc_view *view, struct fc_registry_place *place)
{
    struct fc_registry_place due = *place;
    if (due.state == CONTACT && due.ours && due.purpose == AUDIT && is_nearer(view, place)) {
        place->purpose = NEAR;
        ask(view, place);
        return;
    }
    if (due.state == CONTACT && due.purpose == FOUND) {
        ask(view, place);
        return;
    }
    if (due.state == ACTIVE) { /* an additional link has had its time, unless it was named since */
        place->due_us = NEVER;
        if (!due.named)
            fc_registry_disconnect(view, place);
        return;
    }
    if (due.state == ASKED && view->host.may_be_queued &&
        view->host.may_be_queued(view->host.ctx, &due.key)) {
        place->due_us = view->now_us + SECOND_US;
        return;
    }
    if (due.state == CONTACT && fc_visits_holds(&view->visits, &due.key)) {
        place->due_us = view->now_us + CROWD_US;
        return;
    }
    fc_registry_leave(view, place);
    if (fc_registry_is_additional(&due))
        return;
    if (due.state == DIALLING)
        miss(view, &due.key);
    else if (due.state == ASKED)
        unanswered(view, &due.key);
    if (due.state != CONTACT && due.state != LEAVING)
        failed(view, due.purpose);
}

static void on_tick(struct fc_view *view, uint64_t now_us)
{
    view->now_us = now_us;
    fc_served_on_tick(&view->served, now_us);
    /* Who leaves is replaced by one seen already; sending may close one more. */
    for (uint32_t i = view->count; i-- > 0;)
        if (i < view->count && view->places[i].due_us <= now_us)
            run_due(view, &view->places[i]);
    if (view->trim_at_us <= now_us) {
        view->trim_at_us = NEVER;
        trim(view);
    }
    if (view->named_at_us <= now_us)
        seek_named(view);
    if (view->seek_at_us <= now_us)
        seek(view);
    if (view->audit_at_us <= now_us)
        (view->dial_only ? improve_hubs : audit)(view);
    struct fc_key key;
    if (fc_hub_audits_pick(view, &key))
        start(view, &key, AUDIT);
    if (fc_redraw_pick(view, fc_registry_may_seek, &key))
        start(view, &key, SWAP);
    while (fc_local_hubs_pick(view, &key))
        start(view, &key, LOCAL);
    fc_visits_tick(&view->visits, now_us);
}

static uint64_t deadline_us(const struct fc_view *view)
{
    uint64_t at_us = fc_earlier(view->seek_at_us, view->audit_at_us);
    at_us = fc_earlier(at_us, fc_redraw_deadline_us(view));
    at_us = fc_earlier(at_us, fc_hub_audits_deadline_us(view));
    at_us = fc_earlier(at_us, fc_local_hubs_deadline_us(view));
    at_us = fc_earlier(at_us, view->visits.due_us);
    at_us = fc_earlier(at_us, view->named_at_us);
    at_us = fc_earlier(at_us, view->trim_at_us);
    at_us = fc_earlier(at_us, view->served.deadline_us);
    for (uint32_t i = 0; i < view->count; i++)
        at_us = fc_earlier(at_us, view->places[i].due_us);
    return at_us;
}

const struct fc_view_ops fc_view_registry = {
    .name = "registry",
    .active_default = FC_REGISTRY_ACTIVE,
    .create = create,
    .destroy = destroy,
    .on_membership = on_membership,
    .on_bootstrap = on_bootstrap,
    .on_open = on_open,
    .on_closed = on_closed,
    .on_replaced = on_replaced,
    .on_unreachable = on_unreachable,
    .on_message = on_message,
    .audits_hub = fc_hub_audits_includes,
    .on_finding = fc_hub_audits_on_finding,
    .on_tick = on_tick,
    .deadline_us = deadline_us,
};
