#include <stdarg.h>
#include <stdio.h>

#include "net/wire/wire.h"
#include "sim/world/priv.h"
#include "sim/world/trace.h"

static void line(struct fc_world *world, const char *text)
{
    if (world->config.line)
        world->config.line(world->config.ctx, text);
}

/* Of long messages both ends and the length: what lies between is hashed and signed in there. */
static void hash_bytes(struct fc_hasher *trace, struct fc_span bytes)
{
    enum { END = 128 };
    uint8_t len[8];
    fc_put_be64(len, bytes.len);
    fc_hasher_add(trace, fc_span(len, sizeof len));
    if (bytes.len <= 2 * END) {
        fc_hasher_add(trace, bytes);
        return;
    }
    fc_hasher_add(trace, fc_span(bytes.data, END));
    fc_hasher_add(trace, fc_span(bytes.data + bytes.len - END, END));
}

void fc_trace_event(struct fc_world *world, uint32_t from, uint32_t to, uint32_t what,
                    struct fc_span bytes)
{
    uint8_t numbers[20];
    fc_put_be64(numbers, fc_world_now_us(world));
    fc_put_be32(numbers + 8, from);
    fc_put_be32(numbers + 12, to);
    fc_put_be32(numbers + 16, what);
    fc_hasher_add(&world->trace, fc_span(numbers, sizeof numbers));
    hash_bytes(&world->trace, bytes);
}

void fc_world_say(struct fc_world *world, const char *format, ...)
{
    char text[512];
    int len = snprintf(text, sizeof text, "%12.6f ", (double)fc_world_now_us(world) / 1e6);
    va_list args;
    va_start(args, format);
    vsnprintf(text + len, sizeof text - (size_t)len, format, args);
    va_end(args);
    fc_trace_event(world, 0, 0, 0, fc_span_str(text));
    line(world, text);
}

/* What a node logs follows from what happens to it: it is shown, and no part of the hash. */
void fc_trace_log(struct fc_world *world, uint32_t node, struct fc_span text)
{
    struct fc_buf out = {0};
    if (!world->config.line)
        return;
    fc_buf_format(&out, "%12.6f %s: %.*s", (double)fc_world_now_us(world) / 1e6,
                  world->nodes[node]->name, (int)text.len, (const char *)text.data);
    fc_buf_append(&out, "", 1);
    if (!out.failed)
        line(world, (const char *)out.data);
    fc_buf_finish(&out);
}

struct fc_hash fc_world_trace_hash(const struct fc_world *world)
{
    struct fc_hasher copy = world->trace;
    return fc_hasher_end(&copy);
}

static void print_version(struct fc_buf *out, fc_version version)
{
    fc_buf_format(out, "%u.%llu", fc_version_incarnation(version),
                  (unsigned long long)fc_version_seq(version));
}

static void print_head(const struct fc_world *world, const struct fc_record *record,
                       struct fc_buf *out)
{
    struct fc_head head;
    if (fc_head_parse(record, &head) != FC_OK)
        return;
    fc_buf_format(out, "head of %s ", fc_world_owner_name(world, &head.participant));
    print_version(out, head.version);
}

static void print_certificate(const struct fc_world *world, const struct fc_record *record,
                              struct fc_buf *out)
{
    struct fc_certificate certificate;
    if (fc_certificate_parse(record, &certificate) == FC_OK)
        fc_buf_format(out, "certificate of %s g %llu r %llu",
                      fc_world_owner_name(world, &certificate.participant),
                      (unsigned long long)certificate.g, (unsigned long long)certificate.r);
}

static void print_record(const struct fc_world *world, struct fc_span bytes, struct fc_buf *out)
{
    struct fc_record record;
    union {
        struct fc_charter charter;
        struct fc_carry carry;
        struct fc_revocation revocation;
        struct fc_descriptor descriptor;
    } body;
    if (fc_record_parse(bytes, &record) != FC_OK) {
        fc_buf_format(out, "not a record");
        return;
    }
    if (record.type == FC_RECORD_HEAD)
        print_head(world, &record, out);
    else if (record.type == FC_RECORD_CERTIFICATE)
        print_certificate(world, &record, out);
    else if (record.type == FC_RECORD_CHARTER && fc_charter_parse(&record, &body.charter) == FC_OK)
        fc_buf_format(out, "charter %llu", (unsigned long long)body.charter.version);
    else if (record.type == FC_RECORD_CARRY && fc_carry_parse(&record, &body.carry) == FC_OK)
        fc_buf_format(out, "carry list of %u", body.carry.count);
    else if (record.type == FC_RECORD_REVOCATION &&
             fc_revocation_parse(&record, &body.revocation) == FC_OK)
        fc_buf_format(out, "revocation of %s",
                      fc_world_owner_name(world, &body.revocation.participant));
    else if (record.type == FC_RECORD_DESCRIPTOR &&
             fc_descriptor_parse(&record, &body.descriptor) == FC_OK)
        fc_buf_format(out, "descriptor of %s",
                      fc_world_owner_name(world, &body.descriptor.participant));
    else
        fc_buf_format(out, "%s", fc_record_type_name(record.type));
}

static void print_records(const struct fc_world *world, const struct fc_wire_list *list,
                          struct fc_buf *out)
{
    struct fc_unpack at;
    const char *before = "";
    fc_wire_items(&at, list);
    while (fc_wire_more_items(&at)) {
        fc_buf_format(out, "%s", before);
        print_record(world, fc_wire_get_record(&at), out);
        before = ", ";
    }
}

static void print_rows(const struct fc_world *world, const struct fc_wire_list *list,
                       struct fc_buf *out)
{
    struct fc_unpack at;
    fc_wire_items(&at, list);
    while (fc_wire_more_items(&at)) {
        struct fc_wire_row row;
        fc_wire_get_row(&at, &row);
        fc_buf_format(out, "; %llu ", (unsigned long long)row.index);
        print_record(world, row.record, out);
    }
}

static void print_mark(const struct fc_wire_mark *mark, struct fc_buf *out)
{
    fc_buf_format(out, "%llu..%llu", (unsigned long long)mark->prev,
                  (unsigned long long)mark->index);
}

static void print_delta(const struct fc_world *world, const struct fc_wire_delta *pushed,
                        struct fc_buf *out)
{
    struct fc_delta delta;
    struct fc_ops ops;
    print_mark(&pushed->mark, out);
    if (fc_delta_parse(pushed->delta, &delta) != FC_OK || fc_ops_init(&ops, delta.ops) != FC_OK) {
        fc_buf_format(out, " not a delta");
        return;
    }
    fc_buf_format(out, " ");
    print_head(world, &delta.record, out);
    fc_buf_format(out, ", %u operations, %u contents", ops.count, pushed->contents.count);
}

static void print_block(const struct fc_world *world, const struct fc_wire_block *block,
                        struct fc_buf *out)
{
    static const char *const modes[] = {"", "whole", "changes", "walk instead", "nothing newer"};
    fc_buf_format(out, "%s%s%s", modes[block->mode], block->items.len ? ", items" : "",
                  block->done ? ", done" : "");
    if (block->head.len != 0) {
        fc_buf_format(out, ", ");
        print_record(world, block->head, out);
    }
}

static void print_feed(const struct fc_world *world, const struct fc_wire_feed *feed,
                       struct fc_buf *out)
{
    fc_buf_format(out, "%s since ", fc_world_owner_name(world, &feed->participant));
    print_version(out, feed->since);
    fc_buf_format(out, "%s", feed->whole ? ", whole" : "");
}

static void print_hello(const struct fc_wire_hello *hello, struct fc_buf *out)
{
    fc_buf_format(out, "charter %llu, arrival %llu%s", (unsigned long long)hello->charter_version,
                  (unsigned long long)hello->index,
                  hello->certificate.len == 0  ? ", no certificate yet"
                  : hello->descriptor.len == 0 ? ", certificate"
                                               : ", certificate, descriptor");
}

static void print_compare(const struct fc_wire_compare *compare, struct fc_buf *out)
{
    fc_buf_format(out, "%u held", compare->tally.count);
    if (compare->after.len != 0)
        fc_buf_format(out, ", items");
    else if (compare->from != 0)
        fc_buf_format(out, ", symbols from %llu", (unsigned long long)compare->from);
}

static void print_sketch(const struct fc_wire_sketch *sketch, struct fc_buf *out)
{
    if (sketch->symbols.len != 0)
        fc_buf_format(out, "%zu symbols from %llu", sketch->symbols.len / FC_RIBLT_SYMBOL_BYTES,
                      (unsigned long long)sketch->from);
    else
        fc_buf_format(out, "%zu items%s", sketch->items.len / FC_RIBLT_ITEM_BYTES,
                      sketch->more ? ", more" : "");
    fc_buf_format(out, ", arrival %llu", (unsigned long long)sketch->index);
}

/* Whose id begins so. */
static void owner_of(const void *ctx, uint32_t begin, char name[FC_TRACE_NAME_MAX])
{
    const struct fc_world *world = ctx;
    for (uint32_t i = 0; i < world->node_count; i++)
        if (fc_get_be32(world->nodes[i]->participant.b) == begin) {
            snprintf(name, FC_TRACE_NAME_MAX, "%s", world->nodes[i]->name);
            return;
        }
}

static void node_of(const void *ctx, const struct fc_key *key, char name[FC_TRACE_NAME_MAX])
{
    const struct fc_world *world = ctx;
    uint32_t node = fc_world_node_of(world, key);
    if (node != FC_WORLD_NONE)
        snprintf(name, FC_TRACE_NAME_MAX, "%s", world->nodes[node]->name);
}

/* Messages by which a node catches up. */
static void print_sync_fields(const struct fc_world *world, const struct fc_wire *m,
                              struct fc_buf *out)
{
    switch ((int)m->kind) {
    case FC_WIRE_SYNC:
        fc_buf_format(out, "after %llu", (unsigned long long)m->sync.after);
        break;
    case FC_WIRE_PAGE:
        fc_buf_format(out, "to %llu of %llu", (unsigned long long)m->page.next,
                      (unsigned long long)m->page.index);
        print_rows(world, &m->page.rows, out);
        break;
    case FC_WIRE_FETCH:
        fc_buf_format(out, "%zu items", m->fetch.items.len / FC_RIBLT_ITEM_BYTES);
        break;
    case FC_WIRE_RECORDS:
        print_records(world, &m->records.records, out);
        break;
    case FC_WIRE_FEED:
        print_feed(world, &m->feed, out);
        break;
    case FC_WIRE_REST:
        fc_buf_format(out, "%s", fc_world_owner_name(world, &m->rest.participant));
        break;
    case FC_WIRE_MORE:
        fc_buf_format(out, "%llu", (unsigned long long)m->more.credit);
        break;
    case FC_WIRE_BLOCK:
        print_block(world, &m->block, out);
        break;
    case FC_WIRE_WALK:
        fc_buf_format(out, "%s, %u places", fc_world_owner_name(world, &m->walk.participant),
                      m->walk.prefixes.count);
        break;
    case FC_WIRE_NODES:
        fc_buf_format(out, "%u places", m->nodes.places.count);
        break;
    case FC_WIRE_COMPARE:
        print_compare(&m->compare, out);
        break;
    case FC_WIRE_SKETCH:
        print_sketch(&m->sketch, out);
        break;
    default:
        break;
    }
}

static void print_fields(const struct fc_world *world, const struct fc_wire *m, struct fc_buf *out)
{
    const struct fc_trace_names names = {.ctx = world, .owner = owner_of, .node = node_of};
    switch (m->kind) {
    case FC_WIRE_HELLO:
        print_hello(&m->hello, out);
        break;
    case FC_WIRE_GOODBYE:
        fc_buf_format(out, "%.*s", (int)m->goodbye.text.len, (const char *)m->goodbye.text.data);
        break;
    case FC_WIRE_CHARTERS:
        print_records(world, &m->charters.records, out);
        fc_buf_format(out, "%s", m->charters.last ? ", last" : "");
        break;
    case FC_WIRE_PING:
    case FC_WIRE_PONG:
        print_mark(&m->ping.mark, out);
        break;
    case FC_WIRE_CLOCK:
        break;
    case FC_WIRE_RECORD:
        print_mark(&m->record.mark, out);
        fc_buf_format(out, " ");
        print_record(world, m->record.record, out);
        break;
    case FC_WIRE_DELTA:
        print_delta(world, &m->delta, out);
        break;
    case FC_WIRE_WANT:
        fc_buf_format(out, "%u", m->want.wants.count);
        break;
    case FC_WIRE_CONTENTS:
        fc_buf_format(out, "%u of %llu", m->contents.contents.count,
                      (unsigned long long)m->contents.looked);
        break;
    case FC_WIRE_VIEW:
        fc_trace_view(&names, m->opaque.bytes, out);
        break;
    case FC_WIRE_SPREAD:
        fc_trace_spread(&names, m->opaque.bytes, out);
        break;
    case FC_WIRE_ANNOUNCE:
        print_mark(&m->announce.mark, out);
        fc_trace_news(&names, m->announce.bytes, out);
        break;
    case FC_WIRE_SYNC:
    case FC_WIRE_PAGE:
    case FC_WIRE_FETCH:
    case FC_WIRE_RECORDS:
    case FC_WIRE_FEED:
    case FC_WIRE_REST:
    case FC_WIRE_MORE:
    case FC_WIRE_BLOCK:
    case FC_WIRE_WALK:
    case FC_WIRE_NODES:
    case FC_WIRE_COMPARE:
    case FC_WIRE_SKETCH:
        print_sync_fields(world, m, out);
        break;
    }
}

static void print_message(const struct fc_world *world, struct fc_span bytes, struct fc_buf *out)
{
    struct fc_wire message;
    if (fc_wire_decode(bytes, &message) != FC_OK) {
        fc_buf_format(out, "%zu bytes that are no message", bytes.len);
        return;
    }
    fc_buf_format(out, "%s ", fc_wire_kind_name(message.kind));
    print_fields(world, &message, out);
}

void fc_trace_arrival(struct fc_world *world, uint32_t from, uint32_t to, struct fc_span bytes)
{
    fc_trace_event(world, from, to, 1, bytes);
    if (!world->config.line)
        return;
    struct fc_buf text = {0};
    fc_buf_format(&text, "%12.6f %s -> %s ", (double)fc_world_now_us(world) / 1e6,
                  world->nodes[from]->name, world->nodes[to]->name);
    print_message(world, bytes, &text);
    fc_buf_append(&text, "", 1);
    if (!text.failed)
        line(world, (const char *)text.data);
    fc_buf_finish(&text);
}
