/* The terms for leaving a service: how the data is exported, at what cost, and when it is deleted.
 */
#include "store/model/description/describer.h"

/* The properties from which each term is read, on the offer or on a node that groups its terms. */
static const struct {
    enum fc_property property;
    enum fc_exit_term term;
    bool only_in_terms_node; /* on the offer itself, the property means something else */
} sources[] = {
    {FC_PROP_EXPORT_MEANS, FC_EXIT_TERM_MEANS, false},
    {FC_PROP_DESCRIPTION, FC_EXIT_TERM_MEANS, true},
    {FC_PROP_EXPORT_REQUEST, FC_EXIT_TERM_REQUEST, true},
    {FC_PROP_EXPORT_FORMAT, FC_EXIT_TERM_FORMATS, false},
    {FC_PROP_FORMAT, FC_EXIT_TERM_FORMATS, true},
    {FC_PROP_PRICING, FC_EXIT_TERM_CHARGES, true},
    {FC_PROP_NOTICE_PERIOD, FC_EXIT_TERM_NOTICE, false},
    {FC_PROP_TRANSITION_PERIOD, FC_EXIT_TERM_TRANSITION, false},
    {FC_PROP_RETRIEVAL_PERIOD, FC_EXIT_TERM_RETRIEVAL, false},
    {FC_PROP_DELETION_TIME, FC_EXIT_TERM_DELETION_TIME, false},
    {FC_PROP_DELETION_METHOD, FC_EXIT_TERM_DELETION_METHODS, false},
    {FC_PROP_DOCUMENTATION, FC_EXIT_TERM_DOCUMENTATION, true},
    {FC_PROP_URL, FC_EXIT_TERM_DOCUMENTATION, true},
};

/* Adds the terms that one node states, which is the offer or a node that groups its terms.
 * fc_desc_add_addresses is used because it accepts a plain text as well as a URL. */
static void add_terms(struct fc_describer *describer, const struct fc_desc_node *node,
                      struct fc_desc_list terms[FC_EXIT_TERMS])
{
    for (size_t i = 0; i < sizeof sources / sizeof sources[0]; i++)
        if (fc_desc_has(node, sources[i].property) &&
            !(node == describer->subject && sources[i].only_in_terms_node))
            fc_desc_add_addresses(describer, &terms[sources[i].term], node,
                                  FC_PROPS(sources[i].property), false);
}

/* The terms may also be one text, or a link to them. A bare "yes" or "no" is ignored. */
static void add_text(struct fc_describer *describer, struct fc_desc_object *object,
                     struct fc_desc_list terms[FC_EXIT_TERMS])
{
    const char *text = fc_desc_text(describer, object);
    if (fc_desc_is_web_url(text))
        fc_desc_add_string(describer, &terms[FC_EXIT_TERM_DOCUMENTATION], text);
    else if (text && fc_desc_flag(text) == FC_DESC_UNKNOWN && !fc_desc_iri(describer, object))
        fc_desc_add_string(describer, &terms[FC_EXIT_TERM_MEANS], text);
}

void fc_describe_exit_terms(struct fc_describer *describer)
{
    struct fc_desc_list terms[FC_EXIT_TERMS] = {};
    /* FC_PROP_PORTABILITY links the offer to its exit terms. A service may also state terms
     * directly, without such a link. */
    struct fc_desc_objects objects =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_PORTABILITY);
    if (objects.count == 0 && strcmp(describer->result->kind, "service") != 0)
        return;
    add_terms(describer, describer->subject, terms);
    for (uint32_t i = 0; i < objects.count; i++) {
        const struct fc_desc_node *node = fc_desc_node_of(describer, &objects.items[i]);
        if (node)
            add_terms(describer, node, terms);
        else
            add_text(describer, &objects.items[i], terms);
    }
    for (size_t i = 0; i < FC_EXIT_TERMS; i++)
        describer->result->exit_terms[i] = fc_desc_dedup_strings(describer, &terms[i]);
}
