/* Batches run on the event loop, so every other writer waits for them. Their size therefore adapts
 * to a target duration, and while there is a backlog, each is followed by a pause nine times as
 * long. The node's load sets the target: BATCH_US normally, and SHORT_BATCH_US between single
 * writes, unless the backlog has become old. During bulk writes there is only one batch every
 * BULK_US, and during a long read there is none. */
#include "node/daemon/tasks/derived/changelog_writer.h"

#include "node/control/rpc/service.h"
#include "node/os/clock.h"

enum {
    BATCH_US = 10 * 1000,             /* target time per batch, excluding its commit */
    SHORT_BATCH_US = 3000,            /* including the commit, when a writer may be waiting */
    BEHIND_US = 60 * 1000 * 1000,     /* a backlog this old ends the use of short batches */
    BULK_US = 10 * 1000 * 1000,       /* pause between batches during bulk writes */
    PAUSE_FACTOR = 9,                 /* pause, in batch times: uses at most 10% of a core */
    COALESCE_US = 1000 * 1000,        /* between checks, to batch single changes */
    RECHECK_US = 10 * 1000 * 1000,    /* between batches if nothing arrives */
    WAIT_US = 500 * 1000,             /* before asking again whether the load allows a batch */
    RESERVE_BYTES = 16 * 1024 * 1024, /* space to reserve in the store for one batch */
    /* The smallest, initial and largest number of entries in a batch. */
    ENTRIES_MIN = 16,
    ENTRIES_FIRST = 64,
    ENTRIES_MAX = 4096,
};

/* Whether a backlog remains or records have arrived. The arrival mark is the end of the replica's
 * list of arrived records; its epoch changes when that list is renumbered. */
static bool has_work(const struct fc_changelog_writer *writer)
{
    struct fc_arrival_mark mark = fc_replica_arrival_mark(writer->replica);
    return writer->more || mark.epoch != writer->seen.epoch || mark.index != writer->seen.index;
}

uint64_t fc_changelog_writer_due_us(const struct fc_changelog_writer *writer)
{
    return has_work(writer) ? writer->next_us : writer->recheck_us;
}

/* *took_us excludes the commit, whose cost hardly depends on the batch size. */
static enum fc_err write_batch(struct fc_changelog_writer *writer, uint32_t entries,
                               uint64_t time_ms, uint64_t *took_us)
{
    struct fc_replica *replica = writer->replica;
    enum fc_err err = fc_service_begin(replica, RESERVE_BYTES);
    if (err != FC_OK)
        return err;
    uint64_t start_us = fc_clock_mono_us();
    err = fc_changelog_write_batch(replica, &writer->position, time_ms * 1000, entries,
                                   &writer->more);
    *took_us = fc_clock_mono_us() - start_us;
    return fc_service_end(replica, err);
}

/* The batch size that would have taken `target_us` at the last batch's rate, but at most twice the
 * last size. */
static uint32_t next_batch_size(uint32_t entries, uint64_t target_us, uint64_t took_us)
{
    uint64_t size = (uint64_t)entries * target_us / (took_us + 1);
    size = size > 2 * (uint64_t)entries ? 2 * (uint64_t)entries : size;
    size = size < ENTRIES_MAX ? size : ENTRIES_MAX;
    return size > ENTRIES_MIN ? (uint32_t)size : ENTRIES_MIN;
}

/* Runs one batch if it is due and the load allows it. There are two batch sizes, which adapt
 * separately: one for short batches between single writes, and one for all others. If a backlog
 * remains, the size that was used is adjusted to the time that the batch took. */
enum fc_err fc_changelog_writer_run(struct fc_changelog_writer *writer, const struct fc_gate *gate,
                                    uint64_t now_us, enum fc_changelog_load load)
{
    if (now_us < fc_changelog_writer_due_us(writer))
        return FC_OK;
    /* The log's times never decrease, so one that is too late would misdate all that follow. */
    const struct fc_gate_verdict verdict =
        fc_gate_check(gate, FC_GATE_TIMESTAMP, now_us, fc_clock_wall_ms());
    writer->position.keeps_expired = verdict.state != FC_GATE_OPEN;
    if (!verdict.is_allowed || load == FC_CHANGELOG_LOAD_LONG_READ ||
        (load == FC_CHANGELOG_LOAD_BULK && now_us < writer->ended_us + BULK_US)) {
        writer->next_us = writer->recheck_us = now_us + WAIT_US;
        return FC_OK;
    }

    struct fc_arrival_mark mark = fc_replica_arrival_mark(writer->replica);
    if (!writer->more)
        writer->behind_us = now_us;
    bool is_short = load == FC_CHANGELOG_LOAD_WRITES && now_us < writer->behind_us + BEHIND_US;
    uint32_t *entries = is_short ? &writer->entries_busy : &writer->entries;
    *entries = *entries ? *entries : ENTRIES_FIRST;

    uint64_t took_us = 0;
    /* Tell the HTTP side that a batch is running (UINT64_MAX), and afterwards when it ended. */
    if (writer->interop)
        fc_interop_set_log_busy_until(writer->interop, UINT64_MAX);
    enum fc_err err = write_batch(writer, *entries, verdict.time_ms, &took_us);
    if (writer->interop)
        fc_interop_set_log_busy_until(writer->interop, fc_clock_wall_ms());

    uint64_t end_us = fc_clock_mono_us();
    writer->ended_us = end_us;
    writer->recheck_us = end_us + RECHECK_US;
    if (err != FC_OK) {
        writer->position = (struct fc_changelog_position){}; /* it may be ahead of the store */
        writer->more = true;
        return err;
    }
    if (writer->more) {
        *entries = is_short ? next_batch_size(*entries, SHORT_BATCH_US, end_us - now_us)
                            : next_batch_size(*entries, BATCH_US, took_us);
        writer->next_us = end_us + PAUSE_FACTOR * (end_us - now_us);
    } else {
        writer->seen = mark;
        writer->next_us = end_us + COALESCE_US;
    }
    return FC_OK;
}
