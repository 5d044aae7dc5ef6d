#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "store/document/contact.h"
#include "store/document/country.h"
#include "store/document/priv.h"
#include "store/text/theme.h"

/* One field to extract, and where its values go. */
struct asking {
    struct fc_doc *r;
    enum fc_document_field field;
    enum fc_fact_form form;
    const struct fc_document_rule *rule;
    const char *language; /* for untagged texts; NULL: unknown */
    uint32_t before;      /* facts that already existed */
    size_t bytes_max;
};

static const enum fc_fact_form forms[FC_FIELD_COUNT] = {
#define FORM(id, name, form, ...) [FC_FACT_##id] = FC_FACT_##form,
    FC_FACT_TABLE(FORM)
#undef FORM
        [FC_FIELD_SOURCE] = FC_FACT_LIST,
};

static bool is_answered(const struct asking *asking)
{
    return asking->r->out->fact_count > asking->before;
}

static bool is_enough(const struct asking *asking)
{
    return asking->r->err != FC_OK || asking->r->out->fact_count == FC_DOCUMENT_FACTS_MAX ||
           (is_answered(asking) && asking->form <= FC_FACT_FLAG && asking->form != FC_FACT_LIST);
}

/* -- storing facts ----------------------------------------------------------------------------- */

static bool has(const struct asking *asking, const char *language, const char *text)
{
    const struct fc_document *out = asking->r->out;
    for (uint32_t i = asking->before; i < out->fact_count; i++)
        if (asking->form == FC_FACT_SAID ? strcmp(out->facts[i].language, language) == 0
                                         : strcmp(out->facts[i].text, text) == 0)
            return true;
    return false;
}

static void keep(struct asking *asking, const char *language, const char *text)
{
    struct fc_document *out = asking->r->out;
    struct fc_document_fact fact = {.field = asking->field};
    if (is_enough(asking) || has(asking, language, text))
        return;
    if (out->fact_count % 32 == 0) {
        struct fc_document_fact *more =
            fc_arena_take(&out->arena, (out->fact_count + 32) * sizeof *more);
        if (!more) {
            fc_doc_fail(asking->r, FC_E_NOMEM, "out of memory");
            return;
        }
        if (out->fact_count > 0)
            memcpy(more, out->facts, out->fact_count * sizeof *more);
        out->facts = more;
    }
    snprintf(fact.language, sizeof fact.language, "%s", language);
    fact.text = fc_doc_copy(asking->r, text, asking->bytes_max);
    if (fact.text)
        out->facts[out->fact_count++] = fact;
}

/* "DEU" and "DE" as "de"; "pt-BR" stays. */
static void tag_of(const char *language, char out[FC_DOCUMENT_LANGUAGE_BYTES])
{
    const char *alpha2 = fc_document_language(language);
    snprintf(out, FC_DOCUMENT_LANGUAGE_BYTES, "%s", alpha2 ? alpha2 : language);
    for (size_t i = 0; out[i] && out[i] != '-'; i++)
        out[i] = (char)tolower((unsigned char)out[i]);
}

static bool is_web(const char *text)
{
    return strncasecmp(text, "https://", 8) == 0 || strncasecmp(text, "http://", 7) == 0;
}

static const char *language_of(const char *text)
{
    text = fc_iri_ok(text) ? fc_iri_local(text) : text;
    const char *alpha2 = fc_document_language(text);
    return alpha2 ? alpha2 : fc_language_ok(text) ? text : NULL;
}

/* Normalises a text for its field; NULL: it is not valid for that field. */
static const char *as_told(enum fc_document_field field, const char *text,
                           char contact[FC_CONTACT_BYTES])
{
    const char *country;
    switch ((int)field) {
    case FC_FACT_LOCATIONS:
    case FC_FACT_COVERAGE:
        country = fc_country_find(fc_span_str(text));
        return country ? country : text;
    case FC_FACT_CURRENCY:
        text = fc_iri_ok(text) ? fc_iri_local(text) : text;
        return strcasecmp(text, "Euro") == 0 || strcmp(text, "\u20ac") == 0 ? "EUR" : text;
    case FC_FACT_ACCESS:
    case FC_FACT_FORMATS:
    case FC_FACT_FREQUENCY:
        return fc_iri_ok(text) ? fc_iri_local(text) : text;
    case FC_FACT_LANGUAGES:
        return language_of(text);
    case FC_FACT_EMAIL:
        return fc_contact_email(text, contact);
    case FC_FACT_PHONE:
        return fc_contact_phone(text, contact);
    case FC_FACT_OFFER_ID: /* connectors also build them from three Base64 words */
        return strpbrk(text, " \n{") || !strchr(text, ':') ? NULL : text;
    case FC_FACT_CONTACT:
        return strchr(text, '@') || fc_iri_ok(text) ? NULL : text;
    case FC_FACT_CONTACT_URL:
    case FC_FACT_HOMEPAGE:
    case FC_FACT_DOCUMENTATION:
        return is_web(text) ? text : NULL;
    default:
        return text;
    }
}

static void put(struct asking *asking, const struct fc_doc_subject *subject, const char *language,
                const char *text)
{
    char tag[FC_DOCUMENT_LANGUAGE_BYTES] = "", contact[FC_CONTACT_BYTES];
    if (!text || text[0] == '\0' || (asking->form == FC_FACT_SAID && !language))
        return;
    if (asking->form == FC_FACT_SAID)
        tag_of(language, tag);
    char *iri = asking->rule->iris ? fc_doc_expand_short(asking->r, subject, text) : NULL;
    const char *told = as_told(asking->field, iri ? iri : text, contact);
    if (told)
        keep(asking, tag, told);
}

/* -- where it may stand ------------------------------------------------------------------------ */

static void take(struct asking *asking, const struct fc_tree *value, const char *language,
                 unsigned depth);

static bool take_wrapped(struct asking *asking, const struct fc_tree *object, const char *language,
                         unsigned depth)
{
    static const struct fc_name wraps[] = {FC_NAME("@value"), FC_NAME("@list"), FC_NAME("@set")};
    const char *said = fc_tree_text(fc_tree_exact(object, "@language"));
    for (size_t i = 0; i < sizeof wraps / sizeof wraps[0]; i++) {
        const struct fc_tree *value = fc_tree_find_exact(object, wraps[i]);
        if (value) {
            take(asking, value, said ? said : language, depth + 1);
            return true;
        }
    }
    return false;
}

static void take_object(struct asking *asking, const struct fc_tree *object, const char *language,
                        unsigned depth)
{
    const struct fc_tree *value, *node = fc_doc_resolve(asking->r, object);
    uint32_t before = asking->r->out->fact_count;
    void *cursor = NULL;
    const char *key;
    if (take_wrapped(asking, object, language, depth))
        return;
    for (const struct fc_name *names = asking->rule->inside;
         asking->r->out->fact_count == before && (value = fc_tree_find_next(node, &names));)
        take(asking, value, language, depth + 1);
    if (asking->r->out->fact_count == before && asking->rule->iris)
        put(asking, asking->r->main, NULL, fc_tree_id(object));
    if (asking->r->out->fact_count > before || fc_tree_id(object))
        return;
    while ((key = fc_tree_next(object, &cursor, &value)))
        if (fc_language_ok(key) && strcmp(key, "id") != 0)
            take(asking, value, key, depth + 1);
}

static void take(struct asking *asking, const struct fc_tree *value, const char *language,
                 unsigned depth)
{
    char scalar[FC_TREE_SCALAR_BYTES];
    if (!value || depth > FC_DOC_VALUE_DEPTH_MAX || is_enough(asking))
        return;
    if (fc_tree_is_object(value)) {
        take_object(asking, value, language, depth);
    } else if (fc_tree_is_array(value)) {
        for (size_t i = 0; i < fc_tree_count(value) && i < FC_DOC_ITEMS_MAX; i++)
            take(asking, fc_tree_at(value, i), language, depth + 1);
    } else if (fc_tree_is_object(fc_doc_resolve(asking->r, value))) {
        take_object(asking, fc_doc_resolve(asking->r, value), language, depth);
    } else if (fc_tree_text(value)) {
        put(asking, asking->r->main, language, fc_tree_text(value));
    } else if (fc_tree_scalar(value, scalar)) {
        put(asking, asking->r->main, language, scalar);
    }
}

/* From the node itself or, if it has no value, from all nodes that it refers to. */
static void visit(struct asking *asking, const struct fc_tree *node, unsigned hops)
{
    uint32_t before = asking->r->out->fact_count;
    const struct fc_name *names = asking->rule->names, *via = asking->rule->via;
    const struct fc_tree *value, *list;
    while (asking->r->out->fact_count == before && (value = fc_tree_find_next(node, &names)))
        take(asking, value, asking->language, 0);
    if (hops == 0 || asking->r->out->fact_count > before)
        return;
    while ((list = fc_tree_find_next(node, &via))) {
        for (size_t k = 0; k < fc_tree_count(list) && k < FC_DOC_VIA_MAX; k++) {
            const struct fc_tree *other = fc_doc_resolve(asking->r, fc_tree_at(list, k));
            if (fc_tree_is_object(other) && !is_enough(asking))
                visit(asking, other, hops - 1);
        }
    }
}

/* -- what no rule says ------------------------------------------------------------------------- */

/* "payAmount" of a duty to pay (ODRL 2.2 section 3.3), with its unit. */
static void find_payment(struct asking *asking, const struct fc_tree *value, unsigned depth)
{
    static const char *const within[] = {"hasPolicy",  "servicePolicy", "policy",
                                         "permission", "duty",          "obligation",
                                         "constraint", "refinement",    "action"};
    const char *left = fc_tree_text(fc_tree_get(value, "leftOperand"));
    left = left ? left : fc_tree_id(fc_tree_get(value, "leftOperand"));
    if (left && strcmp(fc_iri_local(left), "payAmount") == 0) {
        take(asking, fc_tree_get(value, asking->field == FC_FACT_PRICE ? "rightOperand" : "unit"),
             NULL, 0);
        return;
    }
    for (size_t i = 0; depth > 0 && i < sizeof within / sizeof within[0]; i++) {
        const struct fc_tree *list = fc_tree_get(value, within[i]);
        for (size_t k = 0; k < fc_tree_count(list) && k < FC_DOC_VIA_MAX && !is_enough(asking); k++)
            if (fc_tree_is_object(fc_tree_at(list, k)))
                find_payment(asking, fc_tree_at(list, k), depth - 1);
    }
}

static bool mentions_dataspace(const struct fc_tree *value, unsigned depth)
{
    static const char *const names[] = {"title", "name", "standardReference", "@id", "id"};
    const char *text = fc_tree_text(value);
    if (text)
        return strstr(text, "w3id.org/dspace") || strcasestr(text, "dataspace protocol");
    for (size_t i = 0; depth > 0 && i < fc_tree_count(value) && i < FC_DOC_VIA_MAX; i++)
        for (size_t k = 0; k < sizeof names / sizeof names[0]; k++) {
            const struct fc_tree *part = fc_tree_get(fc_tree_at(value, i), names[k]);
            if (part ? mentions_dataspace(part, depth - 1)
                     : k == 0 && fc_tree_text(fc_tree_at(value, i)) &&
                           mentions_dataspace(fc_tree_at(value, i), 0))
                return true;
        }
    return false;
}

/* A connector's endpoint: the URL of a node that claims to support the Dataspace Protocol. */
static void find_connector(struct asking *asking, const struct fc_tree *node, unsigned hops)
{
    static const char *const via[] = {"endpoint", "distribution", "accessService", "service",
                                      "exposedThrough"};
    bool speaks = fc_tree_has_type(node, "DataSpaceConnector") ||
                  fc_tree_context_names(asking->r->root, "w3id.org/dspace") ||
                  mentions_dataspace(fc_tree_get(node, "conformsTo"), 2) ||
                  mentions_dataspace(fc_tree_get(node, "standardConformity"), 2);
    if (speaks)
        visit(asking, node, 0);
    for (size_t i = 0; hops > 0 && i < sizeof via / sizeof via[0]; i++) {
        const struct fc_tree *list = fc_tree_get(node, via[i]);
        for (size_t k = 0; k < fc_tree_count(list) && k < FC_DOC_VIA_MAX && !is_enough(asking); k++)
            find_connector(asking, fc_doc_resolve(asking->r, fc_tree_at(list, k)), hops - 1);
    }
}

/* -- entry points ------------------------------------------------------------------------------ */

void fc_doc_keep_fact(struct fc_doc *r, enum fc_document_field field, const char *text)
{
    struct asking asking = {
        .r = r, .field = field, .before = r->out->fact_count, .bytes_max = FC_DOC_FIELD_BYTES_MAX};
    keep(&asking, "", text);
}

static enum fc_document_field rule_of(enum fc_document_field field)
{
    switch ((int)field) {
    case FC_FACT_NAMES:
        return FC_FIELD_NAME;
    case FC_FACT_DESCRIPTIONS:
        return FC_FIELD_DESCRIPTION;
    case FC_FACT_CONFORMS:
        return FC_FIELD_STANDARDS;
    case FC_FACT_CONNECTOR:
        return FC_FIELD_ENDPOINT;
    default:
        return field;
    }
}

/* Before 2024 an offering did not refer to its resources: they were listed beside it. */
static void ask_resources(struct asking *asking)
{
    const struct fc_doc *r = asking->r;
    for (size_t i = 0; i < r->subject_count && i < FC_DOCUMENT_SUBJECTS_MAX; i++)
        if (strcmp(r->subjects[i].kind->kind, "resource") == 0)
            visit(asking, r->subjects[i].node, 1);
}

static void keep_rule(void *ctx, const char *text)
{
    keep(ctx, "", text);
}

static void ask_fact(struct fc_doc *r, enum fc_document_field field)
{
    struct asking asking = {.r = r,
                            .field = field,
                            .form = forms[field],
                            .rule = fc_document_rule(rule_of(field)),
                            .language = fc_tree_language(r->root),
                            .before = r->out->fact_count,
                            .bytes_max = field == FC_FACT_DESCRIPTIONS
                                             ? FC_DOC_DESCRIPTION_BYTES_MAX
                                             : FC_DOC_FIELD_BYTES_MAX};
    if (field == FC_FACT_CERTIFIED) {
        for (uint32_t i = 0; i < r->out->label_count; i++)
            keep(&asking, "", r->out->labels[i]);
        return;
    }
    if (field == FC_FACT_CONDITIONS) {
        fc_doc_policies(r->main->node, keep_rule, &asking);
        return;
    }
    if (field == FC_FACT_CONNECTOR) {
        find_connector(&asking, r->main->node, 3);
        return;
    }
    visit(&asking, r->main->node, 3);
    if (!is_answered(&asking) && asking.form == FC_FACT_SAID && r->main->credential)
        visit(&asking, r->main->credential, 0);
    if (!is_answered(&asking) && (field == FC_FACT_LOCATIONS || field == FC_FACT_PERSONAL))
        ask_resources(&asking);
    if (!is_answered(&asking) && (field == FC_FACT_PRICE || field == FC_FACT_CURRENCY))
        find_payment(&asking, r->main->node, 6);
}

/* Data locations apply to offers; postal addresses and registration numbers to companies. */
static bool is_asked(enum fc_document_field field, bool offer)
{
    if (field == FC_FACT_LOCATIONS)
        return offer;
    return !offer || field < FC_FACT_REGISTRATION;
}

void fc_doc_facts(struct fc_doc *r)
{
    bool offer = fc_document_is_offer(fc_span_str(r->out->kind));
    for (int field = FC_FIELD_STANDARDS + 1; field < FC_FIELD_COUNT && r->err == FC_OK; field++)
        if (is_asked((enum fc_document_field)field, offer))
            ask_fact(r, (enum fc_document_field)field);
    if (!r->lenient)
        return;
    if (r->out->license) /* a search result has no other source for it */
        fc_doc_keep_fact(r, FC_FIELD_LICENSE, r->out->license);
    ask_fact(r, FC_FIELD_IDENTIFIER);
    ask_fact(r, FC_FIELD_SOURCE);
}

void fc_doc_listed(struct fc_doc *r)
{
    struct asking themes = {.r = r,
                            .field = FC_FIELD_THEMES,
                            .form = FC_FACT_LIST,
                            .before = r->out->fact_count,
                            .bytes_max = FC_DOC_WORD_BYTES_MAX};
    for (uint32_t i = 0; i < r->out->theme_count; i++) {
        const char *said = r->out->themes[i], *theme = fc_iri_ok(said) ? fc_iri_local(said) : said;
        const char *code = fc_theme_find(fc_span_str(theme));
        keep(&themes, "", code ? fc_theme_english(fc_span_str(code)) : theme);
    }
    if (r->out->endpoint)
        fc_doc_keep_fact(r, FC_FIELD_ENDPOINT, r->out->endpoint);
}
