/* Recognises supporting entries, which are published only so that offers can refer to them:
 * addresses, prices, signed labels and the like. They rarely have a title, so one is made up from
 * their certification scheme, address or class. */
#include <ctype.h>

#include "store/model/description/describer.h"
#include "store/util/ascii.h"

/* Returns the first of the node's types that is in the list, or NULL. */
static const char *type_among(const struct fc_stmt_node *node, const char *const *names)
{
    for (uint32_t i = 0; node && i < node->type_count; i++)
        if (fc_is_one_of(node->types[i].local, names))
            return node->types[i].local;
    return nullptr;
}

/* Whether the entry's subject is something that only makes sense within an offer, such as an
 * address or a price. */
bool fc_desc_is_part_of_offer(const struct fc_describer *describer)
{
    static const char *const types[] = {"Address",
                                        "PostalAddress",
                                        "ProductOfferingPrice",
                                        "ProductSpecification",
                                        "PriceSpecification",
                                        "UnitPriceSpecification",
                                        "Datacenter",
                                        "Region",
                                        "AvailabilityZone",
                                        "PointOfPresence",
                                        "PhysicalResource",
                                        "DataPortability",
                                        "DataAccountExport",
                                        "LegalDocument",
                                        "SubContractor",
                                        "DataTransfer",
                                        "Certification",
                                        nullptr};
    const char *id = describer->subject->source->id;
    if (type_among(describer->subject->source, types) ||
        type_among(describer->result->credential, types))
        return true;
    /* TM Forum's prices and specifications may have no class, and are told by their members or
     * id. */
    return describer->class == FC_CLASS_UNKNOWN &&
           (fc_desc_has(describer->subject, FC_PROP_PRICE_TYPE) ||
            fc_desc_has(describer->subject, FC_PROP_CHARACTERISTIC) ||
            (id && fc_ascii_begins(fc_span_str(id), "urn:ngsi-ld:product-")));
}

static bool is_supporting(const struct fc_describer *describer)
{
    static const char *const kinds[] = {"credential", "compliance", nullptr};
    /* The classes before FC_CLASS_RESOURCE are services and datasets. */
    if (describer->class < FC_CLASS_RESOURCE || describer->class == FC_CLASS_PARTICIPANT)
        return false;
    return fc_is_one_of(describer->result->kind, kinds) || fc_desc_is_part_of_offer(describer);
}

/* Whether the document has a credential from which attestations are checked: a signed label about
 * an offer, or a list of revoked credentials. */
static bool has_evidence(const struct fc_describer *describer)
{
    static const char *const types[] = {
        "LabelCredential", "ComplianceCredential",       "compliance", "BitstringStatusList",
        "StatusList2021",  "ServiceOfferingLabelLevel1", nullptr};
    const struct fc_statements *statements = describer->statements;
    /* The classes before FC_CLASS_COMPLIANCE are offers and participants. */
    if (statements->subject_count == 1 && describer->class < FC_CLASS_COMPLIANCE)
        return false;
    for (uint32_t i = 0; i < statements->subject_count; i++) {
        const struct fc_stmt_subject *subject = &statements->subjects[i];
        if (subject->credential &&
            (type_among(subject->node, types) || type_among(subject->credential, types)))
            return true;
    }
    return false;
}

static const char *address_text(struct fc_describer *describer)
{
    struct fc_desc_list parts = {};
    fc_desc_add_string(describer, &parts,
                       fc_desc_first_scalar(describer, describer->subject, FC_PROP_STREET));
    fc_desc_add_string(describer, &parts,
                       fc_desc_first_scalar(describer, describer->subject, FC_PROP_LOCALITY));
    if (parts.count > 0)
        fc_desc_add_string(describer, &parts, describer->result->country);
    return fc_desc_join(describer, fc_desc_dedup_strings(describer, &parts), ", ");
}

/* Returns the node's first type other than VerifiableCredential and the like, or NULL. */
static const char *specific_type(const struct fc_stmt_node *node)
{
    for (uint32_t i = 0; node && i < node->type_count; i++)
        if (strncmp(node->types[i].local, "Verifiable", strlen("Verifiable")) != 0)
            return node->types[i].local;
    return nullptr;
}

/* Makes a title from the class and the country, if any: "Data portability, DE" for
 * gx:DataPortability. */
static const char *class_text(struct fc_describer *describer)
{
    enum { NAME_BYTES = 80 };
    /* Two more bytes allow for a space before the last letter. */
    char name[NAME_BYTES + 2];
    size_t len = 0;
    const bool is_label = describer->class == FC_CLASS_COMPLIANCE; /* its subject may be an offer */
    /* A compliance credential is named after its own type, because the subject's type may be that
     * of the certified offer. */
    const char *type = is_label ? specific_type(describer->result->credential) : nullptr;
    if (!type)
        type = specific_type(describer->subject->source);
    if (!type)
        type = specific_type(describer->result->credential);

    /* Split the name's camel case into words. */
    for (const char *at = type; at && *at && len < NAME_BYTES; at++) {
        const unsigned char c = (unsigned char)*at;
        if (!fc_ascii_letter(c) && !fc_ascii_digit(c))
            return nullptr;
        const bool begins_word = at > type && isupper(c) && islower((unsigned char)at[-1]);
        if (begins_word)
            name[len++] = ' ';
        const bool to_lower = begins_word && islower((unsigned char)at[1]); /* not an acronym */
        name[len++] = (char)(to_lower ? tolower(c) : c);
    }

    const char *country = describer->result->country;
    if (len == 0)
        return nullptr;
    return fc_desc_printf(describer, "%.*s%s%s", (int)len, name, country ? ", " : "",
                          country ? country : "");
}

static const char *substitute_title(struct fc_describer *describer)
{
    const struct fc_desc_certificates *certificates = &describer->result->certificates;
    if (describer->class == FC_CLASS_COMPLIANCE && certificates->count == 1 &&
        certificates->items->scheme)
        return certificates->items->scheme->name;
    const char *address = address_text(describer);
    return address ? address : class_text(describer);
}

void fc_describe_supporting(struct fc_describer *describer)
{
    struct fc_description *about = describer->result;
    about->has_evidence = has_evidence(describer);
    about->is_supporting = is_supporting(describer);
    if (!about->is_supporting || about->titles.count > 0)
        return;
    const char *text = substitute_title(describer);
    struct fc_desc_text *title = text ? fc_desc_alloc(describer, sizeof *title) : nullptr;
    if (title) {
        *title = (struct fc_desc_text){text, nullptr};
        about->titles = (struct fc_desc_texts){title, 1};
    }
}
