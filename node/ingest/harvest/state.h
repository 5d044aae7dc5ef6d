/* Harvest state: what a source's harvests remember about its records, in the file `ledger` in its
 * folder. It holds only hashes and numbers, no harvested text. Losing it costs one complete
 * harvest. */
#ifndef FC_NODE_INGEST_HARVEST_STATE_H
#define FC_NODE_INGEST_HARVEST_STATE_H

#include "node/formats/dcat_import/inventory.h"
#include "node/ingest/import/harvest_keys.h"

#define FC_HARVEST_STATE_FILE "ledger"

/* An entry that is missing from the source, but still in the feed. */
struct fc_absence {
    struct fc_hash key;
    uint8_t harvests; /* complete harvests that lacked it */
    uint8_t probes;   /* requests for its own address that did not show it to be gone */
    uint8_t proven;   /* an fc_absence_proof; not 0: there is enough evidence to delete it */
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
    uint64_t complete_ms; /* start of the complete harvest that changes can build on; 0: none */
    uint64_t since_ms;    /* the changes up to this time are known */
    uint64_t entries;     /* the number of entries in the source */
    uint64_t rereads;     /* how often the pages were read again since they last changed */
    /* How many records were skipped for lack of an identifier while no entry was missing. Up to
     * this many are known not to explain a missing entry. */
    uint64_t unidentified;
    uint64_t mapping; /* identifies the conversion that the last complete harvest used */
    /* Digests of the last complete harvest's pages, and of the entries that it left in the feed.
     * While both still match, the pages need not be converted again. A `feed_digest` of 0 never
     * matches. */
    uint64_t pages_digest, feed_digest;
    uint64_t ownership_digest; /* fc_ownership_digest after the last harvest; 0: unknown */
    bool refused;              /* the last anonymous crawl was refused without a reason */
    bool published_all;        /* the last harvest published all that a credential sees */
    bool warned;               /* converting the last complete harvest's pages gave warnings */
    bool server_clock;         /* `since_ms` is by the server's clock */
    bool had_total;            /* the last complete harvest announced a total */
    bool filtered;             /* the last harvest was that of an FC_SOURCE_FILTERED source */
};

/* A missing or damaged file reads as empty. Returns file errors. */
FC_MUST_USE enum fc_err fc_harvest_state_read(const char *folder, const char *name,
                                              struct fc_harvest_state *state);
FC_MUST_USE enum fc_err fc_harvest_state_write(const char *folder, const char *name,
                                               const struct fc_harvest_state *state);
void fc_harvest_state_finish(struct fc_harvest_state *state);

/* NULL if the entry was not missing. */
const struct fc_absence *fc_harvest_state_find_absence(const struct fc_harvest_state *state,
                                                       const struct fc_hash *key);

/* Sorts the inventory's lists and removes duplicates, as the functions below require. */
void fc_harvest_state_prepare(struct fc_inventory *inventory);

/* The number of distinct records in the inventory, deleted ones included. */
uint64_t fc_harvest_state_count_listed(const struct fc_inventory *inventory);

/* The number of records that exist once the inventory's changes are applied. */
uint64_t fc_harvest_state_count_known(const struct fc_harvest_state *state,
                                      const struct fc_inventory *changes);

struct fc_harvest_state_keys {       /* each sorted */
    struct fc_harvest_keys live;     /* of the records that exist now */
    struct fc_harvest_keys deleted;  /* of the records that were deleted explicitly */
    struct fc_harvest_keys replaced; /* the earlier keys of the inventory's records */
};

/* Updates the records from an inventory, and fills in `keys`. Unless `is_complete`, records that it
 * does not mention stay. Fails only with FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_harvest_state_update(struct fc_harvest_state *state,
                                                const struct fc_inventory *inventory,
                                                bool is_complete,
                                                struct fc_harvest_state_keys *keys);
void fc_harvest_state_keys_finish(struct fc_harvest_state_keys *keys);

#endif
