/* A node that audits a hub and gets a record that its own hubs lack has made a "finding". If nodes
 * rewarded that with a link, colluders would stage findings with records kept for the purpose. A
 * group with `stage` does so whenever a dial-only victim connects. */
#include "sim/run/withhold.h"

#include <stdlib.h>

#include "net/spread/message.h"
#include "sim/run/priv.h"

enum { STAGE_AFTER_US = 500000 }; /* after the greeting, so that the session is open */

struct staging {
    uint32_t liar, victim;
    struct fc_wire_mark mark; /* claims that the liar had the record when it said hello */
};

/* -- aims ------------------------------------------------------------------------------------- */

static bool is_aimed(const struct fc_pick *pick)
{
    return pick->kind != FC_PICK_ALL || pick->class_name[0] != 0;
}

/* `key` is "to" or "of". */
static enum fc_err flag_nodes(struct fc_run *run, const struct fc_pick *pick, const char *key,
                              bool *flags, struct fc_topology_fault *why)
{
    uint32_t count;
    if (pick->class_name[0] && fc_classes_find(&run->classes, pick->class_name) == FC_CLASS_NONE)
        return fc_underlay_refuse(why, "has %s_class '%s', which is not in classes", key,
                                  pick->class_name);
    uint32_t *nodes = fc_run_pick(run, pick, nullptr, &count);
    if (!nodes)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < count; i++)
        flags[nodes[i]] = true;
    free(nodes);
    return fc_run_pick_fault(run, pick, count, why) ? FC_E_ARG : FC_OK;
}

static enum fc_err flag_feeds(struct fc_run *run, const struct fc_pick *pick, bool *flags,
                              struct fc_topology_fault *why)
{
    if (pick->kind != FC_PICK_LIST) {
        enum fc_err err = flag_nodes(run, pick, "of", flags, why);
        for (uint32_t feed = run->fleet.nodes; feed < run->fleet.feeds; feed++)
            flags[feed] = flags[fc_fleet_host(&run->fleet, feed)];
        return err;
    }
    for (uint32_t i = 0; i < pick->count; i++) {
        if (pick->list[i] >= run->fleet.feeds)
            return fc_underlay_refuse(why, "names feed %u, but the last feed is %u", pick->list[i],
                                      run->fleet.feeds - 1);
        flags[pick->list[i]] = true;
    }
    return FC_OK;
}

static bool hides_a_publisher(const struct fc_run *run, const bool *hidden)
{
    for (uint32_t i = 0; i < run->scenario->workload_count; i++) {
        const struct fc_publishers *publishers = &run->publishers[i];
        for (uint32_t j = 0; j < publishers->count; j++)
            if (hidden[publishers->feeds ? publishers->feeds[j] : j])
                return true;
    }
    return false;
}

static enum fc_err choose_feeds(struct fc_run *run, const struct fc_pick *pick,
                                struct fc_withholding *state, struct fc_topology_fault *why)
{
    state->hidden = calloc(run->total, sizeof *state->hidden);
    enum fc_err err = state->hidden ? flag_feeds(run, pick, state->hidden, why) : FC_E_NOMEM;
    fc_warn(&run->warnings, "idle-aim", err == FC_OK && !hides_a_publisher(run, state->hidden),
            "a dishonest group withholds only feeds that no workload publishes");
    for (uint32_t feed = 0; err == FC_OK && run->fleet.world && feed < run->total; feed++) {
        if (!state->hidden[feed])
            continue;
        const uint64_t id = fc_get_be64(fc_world_participant(run->fleet.world, feed).b);
        err = fc_hash_map_add(&state->hidden_ids, fc_span(&id, sizeof id), nullptr, 0);
    }
    return err;
}

enum fc_err fc_withhold_begin(struct fc_run *run, uint32_t group, struct fc_topology_fault *why)
{
    const struct fc_dishonest_spec *spec = &run->scenario->dishonest[group];
    struct fc_withholding *state = &run->withholding[group];
    enum fc_err err = FC_OK;
    if (is_aimed(&spec->to)) {
        state->victims = calloc(run->total, sizeof *state->victims);
        err = state->victims ? flag_nodes(run, &spec->to, "to", state->victims, why) : FC_E_NOMEM;
    }
    if (err == FC_OK && is_aimed(&spec->of))
        err = choose_feeds(run, &spec->of, state, why);
    return err;
}

void fc_withhold_finish(struct fc_withholding *withholding)
{
    free(withholding->victims);
    free(withholding->hidden);
    fc_hash_map_finish(&withholding->hidden_ids);
    fc_buf_finish(&withholding->stagings);
}

static struct fc_withholding *group_of(const struct fc_run *run, uint32_t liar)
{
    return &run->withholding[run->liars[liar].group];
}

bool fc_withhold_is_victim(const struct fc_run *run, uint32_t liar, uint32_t node)
{
    const bool *victims = group_of(run, liar)->victims;
    return !victims || (node < run->total && victims[node]);
}

bool fc_withhold_is_total(const struct fc_run *run, uint32_t liar)
{
    return !group_of(run, liar)->hidden;
}

bool fc_withhold_stalls(const struct fc_run *run, uint32_t liar)
{
    return run->scenario->dishonest[run->liars[liar].group].stalls;
}

bool fc_withhold_hides(const struct fc_run *run, uint32_t liar, uint32_t feed)
{
    const bool *hidden = group_of(run, liar)->hidden;
    return !hidden || (feed < run->total && hidden[feed]);
}

/* -- withholding everything ------------------------------------------------------------------- */

static uint32_t feed_of_delta(const struct fc_run *run, const struct fc_wire *message)
{
    struct fc_delta delta;
    if (fc_delta_parse(message->delta.delta, &delta) != FC_OK)
        return FC_WORLD_NONE;
    return fc_world_owner_of(run->fleet.world, &delta.head.participant);
}

static bool withhold_all(const struct fc_run *run, uint32_t liar, struct fc_wire *message,
                         struct fc_buf *bytes)
{
    const struct fc_wire_list none = {};
    if (message->kind == FC_WIRE_DELTA)
        return feed_of_delta(run, message) == liar;
    if (message->kind == FC_WIRE_RECORD || message->kind == FC_WIRE_ANNOUNCE ||
        message->kind == FC_WIRE_NODES)
        return false;
    if (message->kind == FC_WIRE_PAGE) {
        message->page.rows = none;
        message->page.next = message->page.index;
    } else if (message->kind == FC_WIRE_RECORDS) {
        message->records.records = none;
    } else if (message->kind == FC_WIRE_CONTENTS) {
        message->contents.contents = none;
    } else if (message->kind == FC_WIRE_BLOCK) {
        message->block =
            (struct fc_wire_block){.id = message->block.id, .mode = FC_MODE_NONE, .done = true};
    } else {
        return true;
    }
    fc_lie_replace(bytes, message);
    return true;
}

/* -- withholding some feeds ------------------------------------------------------------------- */

/* A feed's heads are hidden, and the revocations and takedowns that concern it. A victim that never
 * gets a head does not ask for its content. */
static bool is_hidden_record(const struct fc_run *run, uint32_t liar, struct fc_span bytes)
{
    struct fc_record record;
    union fc_record_any body;
    if (fc_record_parse(bytes, &record) != FC_OK || fc_record_read_body(&record, &body) != FC_OK)
        return false;
    if (record.type != FC_RECORD_HEAD && record.type != FC_RECORD_REVOCATION &&
        record.type != FC_RECORD_TAKEDOWN)
        return false;
    const struct fc_hash *participant =
        record.type == FC_RECORD_HEAD ? &body.head.participant : &body.governed.participant;
    return fc_withhold_hides(run, liar, fc_world_owner_of(run->fleet.world, participant));
}

/* Replaces a page's rows, or a plain list of records, by those that are written to `kept`. */
static void filter_records(const struct fc_run *run, uint32_t liar, bool are_rows,
                           struct fc_wire_list *list, struct fc_buf *kept)
{
    struct fc_unpack at;
    uint32_t count = 0;
    for (fc_wire_items(&at, list); fc_wire_more_items(&at);) {
        struct fc_wire_row row = {};
        if (are_rows)
            fc_wire_get_row(&at, &row);
        else
            row.record = fc_wire_get_record(&at);
        if (is_hidden_record(run, liar, row.record))
            continue;
        if (are_rows)
            fc_wire_put_row(kept, &row);
        else
            fc_pack_bin(kept, row.record);
        count++;
    }
    *list = (struct fc_wire_list){count, fc_buf_span(kept)};
}

/* Writes the announcement without the hidden feeds to `kept`. Returns false if nothing is left. */
static bool filter_news(const struct fc_withholding *state, struct fc_span announcement,
                        struct fc_buf *kept)
{
    struct fc_spread_list all;
    struct fc_buf items = {};
    struct fc_unpack at;
    uint32_t count = 0;
    if (fc_spread_decode_news(announcement, &all) != FC_OK)
        return false;
    fc_unpack_init(&at, all.bytes);
    for (uint32_t i = 0; i < all.count; i++) {
        struct fc_spread_news news;
        fc_spread_get_news(&at, &news);
        if (fc_hash_map_get(&state->hidden_ids, fc_span(&news.item.id, sizeof news.item.id)))
            continue;
        fc_spread_put_news(&items, &news);
        count++;
    }
    fc_spread_encode_news(&(struct fc_spread_list){count, fc_buf_span(&items)}, kept);
    fc_buf_finish(&items);
    return count > 0;
}

static bool withhold_feeds(const struct fc_run *run, uint32_t liar, struct fc_wire *message,
                           struct fc_buf *bytes)
{
    struct fc_buf kept = {};
    bool is_sent = true;
    if (message->kind == FC_WIRE_DELTA)
        return !fc_withhold_hides(run, liar, feed_of_delta(run, message));
    if (message->kind == FC_WIRE_RECORD)
        return !is_hidden_record(run, liar, message->record.record);
    if (message->kind == FC_WIRE_PAGE) {
        filter_records(run, liar, true, &message->page.rows, &kept);
    } else if (message->kind == FC_WIRE_RECORDS) {
        filter_records(run, liar, false, &message->records.records, &kept);
    } else if (message->kind == FC_WIRE_ANNOUNCE) {
        is_sent = filter_news(group_of(run, liar), message->announce.bytes, &kept);
        message->announce.bytes = fc_buf_span(&kept);
    } else {
        return true;
    }
    fc_lie_replace(bytes, message);
    fc_buf_finish(&kept);
    return is_sent;
}

/* -- offering and stalling ------------------------------------------------------------------- */

/* Sends the head of a hidden feed instead of its delta, and no entries of any feed, because only
 * the first block of a transfer says whose they are. */
static bool offer_and_stall(const struct fc_run *run, uint32_t liar, const struct fc_wire *message,
                            struct fc_buf *bytes)
{
    struct fc_delta delta;
    if (message->kind == FC_WIRE_BLOCK || message->kind == FC_WIRE_NODES)
        return false;
    if (message->kind != FC_WIRE_DELTA || fc_delta_parse(message->delta.delta, &delta) != FC_OK)
        return true;
    const uint32_t feed = fc_world_owner_of(run->fleet.world, &delta.head.participant);
    if (feed == liar || !fc_withhold_hides(run, liar, feed))
        return true;
    const struct fc_wire head = {
        .kind = FC_WIRE_RECORD,
        .record = {message->delta.mark, message->delta.tag, delta.record.bytes}};
    fc_lie_replace(bytes, &head);
    return true;
}

/* -- staged findings -------------------------------------------------------------------------- */

static void plan_staging(struct fc_run *run, uint32_t liar, uint32_t victim)
{
    const uint32_t group = run->liars[liar].group;
    const struct fc_arrival_mark log =
        fc_replica_arrival_mark(fc_world_replica(run->fleet.world, liar));
    const struct staging staging = {liar, victim, {log.epoch, log.index - 1, log.index - 1}};
    if (!run->scenario->dishonest[group].stages || !fc_fleet_dials_only(&run->fleet, victim))
        return;
    fc_buf_append(&run->withholding[group].stagings, &staging, sizeof staging);
    fc_run_alarm(run, fc_run_now_us(run) + STAGE_AFTER_US, FC_ACTION_STAGE, group);
}

void fc_withhold_stage(struct fc_run *run, uint32_t group)
{
    struct fc_buf *stagings = &run->withholding[group].stagings, record = {}, bytes = {};
    struct staging staging;
    if (stagings->len < sizeof staging)
        return;
    memcpy(&staging, stagings->data, sizeof staging);
    stagings->len -= sizeof staging;
    memmove(stagings->data, stagings->data + sizeof staging, stagings->len);
    /* New records would keep the nodes from settling after the run. */
    if (!fc_fleet_is_awake(&run->fleet, staging.liar) || fc_run_now_us(run) > run->scenario->run_us)
        return;

    fc_world_next_descriptor(run->fleet.world, staging.liar, &record);
    const struct fc_wire message = {.kind = FC_WIRE_RECORD,
                                    .record = {staging.mark, 1, fc_buf_span(&record)}};
    if (fc_wire_encode(&message, &bytes) == FC_OK)
        fc_world_inject(run->fleet.world, staging.liar, staging.victim, fc_buf_span(&bytes));
    fc_buf_finish(&record);
    fc_buf_finish(&bytes);
}

bool fc_withhold_tamper(struct fc_run *run, uint32_t liar, uint32_t to, struct fc_buf *bytes)
{
    struct fc_wire message;
    if (!fc_withhold_is_victim(run, liar, to) ||
        fc_wire_decode(fc_buf_span(bytes), &message) != FC_OK)
        return true;
    if (message.kind == FC_WIRE_HELLO)
        plan_staging(run, liar, to);
    if (fc_withhold_stalls(run, liar))
        return offer_and_stall(run, liar, &message, bytes);
    return fc_withhold_is_total(run, liar) ? withhold_all(run, liar, &message, bytes)
                                           : withhold_feeds(run, liar, &message, bytes);
}
