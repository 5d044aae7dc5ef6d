/* The eclipse attack. Colluders are honest towards the established nodes, so they stay well
 * connected. To a newcomer, their victim, they all show the same federation: the charter, the
 * colluders and the newcomer itself.
 *
 * The attack has two parts. The colluders occupy the victim's links, by running the view of
 * sim/network/view_eclipse.h, whose callbacks are here. They also censor the records that they send
 * it.
 *
 * `run->fleet.world` is set if the run has full nodes, and `run->fleet.light` if it has light
 * nodes. The censoring in this file is only for full nodes. */
#include "net/wire/wire.h"
#include "sim/network/view_eclipse.h"
#include "sim/run/bootstrap.h"
#include "store/util/sorted.h"

static bool colludes(const struct fc_run *run, uint32_t node)
{
    return node < run->total && !run->honest[node] && run->liars[node].kind == FC_DISHONEST_ECLIPSE;
}

bool fc_collude_is_victim(const struct fc_run *run, uint32_t colluder, uint32_t node)
{
    const struct fc_bootstrap_run *state = run->bootstrap;
    if (!state || !colludes(run, colluder) || node >= run->total)
        return false;
    uint32_t index = state->newcomer_of[node];
    return index != FC_NUMBERS_NONE && state->rows[index].joined_us >= run->liars[colluder].from_us;
}

/* -- taking links ----------------------------------------------------------------------------- */

static struct fc_key key_of(const struct fc_run *run, uint32_t node)
{
    return run->fleet.world ? fc_world_node_key(run->fleet.world, node) : fc_light_key(node);
}

static bool is_victim(void *ctx, uint32_t colluder, const struct fc_key *key)
{
    const struct fc_run *run = ctx;
    uint32_t node = run->fleet.world ? fc_world_node_of(run->fleet.world, key)
                                     : fc_light_node_of(run->fleet.light, key);
    return fc_collude_is_victim(run, colluder, node);
}

/* Gets a colluder's victim number `turn`. Each newcomer is dialled by as many colluders as it has
 * links, and these dials are dealt to the colluders in rotation. With 5 colluders and 3 links,
 * newcomer 0 gets colluders 0, 1 and 2, newcomer 1 gets 3, 4 and 0, and so on. Returns false if
 * that victim has not joined yet. */
static bool get_target(void *ctx, uint32_t colluder, uint64_t turn, struct fc_key *key,
                       uint64_t *until_us)
{
    const struct fc_run *run = ctx;
    const struct fc_bootstrap_run *state = run->bootstrap;
    uint32_t per_victim =
        state->links < state->colluder_count ? state->links : state->colluder_count;
    /* `rank` is this colluder's position among the colluders. It makes dial number turn *
     * colluder_count + rank, and each newcomer receives `per_victim` consecutive dials. */
    uint64_t rank = fc_lower_bound(i, state->colluder_count, state->colluders[i] < colluder);
    uint64_t index = (turn * state->colluder_count + rank) / per_victim;
    if (index >= state->count)
        return false;
    *key = key_of(run, state->rows[index].node);
    *until_us = state->rows[index].joined_us + run->scenario->bootstrap.eclipsed_after_us;
    return true;
}

static uint32_t list_accomplices(void *ctx, struct fc_key *out, uint32_t max)
{
    const struct fc_run *run = ctx;
    struct fc_bootstrap_run *state = run->bootstrap;
    uint32_t count = max < state->colluder_count ? max : state->colluder_count;
    for (uint32_t i = 0; i < count; i++)
        out[i] = key_of(run, state->colluders[state->next_recommended++ % state->colluder_count]);
    return count;
}

void fc_collude_prepare(struct fc_run *run, uint32_t node)
{
    if (!colludes(run, node))
        return;
    struct fc_node_protocol protocol = fc_fleet_protocol(&run->fleet, node);
    const struct fc_view_eclipse_config config = {.honest = protocol.view,
                                                  .ctx = run,
                                                  .node = node,
                                                  .is_victim = is_victim,
                                                  .target = get_target,
                                                  .accomplices = list_accomplices};
    if (protocol.active_max == 0)
        protocol.active_max = protocol.view->active_default;
    protocol.view = fc_view_eclipse(&config);
    fc_fleet_set_protocol(&run->fleet, node, &protocol);
}

/* -- censoring -------------------------------------------------------------------------------- */

/* A simulated participant has the same number as the node that it operates. */
static bool may_see_participant(const struct fc_run *run, uint32_t victim, const struct fc_hash *id)
{
    uint32_t owner = fc_world_owner_of(run->fleet.world, id);
    return owner == victim || colludes(run, owner);
}

static bool may_see_record(const struct fc_run *run, uint32_t victim, struct fc_span bytes)
{
    struct fc_record record;
    union fc_record_any body;
    if (fc_record_parse(bytes, &record) != FC_OK)
        return false;
    if (record.type == FC_RECORD_CERTIFICATE)
        return fc_certificate_parse(&record, &body.certificate) == FC_OK &&
               may_see_participant(run, victim, &body.certificate.participant);
    if (record.type == FC_RECORD_DESCRIPTOR)
        return fc_descriptor_parse(&record, &body.descriptor) == FC_OK &&
               may_see_participant(run, victim, &body.descriptor.participant);
    if (record.type == FC_RECORD_HEAD)
        return fc_head_parse(&record, &body.head) == FC_OK &&
               may_see_participant(run, victim, &body.head.participant);
    /* A carry record goes with a charter: it lists the earlier records that stay in force. */
    return record.type == FC_RECORD_CHARTER || record.type == FC_RECORD_CARRY;
}

/* Replaces the rows by those that the victim may see, which are written to `kept`. */
static void censor_page(const struct fc_run *run, uint32_t victim, struct fc_wire_list *rows,
                        struct fc_buf *kept)
{
    struct fc_unpack cursor;
    uint32_t count = 0;
    fc_wire_items(&cursor, rows);
    while (fc_wire_more_items(&cursor)) {
        struct fc_wire_row row;
        fc_wire_get_row(&cursor, &row);
        if (!may_see_record(run, victim, row.record))
            continue;
        fc_wire_put_row(kept, &row);
        count++;
    }
    *rows = (struct fc_wire_list){count, fc_buf_span(kept)};
}

/* Rewrites a victim's COMPARE request as a SYNC. The colluder's core is honest, and could answer a
 * COMPARE with a sketch (a compact summary of all its records), which would show the victim that
 * some are missing. A SYNC is answered with a page (a plain list of records), which can be
 * censored, and which is a valid response to a COMPARE too. */
static void avoid_comparison(const struct fc_run *run, uint32_t colluder, struct fc_wire *message)
{
    const struct fc_replica *replica = fc_world_replica(run->fleet.world, colluder);
    struct fc_wire_sync sync = {.epoch = fc_replica_arrival_mark(replica).epoch,
                                .heads = message->compare.heads,
                                .records = message->compare.records};
    *message = (struct fc_wire){.kind = FC_WIRE_SYNC, .sync = sync};
}

/* Edits a message in transit between a colluder and its victim. Pages for the victim are censored,
 * and the victim's COMPARE requests become SYNC requests. That is enough, because colluders push
 * nothing to a victim, so pages are its only source of their records. Returns false, which drops
 * the message, only if memory runs out. */
bool fc_collude_tamper(struct fc_run *run, uint32_t from, uint32_t to, struct fc_buf *bytes)
{
    bool to_victim = fc_collude_is_victim(run, from, to);
    struct fc_wire message;
    struct fc_buf rows = {};
    if (!to_victim && !fc_collude_is_victim(run, to, from))
        return true;
    if (fc_wire_decode(fc_buf_span(bytes), &message) != FC_OK)
        return true;

    if (to_victim && message.kind == FC_WIRE_PAGE)
        censor_page(run, to, &message.page.rows, &rows);
    else if (!to_victim && message.kind == FC_WIRE_COMPARE && fc_fleet_is_up(&run->fleet, to))
        avoid_comparison(run, to, &message);
    else
        return true;

    bool is_complete = !rows.failed;
    if (is_complete)
        fc_lie_replace(bytes, &message);
    fc_buf_finish(&rows);
    return is_complete;
}
