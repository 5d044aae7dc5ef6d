/* Values of ISO records: strings, anchors, codes, translations and identifiers. */
#include "node/formats/convert/iso/internal.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"
#include "store/util/url.h"

const char *fc_iso_value(const struct fc_xml_node *property)
{
    /* In order: a child's code, a child's text, the element's own text, a translated text or
     * URL. */
    return fc_xml_text(property, "*/@codeListValue,*,.,*/textGroup/*,*/URLGroup/*");
}

const char *fc_iso_value_at(const struct fc_xml_node *node, const char *path)
{
    return fc_iso_value(fc_xml_first(node, path));
}

const char *fc_iso_href(const struct fc_xml_node *property)
{
    return fc_xml_text(property, "Anchor/@href,@href");
}

const struct fc_code *fc_iso_language(const char *text)
{
    const struct fc_code *code = fc_code_find(FC_CODES_LANGUAGE, fc_span_str(text));
    /* The North American profile adds a country: "eng; CAN". */
    return code ? code : fc_code_find(FC_CODES_LANGUAGE, fc_span(text, strcspn(text, ";,-_ ")));
}

/* Returns the language tag of a translation, or NULL. Its "locale" attribute should refer to a
 * locale that the record declares. Often it does not, and the reference itself is read as a
 * language: "#DE", "#locale-en". */
static const char *language_of(const struct fc_xml_map *map, const struct fc_xml_node *translation)
{
    enum { LOCALES_SEARCHED = 100 };
    const struct fc_iso_record *record = map->ctx;
    const char *id = fc_xml_text(translation, "@locale");
    const struct fc_code *code = nullptr;
    if (id[0] == '#')
        id++;
    for (size_t i = 0; i < LOCALES_SEARCHED && record->locales[i] && !code; i++)
        if (strcmp(fc_xml_text(record->locales[i], "@id"), id) == 0)
            code = fc_iso_language(fc_iso_value_at(record->locales[i], "languageCode|language"));
    if (fc_ascii_begins(fc_span_str(id), "locale-"))
        id += strlen("locale-");
    if (!code)
        code = fc_iso_language(id);
    return code ? code->code : nullptr;
}

void fc_iso_add_texts(struct fc_xml_map *map, struct fc_xml_subject *subject, const char *property,
                      const struct fc_xml_node *node)
{
    const char *text = fc_xml_text(node, "*,.,Anchor/@title");
    bool has_record_language = false;
    const struct fc_xml_node *const *at = fc_xml_select(map, node, "PT_FreeText/textGroup/*");
    for (; *at; at++) {
        const char *language = language_of(map, *at);
        bool is_record_language = language && map->language && strcmp(language, map->language) == 0;
        has_record_language = has_record_language || (is_record_language && (*at)->text[0]);
        fc_xml_add_text(map, subject, property, (*at)->text, language);
    }
    /* The main text is needed only if no translation is in the record's language. */
    if (!has_record_language)
        fc_xml_add_text(map, subject, property, text, map->language);
}

bool fc_iso_add_code(struct fc_xml_map *map, struct fc_xml_subject *subject, const char *property,
                     enum fc_code_list list, const char *text)
{
    const struct fc_code *code = fc_code_find(list, fc_span_str(text));
    fc_xml_add_iri(map, subject, property, code ? code->iri : nullptr);
    return code && code->iri;
}

const char *fc_iso_parameter(struct fc_xml_map *map, const char *url, const char *name)
{
    size_t len = strlen(name);
    for (const char *at = strchr(url, '?'); at; at = strchr(at + 1, '&')) {
        if (strncasecmp(at + 1, name, len) == 0 && at[1 + len] == '=') {
            struct fc_buf decoded = {};
            const char *value = at + len + 2;
            enum fc_err err =
                fc_percent_decode(fc_span(value, strcspn(value, "&#")), true, &decoded);
            value = err == FC_OK && decoded.len > 0
                        ? fc_xml_sprintf(map, "%.*s", (int)decoded.len, (const char *)decoded.data)
                        : "";
            fc_buf_finish(&decoded);
            return value;
        }
    }
    return "";
}

const char *fc_iso_key(struct fc_xml_map *map, const char *id)
{
    const char *service = ((const struct fc_iso_record *)map->ctx)->origin->service;
    struct fc_span text = fc_span_str(id);
    if (!id[0])
        return nullptr;
    if (fc_ascii_is_uuid(id))
        return fc_xml_sprintf(map, "urn:uuid:%s", id);
    /* A URN or URL is used as it is, unless it is in fedcat's own namespace. record.h describes the
     * other forms. */
    bool urn = fc_ascii_begins(text, "urn:") && !fc_ascii_begins(text, "urn:fedcat:");
    if ((urn || fc_xml_is_url(id)) && fc_iri_ok(id))
        return id;
    id = fc_xml_escape(map, id, true);
    return service ? fc_xml_sprintf(map, "%s#%s", service, id)
                   : fc_xml_sprintf(map, FC_ISO_KEY_PREFIX "%s", id);
}

/* Adds a text in all its languages. If the rule has a `type`, they label a node of that class. */
void fc_iso_map_texts(struct fc_xml_map *map, struct fc_xml_subject *subject,
                      const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    struct fc_xml_subject inner = fc_xml_child(subject, rule->property, rule->type);
    if (rule->type)
        fc_iso_add_texts(map, &inner, FC_ISO_LABEL, node);
    else
        fc_iso_add_texts(map, subject, rule->property, node);
}

/* Adds a value without a language. The rule's `type` is its datatype, if any. */
void fc_iso_map_plain(struct fc_xml_map *map, struct fc_xml_subject *subject,
                      const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    fc_xml_add_typed(map, subject, rule->property, fc_iso_value(node), rule->type);
}

/* Adds a code as an IRI that begins with the rule's `type`. */
void fc_iso_map_code(struct fc_xml_map *map, struct fc_xml_subject *subject,
                     const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const char *code = fc_iso_value(node);
    if (code[0]) {
        fc_xml_add_iri(map, subject, rule->property,
                       fc_xml_sprintf(map, "%s%s", rule->type, fc_xml_escape(map, code, true)));
    }
}

void fc_iso_map_language(struct fc_xml_map *map, struct fc_xml_subject *subject,
                         const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const struct fc_code *code = fc_iso_language(fc_iso_value(node));
    if (code && code->iri)
        fc_xml_add_iri(map, subject, rule->property, code->iri);
    else
        fc_xml_add_text(map, subject, rule->property, fc_iso_value(node), nullptr);
}

/* Links to another record, given by its identifier. */
void fc_iso_map_reference(struct fc_xml_map *map, struct fc_xml_subject *subject,
                          const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    fc_xml_add_iri(map, subject, rule->property, fc_iso_key(map, fc_iso_value(node)));
}
