/* A participant's feed as a plan reads it: its entries of all audiences, under their real keys.
 * It asks the node's service through a callback, so it works in a command with or without a running
 * node, and on a thread of the HTTP server.
 *
 * Unless stated otherwise, functions return the callback's errors or FC_E_NOMEM. */
#ifndef FC_NODE_CONTROL_CHANGE_FEED_H
#define FC_NODE_CONTROL_CHANGE_FEED_H

#include "node/control/rpc/groups/own_offer.h"
#include "node/control/rpc/service.h"
#include "store/index/analyser/identifier_terms.h"

/* Makes a request that changes nothing, as fc_client_call does. */
typedef enum fc_err fc_plan_call(void *ctx, enum fc_verb verb, struct fc_buf *arguments,
                                 struct fc_unpack *answer);

struct fc_plan_feed;

/* An audience: FC_PLAN_PUBLIC, or a group by the number that the feed has given its name. */
typedef uint16_t fc_plan_audience;
enum { FC_PLAN_PUBLIC = 0 };

struct fc_feed_entry {
    struct fc_hash key_hash;
    fc_version version;
    fc_plan_audience audience;
    bool has_document; /* it is neither missing, taken down nor hidden by a freeze */
};

/* If `call` is NULL, the feed is empty. */
enum fc_err fc_plan_feed_open(fc_plan_call *call, void *ctx, const struct fc_hash *participant,
                              struct fc_plan_feed **feed);
void fc_plan_feed_close(struct fc_plan_feed *feed); /* NULL is fine */

const struct fc_hash *fc_plan_feed_participant(const struct fc_plan_feed *feed);
/* These two describe the feed as it was opened. */
uint64_t fc_plan_feed_size(const struct fc_plan_feed *feed);
bool fc_plan_feed_has_restricted(const struct fc_plan_feed *feed);
enum fc_err fc_plan_feed_ask(struct fc_plan_feed *feed, enum fc_verb verb, struct fc_buf *arguments,
                             struct fc_unpack *answer);

/* -- audiences --------------------------------------------------------------------------------- */

/* An empty name gives FC_PLAN_PUBLIC. */
enum fc_err fc_plan_feed_audience(struct fc_plan_feed *feed, struct fc_span group,
                                  fc_plan_audience *out);
/* Returns NULL for FC_PLAN_PUBLIC. The name lives as long as the feed. */
const char *fc_plan_feed_group(const struct fc_plan_feed *feed, fc_plan_audience audience);
/* The numbers given so far are below this. */
size_t fc_plan_feed_audience_count(const struct fc_plan_feed *feed);
/* Whether every reader of `inner` is a reader of `outer`. If that cannot be told, it is false. */
bool fc_plan_feed_covers(struct fc_plan_feed *feed, fc_plan_audience outer, fc_plan_audience inner);

/* -- entries ----------------------------------------------------------------------------------- */

/* Finds an entry, and appends its document unless `document` is NULL. Returns FC_E_MISSING if there
 * is none. Once single questions have cost as much as a list of the whole feed, that list is
 * loaded, and answers from then on. */
enum fc_err fc_plan_feed_find(struct fc_plan_feed *feed, const struct fc_hash *key_hash,
                              struct fc_feed_entry *out, struct fc_buf *document);
/* Fetches documents in one request, for fc_plan_feed_find to return until the next call of either
 * function. Large ones may be left out. */
enum fc_err fc_plan_feed_read_ahead(struct fc_plan_feed *feed, const struct fc_hash *key_hashes,
                                    size_t count);
void fc_plan_feed_end_read_ahead(struct fc_plan_feed *feed);
/* Whether it is known without a question that the feed has no such entry. */
bool fc_plan_feed_lacks(const struct fc_plan_feed *feed, const struct fc_hash *key_hash);
/* Returns the list, sorted by key hash, or NULL if it is not loaded. */
const struct fc_feed_entry *fc_plan_feed_list(const struct fc_plan_feed *feed, size_t *count);
enum fc_err fc_plan_feed_load_list(struct fc_plan_feed *feed);

struct fc_feed_item { /* borrowed for the callback */
    struct fc_feed_entry entry;
    const char *key;
    struct fc_span media_type, document;
};

/* `item` is NULL if there is no such entry. The callback may use the feed. */
typedef enum fc_err fc_feed_visit(void *ctx, size_t index, const struct fc_feed_item *item);

/* Reads entries with their documents, many in one request, and visits them in order. */
enum fc_err fc_plan_feed_read(struct fc_plan_feed *feed, const struct fc_hash *key_hashes,
                              size_t count, fc_feed_visit *each, void *ctx);
/* Visits every entry whose key passes `is_wanted`, with its document. */
enum fc_err fc_plan_feed_scan(struct fc_plan_feed *feed,
                              bool (*is_wanted)(void *ctx, const struct fc_entry *entry),
                              fc_feed_visit *each, void *ctx);

/* Appends the key hashes of the entries that may have one of the values, which are sorted in place.
 * The index knows the public entries. Restricted offers, and all entries while the index is being
 * built, are read once for all lookups. */
enum fc_err fc_plan_feed_look_up(struct fc_plan_feed *feed, enum fc_lookup_field lookup,
                                 uint32_t *values, size_t count, struct fc_buf *key_hashes);

/* The hashes in a buffer that holds nothing else. */
static inline const struct fc_hash *fc_hashes_in(const struct fc_buf *buffer, size_t *count)
{
    *count = buffer->len / sizeof(struct fc_hash);
    return (const struct fc_hash *)(const void *)buffer->data;
}

#endif
