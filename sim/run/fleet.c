#include "sim/run/fleet.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/light/light_join.h"
#include "sim/network/view_hyparview.h"
#include "sim/network/view_static.h"
#include "sim/scenario/modules.h"
#include "sim/world/gate.h"

/* -- making ----------------------------------------------------------------------------------- */

/* A built-in protocol or a loaded module; NULL: neither has this name. */
static const struct fc_spread_ops *spread_named(const struct fc_run_modules *modules,
                                                const char *name)
{
    for (uint32_t i = 0; modules && i < modules->count; i++)
        if (strcmp(modules->hosts[i].module.name, name) == 0)
            return &modules->hosts[i].ops;
    return fc_module_spread(name);
}

const char *fc_fleet_country(const struct fc_fleet *fleet, uint32_t node)
{
    return fleet->topology->sites[fc_underlay_site(fleet->config.underlay, node)].country;
}

uint32_t fc_fleet_named_hubs(const struct fc_fleet *fleet, uint32_t node,
                             uint32_t hubs[FC_VIEW_NAMED_MAX])
{
    const struct fc_classes *classes = fleet->config.classes;
    const struct fc_class_spec *spec = fc_classes_spec(classes, node);
    const char *country = fc_fleet_country(fleet, node);
    uint32_t index = fc_classes_find(classes, spec->hubs), count = 0;
    for (uint32_t i = 0; index != FC_CLASS_NONE && i < classes->list[index].size; i++) {
        uint32_t hub = classes->list[index].members[i];
        if (spec->hubs_by == FC_HUBS_BY_COUNTRY &&
            (country[0] == 0 || strcmp(fc_fleet_country(fleet, hub), country) != 0))
            continue;
        if (count == FC_VIEW_NAMED_MAX)
            return count + 1;
        hubs[count++] = hub;
    }
    return count;
}

struct fc_node_protocol fc_fleet_protocol(const struct fc_fleet *fleet, uint32_t node)
{
    const struct fc_class_spec *spec = fc_classes_spec(fleet->config.classes, node);
    struct fc_node_protocol protocol = {.view = fc_module_view(spec->view),
                                        .spread = spread_named(fleet->config.modules, spec->spread),
                                        .active_max = spec->active,
                                        .fanout = spec->fanout,
 .dial_only_max = spec->dial_only_max};
    uint32_t hubs = fc_fleet_named_hubs(fleet, node, protocol.hubs);
    protocol.hub_count = hubs < FC_VIEW_NAMED_MAX ? hubs : FC_VIEW_NAMED_MAX;
    return protocol;
}

/* federation.dials_only takes its share from the end of the initial nodes, whatever their class. */
bool fc_fleet_dials_only(const struct fc_fleet *fleet, uint32_t node)
{
    const struct fc_class_spec *spec = fc_classes_spec(fleet->config.classes, node);
    uint64_t last =
        (uint64_t)fleet->nodes * fleet->config.scenario->federation.dials_only_ppm / 1000000;
    return !spec || spec->dials_only || (node < fleet->nodes && node >= fleet->nodes - last);
}

void fc_fleet_set_protocol(struct fc_fleet *fleet, uint32_t node,
                           const struct fc_node_protocol *protocol)
{
    if (fleet->world)
        fc_world_set_protocol(fleet->world, node, protocol);
    else
        fc_light_set_protocol(fleet->light, node, protocol);
}

void fc_fleet_apply_class(struct fc_fleet *fleet, uint32_t node)
{
    const struct fc_classes *classes = fleet->config.classes;
    const struct fc_class_draw drawn = fc_classes_draw(classes, node);
    /* A full node that only dials out has no endpoint, so its peers do not even try. */
    const struct fc_network_access access = {.up_bps = drawn.up_bps,
                                             .down_bps = drawn.down_bps,
                                             .verify_us = drawn.verify_us,
                                             .dials_only =
                                                 fleet->light && fc_fleet_dials_only(fleet, node)};
    fc_network_set_access(fc_fleet_network(fleet), node, &access);
    const struct fc_node_protocol protocol = fc_fleet_protocol(fleet, node);
    fc_fleet_set_protocol(fleet, node, &protocol);
    if (fleet->light)
        fc_light_set_country(fleet->light, node, fc_fleet_country(fleet, node));
}

static bool connected(void *ctx, uint32_t a, uint32_t b)
{
    return fc_underlay_connected(ctx, a, b);
}

static uint64_t transmit(void *ctx, uint32_t from, uint32_t to, uint64_t bytes, uint64_t now_us)
{
    return fc_underlay_transmit(ctx, from, to, bytes, now_us);
}

static uint32_t route_jitter_us(void *ctx, uint32_t a, uint32_t b)
{
    return fc_underlay_jitter_us(ctx, a, b);
}

static uint32_t route_loss_ppm(void *ctx, uint32_t a, uint32_t b)
{
    return fc_underlay_loss_ppm(ctx, a, b);
}

static void attach_underlay(struct fc_fleet *fleet)
{
    struct fc_underlay *underlay = fleet->config.underlay;
    fc_network_set_underlay(fc_fleet_network(fleet),
                            &(struct fc_network_underlay){
                                .ctx = underlay,
                                .connected = connected,
                                .jitter_us = route_jitter_us,
                                .loss_ppm = route_loss_ppm,
                                .transmit = fc_underlay_has_speeds(underlay) ? transmit : NULL});
}

static bool has_static_view(const struct fc_fleet *fleet)
{
    return strcmp(fleet->config.scenario->federation.view, fc_view_static.name) == 0;
}

static struct fc_network_config network_of(const struct fc_fleet_config *config)
{
    const struct fc_links_spec *links = &config->scenario->links;
    return (struct fc_network_config){.latency_us = config->latency_us,
                                      .jitter_us = links->jitter_us,
                                      .jitter_kind = links->jitter_kind,
                                      .jitter_shape_milli = links->jitter_shape_milli,
                                      .bandwidth_bps_max = links->bandwidth_bps_max,
                                      .bandwidth_bps = links->bandwidth_bps,
                                      .access_bps = links->access_bps,
                                      .loss_ppm = links->loss_ppm,
                                      .duplicate_ppm = links->duplicate_ppm,
                                      .reorder_ppm = links->reorder_ppm,
                                      .queue_max = links->queue_max,
 .silence_us = links->silence_us};
}

static enum fc_err make_light(const struct fc_fleet_config *config, struct fc_fleet *fleet)
{
    struct fc_light_config light = {.seed = config->scenario->seed,
                                    .nodes = fleet->nodes + config->newcomers,
                                    .later = config->newcomers,
                                    .feeds = fc_fleet_first_joiner_feed(fleet) + config->newcomers,
                                    .links = network_of(config),
                                    .edges = (const uint32_t(*)[2])fleet->static_links,
                                    .edge_count = fleet->static_link_count,
                                    .ctx = config->ctx,
                                    .arrived = config->arrived,
                                    .alarm = config->light_alarm,
                                    .tamper = config->light_tamper,
                                    .limit = config->observer.limit,
                                    .heard = config->light_heard,
                                    .sent = config->light_sent};
    return fc_light_create(&light, &fleet->light);
}

/* Countries come from the topology; without one a few take turns. */
static void name_member(const struct fc_fleet *fleet, uint32_t index, struct fc_world_member *out)
{
    static const char *const countries[] = {"FR", "DE", "IT", "ES", "NL", "BE", "PL", "SE"};
    const struct fc_topology *topology = fleet->topology;
    const char *country = countries[index % 8];
    snprintf(out->name, sizeof out->name, "n%u", index);
    uint32_t site = index < fleet->nodes ? fc_underlay_site(fleet->config.underlay, index) : index;
    if (site < topology->node_count && topology->sites[site].country[0] != 0)
        country = topology->sites[site].country;
    memcpy(out->country, country, 2);
}

static bool may_publish(const struct fc_fleet *fleet, uint32_t feed)
{
    return fc_classes_spec(fleet->config.classes, fc_fleet_host(fleet, feed))->publishes;
}

/* Shares the initial entries among the feeds that publish, or among all if none does. */
static enum fc_err share_entries(struct fc_fleet *fleet, uint32_t entries)
{
    uint32_t publishers = 0;
    fleet->entries = calloc(fleet->feeds, sizeof *fleet->entries);
    if (!fleet->entries)
        return FC_E_NOMEM;
    for (uint32_t feed = 0; feed < fleet->feeds; feed++)
        publishers += may_publish(fleet, feed);
    uint32_t left = publishers > 0 ? publishers : fleet->feeds;
    for (uint32_t feed = 0; feed < fleet->feeds && left > 0; feed++) {
        if (publishers > 0 && !may_publish(fleet, feed))
            continue;
        fleet->entries[feed] = entries / left--;
        entries -= fleet->entries[feed];
    }
    return FC_OK;
}

/* Those beyond the nodes are participants whose feeds are published at others' nodes. */
static void seed_world(struct fc_fleet *fleet)
{
    uint32_t count = fleet->nodes > fleet->feeds ? fleet->nodes : fleet->feeds;
    struct fc_world_member *members = calloc(count, sizeof *members);
    assert(members);
    for (uint32_t i = 0; i < count; i++) {
        name_member(fleet, i, &members[i]);
        members[i].dials_only = fc_fleet_dials_only(fleet, i);
        members[i].hosted = i >= fleet->nodes;
        members[i].host = fc_fleet_host(fleet, i);
        members[i].entries = fleet->entries && i < fleet->feeds ? fleet->entries[i] : 0;
        members[i].entry_bytes = fleet->config.scenario->federation.entry_bytes;
    }
    fc_world_seed(fleet->world, members, count, fleet->feeds);
    free(members);
}

static enum fc_err prepare_world(struct fc_fleet *fleet)
{
    fleet->outside = malloc(fleet->nodes);
    if (!fleet->outside)
        return FC_E_NOMEM;
    memset(fleet->outside, 1, fleet->nodes);
    for (uint32_t i = 0; i < fleet->nodes; i++) {
        struct fc_world_member member = {0};
        name_member(fleet, i, &member);
        uint32_t made = fc_world_prepare(fleet->world, member.name, i == 0 ? FC_WORLD_NONE : 0,
                                         fc_fleet_dials_only(fleet, i));
        assert(made == i);
        fc_world_country(fleet->world, i, member.country);
    }
    return FC_OK;
}

/* The others find whom to hold in the registry; HyParView begins with a contact, as light nodes do.
 */
static void set_contacts(struct fc_fleet *fleet)
{
    const uint32_t first = 0;
    for (uint32_t i = 1; i < fleet->nodes; i++)
        fc_world_contacts(fleet->world, i, &first, 1);
}

/* The links of `view: static`: the topology's edges join the first nodes of their sites, and every
 * other node is linked to the first node of its site. */

static enum fc_err refuse(const struct fc_fleet *fleet, uint32_t empty_site, struct fc_error *error)
{
    const struct fc_topology *topology = fleet->topology;
    if (fleet->nodes < topology->node_count)
        return fc_error_set(
            error, FC_E_ARG,
            "federation.view static: federation.nodes must equal the topology's %u nodes, not "
            "%u, or exceed them; '%s' has no node",
            topology->node_count, fleet->nodes, topology->sites[empty_site].name);
    return fc_error_set(
        error, FC_E_ARG,
        "federation.view static needs a node at every site, but '%s' has none; place the "
        "nodes by site",
        topology->sites[empty_site].name);
}

static void add_link(struct fc_fleet *fleet, uint32_t a, uint32_t b)
{
    fleet->static_links[fleet->static_link_count][0] = a;
    fleet->static_links[fleet->static_link_count++][1] = b;
}

static enum fc_err fleet_find_static_links(struct fc_fleet *fleet, struct fc_error *error)
{
    const struct fc_topology *topology = fleet->topology;
    uint32_t *first = malloc(topology->node_count * sizeof *first);
    fleet->static_links = calloc(topology->edge_count + fleet->nodes, sizeof *fleet->static_links);
    enum fc_err err = first && fleet->static_links ? FC_OK : FC_E_NOMEM;
    if (first)
        memset(first, 0xff, topology->node_count * sizeof *first);
    for (uint32_t i = 0; err == FC_OK && i < fleet->nodes; i++) {
        uint32_t site = fc_underlay_site(fleet->config.underlay, i);
        if (first[site] == FC_TOPOLOGY_NONE)
            first[site] = i;
        else
            add_link(fleet, first[site], i);
    }
    for (uint64_t i = 0; err == FC_OK && i < topology->edge_count; i++) {
        const struct fc_edge *edge = &topology->edges[i];
        bool has_a = first[edge->a] != FC_TOPOLOGY_NONE, has_b = first[edge->b] != FC_TOPOLOGY_NONE;
        if (has_a && has_b)
            add_link(fleet, first[edge->a], first[edge->b]);
        else if (has_a || has_b)
            err = refuse(fleet, has_a ? edge->b : edge->a, error);
    }
    free(first);
    return err;
}

/* Gives full nodes their peers among those links. */
static void fleet_set_static_contacts(struct fc_fleet *fleet)
{
    size_t *end = calloc(fleet->nodes + 1u, sizeof *end); /* of each node's part of `peers` */
    uint32_t *peers = calloc(2 * fleet->static_link_count + 1, sizeof *peers);
    assert(end && peers);
    for (size_t i = 0; i < 2 * fleet->static_link_count; i++)
        end[fleet->static_links[i / 2][i % 2] + 1]++;
    for (uint32_t i = 0; i < fleet->nodes; i++)
        end[i + 1] += end[i];
    for (size_t i = 0; i < 2 * fleet->static_link_count; i++)
        peers[end[fleet->static_links[i / 2][i % 2]]++] = fleet->static_links[i / 2][1 - i % 2];
    for (uint32_t i = 0; i < fleet->nodes; i++) {
        size_t begin = i > 0 ? end[i - 1] : 0;
        fc_world_contacts(fleet->world, i, peers + begin, (uint32_t)(end[i] - begin));
    }
    free(peers);
    free(end);
}

static enum fc_err make_world(const struct fc_fleet_config *config, struct fc_fleet *fleet)
{
    const struct fc_scenario *scenario = config->scenario;
    const struct fc_federation_spec *spec = &scenario->federation;
    struct fc_world_config world = {.seed = scenario->seed,
                                    .links = network_of(config),
                                    .governors = spec->governors,
                                    .pace = spec->pace,
                                    .batch_us = spec->batch_us,
 .feeds = spec->feeds ? spec->feeds : UINT32_MAX,
                                    .peers_active_max = spec->active,
                                    .view = fc_module_view(spec->view),
                                    .spread = spread_named(fleet->config.modules, spec->spread),
                                    .spread_fanout = spec->fanout,
                                    .lmdb_dir = config->lmdb_dir,
                                    .ctx = config->ctx,
                                    .line = config->line,
                                    .tamper = config->tamper,
                                    .observer = config->observer,
                                    .gates = config->gates,
                                    .counters = true,
                                    .log = config->log};
    world.links.handshake_trips = 4; /* two for ZeroMQ's greeting, two for CURVE */
    enum fc_err err = fc_world_create(&world, &fleet->world);
    if (err == FC_OK && spec->entries > 0)
        err = share_entries(fleet, spec->entries);
    if (err != FC_OK)
        return err;
    if (spec->start == FC_START_SEEDED)
        seed_world(fleet);
    if (spec->start == FC_START_JOIN)
        err = prepare_world(fleet);
    if (err == FC_OK && has_static_view(fleet))
        fleet_set_static_contacts(fleet);
    if (spec->start == FC_START_SEEDED && world.view == &fc_view_hyparview)
        set_contacts(fleet);
    return err;
}

enum fc_err fc_fleet_create(const struct fc_fleet_config *config, struct fc_fleet *fleet,
                            struct fc_error *error)
{
    const struct fc_federation_spec *spec = &config->scenario->federation;
    *fleet = (struct fc_fleet){.config = *config,
                               .topology = config->topology,
                               .nodes = spec->nodes,
                               .feeds = spec->feeds ? spec->feeds : spec->nodes};
    if (fleet->feeds > fleet->nodes && spec->start == FC_START_JOIN) {
        return fc_error_set(
            error, FC_E_ARG,
            "federation.feeds: having more feeds than nodes requires federation.start: seeded");
    }
    enum fc_err err = has_static_view(fleet) ? fleet_find_static_links(fleet, error) : FC_OK;
    if (err == FC_OK)
        err = spec->kind == FC_NODE_LIGHT ? make_light(config, fleet) : make_world(config, fleet);
    if (err == FC_OK)
        attach_underlay(fleet);
    for (uint32_t i = 0; err == FC_OK && i < fleet->nodes; i++)
        fc_fleet_apply_class(fleet, i);
    if (err != FC_OK && error->text[0] == 0)
        (void)fc_error_set(error, err, "cannot create %u nodes: %s", fleet->nodes, fc_err_text(err));
    return err;
}

void fc_fleet_finish(struct fc_fleet *fleet)
{
    fc_world_destroy(fleet->world);
    fc_light_destroy(fleet->light);
    free(fleet->static_links);
    free(fleet->outside);
    free(fleet->entries);
    *fleet = (struct fc_fleet){0};
}

/* -- nodes ------------------------------------------------------------------------------------ */

uint32_t fc_fleet_count(const struct fc_fleet *fleet)
{
    return fleet->world ? fc_world_count(fleet->world) : fc_light_count(fleet->light);
}

const char *fc_fleet_name(const struct fc_fleet *fleet, uint32_t node)
{
    return fleet->world && node < fc_world_count(fleet->world) ? fc_world_name(fleet->world, node)
                                                               : "node";
}

static uint32_t who_lets_in(const struct fc_fleet *fleet)
{
    for (uint32_t i = 0; i < fleet->nodes; i++)
        if (fc_world_can_govern(fleet->world, i))
            return i;
    return FC_WORLD_NONE;
}

static bool is_outside(const struct fc_fleet *fleet, uint32_t node)
{
    return fleet->outside && node < fleet->nodes && fleet->outside[node];
}

bool fc_fleet_can_start(const struct fc_fleet *fleet, uint32_t node)
{
    return !is_outside(fleet, node) || node == 0 || who_lets_in(fleet) != FC_WORLD_NONE;
}

enum { OUTSIDE_WITH_LIST = 2 }; /* a value of fc_fleet.outside */
enum { HEARTBEAT_BYTES = 340 };

void fc_fleet_bootstrap(struct fc_fleet *fleet, uint32_t node, const uint32_t *peers,
                        uint32_t count)
{
    if (fleet->light)
        fc_light_bootstrap(fleet->light, node, peers, count);
    else
        fc_world_contacts(fleet->world, node, peers, count);
    if (is_outside(fleet, node))
        fleet->outside[node] = OUTSIDE_WITH_LIST;
}

/* It starts, dials the one that lets it in, and governors admit it there. */
static void join(struct fc_fleet *fleet, uint32_t node)
{
    uint32_t at = node == 0 ? 0 : who_lets_in(fleet);
    assert(at != FC_WORLD_NONE);
    bool has_list = fleet->outside[node] == OUTSIDE_WITH_LIST;
    fleet->outside[node] = 0;
    if (node != 0 && !has_list && !has_static_view(fleet))
        fc_world_join_through(fleet->world, node, at);
    fc_world_start(fleet->world, node);
    fc_world_admit(fleet->world, node, at);
    if (has_list)
        fc_world_introduce(fleet->world, node, at);
}

/* A daemon signs a heartbeat when it joins, and that builds its feed's tree. */
static void open_light_feed(struct fc_fleet *fleet, uint32_t node)
{
    struct fc_light_counts counts;
    fc_light_node_counts(fleet->light, node, &counts);
    if (fleet->config.scenario->federation.start == FC_START_JOIN && node < fleet->feeds &&
        counts.deltas == 0 &&
        strcmp(fc_classes_spec(fleet->config.classes, node)->spread, "plumtree") == 0)
        fc_light_publish(fleet->light, node, node, HEARTBEAT_BYTES);
}

void fc_fleet_start(struct fc_fleet *fleet, uint32_t node)
{
    if (fleet->light) {
        fleet->config.observer.life(fleet->config.observer.ctx, node, true);
        fc_light_start(fleet->light, node, node == 0 || has_static_view(fleet) ? FC_LIGHT_NONE : 0);
        open_light_feed(fleet, node);
    } else if (is_outside(fleet, node)) {
        join(fleet, node);
    } else {
        fc_world_start(fleet->world, node);
    }
}

void fc_fleet_crash(struct fc_fleet *fleet, uint32_t node)
{
    if (fleet->light) {
        fleet->config.observer.life(fleet->config.observer.ctx, node, false);
        fc_light_crash(fleet->light, node);
    } else {
        fc_world_crash(fleet->world, node);
    }
}

bool fc_fleet_is_up(const struct fc_fleet *fleet, uint32_t node)
{
    if (fleet->light)
        return fc_light_is_up(fleet->light, node);
    return node < fc_world_count(fleet->world) && fc_world_is_up(fleet->world, node);
}

bool fc_fleet_is_awake(const struct fc_fleet *fleet, uint32_t node)
{
    return fc_fleet_is_up(fleet, node) && !fc_network_is_frozen(fc_fleet_network(fleet), node);
}

uint32_t fc_fleet_neighbours(const struct fc_fleet *fleet, uint32_t node, uint32_t *out,
                             uint32_t max)
{
    if (fleet->light)
        return fc_light_neighbours(fleet->light, node, out, max);
    const struct fc_core *core = fc_world_core(fleet->world, node);
    uint32_t count = 0;
    for (size_t i = 0; core && i < fc_core_peer_count(core); i++) {
        struct fc_peer_info info;
        fc_core_peer_at(core, i, &info);
        if (!info.active)
            continue;
        if (count < max)
            out[count] = fc_world_node_of(fleet->world, &info.key);
        count++;
    }
    return count;
}

/* -- publishing ------------------------------------------------------------------------------- */

/* As a push carries it: the signed head with its operations, and the frames of its contents. */
static uint64_t bytes_of(const struct fc_fleet *fleet, uint32_t node,
                         struct fc_publication *publication)
{
    struct fc_replica *replica = fc_world_replica(fleet->world, node);
    struct fc_hash owner = fc_world_participant(fleet->world, publication->feed);
    struct fc_buf record = {0}, ops = {0}, frame = {0};
    bool has_ops;
    uint64_t bytes = 0;
    if (fc_replica_head(replica, &owner, &record, &ops, &has_ops) == FC_OK)
        bytes = record.len + ops.len;
    publication->head_bytes = record.len;
    for (uint32_t i = 0; i < publication->count; i++) {
        struct fc_content content;
        struct fc_hash key_hash = fc_key_hash(fc_span_str(publication->ops[i].key));
        fc_buf_clear(&frame);
        if (publication->ops[i].content &&
            fc_replica_content_frame(replica, &owner, &key_hash, &frame, &content) == FC_OK)
            bytes += content.bytes.len;
    }
    fc_buf_finish(&record);
    fc_buf_finish(&ops);
    fc_buf_finish(&frame);
    return bytes;
}

/* With gates, a publication stands for a scheduled harvest. Once the node has caught up, only its
 * clock can close the gate. The publication is then a command, which the gate allows with an earlier
 * date. */
static enum fc_err publish_full(const struct fc_fleet *fleet, uint32_t node,
                                const struct fc_publication *what)
{
    const struct fc_gate *gate = fc_world_gate(fleet->world, node);
    if (fleet->config.gates == FC_WORLD_GATES_OFF || gate->has_opened ||
        (gate->evidence.is_caught_up &&
         fc_world_gate_check(fleet->world, node, FC_GATE_LOCAL).state == FC_GATE_CLOCK_AHEAD))
        return fc_world_publish(fleet->world, node, what->feed, what->ops, what->count);
    return fc_world_publish_as(fleet->world, FC_GATE_LOCAL, node, what->feed, what->ops,
                               what->count);
}

enum fc_err fc_fleet_publish(struct fc_fleet *fleet, struct fc_publication *publication)
{
    uint32_t node = fc_fleet_host(fleet, publication->feed);
    struct fc_feed feed;
    if (!fc_fleet_is_up(fleet, node))
        return FC_E_CLOSED;
    if (fleet->light) {
        publication->bytes = publication->content_bytes;
        uint32_t delta =
            fc_light_publish_packed(fleet->light, node, publication->feed,
                                    (uint32_t)publication->bytes, (uint32_t)publication->packed_bytes);
        publication->version = fc_light_delta(fleet->light, delta)->version;
        return FC_OK;
    }
    enum fc_err err = publish_full(fleet, node, publication);
    if (err != FC_OK)
        return err;
    struct fc_hash owner = fc_world_participant(fleet->world, publication->feed);
    err = fc_replica_feed(fc_world_replica(fleet->world, node), &owner, &feed);
    publication->version = feed.version;
    publication->bytes = bytes_of(fleet, node, publication);
    return err;
}

/* -- the whole -------------------------------------------------------------------------------- */

uint64_t fc_fleet_events(const struct fc_fleet *fleet)
{
    struct fc_network_stats stats;
    fc_network_get_stats(fc_fleet_network(fleet), &stats);
    return stats.events;
}

void fc_fleet_alarm(struct fc_fleet *fleet, uint64_t at_us, uint64_t tag)
{
    if (fleet->world)
        fc_world_alarm(fleet->world, at_us, tag);
    else
        fc_network_alarm(fc_light_network(fleet->light), at_us, 0, tag);
}
