/* The bootstrap file: what a new node needs to find and trust a federation.
 *
 *     {"fedcat": 1, "federation": "<hex>", "name": "...",
 *      "nodes": [{"endpoint": "tcp://host:7400", "key": "<hex>"}, ...],
 *      "seeds": ["dns:seed.example", ...],
 *      "charter": "<the record of version 1, hex>",
 *      "charters": ["<the record of version 2, hex>", ...],
 *      "private": true}
 *
 * The charter's hash is the federation id, so a file that was tampered with shows. "charters" is only
 * the writer's word. Releases ignore the members that they do not know. */
#ifndef FC_NODE_STATE_CONFIG_BOOTFILE_H
#define FC_NODE_STATE_CONFIG_BOOTFILE_H

#include "node/state/config/seed_address.h"
#include "node/state/home/home.h"
#include "store/util/crypto.h"
#include "store/util/json/json.h"
#include "store/util/limits.h"

enum {
    FC_BOOTFILE_NODES_MAX = 64,
    FC_BOOTFILE_SEEDS_MAX = 16,
    FC_BOOTFILE_BYTES_MAX = 1024 * 1024,
    FC_BOOTFILE_CHARTERS_BYTES_MAX = 400 * 1024, /* of the records */
};

struct fc_bootfile_node {
    struct fc_key key;
    char endpoint[FC_TEXT_BYTES_MAX + 1];
};
struct fc_bootfile {
    struct fc_hash federation;
    struct fc_bootfile_node *nodes;
    uint32_t node_count;
    struct fc_seed_address *seeds;
    uint32_t seed_count;
    struct fc_buf charter; /* empty when not given */
    struct fc_buf charters; /* the later ones, up to the one in force at the writer */
    bool is_private;       /* the governors' rule, according to the writer */
};
void fc_bootfile_finish(struct fc_bootfile *file);

/* From the JSON above, or from a charter's record of version 1 as it is. `fault` says what is
 * wrong. FC_E_JSON, FC_E_FORMAT, FC_E_BOUND, FC_E_FEDERATION the charter is of another, NOMEM. */
enum fc_err fc_bootfile_parse(struct fc_span bytes, struct fc_bootfile *out,
                              struct fc_error *fault);
/* From "tcp://host:port#<node key>@<federation id>". FC_E_FORMAT, FC_E_NOMEM. */
enum fc_err fc_bootfile_from_endpoint(const char *text, struct fc_bootfile *out);
/* Adds the file's members to an open object. */
void fc_bootfile_json(struct fc_json *json, const struct fc_bootfile *file);
/* Writes the file's JSON. */
enum fc_err fc_bootfile_print(const struct fc_bootfile *file, FILE *out);
enum fc_err fc_bootfile_add(struct fc_bootfile *file, const struct fc_key *key,
                            struct fc_span endpoint);
/* Adds a DNS seed, unless it is listed. FC_E_FORMAT, FC_E_BOUND, FC_E_NOMEM. */
enum fc_err fc_bootfile_add_seed(struct fc_bootfile *file, const char *text);
/* Appends the nodes and seeds of `other` as far as they fit, and its charter if there is none. */
void fc_bootfile_merge(struct fc_bootfile *file, const struct fc_bootfile *other);

/* Parses "tcp://host:port#<node key>", and ignores an "@<federation id>" after it. */
bool fc_bootfile_node_parse(const char *text, struct fc_bootfile_node *out);
/* The peers and seeds of fedcat.yaml, without a federation. FC_E_NOMEM. */
struct fc_config;
enum fc_err fc_bootfile_from_config(const struct fc_config *config,
                                    struct fc_bootfile *out);

/* The one that was joined with, in the node's home. FC_E_MISSING. */
enum fc_err fc_bootfile_load(const struct fc_home *home, struct fc_bootfile *out);
/* Keeps it there, with the nodes of an older one of the same federation after its own. */
enum fc_err fc_bootfile_save(const struct fc_home *home, struct fc_bootfile *file);

#endif
