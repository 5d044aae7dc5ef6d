/* Licences, access rights and other conditions of ISO records. Records put any of them in any
 * constraint element, so the value decides what it is. */
#include "node/formats/convert/iso/internal.h"
#include "store/model/codes/license_mentions.h"

#define ACCESS FC_DCT "accessRights"
/* The path of the constraints that are written as text. */
#define STATEMENTS                                                                                 \
    "resourceConstraints/*/otherConstraints|useLimitation,resourceConstraints/*/reference/*/title"

/* Chooses one of the mentioned licences, because a distribution can have only one, and returns its
 * IRI. The first closed (that is, not open) licence with an IRI wins. Failing that, the first open
 * licence wins, but only if the text has neither a closed licence nor a restriction such as "all
 * rights reserved". Otherwise the result is NULL. The other licences remain in the statements of
 * rights. */

static const char *strictest_license(const struct fc_license_mentions *found)
{
    const char *first_open_iri = nullptr;
    bool is_restricted = found->restriction != nullptr;
    for (unsigned i = 0; i < found->count; i++) {
        const struct fc_code *code = found->codes[i];
        if (!code->open && code->iri)
            return code->iri;
        is_restricted = is_restricted || !code->open;
        if (!first_open_iri)
            first_open_iri = code->iri;
    }
    return is_restricted ? nullptr : first_open_iri;
}

const char *fc_iso_license_in(const char *text)
{
    struct fc_license_mentions found = {};
    fc_license_mentions_add(fc_span_str(text), &found);
    return strictest_license(&found);
}

/* Returns the URL of a licence that is not in our code list, or NULL. Any link among the conditions
 * of use counts, except one to INSPIRE's own site. If the record also has a known licence, a link
 * counts only if its text calls it a licence. */
static const char *find_unknown_license(struct fc_xml_map *map, const struct fc_xml_node *resource,
                                        bool has_known_license)
{
    const struct fc_xml_node *const *at = fc_xml_select(
        map, resource,
        "resourceConstraints/*[./useConstraints][!./accessConstraints]/otherConstraints/Anchor,"
        "resourceConstraints/*[./useConstraints]/otherConstraints|useLimitation/Anchor,"
        "resourceConstraints/*/reference/*/onlineResource/*/linkage/*");
    for (; *at; at++) {
        struct fc_license_mentions found = {};
        const char *href = fc_xml_text(*at, "@href"), *text = (*at)->text;
        const char *url = href[0] ? href : text;
        fc_license_mentions_add(fc_span_str(href), &found);
        fc_license_mentions_add(fc_span_str(text), &found);
        if (found.count > 0 || !fc_xml_is_url(url) || strstr(url, "inspire.ec.europa.eu/"))
            continue;
        const bool is_called_license =
            href[0] && (strcasestr(text, "licen") || strcasestr(text, "lizenz"));
        if (!has_known_license || is_called_license)
            return url;
    }
    return nullptr;
}

/* Adds the licences that any constraint mentions, and sets `record->license`, which the
 * distributions get. */
static void add_licenses(struct fc_xml_map *map, struct fc_xml_subject *subject,
                         const struct fc_xml_node *resource)
{
    struct fc_iso_record *record = map->ctx;
    struct fc_license_mentions found = {};
    const struct fc_xml_node *const *at = fc_xml_select(map, resource, "resourceConstraints/**");
    for (; *at; at++) {
        fc_license_mentions_add(fc_span_str(fc_xml_text(*at, "@href")), &found);
        /* Skip the text of code list elements, such as MD_RestrictionCode. */
        if (!fc_xml_first(*at, "@codeListValue") || !strstr((*at)->name, "Code"))
            fc_license_mentions_add(fc_span_str((*at)->text), &found);
    }
    const char *unknown_license = find_unknown_license(map, resource, found.count > 0);
    record->license = unknown_license ? unknown_license : strictest_license(&found);
    fc_xml_add_iri(map, subject, FC_DCT "license", unknown_license);
    /* If no licence was chosen, leave out the open ones: something restricts them. */
    for (unsigned i = 0; i < found.count; i++)
        if (record->license || !found.codes[i]->open)
            fc_xml_add_iri(map, subject, FC_DCT "license", found.codes[i]->iri);
}

/* Returns the code of the access level, or "". The first rule that applies decides:
 * 1. A confidential or secret classification means NON_PUBLIC.
 * 2. The first written constraint that limits access gives the level.
 * 3. The ISO code "restricted" means RESTRICTED.
 * 4. A written constraint that declares the resource public means PUBLIC. */
static const char *find_access(struct fc_xml_map *map, const struct fc_xml_node *resource)
{
    const char *access = "";
    if (fc_xml_first(resource, "resourceConstraints/*/classification/"
                               "*[codeListValue=confidential|secret|topSecret]")) {
        return "NON_PUBLIC";
    }
    for (const struct fc_xml_node *const *at = fc_xml_select(map, resource, STATEMENTS); *at;
         at++) {
        const char *href = fc_iso_href(*at), *text = fc_iso_value(*at);
        const struct fc_code *code =
            fc_code_find(FC_CODES_ACCESS, fc_span_str(href[0] ? href : text));
        if (strstr(href, "INSPIRE_Directive_Article13"))
            return "RESTRICTED"; /* that article lists the grounds for limiting public access */
        if (code && strcmp(code->code, "PUBLIC") != 0)
            return code->code;
        access = code || strcasecmp(text, "no limitation") == 0 ? "PUBLIC" : access;
    }
    bool restricted = fc_xml_first(
        resource,
        "resourceConstraints/*/accessConstraints|classification/*[codeListValue=restricted]");
    return restricted ? "RESTRICTED" : access;
}

void fc_iso_map_rights(struct fc_xml_map *map, struct fc_xml_subject *subject,
                       const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    (void)rule;
    add_licenses(map, subject, node);
    (void)fc_iso_add_code(map, subject, ACCESS, FC_CODES_ACCESS, find_access(map, node));
    for (const struct fc_xml_node *const *at = fc_xml_select(map, node, STATEMENTS); *at; at++) {
        struct fc_xml_subject statement =
            fc_xml_child(subject, FC_DCT "rights", FC_DCT "RightsStatement");
        fc_iso_add_texts(map, &statement, FC_ISO_LABEL, *at);
        fc_xml_add_iri(map, &statement, FC_FOAF "page", fc_iso_href(*at));
    }
}
