/* Changelog writer: keeps the change log (store/derived/changelog/activity_log.h) up to date with
 * the catalogue, one batch per event loop iteration and using a small share of the time. */
#ifndef FC_NODE_DAEMON_TASKS_DERIVED_CHANGELOG_WRITER_H
#define FC_NODE_DAEMON_TASKS_DERIVED_CHANGELOG_WRITER_H

#include "net/core/signing_gate.h"
#include "node/http/interop/interop.h"
#include "store/derived/changelog/writer.h"

struct fc_changelog_writer {
    struct fc_replica *replica;
    struct fc_interop *interop; /* the HTTP side, which is told while a batch runs; may be NULL */
    struct fc_changelog_position position; /* where the next batch continues */
    /* A position in the replica's list of arrived records. The changes of all records up to it are
     * in the change log. */
    struct fc_arrival_mark seen;
    uint64_t next_us;      /* earliest time of the next batch */
    uint64_t recheck_us;   /* when to check again even if nothing arrived */
    uint64_t ended_us;     /* when the last batch ended */
    uint64_t behind_us;    /* since when there has been a backlog */
    uint32_t entries;      /* size of the next batch on an idle node */
    uint32_t entries_busy; /* the same, while others are writing */
    bool more;             /* a backlog remains */
};

/* When the next batch is due. */
uint64_t fc_changelog_writer_due_us(const struct fc_changelog_writer *writer);

/* What else the node is doing. */
enum fc_changelog_load {
    FC_CHANGELOG_LOAD_IDLE,
    /* Single writes, each of which would wait for the batch. */
    FC_CHANGELOG_LOAD_WRITES,
    /* Bulk writes. They have priority, and the log catches up later. */
    FC_CHANGELOG_LOAD_BULK,
    /* A long read of the whole store is running. The writer pauses, because the pages that it would
     * replace cannot be reused until that read ends. */
    FC_CHANGELOG_LOAD_LONG_READ,
};

/* Runs a batch if one is due and the clock is not in doubt, in its own transaction. */
enum fc_err fc_changelog_writer_run(struct fc_changelog_writer *writer, const struct fc_gate *gate,
                                    uint64_t now_us, enum fc_changelog_load load);

#endif
