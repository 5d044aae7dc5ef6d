/* Reads the objects of RDF statements, that is the values of a node's properties, as texts, names,
 * IRIs and addresses (describer.h). An object is either a literal or another node. Reading a
 * literal sets its `is_used`; the literals that remain unused are later collected for the full-text
 * search. */
#include "store/model/description/describer.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"
#include "store/util/text/html.h"
#include "store/util/text/iso639.h"
#include "store/util/url.h"

enum { NESTING_LEVELS = 3 }; /* how deeply a value or an address is looked for */

static bool is_blank_label(const char *text)
{
    return text[0] == '_' && text[1] == ':';
}

/* Converts HTML and trims white space. Returns "" for a blank node's label, or if out of memory. */
static const char *plain_text(struct fc_describer *describer, const char *text, size_t len)
{
    struct fc_span span = fc_span(text, len);
    if (fc_html_may_have_markup(span) && !fc_iri_ok(text)) {
        char *copy = fc_desc_copy(describer, text, len);
        if (!copy)
            return "";
        bool has_escaped_tags = !memchr(text, '<', len) && memmem(text, len, "&lt;/", 5);
        len = fc_html_to_text(copy, len);
        if (has_escaped_tags) /* the first pass has only unescaped them */
            len = fc_html_to_text(copy, len);
        span = fc_span(copy, len);
        copy[span.len] = '\0';
    }
    span = fc_ascii_strip(span);
    text = (const char *)span.data;
    if (text[span.len] != '\0')
        text = fc_desc_copy(describer, text, span.len);
    return text && !is_blank_label(text) ? text : "";
}

/* Returns a literal as plain text, or NULL if it is empty or the object is a node. The first call
 * converts the object in place. */
const char *fc_desc_text(struct fc_describer *describer, struct fc_desc_object *object)
{
    if (!object->text)
        return nullptr;
    if (!object->is_plain_text) {
        object->text = plain_text(describer, object->text, object->len);
        object->language = fc_desc_language_tag(describer, object->language);
        object->is_plain_text = true;
    }
    object->is_used = true;
    return object->text[0] ? object->text : nullptr;
}

/* Normalises a language tag: "DEU" becomes "de", and "PT-br" becomes "pt-BR". Returns NULL for an
 * invalid or undetermined one. Setting bit 0x20 makes an ASCII letter lower case, and clearing it
 * upper case. */
const char *fc_desc_language_tag(struct fc_describer *describer, const char *tag)
{
    char out[FC_DOCUMENT_LANGUAGE_BYTES];
    size_t len = 0;
    if (tag && tag[0] >= 'a' && tag[0] <= 'z' && tag[1] >= 'a' && tag[1] <= 'z' && !tag[2])
        return tag; /* the common case is already normal */

    /* The language, in lower case, and with two letters if it has such a code. */
    while (tag && len < 4 && fc_ascii_letter(tag[len])) {
        out[len] = (char)(tag[len] | 0x20);
        len++;
    }
    if (len < 2 || len > 3 || (tag[len] != '\0' && tag[len] != '-' && tag[len] != '_'))
        return nullptr;
    const char *rest = tag + len;
    out[len] = '\0';
    const char *alpha2 = len == 3 ? fc_iso639_alpha2(out) : nullptr;
    if (alpha2) {
        memcpy(out, alpha2, 2);
        len = 2;
    }

    /* A region in upper case ("BR"), or a script with an initial capital ("Latn"). */
    size_t subtag_len = *rest ? strcspn(rest + 1, "-_") : 0;
    if (subtag_len >= 2 && subtag_len <= 4 && strspn(rest + 1, FC_ASCII_ALNUM) == subtag_len) {
        out[len++] = '-';
        for (size_t i = 0; i < subtag_len; i++) {
            char c = rest[1 + i];
            bool upper = subtag_len == 2 || i == 0;
            out[len++] = (char)(fc_ascii_letter(c) && upper ? c & ~0x20 : c | 0x20);
        }
    }

    out[len] = '\0';
    if (strcmp(out, "und") == 0)
        return nullptr;
    return strcmp(out, tag) == 0 ? tag : fc_desc_copy(describer, out, len);
}

const char *fc_desc_id(const struct fc_desc_node *node)
{
    const char *id = node ? node->source->id : nullptr;
    return id && id[0] && !is_blank_label(id) ? id : nullptr;
}

const char *fc_desc_iri(struct fc_describer *describer, struct fc_desc_object *object)
{
    const char *text = object->node ? fc_desc_id(object->node) : fc_desc_text(describer, object);
    const char *colon = text ? strchr(text, ':') : nullptr;
    if (!colon || !fc_iri_ok(text))
        return nullptr;
    /* Anything but "scheme:/..." may be a compact IRI such as "ex:terms". */
    const char *expanded = colon[1] == '/'
                               ? nullptr
                               : fc_statements_iri(describer->statements, describer->arena, text);
    return expanded ? expanded : text;
}

/* Returns the object as one string: a literal's text or a node's id. Wrappers such as {"value":
 * "5"} are unwrapped first. */
const char *fc_desc_scalar(struct fc_describer *describer, struct fc_desc_object *object)
{
    for (unsigned level = 0; level < NESTING_LEVELS && fc_desc_has(object->node, FC_PROP_VALUE);
         level++) {
        struct fc_desc_objects values = fc_desc_objects_of(describer, object->node, FC_PROP_VALUE);
        if (values.count > 0)
            object = values.items;
    }
    return object->node ? fc_desc_id(object->node) : fc_desc_text(describer, object);
}

const char *fc_desc_first_scalar(struct fc_describer *describer, const struct fc_desc_node *node,
                                 enum fc_property property)
{
    struct fc_desc_objects objects = fc_desc_objects_of(describer, node, property);
    const char *text = nullptr;
    for (uint32_t i = 0; !text && i < objects.count; i++)
        text = fc_desc_scalar(describer, &objects.items[i]);
    return text;
}

bool fc_desc_is_web_url(const char *text)
{
    return text && fc_url_is_web(fc_span_str(text));
}

static void add_literals(struct fc_describer *describer, struct fc_desc_list *texts,
                         struct fc_desc_objects objects, const char *language)
{
    for (uint32_t i = 0; i < objects.count; i++) {
        struct fc_desc_text text = {.text = fc_desc_text(describer, &objects.items[i])};
        text.language = language ? language : objects.items[i].language;
        if (text.text)
            fc_desc_append(describer, texts, &text, sizeof text);
    }
}

void fc_desc_add_texts(struct fc_describer *describer, struct fc_desc_list *texts,
                       struct fc_desc_objects objects)
{
    for (uint32_t i = 0; i < objects.count; i++) {
        const struct fc_desc_node *node = objects.items[i].node;
        if (node) { /* {"value": "Rivers", "language": "en"} */
            add_literals(describer, texts,
                         fc_desc_preferred_objects(describer, node, FC_PROP_VALUE),
                         fc_desc_language_tag(
                             describer, fc_desc_first_scalar(describer, node, FC_PROP_LANGUAGE)));
        } else {
            add_literals(describer, texts, (struct fc_desc_objects){&objects.items[i], 1}, nullptr);
        }
    }
}

struct fc_desc_texts fc_desc_names(struct fc_describer *describer, const struct fc_desc_node *node)
{
    static const enum fc_property properties[] = {FC_PROP_LEGAL_NAME, FC_PROP_TITLE, FC_PROP_LABEL};
    struct fc_desc_list texts = {};
    for (size_t i = 0; texts.count == 0 && i < sizeof properties / sizeof properties[0]; i++)
        fc_desc_add_texts(describer, &texts,
                          fc_desc_preferred_objects(describer, node, properties[i]));
    return fc_desc_dedup_texts(describer, &texts);
}

struct fc_desc_texts fc_desc_descriptions(struct fc_describer *describer,
                                          const struct fc_desc_node *node)
{
    struct fc_desc_list texts = {};
    fc_desc_add_texts(describer, &texts,
                      fc_desc_preferred_objects(describer, node, FC_PROP_DESCRIPTION));
    return fc_desc_dedup_texts(describer, &texts);
}

/* Whether a node under this property usually states its address in a member, as in {"@id": "urn:t",
 * "url": "https://..."}. Under other properties, the node's IRI is the address, and its members are
 * consulted only if it has no IRI. */
static bool has_address_inside(enum fc_property property)
{
    return property == FC_PROP_ENDPOINT || property == FC_PROP_TERMS ||
           property == FC_PROP_PRICING || property == FC_PROP_DOCUMENTATION;
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static const char *address_of(struct fc_describer *describer, struct fc_desc_object *object,
                              unsigned levels)
{
    const char *address = fc_desc_iri(describer, object);
    if (!object->node)
        return address ? address : fc_desc_text(describer, object);
    /* A node's address is in the first of these members that gives one, or else is its id. */
    const enum fc_property *property =
        FC_PROPS(FC_PROP_ENDPOINT, FC_PROP_URL, FC_PROP_API_DESCRIPTION, FC_PROP_HOST,
                 FC_PROP_ACCESS_URL, FC_PROP_VALUE);
    bool look_inside = levels > 0 && object->node != describer->subject &&
                       (!address || has_address_inside(object->property));
    for (; look_inside && *property; property++) {
        struct fc_desc_objects objects =
            fc_desc_preferred_objects(describer, object->node, *property);
        const char *found =
            objects.count > 0 ? address_of(describer, objects.items, levels - 1) : nullptr;
        if (found)
            return found;
    }
    return address ? address : fc_desc_id(object->node);
}

/* Appends the URL or other address of each value of the properties. With `web_only`, anything but a
 * web URL is skipped and marked as unused, which leaves it to the full-text search. */
void fc_desc_add_addresses(struct fc_describer *describer, struct fc_desc_list *strings,
                           const struct fc_desc_node *node, const enum fc_property *properties,
                           bool web_only)
{
    for (; *properties; properties++) {
        struct fc_desc_objects objects = fc_desc_objects_of(describer, node, *properties);
        for (uint32_t i = 0; i < objects.count; i++) {
            const char *address = address_of(describer, &objects.items[i], NESTING_LEVELS);
            objects.items[i].is_used = !web_only || fc_desc_is_web_url(address);
            if (objects.items[i].is_used)
                fc_desc_add_string(describer, strings, address);
        }
    }
}

/* Whether the URL of one of the document's JSON-LD contexts or namespaces contains `part`. This
 * finds the last character of `part` and compares what precedes it, because on such short strings
 * strstr spends more time preparing than searching. */
bool fc_desc_uses_context(const struct fc_statements *statements, const char *part)
{
    const size_t len = strlen(part);
    for (uint32_t i = 0; i < statements->context_url_count; i++) {
        const char *url = statements->context_urls[i];
        if (strnlen(url, len) < len)
            continue;
        const char last = part[len - 1];
        for (const char *end = strchr(url + len - 1, last); end; end = strchr(end + 1, last)) {
            const char *start = end + 1 - len;
            if (*start == part[0] && memcmp(start, part, len) == 0)
                return true;
        }
    }
    return false;
}

enum fc_desc_flag fc_desc_flag(const char *text)
{
    struct fc_span word = fc_span_str(text ? fc_iri_local(text) : "");
    if (fc_ascii_eq(word, "true") || fc_ascii_eq(word, "yes") || fc_ascii_eq(word, "1"))
        return FC_DESC_YES;
    bool no = fc_ascii_eq(word, "false") || fc_ascii_eq(word, "no") || fc_ascii_eq(word, "0");
    return no ? FC_DESC_NO : FC_DESC_UNKNOWN;
}
