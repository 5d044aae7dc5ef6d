/* What the index holds of a service's attributes, flavours and sites, and of its group.
 *
 * Each attribute that an entry has is a filter item of the kind FC_FILTER_ATTRIBUTE: its number,
 * and then its code if it has one. A quantity is also in a column. Each flavour is one item with
 * all its values, so that a search can ask one flavour to pass all filters. */
#ifndef FC_STORE_INDEX_ANALYSER_MACHINE_VALUES_H
#define FC_STORE_INDEX_ANALYSER_MACHINE_VALUES_H

#include "store/index/analyser/filter_values.h"
#include "store/model/codes/towns.h"

static inline enum fc_column fc_column_of_attribute(enum fc_attribute attribute)
{
    return (enum fc_column)(FC_COLUMN_ATTRIBUTES + fc_attributes[attribute].number);
}

static inline uint32_t fc_column_of_steps(uint32_t steps)
{
    return steps + 1;
}

/* The kind FC_FILTER_FLAVOUR. Without a value, such an item marks an entry that has flavours. */
struct fc_filter_item fc_flavour_item(const struct fc_attribute_values *values);
void fc_flavour_read(struct fc_span value, struct fc_attribute_values *out);

/* The kind FC_FILTER_POINT. */
struct fc_filter_item fc_point_item(struct fc_point point);
bool fc_point_read(struct fc_span value, struct fc_point *out);

/* The kind FC_FILTER_VARIANT_OF, with a hash of the service's IRI. */
struct fc_filter_item fc_variant_item(struct fc_span service);

#endif
