/* Entries are analysed by a thread pool (struct fc_team). Several full syncs may run at once, each
 * with its own generation, so the results are sorted into one queue for each generation. A queue is
 * a list of blocks in which the results lie end to end. */
#include "store/index/analyser/preanalysis.h"

#include <stdlib.h>
#include <string.h>

enum {
    BLOCK_BYTES = 256 * 1024,
    /* Beyond this limit, entries are not submitted. It is enough for most of the documents that are
     * indexed in one batch, if each has 1 KB. */
    KEPT_BYTES_MAX = 64 * 1024 * 1024,
};

/* The header for one entry; its row, terms and words follow. */
struct result_header {
    struct fc_hash key_hash;
    uint32_t languages, row_len, terms_len, words_len;
};

struct block {
    struct block *next;
    size_t len, cap;
    uint8_t data[];
};

struct queue { /* one generation's entries, in arrival order */
    struct queue *next;
    uint32_t generation;
    struct block *first, *last;
    size_t read_offset; /* in the first block */
};

struct fc_preanalysis {
    struct fc_team *pool; /* the thread pool that analyses */
    struct queue *queues;
    size_t kept_bytes; /* bytes of all blocks */
    struct fc_buf row; /* scratch space to encode an entry */
};

struct fc_preanalysis *fc_preanalysis_create(struct fc_analyser *analyser)
{
    struct fc_preanalysis *preanalysis = calloc(1, sizeof *preanalysis);
    if (!preanalysis)
        return nullptr;
    preanalysis->pool = fc_team_create(0, analyser);
    if (preanalysis->pool)
        return preanalysis;
    free(preanalysis);
    return nullptr;
}

void fc_preanalysis_destroy(struct fc_preanalysis *preanalysis)
{
    if (!preanalysis)
        return;
    while (preanalysis->queues)
        fc_preanalysis_forget(preanalysis, preanalysis->queues->generation);
    fc_team_destroy(preanalysis->pool);
    fc_buf_finish(&preanalysis->row);
    free(preanalysis);
}

/* -- queues ------------------------------------------------------------------------------------ */

/* Returns the link that points to the generation's queue, or the NULL link at the end of the
 * list. */
static struct queue **find_queue_link(struct fc_preanalysis *preanalysis, uint32_t generation)
{
    struct queue **at = &preanalysis->queues;
    while (*at && (*at)->generation != generation)
        at = &(*at)->next;
    return at;
}

static void free_first_block(struct fc_preanalysis *preanalysis, struct queue *queue)
{
    struct block *block = queue->first;
    queue->first = block->next;
    if (!queue->first)
        queue->last = nullptr;
    queue->read_offset = 0;
    preanalysis->kept_bytes -= block->cap;
    free(block);
}

void fc_preanalysis_forget(struct fc_preanalysis *preanalysis, uint32_t generation)
{
    struct queue **at = find_queue_link(preanalysis, generation), *queue = *at;
    if (!queue)
        return;
    while (queue->first)
        free_first_block(preanalysis, queue);
    *at = queue->next;
    free(queue);
}

bool fc_preanalysis_is_idle(const struct fc_preanalysis *preanalysis)
{
    return !preanalysis->queues;
}

/* Reserves `len` bytes at the end of the queue. Returns NULL if out of memory. */
static uint8_t *extend_queue(struct fc_preanalysis *preanalysis, struct queue *queue, size_t len)
{
    struct block *block = queue->last;
    if (!block || block->cap - block->len < len) {
        size_t cap = len < BLOCK_BYTES ? BLOCK_BYTES : len;
        block = malloc(sizeof *block + cap);
        if (!block)
            return nullptr;
        *block = (struct block){.cap = cap};
        if (queue->last)
            queue->last->next = block;
        else
            queue->first = block;
        queue->last = block;
        preanalysis->kept_bytes += cap;
    }
    block->len += len;
    return block->data + block->len - len;
}

static void write_span(uint8_t **at, struct fc_span bytes)
{
    if (bytes.len > 0)
        memcpy(*at, bytes.data, bytes.len);
    *at += bytes.len;
}

/* Appends a result to its generation's queue. The result is dropped if that generation has been
 * discarded meanwhile. */
static enum fc_err store_result(struct fc_preanalysis *preanalysis,
                                const struct fc_team_terms *terms)
{
    struct queue *queue = *find_queue_link(preanalysis, terms->generation);
    if (!queue)
        return FC_OK;
    const struct result_header header = {.key_hash = terms->key_hash,
                                         .languages = terms->languages,
                                         .row_len = (uint32_t)terms->row.len,
                                         .terms_len = (uint32_t)terms->terms.len,
                                         .words_len = (uint32_t)terms->words.len};
    uint8_t *at = extend_queue(
        preanalysis, queue, sizeof header + terms->row.len + terms->terms.len + terms->words.len);
    if (!at)
        return FC_E_NOMEM;
    write_span(&at, fc_span(&header, sizeof header));
    write_span(&at, terms->row);
    write_span(&at, terms->terms);
    write_span(&at, terms->words);
    return FC_OK;
}

/* Moves results from the thread pool to their queues: all of them, or only until the pool can
 * accept another entry. */
static enum fc_err collect_results(struct fc_preanalysis *preanalysis, bool all)
{
    struct fc_team_terms terms;
    enum fc_err err = FC_OK;
    while (err == FC_OK && (all || fc_team_full(preanalysis->pool))) {
        err = fc_team_take(preanalysis->pool, &terms);
        if (err == FC_OK)
            err = store_result(preanalysis, &terms);
    }
    /* FC_E_MISSING means that the pool has no more results. */
    return err == FC_E_MISSING ? FC_OK : err;
}

/* -- in and out -------------------------------------------------------------------------------- */

enum fc_err fc_preanalysis_put(struct fc_preanalysis *preanalysis, uint32_t generation,
                               const struct fc_entry *entry, struct fc_span plain)
{
    struct queue **at = find_queue_link(preanalysis, generation);
    if (!*at) {
        *at = calloc(1, sizeof **at);
        if (!*at)
            return FC_E_NOMEM;
        (*at)->generation = generation;
    }
    if (preanalysis->kept_bytes > KEPT_BYTES_MAX)
        return FC_OK;

    fc_buf_clear(&preanalysis->row);
    enum fc_err err = fc_entry_write(entry, &preanalysis->row);
    struct fc_team_entry job = {.generation = generation,
                                .key_hash = entry->key_hash,
                                .row = fc_buf_span(&preanalysis->row),
                                .plain = plain,
                                .size = plain.len};
    if (err == FC_OK)
        err = collect_results(preanalysis, false); /* only enough to make space */
    if (err != FC_OK)
        return err;
    return fc_team_put(preanalysis->pool, &job);
}

/* The queue and the requests are both in key hash order. This function therefore consumes results
 * from the front of the queue until it reaches the wanted key hash. A result with a higher key hash
 * stays queued for a later call. */
enum fc_err fc_preanalysis_take(struct fc_preanalysis *preanalysis, uint32_t generation,
                                const struct fc_hash *key_hash, struct fc_span row,
                                struct fc_team_terms *terms, bool *found)
{
    struct queue *queue = *find_queue_link(preanalysis, generation);
    struct result_header header;
    *found = false;
    enum fc_err err = collect_results(preanalysis, true); /* wait for all of them */

    while (err == FC_OK && queue && queue->first) {
        const struct block *block = queue->first;
        if (queue->read_offset == block->len) {
            free_first_block(preanalysis, queue);
            continue;
        }
        const uint8_t *at = block->data + queue->read_offset;
        memcpy(&header, at, sizeof header);
        int order = fc_hash_cmp(&header.key_hash, key_hash);
        if (order > 0)
            break;

        queue->read_offset += sizeof header + header.row_len + header.terms_len + header.words_len;
        at += sizeof header;
        *found = order == 0 && fc_span_eq(row, fc_span(at, header.row_len));
        if (order < 0)
            continue; /* skip the result of an entry that was not asked for */
        *terms = (struct fc_team_terms){
            .generation = generation,
            .key_hash = *key_hash,
            .languages = header.languages,
            .terms = fc_span(at + header.row_len, header.terms_len),
            .words = fc_span(at + header.row_len + header.terms_len, header.words_len)};
        break;
    }
    return err;
}
