/* How the node has read a search: its sentence, its parts and, if nothing matches, what to loosen.
 * The API answers with it as `interpreted`, and the page shows it. */
#ifndef FC_NODE_CONTROL_SEARCH_READING_H
#define FC_NODE_CONTROL_SEARCH_READING_H

#include "node/control/search/labels.h"
#include "node/state/restricted/readable.h"

enum { FC_SEARCH_LOOSENED_PARTS_MAX = 8 }; /* each costs a search, or two with its `other` */

struct fc_search_loosening {
    const struct fc_search_part *part;
    bool uses_other; /* the part is replaced by its `other`, and not removed */
    uint64_t total;
    /* For a budget, the lowest monthly cost without it. The currency is empty if there is none. */
    double cheapest;
    char currency[4];
};

struct fc_search_reading {
    struct fc_sentence sentence;
    struct fc_search_parts parts;
    struct fc_span query; /* what to search for in place of the text */
    /* The path of the page of an entry whose title is the sentence, or empty. */
    char titled[sizeof "/entry//" + (4 * sizeof(struct fc_hash))];
    struct fc_search_loosening loosenings[2 * FC_SEARCH_LOOSENED_PARTS_MAX];
    size_t loosening_count;
};

struct fc_search_request {
    const struct fc_readable *readable;
    struct fc_span text;         /* must outlive the reading */
    struct fc_span query_string; /* as for fc_search_parts_add_parameters */
    const char *language;        /* the reader's, such as "de" */
    uint64_t now_ms;
    bool interprets; /* false: the text is only split into parts */
};

/* Returns FC_E_NOMEM, or the error of a search. Destroy `*out` in either case. */
enum fc_err fc_search_reading_create(const struct fc_search_request *request,
                                     struct fc_search_reading **out);
void fc_search_reading_destroy(struct fc_search_reading *reading); /* NULL is fine */

/* If `result`, which is that of `query`, is empty, finds the changes that would give hits. */
enum fc_err fc_search_reading_loosen(struct fc_search_reading *reading,
                                     const struct fc_readable *readable,
                                     const struct fc_query *query,
                                     const struct fc_query_result *result);

/* Writes the member `interpreted`. Returns FC_E_NOMEM if a label is missing. `root` is the prefix
 * of links. */
enum fc_err fc_search_reading_json(struct fc_json *json, const struct fc_search_reading *reading,
                                   const struct fc_search_labeller *labeller, const char *root);

#endif
