/* RDF/XML name resolution and attribute classification. */
#include "store/rdf/parse/xml_internal.h"

#include <string.h>
#include <strings.h>

#include "store/rdf/graph/names.h"
#include "store/util/list.h"

enum fc_err fc_xml_warn(struct fc_rdf_reader *reader, const char *name, const char *message)
{
    return fc_rdf_diagnostic(reader, FC_RDF_DIAGNOSTIC_PLACE, fc_span_str(name),
                             fc_span_str(message));
}

enum fc_err fc_xml_resolve_name(struct fc_rdf_reader *reader, const struct fc_xml_names *names,
                                const char *name, bool is_element, const char **ns,
                                struct fc_span *local)
{
    struct fc_span prefix;
    *local = fc_xml_split_name(name, &prefix);
    /* The default namespace applies only to elements. An empty one, from xmlns="", counts as
     * none. */
    *ns = prefix.len > 0 || is_element ? fc_xml_names_find(names, prefix) : nullptr;
    if (*ns && **ns)
        return FC_OK;
    *ns = nullptr;
    if (prefix.len == 0)
        return fc_xml_warn(reader, name, "has no namespace: skipped");

    /* An undeclared but well-known prefix gets its usual meaning. */
    *ns = fc_rdf_namespace(name, prefix.len);
    const struct fc_span with_colon = fc_span(name, prefix.len + 1);
    if (*ns)
        return fc_rdf_diagnostic(reader, FC_RDF_DIAGNOSTIC_KNOWN_PREFIX, with_colon,
                                 fc_span_str(*ns));
    return fc_rdf_diagnostic(reader, FC_RDF_DIAGNOSTIC_NO_PREFIX, with_colon, fc_span("", 0));
}

bool fc_xml_is_rdf(const char *ns, struct fc_span local, const char *word)
{
    return strcmp(ns, FC_RDF_NS) == 0 && fc_span_eq(local, fc_span_str(word));
}

bool fc_xml_is_syntax_term(const char *ns, struct fc_span local)
{
    static const char *const words[] = {
        "RDF",    "ID",       "about",     "bagID",           "parseType", "resource",
        "nodeID", "datatype", "aboutEach", "aboutEachPrefix", nullptr};
    return strcmp(ns, FC_RDF_NS) == 0 && fc_span_is_one_of(local, words);
}

static enum fc_err add_property(struct fc_xml_attributes *attributes, const char *ns,
                                struct fc_span local, const char *value)
{
    if (!fc_list_room_of(attributes->properties, attributes->count))
        return FC_E_NOMEM;
    attributes->properties[attributes->count++] = (struct fc_xml_attribute){ns, value, local};
    return FC_OK;
}

/* Stores one of RDF/XML's own attributes, such as rdf:about, in its member of `attributes`. Any
 * other attribute states a property of the node, and is appended to the properties. */
static enum fc_err classify_attribute(struct fc_rdf_reader *reader,
                                      const struct fc_xml_names *names, const char *name,
                                      const char *value, struct fc_xml_attributes *attributes)
{
    const struct {
        const char *name, **target;
        bool bare; /* old files write it without a prefix */
    } known[] = {{"ID", &attributes->id, true},
                 {"about", &attributes->about, true},
                 {"nodeID", &attributes->node_id, false},
                 {"resource", &attributes->resource, true},
                 {"datatype", &attributes->datatype, false},
                 {"parseType", &attributes->parse_type, true}};

    /* Without a prefix, "type" and the names marked `bare` are in RDF's namespace. */
    const char *ns = FC_RDF_NS;
    struct fc_span local = fc_span_str(name);
    bool bare = strcmp(name, "type") == 0;
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++)
        bare = bare || (known[i].bare && strcmp(known[i].name, name) == 0);
    enum fc_err err = FC_OK;
    if (!bare)
        err = fc_xml_resolve_name(reader, names, name, false, &ns, &local);
    if (err != FC_OK || !ns)
        return err;

    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++)
        if (fc_xml_is_rdf(ns, local, known[i].name)) {
            *known[i].target = value;
            return FC_OK;
        }
    if (fc_xml_is_syntax_term(ns, local) || fc_xml_is_rdf(ns, local, "Description") ||
        fc_xml_is_rdf(ns, local, "li"))
        return fc_xml_warn(reader, name, "not allowed as a property: skipped");
    return add_property(attributes, ns, local, value);
}

/* Names that begin with "xml", such as xmlns, are reserved by XML and are skipped. */
enum fc_err fc_xml_attributes_classify(struct fc_rdf_reader *reader,
                                       const struct fc_xml_names *names, const char **pairs,
                                       struct fc_xml_attributes *attributes)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; pairs[i] && err == FC_OK; i += 2)
        if (strncasecmp(pairs[i], "xml", 3) != 0)
            err = classify_attribute(reader, names, pairs[i], pairs[i + 1], attributes);
    return err;
}
