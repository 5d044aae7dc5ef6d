/* XML namespace scopes (Namespaces in XML 1.0), for a parser that tolerates undeclared prefixes. */
#include "store/rdf/parse/xml_internal.h"

#include <stdlib.h>
#include <string.h>

#include "store/util/list.h"

enum { BINDINGS_MAX = 4096 }; /* lookup is linear */

void fc_xml_names_leave(struct fc_xml_names *names, unsigned depth)
{
    while (names->count > 0 && names->bindings[names->count - 1].depth >= depth) {
        names->count--;
        free(names->bindings[names->count].prefix);
        free(names->bindings[names->count].iri);
    }
}

void fc_xml_names_finish(struct fc_xml_names *names)
{
    fc_xml_names_leave(names, 0);
    free(names->bindings);
    *names = (struct fc_xml_names){};
}

enum fc_err fc_xml_names_declare(struct fc_xml_names *names, struct fc_span prefix, const char *iri,
                                 unsigned depth)
{
    if (names->count == BINDINGS_MAX)
        return FC_E_BOUND;
    if (!fc_list_room(names->bindings, names->count, names->cap))
        return FC_E_NOMEM;
    struct fc_xml_binding binding = {(char *)fc_span_dup(prefix), strdup(iri), depth};
    if (!binding.prefix || !binding.iri) {
        free(binding.prefix);
        free(binding.iri);
        return FC_E_NOMEM;
    }
    names->bindings[names->count++] = binding;
    return FC_OK;
}

const char *fc_xml_names_find(const struct fc_xml_names *names, struct fc_span prefix)
{
    if (fc_span_eq(prefix, fc_span_str("xml")))
        return "http://www.w3.org/XML/1998/namespace";
    for (size_t i = names->count; i-- > 0;) {
        const char *name = names->bindings[i].prefix;
        if (strlen(name) == prefix.len && memcmp(name, prefix.data, prefix.len) == 0)
            return names->bindings[i].iri;
    }
    return nullptr;
}

struct fc_span fc_xml_split_name(const char *name, struct fc_span *prefix)
{
    const char *colon = strchr(name, ':');
    *prefix = fc_span(name, colon ? (size_t)(colon - name) : 0);
    return fc_span_str(colon ? colon + 1 : name);
}
