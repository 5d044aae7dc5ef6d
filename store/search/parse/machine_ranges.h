/* Parsers for the values of attribute filters and of `near:`. Each returns false if the text is
 * invalid. */
#ifndef FC_STORE_SEARCH_PARSE_MACHINE_RANGES_H
#define FC_STORE_SEARCH_PARSE_MACHINE_RANGES_H

#include "store/model/codes/towns.h"
#include "store/search/parse/query_types.h"

#define FC_ATTRIBUTE_STATED "stated" /* the value that matches any other */

struct fc_attribute_filter {
    enum fc_attribute attribute;
    uint32_t low, high;                 /* a quantity's steps, inclusive */
    char code[FC_ATTRIBUTE_CODE_BYTES]; /* "" matches any */
};

bool fc_attribute_filter_read(enum fc_attribute attribute, struct fc_span text,
                              struct fc_attribute_filter *out);

/* A code of an open list also matches its longer forms: "a100" matches "a100-80gb". */
bool fc_attribute_filter_has_code(const struct fc_attribute_filter *filter, struct fc_span code);
bool fc_attribute_filter_passes(const struct fc_attribute_filter *filter,
                                const struct fc_attribute_values *values);

/* Returns how the query's hits are grouped. FC_COLLAPSE_AUTO is by provider under a filter by size,
 * and otherwise by service. It does not group what a query has narrowed to one such group, nor
 * in the order of an attribute or with the dearest first. */
enum fc_collapse fc_query_collapse(const struct fc_query *query);

/* Returns the order of the hits. Under a filter by size and without words, the best is the
 * cheapest. */
enum fc_query_sort fc_query_order(const struct fc_query *query);

enum { FC_NEAR_DEFAULT_KM = 50 };

struct fc_circle {
    bool has_centre; /* false if the town is unknown */
    struct fc_point centre;
    double radius_km;
    struct fc_span name; /* as it was typed; empty for coordinates */
    struct fc_town town;
};

/* Parses "Leipzig", "Halle (DE)+100km" or "51.34/12.37 10km". */
bool fc_circle_read(struct fc_span text, struct fc_circle *out);

/* Returns the length of the " 100km" that the text starts with, or 0. */
size_t fc_circle_radius_length(struct fc_span text);

/* Unless `note` has a text already, says which town `near:` takes, or that it knows none. */
void fc_query_note_towns(const struct fc_query *query, struct fc_query_fault *note);

#endif
