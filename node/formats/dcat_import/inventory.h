/* Inventory: what a source says about its records, apart from their content. An entry that is
 * missing from a harvest may have been deleted at the source, or merely missed. The deletion rule
 * (node/ingest/harvest/deletion_rule.h) uses the inventory to tell which.
 *
 * A harvester fills it in during or after reading the pages. A complete harvest lists all records,
 * and a harvest of changes only those changed since the last. Every call is optional and may be
 * repeated. An import ignores the inventory. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_INVENTORY_H
#define FC_NODE_FORMATS_DCAT_IMPORT_INVENTORY_H

#include "store/util/crypto.h"

struct fc_inventory_record {
    /* The hashes (fc_key_hash) of a record's identifier at the source, and of its entry's key.
     * `key` is all zero if the record gave no entry. */
    struct fc_hash id, key;
};

struct fc_inventory_records {
    struct fc_inventory_record *list;
    size_t count, cap;
};

struct fc_inventory { /* all zero is empty */
    /* Set directly by the harvester. */
    bool reports_deletions; /* a list of changes names every record that was deleted */
    bool complete_only;     /* the server cannot list changes, so always harvest everything */
    bool interrupted;       /* an error came in place of the list's next page */
    uint64_t unidentified;  /* skipped records that cannot be matched to their entries */
    /* The rest is set through the functions below. These two hold the listed records and the
     * explicit deletions. */
    struct fc_inventory_records records, deleted;
    bool has_total, has_size;
    /* The smallest and largest total that any page announced, and the size of the whole source. */
    uint64_t total_min, total_max, size;
    uint64_t time_ms; /* the latest time that was reported */
    bool failed;      /* out of memory; fc_catalogue_close reports it */
};

/* The number of records in the list that is being read, as a page announces it. Call it for every
 * page: a total that changes shows that the list has shifted. */
void fc_inventory_report_total(struct fc_inventory *inventory, uint64_t total);

/* In a harvest of changes: the number of records in the whole source. If that is not the number of
 * known records, some were withdrawn, and a complete harvest follows at once. */
void fc_inventory_report_size(struct fc_inventory *inventory, uint64_t size);

/* A record of the list, by its identifier at the source, and the key of an entry made from it; call
 * it once for each such entry. Report records that are invalid or skipped too, with a NULL key:
 * they count towards the total, and the entries made from them earlier stay. If a harvester reports
 * no records, its datasets are counted instead. */
void fc_inventory_record(struct fc_inventory *inventory, const char *id, const char *key);

/* An explicit deletion, by the record's identifier or the entry's key. It counts towards the total.
 * If the harvested catalogue also contains the entry, the entry stays. */
void fc_inventory_report_deletion(struct fc_inventory *inventory, const char *id);

/* A time by the server's clock: that of a response, or of a record's last change. The next harvest
 * of changes starts from the latest one, but no later than the start of this harvest. */
void fc_inventory_report_time(struct fc_inventory *inventory, uint64_t time_ms);
void fc_inventory_finish(struct fc_inventory *inventory);

#endif
