#include "node/formats/dcat_export/statements.h"

#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"

static struct fc_rdf_term node_term(const char *name)
{
    return strncmp(name, "_:", 2) == 0 ? fc_rdf_blank(name + 2) : fc_rdf_iri(name);
}

/* An invalid term loses only its statement. */
static enum fc_err ignore_invalid(enum fc_err err)
{
    return err == FC_E_FORMAT || err == FC_E_BOUND ? FC_OK : err;
}

enum fc_err fc_dcat_say_iri(struct fc_rdf *rdf, const char *s, const char *p, const char *o)
{
    if (!s || !o)
        return FC_OK;
    struct fc_rdf_term subject = node_term(s), predicate = fc_rdf_iri(p), object = node_term(o);
    return ignore_invalid(fc_rdf_add(rdf, &subject, &predicate, &object));
}

enum fc_err fc_dcat_say_text(struct fc_rdf *rdf, const char *s, const char *p, struct fc_span text,
                             const char *datatype, const char *language)
{
    if (!s || text.len == 0)
        return FC_OK;
    struct fc_rdf_term subject = node_term(s), predicate = fc_rdf_iri(p);
    struct fc_rdf_term object = {.kind = FC_RDF_LITERAL, .text = text};
    if (datatype)
        object.datatype = fc_span_str(datatype);
    else if (language && fc_language_ok(language))
        object.language = fc_span_str(language);
    return ignore_invalid(fc_rdf_add(rdf, &subject, &predicate, &object));
}

bool fc_dcat_is_agent(const struct fc_rdf *rdf, fc_rdf_id id)
{
    static const char *const types[] = {
        FC_FOAF "Agent",  FC_FOAF "Organization",  FC_FOAF "Person",
        FC_FOAF "Group",  FC_ORG "Organization",   FC_ORG "FormalOrganization",
        FC_VCARD "Kind",  FC_VCARD "Organization", FC_VCARD "Individual",
        FC_VCARD "Group",
    };
    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++)
        if (fc_rdf_has_type(rdf, id, types[i]))
            return true;
    return false;
}

bool fc_dcat_is_credential_property(struct fc_span name)
{
    static const char *const suffixes[] = {"credentialSubject", "verifiableCredential"};
    for (size_t i = 0; i < sizeof suffixes / sizeof suffixes[0]; i++) {
        size_t len = strlen(suffixes[i]);
        if (name.len >= len && memcmp(name.data + name.len - len, suffixes[i], len) == 0)
            return true;
    }
    return false;
}
