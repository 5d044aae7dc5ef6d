#include "node/daemon/tasks/changelog_writer.h"

#include "node/control/rpc/service.h"
#include "node/os/clock.h"

enum {
    PART_US = 10 * 1000,          /* target time per batch, excluding its commit */
    PART_BESIDE_US = 3000,        /* including the commit, when a writer may be waiting */
    BEHIND_US = 60 * 1000 * 1000, /* a backlog this old ends the use of short batches */
    BULK_US = 10 * 1000 * 1000,   /* pause between batches during bulk writes */
    REST = 9,                     /* pause, in batch times: uses at most 10% of a core */
    NEWS_US = 1000 * 1000,        /* between checks, to batch single changes */
    LOOK_US = 10 * 1000 * 1000,
    WAIT_US = 500 * 1000,
    ROOM_BYTES = 16 * 1024 * 1024,
    ENTRIES_LEAST = 16,
    ENTRIES_FIRST = 64,
    ENTRIES_MOST = 4096,
};

static bool is_news(const struct fc_changelog_writer *telling)
{
    struct fc_arrival_mark mark = fc_replica_arrival_mark(telling->replica);
    return telling->more || mark.epoch != telling->seen.epoch || mark.index != telling->seen.index;
}

uint64_t fc_changelog_writer_due_us(const struct fc_changelog_writer *telling)
{
    return is_news(telling) ? telling->next_us : telling->look_us;
}

/* *took_us excludes the commit, whose cost hardly depends on the batch size. */
static enum fc_err tell(struct fc_changelog_writer *telling, uint32_t entries, uint64_t *took_us)
{
    struct fc_replica *replica = telling->replica;
    enum fc_err err = fc_service_begin(replica, ROOM_BYTES);
    if (err != FC_OK)
        return err;
    uint64_t start_us = fc_clock_mono_us();
    err = fc_activity_follow(replica, &telling->place, fc_clock_wall_ms() * 1000, entries,
                             &telling->more);
    *took_us = fc_clock_mono_us() - start_us;
    return fc_service_end(replica, err);
}

/* The batch size that would have taken `part_us` at the last batch's rate. */
static uint32_t fit(uint32_t entries, uint64_t part_us, uint64_t took_us)
{
    uint64_t fits = (uint64_t)entries * part_us / (took_us + 1);
    fits = fits > 2 * (uint64_t)entries ? 2 * (uint64_t)entries : fits;
    fits = fits < ENTRIES_MOST ? fits : ENTRIES_MOST;
    return fits > ENTRIES_LEAST ? (uint32_t)fits : ENTRIES_LEAST;
}

enum fc_err fc_changelog_writer_run(struct fc_changelog_writer *telling, uint64_t now_us,
                                    enum fc_changelog_writer_beside beside)
{
    if (now_us < fc_changelog_writer_due_us(telling))
        return FC_OK;
    if (beside == FC_CHANGELOG_WRITER_BESIDE_READ ||
        (beside == FC_CHANGELOG_WRITER_BESIDE_BULK && now_us < telling->ended_us + BULK_US)) {
        telling->next_us = telling->look_us = now_us + WAIT_US;
        return FC_OK;
    }
    struct fc_arrival_mark mark = fc_replica_arrival_mark(telling->replica);
    telling->behind_us = telling->more ? telling->behind_us : now_us;
    bool brief =
        beside == FC_CHANGELOG_WRITER_BESIDE_NEWS && now_us < telling->behind_us + BEHIND_US;
    uint32_t *entries = brief ? &telling->entries_beside : &telling->entries;
    *entries = *entries ? *entries : ENTRIES_FIRST;
    uint64_t took_us = 0;
    if (telling->interop)
        fc_interop_set_log_busy_until(telling->interop, UINT64_MAX);
    enum fc_err err = tell(telling, *entries, &took_us);
    if (telling->interop)
        fc_interop_set_log_busy_until(telling->interop, fc_clock_wall_ms());
    uint64_t end_us = fc_clock_mono_us();
    telling->ended_us = end_us;
    telling->look_us = end_us + LOOK_US;
    if (err != FC_OK) {
        telling->place = (struct fc_activity_place){0}; /* it may be ahead of the store */
        telling->more = true;
        return err;
    }
    if (telling->more) {
        *entries = brief ? fit(*entries, PART_BESIDE_US, end_us - now_us)
                         : fit(*entries, PART_US, took_us);
        telling->next_us = end_us + REST * (end_us - now_us);
    } else {
        telling->seen = mark;
        telling->next_us = end_us + NEWS_US;
    }
    return FC_OK;
}
