/* Licences, access rights and other conditions of ISO records. Records put any of them in any
 * constraint element, so the value decides what it is. */
#include "node/formats/convert/iso/internal.h"

#define ACCESS FC_DCT "accessRights"
#define STATEMENTS                                                                                 \
    "resourceConstraints/*/otherConstraints|useLimitation,resourceConstraints/*/reference/*/title"

static const char *license_named(struct fc_span text)
{
    const struct fc_code *code = fc_code_find(FC_CODES_LICENSE, text);
    return code ? code->iri : NULL;
}

const char *fc_iso_license_in(const char *text)
{
    const char *iri = license_named(fc_span_str(text));
    for (const char *at = strstr(text, "http"); at && !iri;) {
        size_t len = strcspn(at, " \t\r\n\"'<>),;");
        iri = license_named(fc_span(at, len - (at[len - 1] == '.')));
        at = strstr(at + len, "http");
    }
    return iri;
}

/* A known licence, else the link of a condition for use. */
static const char *find_license(struct fc_xml_map *map, const struct fc_xml_node *resource)
{
    const struct fc_xml_node *const *at = fc_xml_select(map, resource, "resourceConstraints/**");
    for (; *at; at++) {
        const char *href = fc_xml_text(*at, "@href");
        bool is_code = fc_xml_first(*at, "@codeListValue") && strstr((*at)->name, "Code");
        const char *iri = href[0] ? license_named(fc_span_str(href)) : NULL;
        if (!iri && (*at)->text[0] && !is_code)
            iri = fc_iso_license_in((*at)->text);
        if (iri)
            return iri;
    }
    at = fc_xml_select(
        map, resource,
        "resourceConstraints/*[./useConstraints][!./accessConstraints]/otherConstraints/Anchor/"
        "@href,"
        "resourceConstraints/*[./useConstraints]/otherConstraints|useLimitation/Anchor/@href,"
        "resourceConstraints/*/reference/*/onlineResource/*/linkage/*");
    for (; *at; at++)
        if (fc_xml_is_url((*at)->text) && !strstr((*at)->text, "inspire.ec.europa.eu/"))
            return (*at)->text;
    return NULL;
}

/* The strictest statement wins. */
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
            return "RESTRICTED";
        if (code && strcmp(code->code, "PUBLIC") != 0)
            return code->code;
        access = code || strcasecmp(text, "no limitation") == 0 ? "PUBLIC" : access;
    }
    bool restricted = fc_xml_first(
        resource,
        "resourceConstraints/*/accessConstraints|classification/*[codeListValue=restricted]");
    return restricted ? "RESTRICTED" : access;
}

void fc_iso_rights(struct fc_xml_map *map, struct fc_xml_subject *subject,
                   const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    struct fc_iso_record *record = map->ctx;
    (void)rule;
    record->license = find_license(map, node);
    fc_xml_add_iri(map, subject, FC_DCT "license", record->license);
    (void)fc_iso_add_code(map, subject, ACCESS, FC_CODES_ACCESS, find_access(map, node));
    for (const struct fc_xml_node *const *at = fc_xml_select(map, node, STATEMENTS); *at; at++) {
        struct fc_xml_subject statement = {
            .type = FC_DCT "RightsStatement", .parent = subject, .property = FC_DCT "rights"};
        fc_iso_add_texts(map, &statement, FC_ISO_LABEL, *at);
        fc_xml_add_iri(map, &statement, FC_FOAF "page", fc_iso_href(*at));
    }
}
