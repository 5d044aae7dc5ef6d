/* A tally counts how many hits have each value of one facet, such as each licence. Most values come
 * from the index's facet columns, are known to be distinct, and are simply appended. Values that
 * are added later may already be in the tally. They are looked up in a hash table, which is filled
 * only when it is needed. */
#ifndef FC_STORE_SEARCH_READ_FACET_TALLY_H
#define FC_STORE_SEARCH_READ_FACET_TALLY_H

#include "store/util/bytes.h"
#include "store/util/hash_table.h"

/* A value and its count. `number` and `text` together identify it. */
struct fc_counted {
    uint64_t count;
    /* A value may first be counted under a number: the index's number for it or, for a participant,
     * the generation of its feed. This is set to 0 once the text has been looked up. */
    uint32_t number;
    /* When `text` replaces `number`, this keeps the order that the numbers had. It decides between
     * values with equal counts. */
    uint32_t rank : 28;
    /* A search has one "part" for each replica that it covers. This is the index of the first part
     * that has the value. */
    uint32_t part : 4;
    struct fc_span text;
};

/* A zeroed struct is empty. The values' texts are borrowed. */
struct fc_tally {
    struct fc_counted *list;
    uint32_t count;
    uint32_t last; /* the index of the value added to most recently, which is tried first */
    size_t cap;
    struct fc_hash_table table; /* indexes the first table.count values of the list */
};

/* Appends a value that is not in the tally yet. This and the next two fail with FC_E_NOMEM. */
enum fc_err fc_tally_append(struct fc_tally *tally, struct fc_counted value);

/* Adds `count` to a value, which is appended if it is new. */
enum fc_err fc_tally_add(struct fc_tally *tally, const struct fc_counted *value, uint64_t count);

/* Like fc_tally_add, for a value that has only a text. A count of 0 adds nothing. */
enum fc_err fc_tally_text(struct fc_tally *tally, struct fc_span text, uint64_t count);

/* Removes the value with this text, if there is one. */
void fc_tally_remove(struct fc_tally *tally, struct fc_span text);

/* Moves the `max` most frequent values to the front of `list`, the most frequent first. Nothing can
 * be added afterwards. */
void fc_tally_select(struct fc_tally *tally, uint32_t max);
void fc_tally_finish(struct fc_tally *tally);

#endif
