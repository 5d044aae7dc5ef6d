#include "store/index/analyser/team.h"

#include <assert.h>
#include <stdlib.h>

#include "store/util/thread_pool.h"

enum {
    BATCH_ENTRIES = 32,
    BATCH_BYTES_MAX = 256 * 1024, /* of rows and contents; a larger entry is alone in its batch */
    BATCHES = 256,                /* in the ring: so many are ahead of the caller */
    DEEP_FACTOR = 2, /* a deep team has so many times more, and fills them so much faster */
    AHEAD_BYTES = 64 * 1024 * 1024, /* of rows and contents in the ring, about */
    BATCHES_FIRST = 24,             /* ahead of the caller at first */
    BATCHES_PER_STEP = 8,           /* submitted for each further one that may be ahead */
    BATCHES_ALONE = 4,              /* submitted before the first worker starts */
};

struct job {
    struct fc_team_entry entry; /* spans are set when it is worked on */
    size_t row, row_len, frame, frame_len; /* the supplement follows */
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
    uint64_t taking, filling;
    uint64_t provided; /* batches from `filling` up to here have used buffers */
    size_t bytes;      /* of all batches */
    uint32_t size, per_step;
    struct fc_analyser *own;
    bool own_in_use;
    struct fc_thread_pool *pool;
    struct batch ring[];
};

static struct batch *batch_at(struct fc_team *team, uint64_t number)
{
    return &team->ring[number % team->size];
}

/* -- working ----------------------------------------------------------------------------------- */

static enum fc_err work_out(struct fc_analyser *analyser, struct batch *batch, struct job *job)
{
    struct fc_entry entry;
    struct fc_span row = fc_span(batch->in.data + job->row, job->row_len);
    struct fc_span frame = fc_span(batch->in.data + job->frame, job->frame_len);
    struct fc_span supplement = fc_span(frame.data + frame.len, job->entry.supplement.len);
    const uint32_t generation = job->entry.generation;
    enum fc_err err = fc_entry_parse(&job->entry.key_hash, row, &entry);
    if (err == FC_OK)
        err = job->entry.goes ? fc_analyse_frame(analyser, generation, &entry, frame, supplement)
                              : fc_analyse_apart(analyser, generation, &entry, frame, supplement);
    if (err != FC_OK)
        return err;
    job->terms = batch->out.len;
    job->terms_len = analyser->terms.len;
    job->words = job->terms + job->terms_len;
    job->words_len = analyser->words.len;
    job->languages = analyser->languages;
    fc_buf_append(&batch->out, analyser->terms.data, analyser->terms.len);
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

static struct fc_team *create(uint32_t threads, struct fc_analyser *own, uint32_t depth)
{
    struct fc_team *team = calloc(1, sizeof *team + sizeof(struct batch) * BATCHES * depth);
    if (!team)
        return NULL;
    const struct fc_thread_pool_plan plan = {.ctx = team,
                                             .threads = threads,
                                             .bytes_max = SIZE_MAX,
                                             .equip = create_analyser,
                                             .put_away = destroy_analyser,
                                             .work = analyse_batch};
    team->own = own;
    team->size = BATCHES * depth;
    team->per_step = BATCHES_PER_STEP / depth;
    if (fc_thread_pool_create(&plan, &team->pool) == FC_OK)
        return team;
    free(team);
    return NULL;
}

struct fc_team *fc_team_create(uint32_t threads, struct fc_analyser *own)
{
    return create(threads, own, 1);
}

struct fc_team *fc_team_create_deep(struct fc_analyser *own)
{
    return create(0, own, DEEP_FACTOR);
}

void fc_team_destroy(struct fc_team *team)
{
    if (!team)
        return;
    fc_thread_pool_destroy(team->pool);
    for (size_t i = 0; i < team->size && (i <= team->filling || i < team->provided); i++) {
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
    return ahead >= team->size - 1 || ahead >= BATCHES_FIRST + team->filling / team->per_step ||
           (ahead > 1 && team->bytes >= AHEAD_BYTES);
}

enum fc_err fc_team_put(struct fc_team *team, const struct fc_team_entry *entry)
{
    struct batch *batch = batch_at(team, team->filling);
    size_t bytes = entry->row.len + entry->supplement.len +
                   (entry->size > entry->frame.len ? entry->size : entry->frame.len);
    assert(team->filling - team->taking < team->size);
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
    else
        fc_buf_append(&batch->in, entry->frame.data, entry->frame.len);
    job->frame_len = batch->in.len - job->frame;
    fc_buf_append(&batch->in, entry->supplement.data, entry->supplement.len);
    if (fc_buf_check(&batch->in) != FC_OK)
        return FC_E_NOMEM;
    batch->bytes += bytes;
    team->bytes += bytes;
    if (++batch->count == BATCH_ENTRIES)
        hand_in(team);
    return FC_OK;
}

/* Its buffers go to the next batch that has none, so that only the lead takes memory. */
static void reuse(struct fc_team *team)
{
    struct batch *batch = batch_at(team, team->taking++);
    struct fc_buf in = batch->in, out = batch->out;
    fc_buf_clear(&in);
    fc_buf_clear(&out);
    team->bytes -= batch->bytes;
    batch->in = batch->out = (struct fc_buf){0};
    batch->count = batch->taken = 0;
    batch->bytes = 0;
    batch->done = false;
    if (team->provided <= team->filling)
        team->provided = team->filling + (batch_at(team, team->filling)->in.data != NULL);
    struct batch *next = batch_at(team, team->provided++);
    assert(!next->in.data && !next->out.data);
    next->in = in;
    next->out = out;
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
                                    .supplement = fc_span(batch->in.data + job->frame + job->frame_len,
                                                          job->entry.supplement.len),
                                    .terms = fc_span(batch->out.data + job->terms, job->terms_len),
                                    .words = fc_span(batch->out.data + job->words, job->words_len)};
    return FC_OK;
}
