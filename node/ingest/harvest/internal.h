/* Declarations that are private to node/ingest/harvest, grouped by the file that defines them.
 *
 * Several sources can publish to one feed. So each source has key lists: files with the hashes of
 * the keys of the entries that it has published. A source "owns" the entries in its lists. */
#ifndef FC_NODE_INGEST_HARVEST_INTERNAL_H
#define FC_NODE_INGEST_HARVEST_INTERNAL_H

#include "node/ingest/crawl/credential.h"
#include "node/ingest/import/import.h"
#include "node/os/outbound_limits.h"
#include "node/state/sources/published.h"

/* -- kind_upgrade.c ---------------------------------------------------------------------------- */

/* Upgrades a source that an earlier release stored as kind "dcat" although its URL is a CSW
 * request. Changes `source->kind` if the server answers as CSW, and stores it unless `dry_run`. If
 * the server fails, nothing changes. The caller holds the source's lock. Returns file errors, or
 * FC_E_NOMEM. */
enum fc_err fc_source_upgrade_kind(const struct fc_home *home, struct fc_source *source,
                                   struct fc_crawl_credential *credential, bool dry_run);

/* -- provider_source.c ------------------------------------------------------------------------- */

/* Limits for one harvest of a source that a provider added in the browser, rather than the
 * operator. */
enum {
    FC_PROVIDER_HARVEST_BYTES_MAX = 256 * 1024 * 1024,
    FC_PROVIDER_HARVEST_REQUESTS_MAX = 10000,
    FC_PROVIDER_HARVEST_MS_MAX = 30 * 60 * 1000,
};

/* Holds the limits while such a harvest runs. */
struct fc_provider_harvest {
    struct fc_config *config;          /* owns the list of permitted networks; may be NULL */
    struct fc_confinement confinement; /* the limits on the process's HTTP requests */
};

/* If a provider added the source, limits the process's outbound requests until
 * fc_provider_harvest_end is called. */
void fc_provider_harvest_begin(struct fc_provider_harvest *harvest, const struct fc_home *home,
                               const struct fc_source *source);
void fc_provider_harvest_end(struct fc_provider_harvest *harvest);

/* Discovers and stores the catalogue of a source that a provider added, unless it is already known.
 * Returns the errors of fc_discover_catalogue, with a message in `error`, and those of
 * fc_source_write. */
enum fc_err fc_provider_source_discover(const struct fc_home *home, struct fc_source *source,
                                        struct fc_crawl_credential *credential, bool dry_run,
                                        struct fc_error *error);

/* -- source_keys.c ----------------------------------------------------------------------------- */

/* Reads the source's public keys into `mine`. Reads all keys of the other sources that publish to
 * the same feed into `others`. Both lists are sorted, and the caller frees them. Returns FC_E_IO,
 * FC_E_NOMEM, or FC_E_FORMAT if a file is damaged. */
enum fc_err fc_source_keys_load(const struct fc_home *home, const struct fc_source *source,
                                struct fc_harvest_keys *mine, struct fc_harvest_keys *others);

/* Reads one key list of the source called `name`, and appends it to `keys` without sorting. `file`
 * is one of the file names in node/state/sources/published.h. Errors are as for
 * fc_source_keys_load. */
enum fc_err fc_source_keys_load_file(const struct fc_home *home, const char *name, const char *file,
                                     struct fc_harvest_keys *keys);
/* Replaces one key list of the source called `name` with `keys`. */
enum fc_err fc_source_keys_save(const struct fc_home *home, const char *name, const char *file,
                                const struct fc_harvest_keys *keys);
/* The same, but an empty list leaves no file. */
enum fc_err fc_source_keys_save_or_remove(const struct fc_home *home, const char *name,
                                          const char *file, const struct fc_harvest_keys *keys);

/* -- unowned.c --------------------------------------------------------------------------------- */

/* A search for entries that a source seems to have published before its key list was lost. */
struct fc_unowned {
    const struct fc_publisher *publisher; /* must have no group set as its audience */
    const struct fc_source *source;       /* the source that has just been harvested */
    /* The sorted keys, public and restricted, of this source and of the feed's other sources. */
    const struct fc_harvest_keys *own, *others;
    bool partial;              /* some of its records could not be read */
    bool first_harvest;        /* the source had no keys before */
    bool has_signed_documents; /* it brings signed documents, not DCAT */
    const char *list_key;      /* of its list entry, if it is a price list; else NULL */
};

/* Finds the imported entries that no source owns, but whose keys are URLs on the same host as a key
 * of this source. The search covers the public entries and those of the source's group. Writes
 * their keys to the file `unowned` in the source's folder, and their number to `*count`. Returns
 * file errors, and those of calls to the node. */
enum fc_err fc_unowned_write_list(const struct fc_unowned *search, uint64_t *count);

#endif
