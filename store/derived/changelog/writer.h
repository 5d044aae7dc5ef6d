/* Changelog writer: brings the activity log up to date with the catalogue, asynchronously and in
 * batches, so that publishing and replication never wait for it. Progress is kept in the store. A
 * store without a log gets one, with all existing entries logged as new. */
#ifndef FC_STORE_DERIVED_CHANGELOG_WRITER_H
#define FC_STORE_DERIVED_CHANGELOG_WRITER_H

#include "store/derived/changelog/activity_log.h"

/* The writer's position, which the caller keeps in memory between batches. Zero it to start. If it
 * is lost, some work is repeated.
 *
 * The writer has five tasks, each of which may take several batches:
 *
 * 1. It follows the arrivals, the replica's numbered list of accepted records. For each feed that
 * an arrival changes, it reads the entries and logs what has changed.
 * 2. An occasional "review" visits all feeds, and reads those that changed without an arrival.
 * 3. An occasional "sweep" visits all keys in the log, to find entries that vanished without a
 * deletion.
 * 4. It rechecks the "awaited" entries, whose content was missing or taken down when it read them.
 * 5. It records when each decision of the governors was received (received.h). */
struct fc_changelog_position {
    /* The members from `phase` to `key_hash` describe the one feed that is being read, for an
     * arrival or for the review. The writer reads either all its entries, or only its changes:
     * first the puts, and then the deletions. */
    enum {
        FC_CHANGELOG_IDLE,
        FC_CHANGELOG_ALL_ENTRIES,
        FC_CHANGELOG_PUTS,
        FC_CHANGELOG_DELETES
    } phase;
    struct fc_hash participant; /* the feed's owner */
    uint64_t arrival;           /* the index of the arrival that caused the read; 0 in a review */
    uint32_t generation;        /* identifies the stored copy of the feed that is being read */
    /* `version` is the feed's version when the read began. If only changes are read, they are those
     * after version `since`. */
    fc_version version, since;
    /* Says which versions of the feed were visible when the read began: 0 for all, 1 for none, and
     * N + 2 if a revocation made N the last valid version. The number is only compared. If it
     * differs at the next read, all entries are read again. */
    uint64_t standing;
    /* The read resumes after the entry with this version and key hash. */
    fc_version entry_version;
    struct fc_hash key_hash;

    struct fc_hash reviewed; /* the review resumes after this participant */
    struct fc_hash swept;    /* the sweep resumes after this key hash */
    /* The recheck resumes after the entry whose participant is `awaited[0]` and whose key hash is
     * `awaited[1]`. */
    struct fc_hash awaited[2];
    uint64_t received_us; /* when all decisions last had their time of receipt, or 0 */
    uint32_t tag;         /* the replica's tag for new arrivals at the last batch */

    bool keeps_expired; /* set by the caller while the clock is unconfirmed */
};

/* Processes up to about `entries_max` entries, and sets `*more` if work remains. Needs the write
 * transaction. Returns the store's errors. */
enum fc_err fc_changelog_write_batch(struct fc_replica *replica,
                                     struct fc_changelog_position *position, uint64_t now_us,
                                     uint32_t entries_max, bool *more);

#endif
