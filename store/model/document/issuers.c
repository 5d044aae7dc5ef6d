/* Finds which issuers state something about a node, and filters its values by issuer.
 *
 * The credentials in one document may have different issuers, and describe the same node. So each
 * issuer has a bit, and each value has the bits of those that state it (statements.h). */

#include "store/model/document/stmt_builder.h"

/* The cast is valid because every node is the first member of a struct fc_stmt_draft. */
uint32_t fc_stmt_issuer_bit(const struct fc_stmt_node *credential)
{
    return credential ? ((const struct fc_stmt_draft *)credential)->issuer_bit : 0;
}

uint32_t fc_stmt_issuers_of(const struct fc_stmt_node *node)
{
    uint32_t bits = 0;
    for (const struct fc_stmt_property *property = node->properties; property;
         property = property->next)
        for (const struct fc_stmt_value *value = property->values; value; value = value->next)
            bits |= value->issuers;
    return bits;
}

/* Unlinks the values that lack the issuer's bit, and then any property that has no values left. The
 * casts remove const. */
void fc_stmt_keep_issuer(const struct fc_stmt_node *node, uint32_t bit)
{
    const struct fc_stmt_property **link = &((struct fc_stmt_node *)(uintptr_t)node)->properties;
    while (*link) {
        struct fc_stmt_property *property = (struct fc_stmt_property *)(uintptr_t)*link;
        for (const struct fc_stmt_value **at = &property->values; *at;)
            if ((*at)->issuers & bit)
                at = &((struct fc_stmt_value *)(uintptr_t)*at)->next;
            else
                *at = (*at)->next;
        if (property->values)
            link = &property->next;
        else
            *link = property->next;
    }
}
