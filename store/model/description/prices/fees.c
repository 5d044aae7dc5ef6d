/* Whether an offer without prices is free, according to the conditions of access of
 * mobilityDCAT-AP. */
#include <stdlib.h>

#include "store/model/description/describer.h"

struct fees {
    bool is_free, is_paid;
};

/* Records whether the node's rights (dct:rights) say "free of charge" or "fee required". The
 * condition is the dct:type (FC_PROP_NATURE) of a statement of rights, or else the statement's own
 * IRI. Only the end of the IRI is compared, because older terms combine two conditions, as in
 * "licence-provided-free-of-charge". */
static void read_fees(struct fc_describer *describer, const struct fc_desc_node *node,
                      struct fees *fees)
{
    const struct fc_desc_objects rights = fc_desc_objects_of(describer, node, FC_PROP_RIGHTS);
    for (uint32_t i = 0; i < rights.count; i++) {
        struct fc_desc_objects types =
            fc_desc_objects_of(describer, rights.items[i].node, FC_PROP_NATURE);
        if (types.count == 0)
            types = (struct fc_desc_objects){&rights.items[i], 1};
        for (uint32_t k = 0; k < types.count; k++) {
            const char *iri = fc_desc_iri(describer, &types.items[k]);
            if (!iri || !strstr(iri, "/mobilitydcat-ap/conditions-for-access-and-usage"))
                continue;
            fees->is_free |= fc_span_ends(fc_span_str(iri), "free-of-charge");
            fees->is_paid |= fc_span_ends(fc_span_str(iri), "fee-required");
        }
    }
}

/* Prices or an explicit statement take precedence. If some distributions are free and others are
 * not, the offer is only partly free, and its `free` flag stays unknown. */
void fc_describe_fees(struct fc_describer *describer)
{
    struct fc_description *about = describer->result;
    struct fees fees = {false, false};
    if (about->free != FC_DESC_UNKNOWN || about->plans.count > 0)
        return;
    read_fees(describer, describer->subject, &fees);
    for (uint32_t i = 0; i < about->distribution_count; i++)
        if (about->distributions[i].node)
            read_fees(describer, &describer->nodes[about->distributions[i].node->number], &fees);
    about->is_partly_free = fees.is_free && fees.is_paid;
    if (fees.is_free != fees.is_paid)
        about->free = fees.is_free ? FC_DESC_YES : FC_DESC_NO;
}
