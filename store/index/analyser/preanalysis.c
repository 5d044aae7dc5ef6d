#include "store/index/analyser/preanalysis.h"

#include <stdlib.h>
#include <string.h>

enum {
    BLOCK_BYTES = 256 * 1024,
    KEPT_BYTES_MAX = 64 * 1024 * 1024, /* enough for most of a chunk of 1 KB documents */
};

/* The header for one entry; its row, terms and words follow. */
struct known {
    struct fc_hash key_hash;
    uint32_t languages, row, terms, words; /* the lengths of these three */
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
    size_t taken; /* of the first block */
};
struct fc_preanalysis {
    struct fc_team *team;
    struct queue *queues;
    size_t kept; /* bytes of all blocks */
    struct fc_buf row;
};

struct fc_preanalysis *fc_preanalysis_create(struct fc_analyser *own)
{
    struct fc_preanalysis *early = calloc(1, sizeof *early);
    if (!early)
        return NULL;
    early->team = fc_team_create(0, own);
    if (early->team)
        return early;
    free(early);
    return NULL;
}

void fc_preanalysis_destroy(struct fc_preanalysis *early)
{
    if (!early)
        return;
    while (early->queues)
        fc_preanalysis_forget(early, early->queues->generation);
    fc_team_destroy(early->team);
    fc_buf_finish(&early->row);
    free(early);
}

/* -- queues ------------------------------------------------------------------------------------ */

static struct queue **queue_of(struct fc_preanalysis *early, uint32_t generation)
{
    struct queue **at = &early->queues;
    while (*at && (*at)->generation != generation)
        at = &(*at)->next;
    return at;
}

static void drop_first(struct fc_preanalysis *early, struct queue *queue)
{
    struct block *block = queue->first;
    queue->first = block->next;
    queue->last = queue->first ? queue->last : NULL;
    queue->taken = 0;
    early->kept -= block->cap;
    free(block);
}

void fc_preanalysis_forget(struct fc_preanalysis *early, uint32_t generation)
{
    struct queue **at = queue_of(early, generation), *queue = *at;
    if (!queue)
        return;
    while (queue->first)
        drop_first(early, queue);
    *at = queue->next;
    free(queue);
}

bool fc_preanalysis_is_idle(const struct fc_preanalysis *early)
{
    return !early->queues;
}

/* Reserves this many bytes at the end. */
static uint8_t *extend(struct fc_preanalysis *early, struct queue *queue, size_t len)
{
    struct block *block = queue->last;
    if (!block || block->cap - block->len < len) {
        size_t cap = len < BLOCK_BYTES ? BLOCK_BYTES : len;
        block = malloc(sizeof *block + cap);
        if (!block)
            return NULL;
        *block = (struct block){.cap = cap};
        *(queue->last ? &queue->last->next : &queue->first) = block;
        queue->last = block;
        early->kept += cap;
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

/* A generation that was abandoned meanwhile has no queue. */
static enum fc_err keep(struct fc_preanalysis *early, const struct fc_team_terms *terms)
{
    struct queue *queue = *queue_of(early, terms->generation);
    if (!queue)
        return FC_OK;
    const struct known known = {.key_hash = terms->key_hash,
                                .languages = terms->languages,
                                .row = (uint32_t)terms->row.len,
                                .terms = (uint32_t)terms->terms.len,
                                .words = (uint32_t)terms->words.len};
    uint8_t *at =
        extend(early, queue, sizeof known + terms->row.len + terms->terms.len + terms->words.len);
    if (!at)
        return FC_E_NOMEM;
    write_span(&at, fc_span(&known, sizeof known));
    write_span(&at, terms->row);
    write_span(&at, terms->terms);
    write_span(&at, terms->words);
    return FC_OK;
}

static enum fc_err gather(struct fc_preanalysis *early, bool all)
{
    struct fc_team_terms terms;
    enum fc_err err = FC_OK;
    while (err == FC_OK && (all || fc_team_full(early->team))) {
        err = fc_team_take(early->team, &terms);
        if (err == FC_OK)
            err = keep(early, &terms);
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

/* -- in and out -------------------------------------------------------------------------------- */

enum fc_err fc_preanalysis_put(struct fc_preanalysis *early, uint32_t generation,
                               const struct fc_entry *entry, struct fc_span plain)
{
    struct queue **at = queue_of(early, generation);
    if (!*at) {
        *at = calloc(1, sizeof **at);
        if (!*at)
            return FC_E_NOMEM;
        (*at)->generation = generation;
    }
    if (early->kept > KEPT_BYTES_MAX)
        return FC_OK;
    fc_buf_clear(&early->row);
    enum fc_err err = fc_entry_write(entry, &early->row);
    struct fc_team_entry given = {.generation = generation,
                                  .key_hash = entry->key_hash,
                                  .row = fc_buf_span(&early->row),
                                  .plain = plain,
                                  .size = plain.len};
    if (err == FC_OK)
        err = gather(early, false);
    return err == FC_OK ? fc_team_put(early->team, &given) : err;
}

enum fc_err fc_preanalysis_take(struct fc_preanalysis *early, uint32_t generation,
                                const struct fc_hash *key_hash, struct fc_span row,
                                struct fc_team_terms *terms, bool *known)
{
    struct queue *queue = *queue_of(early, generation);
    struct known next;
    *known = false;
    enum fc_err err = gather(early, true);
    while (err == FC_OK && queue && queue->first) {
        const struct block *block = queue->first;
        if (queue->taken == block->len) {
            drop_first(early, queue);
            continue;
        }
        const uint8_t *at = block->data + queue->taken;
        memcpy(&next, at, sizeof next);
        int order = fc_hash_cmp(&next.key_hash, key_hash);
        if (order > 0)
            break;
        queue->taken += sizeof next + next.row + next.terms + next.words;
        at += sizeof next;
        *known = order == 0 && fc_span_eq(row, fc_span(at, next.row));
        if (order < 0)
            continue;
        *terms = (struct fc_team_terms){.generation = generation,
                                        .key_hash = *key_hash,
                                        .languages = next.languages,
                                        .terms = fc_span(at + next.row, next.terms),
                                        .words = fc_span(at + next.row + next.terms, next.words)};
        break;
    }
    return err;
}
