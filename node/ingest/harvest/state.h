/* What a source remembers from one harvest to the next. The state is kept in the file `ledger` in
 * the source's folder, which has nothing to do with the federation's ledger. It holds only hashes
 * and numbers, no harvested text. Losing it costs one complete harvest.
 *
 * A "record" here is an item of the source's catalogue, from which entries are made. A complete
 * harvest reads all records, and a harvest of changes only the modified ones. An inventory lists
 * the records and deletions that one harvest has seen. */
#ifndef FC_NODE_INGEST_HARVEST_STATE_H
#define FC_NODE_INGEST_HARVEST_STATE_H

#include "node/formats/dcat_import/inventory.h"
#include "node/ingest/import/harvest_keys.h"

#define FC_HARVEST_STATE_FILE "ledger"

/* An entry that is missing from the source, but still in the feed. */
struct fc_absence {
    struct fc_hash key;
    uint8_t harvests; /* complete harvests that lacked it */
    /* The number of requests to its own address that did not show it to be gone. The two highest
     * values are markers instead; see PROBES_WAS_LIVE in deletion_rule.c. */
    uint8_t probes;
    uint8_t proven; /* an fc_absence_proof; not 0: there is enough evidence to delete it */
};

/* STATED means that the source reported the deletion, or answered that the record is gone. ABSENT
 * means that enough complete harvests lacked it. */
enum fc_absence_proof { FC_PROOF_NONE, FC_PROOF_STATED, FC_PROOF_ABSENT };
struct fc_absences { /* sorted by key */
    struct fc_absence *list;
    size_t count, cap;
};

struct fc_harvest_state { /* all zero is empty */
    /* sorted: each record's identifier, with the key of its entry */
    struct fc_inventory_records records;
    struct fc_absences absences;
    /* When the last complete harvest started, or 0 if the next harvest must be complete. */
    uint64_t complete_ms;
    uint64_t since_ms; /* the next harvest of changes starts from this time */
    uint64_t entries;  /* the number of entries in the source */
    uint64_t rereads;  /* how often the pages were read again since they last changed */
    /* The number of records that were skipped for lack of an identifier, in a harvest in which no
     * entry was missing. If a later harvest skips more than this, a missing entry may be among
     * them. */
    uint64_t unidentified;
    /* A hash of the release and code lists that converted the last complete harvest, or 0 if there
     * has been none. */
    uint64_t mapping_version;
    /* Digests of the last complete harvest's pages, and of the entries that it left in the feed.
     * While both still match, the pages need not be converted again. A `feed_digest` of 0 never
     * matches. */
    uint64_t pages_digest, feed_digest;
    /* A hash of the feed's entries that concern this source, as the last harvest left them
     * (fc_ownership_digest). It is 0 if unknown. */
    uint64_t ownership_digest;
    /* The last crawl without the source's token or password got a 403 that gave no reason. */
    bool anonymous_refused;
    /* The last harvest made everything public that the token or password can read. */
    bool published_all;
    /* Converting the last complete harvest's pages gave warnings. */
    bool had_warnings;
    bool server_clock; /* `since_ms` is by the server's clock */
    bool had_total;    /* the last complete harvest announced a total */
    /* The last harvest made public only what the source also shows without the token or password
     * (FC_SOURCE_FILTERED). */
    bool was_filtered;
};

/* A missing or damaged file reads as empty. Returns file errors. */
enum fc_err fc_harvest_state_read(const char *folder, const char *name,
                                  struct fc_harvest_state *state);
enum fc_err fc_harvest_state_write(const char *folder, const char *name,
                                   const struct fc_harvest_state *state);
void fc_harvest_state_finish(struct fc_harvest_state *state);

/* NULL if the entry was not missing. */
const struct fc_absence *fc_harvest_state_find_absence(const struct fc_harvest_state *state,
                                                       const struct fc_hash *key);

/* Sorts the inventory's lists and removes duplicates, as the functions below require. */
void fc_harvest_state_sort_inventory(struct fc_inventory *inventory);

/* The number of distinct records in the inventory, deleted ones included. */
uint64_t fc_harvest_state_count_listed(const struct fc_inventory *inventory);

/* The number of records that exist once the inventory's changes are applied. */
uint64_t fc_harvest_state_count_known(const struct fc_harvest_state *state,
                                      const struct fc_inventory *changes);

/* The keys of entries, divided by what became of their records. Each list is sorted. */
struct fc_harvest_state_keys {
    struct fc_harvest_keys live;    /* of the records that exist now */
    struct fc_harvest_keys deleted; /* of the records that were deleted explicitly */
    /* The previous keys of the records that were delivered again. A key that has not changed is
     * also in `live`. */
    struct fc_harvest_keys replaced;
};

/* Updates `state->records` from an inventory, and fills in `keys`. Records that the inventory does
 * not mention are dropped if `is_complete` is set, and otherwise kept. Fails only with
 * FC_E_NOMEM. */
enum fc_err fc_harvest_state_update(struct fc_harvest_state *state,
                                    const struct fc_inventory *inventory, bool is_complete,
                                    struct fc_harvest_state_keys *keys);
void fc_harvest_state_keys_finish(struct fc_harvest_state_keys *keys);

#endif
