/* The TXT records of a DNS seed, one for each endpoint of a node:
 *
 *     v=fedcat1 federation=<hex> key=<hex> endpoint=tcp://host:7400 url=https://host
 *
 * Fields are separated by blanks. `v` comes first, `url` is optional, and unknown fields are
 * ignored. DNS is not authenticated: a record is only a hint about whom to dial. */
#ifndef FC_NODE_STATE_CONFIG_SEED_RECORD_H
#define FC_NODE_STATE_CONFIG_SEED_RECORD_H

#include "node/state/config/bootfile.h"

enum { FC_SEED_TIMEOUT_MS = 20000 }; /* a lookup that takes longer has failed */

struct fc_seed_record {
    struct fc_hash federation;
    struct fc_bootfile_node node;
    char url[FC_TEXT_BYTES_MAX + 1]; /* the node's page, which accepts applications; or "" */
};

/* Returns FC_E_UNKNOWN if the text is not a fedcat record, and FC_E_FORMAT if it is a malformed
 * one. */
enum fc_err fc_seed_record_parse(const char *text, struct fc_seed_record *out);

/* Appends the record's text, without a NUL. */
void fc_seed_record_write(const struct fc_seed_record *record, struct fc_buf *out);

/* What a seed lists for one federation. */
struct fc_seed_listing {
    struct fc_bootfile peers;
    /* The URL of the first record that has one, or "". */
    char url[FC_TEXT_BYTES_MAX + 1];
    /* Counts of skipped records: malformed, of another federation, and over the limit of peers. */
    uint32_t malformed, foreign, excess;
    struct fc_hash foreign_federation; /* the federation of the last foreign record */
    char summary[200];                 /* for people: how many peers there are, or why none */
};

/* Collects the peers of one federation from a DNS answer. `answer` is NULL if the lookup timed out.
 * If `federation` is NULL, that of the first valid record is used. Finish `out->peers`
 * afterwards. */
void fc_seed_listing_read(const struct fc_dns_answer *answer, const struct fc_hash *federation,
                          struct fc_seed_listing *out);

#endif
