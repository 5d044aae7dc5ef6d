#include "net/wire/wire.h"

#include <string.h>

#include "store/util/field_table.h"

/* -- members ----------------------------------------------------------------------------------- */

static const struct fc_member mark_members[] = {
    FC_MEMBER_OF(FC_MEMBER_UINT, struct fc_wire_mark, epoch, UINT64_MAX),
    FC_MEMBER_OF(FC_MEMBER_UINT, struct fc_wire_mark, prev, UINT64_MAX),
    FC_MEMBER_OF(FC_MEMBER_UINT, struct fc_wire_mark, index, UINT64_MAX),
    {0}};

static void put_mark(struct fc_buf *out, const void *member)
{
    fc_fields_put(out, mark_members, member);
}

static void get_mark(struct fc_unpack *in, void *member)
{
    const struct fc_wire_mark *got = member;
    fc_fields_get(in, mark_members, member);
    if (got->prev > got->index)
        fc_unpack_fail(in, FC_E_FORMAT);
}

/* Of a tally its count goes always, and the bits where `tallied` says so. */
static void put_tally(struct fc_buf *out, const void *member)
{
    const struct fc_wire_compare *compare = member;
    fc_pack_uint(out, compare->tally.count);
    fc_pack_array(out, compare->tallied ? FC_RIBLT_TALLIES : 0);
    for (int i = 0; compare->tallied && i < FC_RIBLT_TALLIES; i++)
        fc_pack_uint(out, compare->tally.ones[i]);
}

static void get_tally(struct fc_unpack *in, void *member)
{
    struct fc_wire_compare *compare = member;
    compare->tally.count = (uint32_t)fc_unpack_uint(in, UINT32_MAX);
    uint32_t count = fc_unpack_array(in, 0, FC_RIBLT_TALLIES);
    compare->tallied = count != 0;
    if (count != 0 && count != FC_RIBLT_TALLIES)
        fc_unpack_fail(in, FC_E_FORMAT);
    for (uint32_t i = 0; i < count && in->err == FC_OK; i++)
        compare->tally.ones[i] = (uint32_t)fc_unpack_uint(in, compare->tally.count);
}

#define OF(kind, member, max) FC_MEMBER_OF(kind, struct fc_wire, member, max)
#define NUMBER(member, max)   OF(FC_MEMBER_UINT, member, max)
#define ANY(member)           NUMBER(member, UINT64_MAX)
#define FLAG(member)          NUMBER(member, 1)
#define FIXED(member)         OF(FC_MEMBER_FIXED, member, 0)
#define BIN(member, max)      OF(FC_MEMBER_BIN, member, max)
#define TEXT(member, max)     OF(FC_MEMBER_STR, member, max)
/* nil, or up to so many runs of bytes; of at least one byte. */
#define RUNS(member, run_bytes, runs_max)                                                          \
    {FC_MEMBER_OPTIONAL,       run_bytes, offsetof(struct fc_wire, member),                        \
     (run_bytes) * (runs_max), NULL,      NULL}
#define OPTIONAL(member, max) RUNS(member, 1, max)
#define MARK(member)          {FC_MEMBER_OWN, 3, offsetof(struct fc_wire, member), 0, put_mark, get_mark}

static const struct fc_member hello[] = {NUMBER(hello.version_min, FC_WIRE_VERSIONS_MAX),
                                         NUMBER(hello.version_max, FC_WIRE_VERSIONS_MAX),
                                         FIXED(hello.federation),
                                         ANY(hello.charter_version),
                                         FIXED(hello.charter),
                                         FIXED(hello.node_key),
                                         OPTIONAL(hello.certificate, FC_RECORD_BYTES_MAX),
                                         OPTIONAL(hello.descriptor, FC_RECORD_BYTES_MAX),
                                         ANY(hello.epoch),
                                         ANY(hello.index),
                                         FIXED(hello.heads),
                                         FIXED(hello.records),
                                         {0}};
static const struct fc_member goodbye[] = {
    ANY(goodbye.code), TEXT(goodbye.text, FC_TEXT_BYTES_MAX), {0}};
static const struct fc_member charters[] = {FLAG(charters.last), {0}};
static const struct fc_member ping[] = {ANY(ping.nonce), MARK(ping.mark), {0}};
static const struct fc_member sync[] = {
    ANY(sync.epoch), ANY(sync.after), FIXED(sync.heads), FIXED(sync.records), {0}};
static const struct fc_member page[] = {ANY(page.epoch), ANY(page.next), ANY(page.index), {0}};
static const struct fc_member fetch[] = {
    FIXED(fetch.key), RUNS(fetch.items, FC_RIBLT_ITEM_BYTES, FC_FETCH_MAX), {0}};
static const struct fc_member records[] = {NUMBER(records.looked, FC_FETCH_MAX), {0}};
static const struct fc_member record[] = {
    MARK(record.mark), NUMBER(record.tag, UINT32_MAX), BIN(record.record, FC_CARRY_BYTES_MAX), {0}};
static const struct fc_member delta[] = {
    MARK(delta.mark), NUMBER(delta.tag, UINT32_MAX), BIN(delta.delta, FC_DELTA_BYTES_MAX), {0}};
static const struct fc_member feed[] = {ANY(feed.id),
                                        FIXED(feed.participant),
                                        ANY(feed.since),
                                        FLAG(feed.whole),
                                        NUMBER(feed.credit, FC_CREDIT_MAX),
                                        {0}};
static const struct fc_member rest[] = {ANY(rest.id),
                                        FIXED(rest.participant),
                                        ANY(rest.since),
                                        FIXED(rest.after),
                                        NUMBER(rest.credit, FC_CREDIT_MAX),
                                        {0}};
static const struct fc_member clock_members[] = {ANY(clock.wall_ms), {0}};
static const struct fc_member more[] = {ANY(more.id), NUMBER(more.credit, FC_CREDIT_MAX), {0}};
static const struct fc_member block[] = {ANY(block.id),
                                         NUMBER(block.mode, FC_MODE_NONE),
                                         FLAG(block.done),
                                         ANY(block.entries),
                                         ANY(block.bytes),
                                         OPTIONAL(block.head, FC_RECORD_BYTES_MAX),
                                         OPTIONAL(block.items, FC_ITEMS_BYTES_MAX),
                                         OPTIONAL(block.frames, FC_FRAMES_BYTES_MAX),
                                         {0}};
static const struct fc_member walk[] = {ANY(walk.id), FIXED(walk.participant), {0}};
static const struct fc_member nodes[] = {
    ANY(nodes.id), OPTIONAL(nodes.head, FC_RECORD_BYTES_MAX), {0}};
static const struct fc_member want[] = {ANY(want.id), {0}};
static const struct fc_member contents[] = {
    ANY(contents.id), NUMBER(contents.looked, FC_WANT_MAX), {0}};
static const struct fc_member opaque[] = {BIN(opaque.bytes, FC_OPAQUE_BYTES_MAX), {0}};
static const struct fc_member announce[] = {
    MARK(announce.mark), BIN(announce.bytes, FC_OPAQUE_BYTES_MAX), {0}};
static const struct fc_member compare[] = {
    FIXED(compare.key),
    {FC_MEMBER_OWN, 2, offsetof(struct fc_wire, compare), 0, put_tally, get_tally},
    ANY(compare.index),
    NUMBER(compare.from, FC_RIBLT_SYMBOLS_MAX),
    NUMBER(compare.want, FC_SKETCH_SYMBOLS),
    RUNS(compare.after, FC_RIBLT_ITEM_BYTES, 1),
    FIXED(compare.heads),
    FIXED(compare.records),
    {0}};
static const struct fc_member sketch[] = {
    ANY(sketch.epoch),
    ANY(sketch.index),
    NUMBER(sketch.count, UINT32_MAX),
    NUMBER(sketch.from, FC_RIBLT_SYMBOLS_MAX),
    FLAG(sketch.more),
    RUNS(sketch.symbols, FC_RIBLT_SYMBOL_BYTES, FC_SKETCH_SYMBOLS),
    RUNS(sketch.items, FC_RIBLT_ITEM_BYTES, FC_SKETCH_ITEMS),
    {0}};

/* -- what members must be to each other -------------------------------------------------------- */

static bool hello_fits(const struct fc_wire *message)
{
    return message->hello.version_min <= message->hello.version_max;
}

static bool page_fits(const struct fc_wire *message)
{
    return message->page.next <= message->page.index;
}

static bool fetch_fits(const struct fc_wire *message)
{
    return message->fetch.items.len != 0;
}

static bool record_fits(const struct fc_wire *message)
{
    return message->record.record.len != 0;
}

static bool rest_fits(const struct fc_wire *message)
{
    return message->rest.since != 0;
}

static bool block_fits(const struct fc_wire *message)
{
    return message->block.mode != 0;
}

static bool sketch_fits(const struct fc_wire *message)
{
    return message->sketch.symbols.len == 0 ||
           (message->sketch.items.len == 0 && !message->sketch.more);
}

/* -- lists ------------------------------------------------------------------------------------- */

static void item_record(struct fc_unpack *in)
{
    fc_wire_get_record(in);
}

static void item_row(struct fc_unpack *in)
{
    struct fc_wire_row row;
    fc_wire_get_row(in, &row);
}

static void item_content(struct fc_unpack *in)
{
    struct fc_content content;
    fc_wire_get_content(in, NULL, &content);
}

static void item_content_of(struct fc_unpack *in)
{
    struct fc_hash participant;
    struct fc_content content;
    fc_wire_get_content(in, &participant, &content);
}

static void item_want(struct fc_unpack *in)
{
    struct fc_hash participant, key_hash;
    fc_wire_get_want(in, &participant, &key_hash);
}

static void item_prefix(struct fc_unpack *in)
{
    struct fc_prefix prefix;
    fc_wire_get_prefix(in, &prefix);
}

static void item_place(struct fc_unpack *in)
{
    struct fc_wire_place place;
    fc_wire_get_place(in, &place);
}

/* -- kinds ------------------------------------------------------------------------------------- */

static const struct {
    const char *name;
    const struct fc_member *members;
    bool (*fits)(const struct fc_wire *message); /* NULL: always */
    /* A list behind the members, up to so many items, each checked by its reader. */
    size_t list;
    uint32_t list_max;
    void (*item)(struct fc_unpack *in);
} kinds[] = {
#define LIST(member, max, item) offsetof(struct fc_wire, member), max, item
    [FC_WIRE_HELLO] = {"HELLO", hello, hello_fits},
    [FC_WIRE_GOODBYE] = {"GOODBYE", goodbye},
    [FC_WIRE_CHARTERS] = {"CHARTERS", charters, NULL,
                          LIST(charters.records, FC_CHARTERS_MAX, item_record)},
    [FC_WIRE_PING] = {"PING", ping},
    [FC_WIRE_PONG] = {"PONG", ping},
    [FC_WIRE_SYNC] = {"SYNC", sync},
    [FC_WIRE_PAGE] = {"PAGE", page, page_fits, LIST(page.rows, FC_PAGE_ROWS_MAX, item_row)},
    [FC_WIRE_FETCH] = {"FETCH", fetch, fetch_fits},
    [FC_WIRE_RECORDS] = {"RECORDS", records, NULL,
                         LIST(records.records, FC_FETCH_MAX, item_record)},
    [FC_WIRE_RECORD] = {"RECORD", record, record_fits},
    [FC_WIRE_DELTA] = {"DELTA", delta, NULL, LIST(delta.contents, FC_OPS_MAX, item_content)},
    [FC_WIRE_FEED] = {"FEED", feed},
    [FC_WIRE_MORE] = {"MORE", more},
    [FC_WIRE_BLOCK] = {"BLOCK", block, block_fits},
    [FC_WIRE_WALK] = {"WALK", walk, NULL, LIST(walk.prefixes, FC_PREFIXES_MAX, item_prefix)},
    [FC_WIRE_NODES] = {"NODES", nodes, NULL, LIST(nodes.places, FC_PREFIXES_MAX, item_place)},
    [FC_WIRE_WANT] = {"WANT", want, NULL, LIST(want.wants, FC_WANT_MAX, item_want)},
    [FC_WIRE_CONTENTS] = {"CONTENTS", contents, NULL,
                          LIST(contents.contents, FC_WANT_MAX, item_content_of)},
    [FC_WIRE_VIEW] = {"VIEW", opaque},
    [FC_WIRE_SPREAD] = {"SPREAD", opaque},
    [FC_WIRE_ANNOUNCE] = {"ANNOUNCE", announce},
    [FC_WIRE_COMPARE] = {"COMPARE", compare},
    [FC_WIRE_SKETCH] = {"SKETCH", sketch, sketch_fits},
    [FC_WIRE_REST] = {"REST", rest, rest_fits},
    [FC_WIRE_CLOCK] = {"CLOCK", clock_members},
};
enum { KINDS = sizeof kinds / sizeof kinds[0] };
_Static_assert(KINDS == FC_WIRE_CLOCK + 1, "a row for each kind");

/* The kind is the first of them. */
static uint32_t count_values(enum fc_wire_kind kind)
{
    return 1 + fc_fields_count(kinds[kind].members) + (kinds[kind].item != NULL);
}

static void get_list(struct fc_unpack *in, enum fc_wire_kind kind, struct fc_wire_list *out)
{
    struct fc_wire_list list = {.count = fc_unpack_array(in, 0, kinds[kind].list_max)};
    size_t start = in->pos;
    for (uint32_t i = 0; i < list.count && in->err == FC_OK; i++)
        kinds[kind].item(in);
    list.bytes = fc_span(in->data + start, in->pos - start);
    if (in->err == FC_OK)
        *out = list;
}

const char *fc_wire_kind_name(enum fc_wire_kind kind)
{
    return (size_t)kind < KINDS ? kinds[kind].name : NULL;
}

enum fc_err fc_wire_encode(const struct fc_wire *message, struct fc_buf *out)
{
    size_t start = out->len;
    fc_pack_array(out, count_values(message->kind));
    fc_pack_uint(out, message->kind);
    fc_fields_put(out, kinds[message->kind].members, message);
    if (kinds[message->kind].item) {
        const struct fc_wire_list *list =
            (const void *)((const uint8_t *)message + kinds[message->kind].list);
        fc_pack_array(out, list->count);
        fc_buf_append(out, list->bytes.data, list->bytes.len);
    }
    if (fc_buf_check(out) != FC_OK)
        return FC_E_NOMEM;
    return out->len - start > FC_FRAME_BYTES_MAX ? FC_E_BOUND : FC_OK;
}

void fc_wire_push(struct fc_buf *out, enum fc_wire_kind kind, const struct fc_wire_mark *mark,
                  uint32_t tag)
{
    fc_pack_array(out, count_values(kind));
    fc_pack_uint(out, kind);
    put_mark(out, mark);
    fc_pack_uint(out, tag);
}

enum fc_err fc_wire_decode(struct fc_span bytes, struct fc_wire *out)
{
    struct fc_unpack in;
    if (bytes.len > FC_FRAME_BYTES_MAX)
        return FC_E_BOUND;
    memset(out, 0, sizeof *out);
    fc_unpack_init(&in, bytes);
    uint32_t count = fc_unpack_array(&in, 1, UINT32_MAX);
    uint64_t kind = fc_unpack_uint(&in, UINT64_MAX);
    if (in.err != FC_OK)
        return in.err;
    if (kind >= KINDS || !kinds[kind].name)
        return FC_E_VERSION;
    if (count != count_values((enum fc_wire_kind)kind))
        return FC_E_FORMAT;
    out->kind = (enum fc_wire_kind)kind;
    fc_fields_get(&in, kinds[kind].members, out);
    if (in.err == FC_OK && kinds[kind].fits && !kinds[kind].fits(out))
        return FC_E_FORMAT;
    if (kinds[kind].item)
        get_list(&in, out->kind, (void *)((uint8_t *)out + kinds[kind].list));
    return fc_unpack_end(&in);
}
