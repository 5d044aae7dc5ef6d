#include "store/index/analyser/access_marks.h"

#include <string.h>

#include "store/index/analyser/filter_terms.h"
#include "store/index/analyser/filter_values.h"

static void add_mark(struct fc_analyser *analyser, enum fc_access_mark mark)
{
    const uint8_t value = (uint8_t)mark;
    fc_terms_add_filter(analyser, FC_FILTER_ACCESS, fc_span(&value, sizeof value));
}

/* Other schemes may read as the prefix of an abbreviated name, as "dct:" does. */
static bool has_common_scheme(struct fc_span key)
{
    static const char *const schemes[] = {"https:", "http:", "urn:", "did:"};
    for (size_t i = 0; i < sizeof schemes / sizeof schemes[0]; i++)
        if (fc_span_begins(key, fc_span_str(schemes[i])))
            return true;
    return false;
}

/* A document without an identifier cannot be offered, and one with an odrl:uid is offered under
 * that. */
static bool is_identified_by_key(const struct fc_document *document, struct fc_span key)
{
    const char *own = document->statements.key;
    return own && strlen(own) <= FC_KEY_BYTES_MAX && has_common_scheme(key) &&
           !fc_stmt_values(document->about.node, "http://www.w3.org/ns/odrl/2/uid");
}

static bool states_policy(const struct fc_stmt_node *subject)
{
    for (const struct fc_stmt_property *property = subject->properties; property;
         property = property->next) {
        if (fc_access_is_policy(property->name.local))
            return true;
    }
    return false;
}

bool fc_access_is_policy(const char *local)
{
    return strcmp(local, "hasPolicy") == 0 || strcmp(local, "servicePolicy") == 0 ||
           strcmp(local, "policy") == 0;
}

void fc_access_marks_add(struct fc_analyser *analyser, const struct fc_entry *entry,
                         const struct fc_document *document)
{
    const struct fc_stmt_node *subject = document->about.node;
    const bool has_distribution = document->about.distribution_count > 0;
    if (has_distribution)
        add_mark(analyser, FC_ACCESS_HAS_DISTRIBUTION);
    if (!subject || states_policy(subject) || !is_identified_by_key(document, entry->key))
        return;
    add_mark(analyser, FC_ACCESS_NO_POLICY);
    if (!has_distribution && !document->endpoint && !fc_stmt_values_named(subject, "distribution"))
        add_mark(analyser, FC_ACCESS_NO_POLICY_OR_ADDRESS);
}
