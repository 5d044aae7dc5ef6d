/* Parser for the part of Solr's query syntax that CKAN clients use. It knows no
 * field names. Anything whose meaning is unclear or not implemented is an error. */
#ifndef FC_NODE_HTTP_CKAN_SOLR_H
#define FC_NODE_HTTP_CKAN_SOLR_H

#include "store/util/bytes.h"

enum {
    FC_SOLR_BYTES_MAX = 8192,
    FC_SOLR_TERMS_MAX = 64,
    FC_SOLR_DEPTH_MAX = 16,
    FC_SOLR_NODES = 4 * FC_SOLR_TERMS_MAX,
    FC_SOLR_FAULT_BYTES = 320,
};

enum fc_solr_kind {
    FC_SOLR_AND,
    FC_SOLR_OR,
    FC_SOLR_WORD,
    FC_SOLR_QUOTED,
    FC_SOLR_PREFIX, /* value*; the value is empty for "*" */
    FC_SOLR_RANGE,
};

struct fc_solr_bound {
    const char *value; /* NULL for an open end, written * */
    bool included;
};

/* A node of the syntax tree. AND and OR have operands. The other kinds are "terms", which compare a
 * field with a value or a range. */
struct fc_solr_node {
    enum fc_solr_kind kind;
    bool negated;
    const struct fc_solr_node *first; /* AND and OR: the first operand */
    const struct fc_solr_node *next;  /* the parent's next operand */
    const char *field;                /* "text" if none is given */
    const char *value;                /* without quotes and escapes */
    struct fc_solr_bound low, high;   /* only for FC_SOLR_RANGE */
};

/* A parsed query. The caller allocates it; it holds all nodes and strings, so there is nothing to
 * free. */
struct fc_solr {
    const struct fc_solr_node *root;
    unsigned term_count;
    char error[FC_SOLR_FAULT_BYTES];
    struct fc_solr_node nodes[FC_SOLR_NODES];
    char texts[2 * FC_SOLR_BYTES_MAX + 2]; /* storage for the nodes' strings */
};

/* Parses a query; blank text becomes an AND without operands. On failure it returns false, and
 * `solr->error` says what is wrong and where. */
bool fc_solr_parse(struct fc_solr *solr, const char *text);

/* Converts an ISO 8601 time or NOW, with optional date arithmetic, to Unix milliseconds. For
 * example, "NOW/DAY-7DAYS" rounds down to midnight and subtracts a week. Returns false if the text
 * is invalid. */
bool fc_solr_time(const char *text, int64_t now_ms, int64_t *time_ms);

#endif
