#include "node/daemon/sparql/graphs.h"

#include <stdlib.h>

#include "node/control/render/record_text.h"
#include "node/formats/dcat_export/entry.h"
#include "store/core/record/part.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/nquads.h"
#include "store/rdf/graph/strict.h"
#include "store/util/append.h"
#include "store/util/sorted.h"

static bool is_public(const struct fc_replica *replica, const struct fc_hash *participant,
                      const struct fc_entry *entry)
{
    return (entry->status == FC_STATUS_ACTIVE || entry->status == FC_STATUS_DEPRECATED) &&
           entry->state == FC_CONTENT_PRESENT &&
           !fc_replica_hidden(replica, participant, entry->version);
}

static enum fc_err list_takedown(void *ctx, const struct fc_hash *participant,
                                 const struct fc_entry *entry)
{
    struct fc_sparql_item item = {.participant = *participant, .key_hash = entry->key_hash};
    /* A part is listed under the key of its main entry. */
    if (fc_part_is(entry->key))
        item.key_hash = fc_key_hash(fc_part_whole(entry->key));
    memcpy(item.stamp, entry->key_hash.b, sizeof item.stamp);
    fc_buf_append(ctx, &item, sizeof item);
    return fc_buf_check(ctx);
}

static int compare_items(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct fc_sparql_item));
}

enum fc_err fc_sparql_takedowns(struct fc_replica *replica, struct fc_buf *items)
{
    const size_t size = sizeof(struct fc_sparql_item);
    enum fc_err err = fc_replica_taken_down(replica, list_takedown, items);
    if (items->len > 0)
        qsort(items->data, items->len / size, size, compare_items);
    return err;
}

/* Returns the slice of `takedowns` that has the same participant and key hash as `item`. The caller
 * must leave the item's stamp zero, so that the item sorts just before that slice. */
static struct fc_span takedowns_of(struct fc_span takedowns, const struct fc_sparql_item *item)
{
    const size_t size = sizeof *item, count = takedowns.len / size;
    const size_t first =
        fc_lower_bound(i, count, compare_items(takedowns.data + i * size, item) < 0);
    size_t end = first;
    while (end < count &&
           memcmp(takedowns.data + end * size, item, offsetof(struct fc_sparql_item, stamp)) == 0)
        end++;
    return end > first ? fc_span(takedowns.data + first * size, (end - first) * size)
                       : fc_span_str("");
}

/* Makes an entry's item. The stamp is a hash of all that determines the graph: the entry's content
 * and version, its participant's `name`, its withheld parts, and the fedcat release, since another
 * one may map the entry differently. */
static struct fc_sparql_item item_of(struct fc_span takedowns, const struct fc_hash *participant,
                                     struct fc_span name, const struct fc_entry *entry)
{
    struct fc_sparql_item item = {.participant = *participant, .key_hash = entry->key_hash};
    uint8_t state[40 + sizeof FEDCAT_VERSION]; /* commitment (32 bytes), version (8), release */
    memcpy(state, entry->commitment.b, 32);
    fc_put_be64(state + 32, entry->version);
    memcpy(state + 40, FEDCAT_VERSION, sizeof FEDCAT_VERSION);
    struct fc_hash hash = fc_hash2("fedcat.sparql.1", fc_span(state, sizeof state), name);
    struct fc_span parts = takedowns_of(takedowns, &item);
    if (parts.len > 0)
        hash = fc_hash2("fedcat.sparql.1", fc_span(hash.b, sizeof hash.b), parts);
    memcpy(item.stamp, hash.b, sizeof item.stamp);
    return item;
}

struct listing {
    struct fc_replica *replica;
    struct fc_span takedowns;
    unsigned shard;
    struct fc_hash participant;
    struct fc_span name; /* the name of that participant */
    struct fc_buf *items;
};

static enum fc_err list_entry(void *ctx, const struct fc_entry *entry)
{
    struct listing *listing = ctx;
    if (entry->key_hash.b[0] != listing->shard)
        return FC_E_AGAIN; /* past the shard: stop */
    if (is_public(listing->replica, &listing->participant, entry)) {
        struct fc_sparql_item item =
            item_of(listing->takedowns, &listing->participant, listing->name, entry);
        fc_buf_append(listing->items, &item, sizeof item);
    }
    return fc_buf_check(listing->items);
}

/* Lists one feed's entries in the shard. A feed is ordered by key hash, so they are adjacent. */
static enum fc_err list_feed(void *ctx, const struct fc_feed *feed)
{
    struct listing *listing = ctx;
    struct fc_hash before; /* the last hash of the previous shard */
    memset(before.b, 0xff, sizeof before.b);
    before.b[0] = (uint8_t)(listing->shard - 1);
    listing->participant = feed->participant;
    listing->name = fc_record_name(fc_replica_ledger(listing->replica), &feed->participant);
    enum fc_err err =
        fc_replica_entries(listing->replica, &feed->participant,
                           listing->shard > 0 ? &before : nullptr, list_entry, listing);
    /* A damaged feed is fetched again, and must not hold up the others until then. */
    return err == FC_E_AGAIN || err == FC_E_MISSING || err == FC_E_CORRUPT ? FC_OK : err;
}

enum fc_err fc_sparql_list(struct fc_replica *replica, struct fc_span takedowns, unsigned shard,
                           struct fc_buf *items)
{
    struct listing listing = {
        .replica = replica, .takedowns = takedowns, .shard = shard, .items = items};
    return fc_replica_feeds(replica, list_feed, &listing);
}

void fc_sparql_name(const char *prefix, const struct fc_sparql_item *item,
                    char name[FC_SPARQL_NAME_BYTES])
{
    snprintf(name, FC_SPARQL_NAME_BYTES, "%s%s:%s", prefix, fc_hex_of(&item->participant),
             fc_hex_of(&item->key_hash));
}

struct rendering {
    struct fc_replica *replica;
    const char *prefix;
    char name[FC_SPARQL_NAME_BYTES];
    struct fc_rdf *rdf;
    struct fc_sparql_rendered *out;
};

/* Reads another entry that the rendering needs: a part of the dataset, or a JSON-LD context of its
 * publisher. Marks the result as provisional if that entry's content has not arrived yet. */
static enum fc_err find_document(void *ctx, const struct fc_hash *publisher, struct fc_span key,
                                 struct fc_buf *content)
{
    struct rendering *rendering = ctx;
    struct fc_hash key_hash = fc_key_hash(key);
    struct fc_buf scratch = {};
    struct fc_entry entry;
    if (fc_replica_entry(rendering->replica, publisher, &key_hash, &scratch, &entry) == FC_OK &&
        entry.state == FC_CONTENT_MISSING)
        rendering->out->provisional = true;
    fc_buf_finish(&scratch);
    return fc_replica_content(rendering->replica, publisher, &key_hash, content);
}

#define PARTICIPANT "urn:fedcat:participant:"

/* Returns false for a triple whose subject is a graph's name or a participant's URN. Only
 * add_origin may make such statements, so that no entry can forge its origin. */
static bool is_allowed(void *ctx, const struct fc_rdf_triple *triple)
{
    const struct rendering *rendering = ctx;
    struct fc_buf scratch = {};
    struct fc_span subject = fc_iri_strict(fc_rdf_term(rendering->rdf, triple->s).text, &scratch);
    bool allowed = !scratch.failed && !fc_span_begins(subject, fc_span_str(rendering->prefix)) &&
                   !fc_span_begins(subject, fc_span_str(PARTICIPANT));
    fc_buf_finish(&scratch);
    return allowed;
}

/* Adds triples that state which entry the graph describes, and which participant published it. */
static enum fc_err add_origin(const struct rendering *rendering, const struct fc_dcat_entry *entry)
{
    char agent[sizeof PARTICIPANT + 64];
    struct fc_rdf *rdf = rendering->rdf;
    snprintf(agent, sizeof agent, PARTICIPANT "%s", fc_hex_of(&entry->participant));
    enum fc_err err = fc_dcat_say_iri(rdf, rendering->name, FC_FOAF "primaryTopic",
                                      (const char *)rendering->out->key.data);
    if (err == FC_OK)
        err = fc_dcat_say_iri(rdf, rendering->name, FC_PROV "wasAttributedTo", agent);
    if (err != FC_OK)
        return err;
    return fc_dcat_say_text(rdf, agent, FC_FOAF "name", entry->participant_name, nullptr, nullptr);
}

/* Blank nodes become IRIs (RDF 1.1 Concepts, 3.5): Virtuoso refuses them in INSERT DATA. */
static void put_term(const struct rendering *rendering, fc_rdf_id id)
{
    struct fc_rdf_term term = fc_rdf_term(rendering->rdf, id);
    char iri[FC_SPARQL_NAME_BYTES + 16];
    if (term.kind == FC_RDF_BLANK) {
        snprintf(iri, sizeof iri, "%s:b%u", rendering->name, id);
        term = fc_rdf_iri(iri);
    }
    fc_nquads_put(&rendering->out->triples, &term);
    fc_buf_text(&rendering->out->triples, " ");
}

/* Maps the entry to DCAT, normalises the result, adds its origin, and writes it as N-Triples. */
static enum fc_err render_triples(struct rendering *rendering, const struct fc_dcat_entry *entry,
                                  const char *contexts_folder)
{
    const struct fc_contexts contexts = {contexts_folder, find_document, rendering,
                                         entry->participant};
    struct fc_dcat_conformed conformed = {};
    struct fc_sparql_rendered *out = rendering->out;
    enum fc_err err = fc_rdf_create(&rendering->rdf);
    if (err == FC_OK)
        err = fc_dcat_entry_describe(rendering->rdf, entry, &contexts);
    if (err == FC_OK) {
        fc_rdf_sort(rendering->rdf);
        fc_rdf_filter(rendering->rdf, is_allowed, rendering);
        err = fc_dcat_tidy(rendering->rdf, &conformed);
    }
    if (err == FC_OK)
        err = add_origin(rendering, entry);
    if (err == FC_OK) {
        const struct fc_rdf_triple *all = fc_rdf_all(rendering->rdf, &out->triple_count);
        for (size_t i = 0; i < out->triple_count; i++) {
            put_term(rendering, all[i].s);
            put_term(rendering, all[i].p);
            put_term(rendering, all[i].o);
            fc_buf_text(&out->triples, ".\n");
        }
        err = fc_buf_check(&out->triples);
    }
    fc_rdf_destroy(rendering->rdf);
    return err;
}

enum fc_err fc_sparql_render(struct fc_replica *replica, struct fc_span takedowns,
                             const char *prefix, const char *contexts,
                             const struct fc_sparql_item *item, struct fc_sparql_rendered *out)
{
    struct rendering rendering = {.replica = replica, .prefix = prefix, .out = out};
    struct fc_buf scratch = {}, content = {};
    struct fc_entry stored;
    fc_sparql_name(prefix, item, rendering.name);
    enum fc_err err =
        fc_replica_entry(replica, &item->participant, &item->key_hash, &scratch, &stored);
    if (err == FC_OK && !is_public(replica, &item->participant, &stored))
        err = FC_E_MISSING;
    if (err == FC_OK)
        err = fc_replica_content(replica, &item->participant, &item->key_hash, &content);
    if (err == FC_OK) {
        const struct fc_dcat_entry entry = {
            .key = stored.key,
            .content = fc_buf_span(&content),
            .key_hash = item->key_hash,
            .participant = item->participant,
            .participant_name = fc_record_name(fc_replica_ledger(replica), &item->participant),
            .version = stored.version};
        struct fc_sparql_item current =
            item_of(takedowns, &item->participant, entry.participant_name, &stored);
        out->provisional = memcmp(current.stamp, item->stamp, sizeof current.stamp) != 0;
        fc_buf_put(&out->key, stored.key);
        fc_buf_append(&out->key, "", 1);
        err = out->key.failed ? FC_E_NOMEM : render_triples(&rendering, &entry, contexts);
    }
    fc_buf_finish(&scratch);
    fc_buf_finish(&content);
    if (err == FC_OK || err == FC_E_NOMEM || err == FC_E_IO)
        return err;
    /* The entry is gone or cannot be rendered, so its graph is empty for now. */
    fc_buf_clear(&out->triples);
    out->provisional = true;
    return FC_OK;
}
