#include "store/index/analyser/team.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "store/base/thread_pool.h"

enum {
    BATCH_ENTRIES = 32,
    BATCH_BYTES_MAX = 256 * 1024, /* of rows and contents; a larger entry is alone in its batch */
    BATCHES = 256,                /* in the ring: so many are ahead of the caller */
    BATCHES_FIRST = 24,           /* ahead of the caller at first */
    BATCHES_PER_STEP = 8,         /* submitted for each further one that may be ahead */
    BATCHES_ALONE = 4,            /* submitted before the first worker starts */
};

struct job {
    struct fc_team_entry entry; /* spans are set when it is worked on */
    size_t row, row_len, frame, frame_len;
    size_t terms, terms_len, words, words_len;
    uint32_t languages;
};
struct batch {
    struct job jobs[BATCH_ENTRIES];
    uint32_t count, taken;
    size_t bytes;
    struct fc_buf in, out; /* rows and frames; what was said */
    enum fc_err err;
    bool done; /* taken from the pool */
};

/* A ring of batches: they are filled at `filling` and read at `taking`. Both only grow. */
struct fc_team {
    struct batch ring[BATCHES];
    uint64_t taking, filling;
    struct fc_analyser *own;
    bool own_in_use;
    struct fc_thread_pool *pool;
};

static struct batch *batch_at(struct fc_team *team, uint64_t number)
{
    return &team->ring[number % BATCHES];
}

/* -- working ----------------------------------------------------------------------------------- */

static enum fc_err work_out(struct fc_analyser *analyser, struct batch *batch, struct job *job)
{
    struct fc_entry entry;
    struct fc_span row = fc_span(batch->in.data + job->row, job->row_len);
    struct fc_span frame = fc_span(batch->in.data + job->frame, job->frame_len);
    enum fc_err err = fc_entry_parse(&job->entry.key_hash, row, &entry);
    if (err == FC_OK)
        err = job->entry.goes ? fc_analyse_frame(analyser, job->entry.generation, &entry, frame)
                              : fc_analyse_apart(analyser, job->entry.generation, &entry, frame);
    if (err != FC_OK)
        return err;
    job->terms = batch->out.len;
    job->terms_len = analyser->terms.len;
    job->words = job->terms + job->terms_len;
    job->words_len = analyser->words.len;
    job->languages = analyser->languages;
    fc_buf_append(&batch->out, analyser->terms.data, analyser->terms.len);
    if (analyser->words.len > 0)
        fc_buf_append(&batch->out, analyser->words.data, analyser->words.len);
    return fc_buf_check(&batch->out);
}

static size_t analyse_batch(void *ctx, void *analyser, void *data)
{
    struct batch *batch = data;
    (void)ctx;
    batch->err = FC_OK;
    for (uint32_t i = 0; i < batch->count && batch->err == FC_OK; i++)
        batch->err = work_out(analyser, batch, &batch->jobs[i]);
    return 0; /* the ring limits the memory */
}

/* The caller's thread uses the caller's analyser; each worker gets a new one. */
static void *create_analyser(void *ctx)
{
    struct fc_team *team = ctx;
    struct fc_analyser *analyser = team->own;
    if (team->own_in_use && fc_analyser_create(&analyser) != FC_OK)
        return NULL;
    team->own_in_use = true;
    return analyser;
}

static void destroy_analyser(void *ctx, void *analyser)
{
    const struct fc_team *team = ctx;
    if (analyser != team->own)
        fc_analyser_destroy(analyser);
}

/* -- made and unmade --------------------------------------------------------------------------- */

struct fc_team *fc_team_create(uint32_t threads, struct fc_analyser *own)
{
    struct fc_team *team = calloc(1, sizeof *team);
    if (!team)
        return NULL;
    const struct fc_thread_pool_plan plan = {.ctx = team,
                                             .threads = threads,
                                             .bytes_max = SIZE_MAX,
                                             .equip = create_analyser,
                                             .put_away = destroy_analyser,
                                             .work = analyse_batch};
    team->own = own;
    if (fc_thread_pool_create(&plan, &team->pool) == FC_OK)
        return team;
    free(team);
    return NULL;
}

void fc_team_destroy(struct fc_team *team)
{
    if (!team)
        return;
    fc_thread_pool_destroy(team->pool);
    for (size_t i = 0; i < BATCHES; i++) {
        fc_buf_finish(&team->ring[i].in);
        fc_buf_finish(&team->ring[i].out);
    }
    free(team);
}

/* -- in and out -------------------------------------------------------------------------------- */

/* Submits the batch that is being filled. */
static void hand_in(struct fc_team *team)
{
    fc_thread_pool_put(team->pool, batch_at(team, team->filling++));
    if (team->filling > BATCHES_ALONE)
        fc_thread_pool_add_thread(team->pool);
}

/* One batch at least is free: an entry may end one and begin another. A long lead keeps workers
 * busy while the caller writes a chunk of the index; until then it only costs page faults. */
bool fc_team_full(const struct fc_team *team)
{
    uint64_t ahead = team->filling - team->taking;
    return ahead >= BATCHES - 1 || ahead >= BATCHES_FIRST + team->filling / BATCHES_PER_STEP;
}

enum fc_err fc_team_put(struct fc_team *team, const struct fc_team_entry *entry)
{
    struct batch *batch = batch_at(team, team->filling);
    size_t bytes =
        entry->row.len + (entry->size > entry->frame.len ? entry->size : entry->frame.len);
    assert(team->filling - team->taking < BATCHES);
    if (batch->count > 0 && batch->bytes + bytes > (size_t)BATCH_BYTES_MAX) {
        hand_in(team);
        return fc_team_put(team, entry);
    }
    struct job *job = &batch->jobs[batch->count];
    *job = (struct job){.entry = *entry,
                        .row = batch->in.len,
                        .row_len = entry->row.len,
                        .frame = batch->in.len + entry->row.len};
    fc_buf_append(&batch->in, entry->row.data, entry->row.len);
    if (entry->plain.len > 0)
        fc_block_keep(entry->plain, &batch->in);
    else if (entry->frame.len > 0)
        fc_buf_append(&batch->in, entry->frame.data, entry->frame.len);
    if (fc_buf_check(&batch->in) != FC_OK)
        return FC_E_NOMEM;
    job->frame_len = batch->in.len - job->frame;
    batch->bytes += bytes;
    if (++batch->count == BATCH_ENTRIES)
        hand_in(team);
    return FC_OK;
}

static void reuse(struct fc_team *team)
{
    struct batch *batch = batch_at(team, team->taking++);
    fc_buf_clear(&batch->in);
    fc_buf_clear(&batch->out);
    batch->count = batch->taken = 0;
    batch->bytes = 0;
    batch->done = false;
    struct batch *next = batch_at(team, team->filling);
    if (next->count == 0 && !next->in.data && !next->out.data) { /* it takes over the memory */
        next->in = batch->in;
        next->out = batch->out;
        batch->in = batch->out = (struct fc_buf){0};
    }
}

enum fc_err fc_team_take(struct fc_team *team, struct fc_team_terms *terms)
{
    if (team->taking < team->filling &&
        batch_at(team, team->taking)->taken == batch_at(team, team->taking)->count)
        reuse(team);
    struct batch *batch = batch_at(team, team->taking);
    if (team->taking == team->filling) {
        if (batch->count == 0)
            return FC_E_MISSING;
        hand_in(team);
    }
    if (!batch->done)
        batch->done = fc_thread_pool_take(team->pool) == batch;
    assert(batch->done);
    if (batch->err != FC_OK)
        return batch->err;
    const struct job *job = &batch->jobs[batch->taken++];
    *terms = (struct fc_team_terms){.doc = job->entry.doc,
                                    .generation = job->entry.generation,
                                    .key_hash = job->entry.key_hash,
                                    .languages = job->languages,
                                    .goes = job->entry.goes,
                                    .row = fc_span(batch->in.data + job->row, job->row_len),
                                    .terms = fc_span(batch->out.data + job->terms, job->terms_len),
                                    .words = fc_span(batch->out.data + job->words, job->words_len)};
    return FC_OK;
}
