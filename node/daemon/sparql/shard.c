/* Reconciles one shard of the triple store with the replica.
 *
 * The store has a manifest for each shard: a graph that lists the shard's graphs with their stamps
 * (hashes of their content; see graphs.h). Comparing it with the wanted list shows which graphs to
 * replace or drop. Three steps follow: write the manifest with those graphs' stamps set to zero,
 * change the graphs, and write the manifest with the new stamps. So the manifest stays true
 * wherever either side stops, and whichever backup of either is restored. */
#include "node/daemon/sparql/internal.h"

#include <stdlib.h>

#include "store/util/append.h"

/* Batches are kept small because Virtuoso, a common triple store, compiles each update in a time
 * that grows faster than the update's size. */
enum { BATCH_GRAPHS = 50, BATCH_TRIPLES = 500, BATCH_BYTES = 512 * 1024 };
/* An item's id is all that precedes its stamp: the participant and the key hash. */
enum { ITEMS_PER_LITERAL = 64, ID_BYTES = offsetof(struct fc_sparql_item, stamp) };
enum { ITEM_DIGITS = 2 * sizeof(struct fc_sparql_item) };
static const char marker[] = "entry=";

/* A graph that the replica wants, that the store's manifest lists, or both. */
struct row {
    struct fc_sparql_item item; /* with the wanted stamp */
    /* `wanted`: the graph should exist. `current`: the store is known to be right about this graph,
     * which for an unwanted graph means that it has been dropped. */
    bool wanted, current;
};

struct batch {
    struct row *rows[BATCH_GRAPHS];
    struct fc_sparql_rendered rendered[BATCH_GRAPHS];
    struct fc_sparql_graph graphs[BATCH_GRAPHS];
    char names[BATCH_GRAPHS][FC_SPARQL_NAME_BYTES];
    size_t count, triples, bytes;
};

static int compare_ids(const void *a, const void *b)
{
    return memcmp(a, b, ID_BYTES);
}

static void manifest_name(const struct fc_sparql_shard_job *job, char name[FC_SPARQL_NAME_BYTES])
{
    snprintf(name, FC_SPARQL_NAME_BYTES, "%ssync:%02x", job->prefix, job->shard);
}

/* Appends the manifest's items, sorted. Each is stored as "entry=" and the item's bytes in hex.
 * That looks the same in every result format, so the response is searched rather than parsed. */
static enum fc_err read_manifest(const struct fc_sparql_shard_job *job, struct fc_buf *items)
{
    char name[FC_SPARQL_NAME_BYTES], digits[ITEM_DIGITS + 1] = "";
    const size_t marker_len = sizeof marker - 1;
    struct fc_span text;
    manifest_name(job, name);
    enum fc_err err = fc_sparql_read(job->endpoint, name, &text);
    for (size_t at = 0; err == FC_OK && at + marker_len + ITEM_DIGITS <= text.len; at++) {
        struct fc_sparql_item item;
        if (memcmp(text.data + at, marker, marker_len) != 0)
            continue;
        memcpy(digits, text.data + at + marker_len, ITEM_DIGITS);
        if (fc_unhex(digits, (uint8_t *)&item, sizeof item) == FC_OK) {
            fc_buf_append(items, &item, sizeof item);
            at += marker_len + ITEM_DIGITS - 1;
        }
    }
    if (items->len > 0)
        qsort(items->data, items->len / sizeof(struct fc_sparql_item),
              sizeof(struct fc_sparql_item), compare_ids);
    if (err != FC_OK)
        return err;
    return fc_buf_check(items);
}

/* Replaces the shard's manifest. Each of its triples lists up to ITEMS_PER_LITERAL items:
 *
 * <MANIFEST> <urn:fedcat:sync> "entry=HEX entry=HEX " . */
static enum fc_err write_manifest(const struct fc_sparql_shard_job *job, const struct row *rows,
                                  size_t count)
{
    char name[FC_SPARQL_NAME_BYTES], digits[ITEM_DIGITS + 1];
    struct fc_buf text = {};
    size_t listed = 0;
    manifest_name(job, name);
    for (size_t i = 0; i < count; i++) {
        struct fc_sparql_item item = rows[i].item;
        if (rows[i].current && !rows[i].wanted) /* it has been dropped */
            continue;
        if (!rows[i].current)
            memset(item.stamp, 0, sizeof item.stamp);
        if (listed % ITEMS_PER_LITERAL == 0)
            fc_buf_format(&text, "%s<%s> <urn:fedcat:sync> \"", listed > 0 ? "\" .\n" : "", name);
        listed++;
        fc_hex((const uint8_t *)&item, sizeof item, digits);
        fc_buf_text(&text, marker);
        fc_buf_text(&text, digits);
        fc_buf_text(&text, " ");
    }
    fc_buf_text(&text, listed > 0 ? "\" .\n" : "");
    const struct fc_sparql_graph graph = {name, fc_buf_span(&text)};
    enum fc_err err = FC_E_NOMEM;
    if (!text.failed)
        err = fc_sparql_write(job->endpoint, &graph, 1);
    fc_buf_finish(&text);
    return err;
}

/* Merges two sorted arrays of items, the replica's (`wanted`) and the manifest's (`stored`), into
 * one row per graph. Returns the number of rows. */
static size_t merge_items(struct fc_span wanted, struct fc_span stored, struct row *rows)
{
    const size_t size = sizeof(struct fc_sparql_item);
    size_t count = 0, wanted_at = 0, stored_at = 0;
    while (wanted_at < wanted.len || stored_at < stored.len) {
        /* Negative: the next graph is wanted but not stored. Positive: it is stored but not wanted.
         * Zero: it is in both lists, and is current if the stamps match too. */
        int order;
        if (wanted_at == wanted.len)
            order = 1;
        else if (stored_at == stored.len)
            order = -1;
        else
            order = compare_ids(wanted.data + wanted_at, stored.data + stored_at);

        struct row *row = &rows[count];
        memcpy(&row->item, order <= 0 ? wanted.data + wanted_at : stored.data + stored_at, size);
        row->wanted = order <= 0;
        row->current =
            order == 0 && memcmp(wanted.data + wanted_at, stored.data + stored_at, size) == 0;
        if (order <= 0)
            wanted_at += size;
        if (order >= 0)
            stored_at += size;
        if (count > 0 && compare_ids(&row->item, &rows[count - 1].item) == 0)
            rows[count - 1].current = false; /* listed twice, so neither stamp can be trusted */
        else
            count++;
    }
    return count;
}

static void mark_written(struct fc_sparql_shard_job *job, struct batch *batch, size_t i)
{
    /* A provisional graph is incomplete or does not match its stamp, so it must be sent again
     * later. */
    batch->rows[i]->current = !batch->rendered[i].provisional;
    job->written++;
}

/* Sends one graph. If the store refuses it (FC_E_FORMAT), drops the graph, because its older
 * version must not stay. If even that fails, the store is at fault. */
static enum fc_err send_one_graph(struct fc_sparql_shard_job *job, struct batch *batch, size_t i)
{
    const struct fc_sparql_graph drop = {.name = batch->names[i]};
    char reason[FC_SPARQL_TEXT_BYTES];
    enum fc_err err = fc_sparql_write(job->endpoint, &batch->graphs[i], 1);
    if (err == FC_OK)
        mark_written(job, batch, i);
    if (err != FC_E_FORMAT || batch->graphs[i].triples.len == 0)
        return err;
    fc_error_copy_text(&job->endpoint->error, reason, sizeof reason);
    err = fc_sparql_write(job->endpoint, &drop, 1);
    if (err == FC_OK)
        job->refused(job->ctx, drop.name, (const char *)batch->rendered[i].key.data, reason);
    return err;
}

static void clear_batch(struct batch *batch)
{
    for (size_t i = 0; i < batch->count; i++) {
        fc_buf_finish(&batch->rendered[i].key);
        fc_buf_finish(&batch->rendered[i].triples);
    }
    batch->count = batch->triples = batch->bytes = 0;
}

/* Sends the batch. If the store refuses it, sends each graph separately to find the culprit. */
static enum fc_err flush_batch(struct fc_sparql_shard_job *job, struct batch *batch)
{
    enum fc_err err = fc_sparql_write(job->endpoint, batch->graphs, batch->count);
    bool refused = err == FC_E_FORMAT;
    if (refused)
        err = FC_OK;
    for (size_t i = 0; i < batch->count && err == FC_OK; i++)
        if (refused)
            err = send_one_graph(job, batch, i);
        else
            mark_written(job, batch, i);
    clear_batch(batch);
    return err;
}

static enum fc_err add_to_batch(struct fc_sparql_shard_job *job, struct batch *batch,
                                struct row *row)
{
    size_t i = batch->count++;
    struct fc_sparql_rendered *rendered = &batch->rendered[i];
    *rendered = (struct fc_sparql_rendered){};
    enum fc_err err = FC_OK;
    if (row->wanted)
        err = job->render(job->ctx, &row->item, rendered);
    fc_sparql_name(job->prefix, &row->item, batch->names[i]);
    batch->rows[i] = row;
    batch->graphs[i] = (struct fc_sparql_graph){batch->names[i], fc_buf_span(&rendered->triples)};
    batch->triples += rendered->triple_count;
    batch->bytes += rendered->triples.len;
    bool full = batch->count == BATCH_GRAPHS || batch->triples >= BATCH_TRIPLES ||
                batch->bytes >= BATCH_BYTES;
    if (err == FC_OK && full)
        err = flush_batch(job, batch);
    return err;
}

/* Runs the three steps that the top of this file describes. The two manifests differ because
 * sending a graph marks its row as current, and only current rows are written with their stamps. */
static enum fc_err send_changes(struct fc_sparql_shard_job *job, struct row *rows, size_t count)
{
    struct batch *batch = calloc(1, sizeof *batch);
    if (!batch)
        return FC_E_NOMEM;
    enum fc_err err = write_manifest(job, rows, count);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        if (!rows[i].current)
            err = add_to_batch(job, batch, &rows[i]);
    if (err == FC_OK)
        err = flush_batch(job, batch);
    clear_batch(batch);
    free(batch);
    if (err != FC_OK)
        return err;
    return write_manifest(job, rows, count);
}

enum fc_err fc_sparql_reconcile(struct fc_sparql_shard_job *job)
{
    struct fc_buf stored = {};
    enum fc_err err = read_manifest(job, &stored);
    struct row *rows =
        calloc((job->wanted.len + stored.len) / sizeof(struct fc_sparql_item) + 1, sizeof *rows);
    if (!rows)
        err = FC_E_NOMEM;
    size_t count = err == FC_OK ? merge_items(job->wanted, fc_buf_span(&stored), rows) : 0;

    bool differs = false;
    for (size_t i = 0; i < count; i++)
        differs = differs || !rows[i].current;
    if (differs)
        err = send_changes(job, rows, count);

    for (size_t i = 0; i < count; i++) {
        if (rows[i].wanted && rows[i].current)
            job->graphs++;
        job->unfinished = job->unfinished || !rows[i].current;
    }
    free(rows);
    fc_buf_finish(&stored);
    return err;
}
