/* XML literals (rdf:parseType="Literal"), serialised with Exclusive XML Canonicalization 1.0 with
 * comments. */
#include "store/rdf/parse/xml_internal.h"

#include <stdlib.h>
#include <string.h>

#include "store/rdf/graph/rdf.h"
#include "store/util/sorted.h"

void fc_xml_literal_finish(struct fc_xml_literal *literal)
{
    fc_buf_finish(&literal->text);
    fc_xml_names_finish(&literal->declared);
}

/* Appends text, but stops one byte past the limit for an RDF term. That bounds the memory, and the
 * literal is still rejected later as too long. */
static void put_span(struct fc_xml_literal *literal, struct fc_span text)
{
    size_t space_left = FC_RDF_TERM_BYTES_MAX + 1 - literal->text.len;
    if (text.len > 0 && space_left > 0)
        fc_buf_append(&literal->text, text.data, text.len < space_left ? text.len : space_left);
}

static void put_str(struct fc_xml_literal *literal, const char *text)
{
    put_span(literal, fc_span_str(text));
}

/* Escapes text as canonical XML prescribes. It cannot use fc_buf_escape, because put_span must stop
 * at the limit. */
static void put_escaped(struct fc_xml_literal *literal, struct fc_span text, bool in_attribute)
{
    /* The first table is for character data, the second for attribute values. */
    static const char *const escapes[2]['>' + 1] = {
        {['&'] = "&amp;", ['<'] = "&lt;", ['\r'] = "&#xD;", ['>'] = "&gt;"},
        {['&'] = "&amp;",
         ['<'] = "&lt;",
         ['\r'] = "&#xD;",
         ['"'] = "&quot;",
         ['\t'] = "&#x9;",
         ['\n'] = "&#xA;"}};
    size_t start = 0;
    for (size_t i = 0; i < text.len; i++) {
        const char *escape = text.data[i] <= '>' ? escapes[in_attribute][text.data[i]] : nullptr;
        if (escape) {
            put_span(literal, fc_span(text.data + start, i - start));
            put_str(literal, escape);
            start = i + 1;
        }
    }
    put_span(literal, fc_span_from(text, start));
}

/* An attribute with its sort key: the namespace, and then the local name. */
struct attribute {
    const char *name, *value;
    const char *ns; /* "" for none */
    struct fc_span local;
};

static int compare_attributes(const void *a, const void *b)
{
    const struct attribute *x = a, *y = b;
    int order = strcmp(x->ns, y->ns);
    return order ? order : fc_span_cmp(x->local, y->local);
}

static bool is_namespace_declaration(const char *name)
{
    return strncmp(name, "xmlns", 5) == 0 && (name[5] == '\0' || name[5] == ':');
}

/* Writes the declaration of a prefix, unless the output already has it in scope. `names` has the
 * declarations of the input document, and `literal->declared` those written so far. */
static enum fc_err declare_namespace(struct fc_xml_literal *literal,
                                     const struct fc_xml_names *names, struct fc_span prefix,
                                     unsigned depth)
{
    const char *iri = fc_xml_names_find(names, prefix);
    const char *declared = fc_xml_names_find(&literal->declared, prefix);
    if (strcmp(iri ? iri : "", declared ? declared : "") == 0)
        return FC_OK;
    put_str(literal, prefix.len ? " xmlns:" : " xmlns");
    put_span(literal, prefix);
    put_str(literal, "=\"");
    put_escaped(literal, fc_span_str(iri ? iri : ""), true);
    put_str(literal, "\"");
    return fc_xml_names_declare(&literal->declared, prefix, iri ? iri : "", depth);
}

/* Writes a start tag: first the declarations of the prefixes that it uses, then its attributes,
 * both sorted. prefixes[0] is reserved for the element's own prefix. */
enum fc_err fc_xml_literal_start(struct fc_xml_literal *literal, const struct fc_xml_names *names,
                                 const char *name, const char **attributes, unsigned depth)
{
    size_t count = 0, attribute_count = 0, prefix_count = 1;
    /* `attributes` has alternating names and values, so there are count / 2 attributes. */
    while (attributes[count])
        count += 2;
    struct attribute *list = calloc(count / 2 + 1, sizeof *list);
    struct fc_span *prefixes = calloc(count / 2 + 2, sizeof *prefixes);
    enum fc_err err = list && prefixes ? FC_OK : FC_E_NOMEM;

    for (size_t i = 0; i < count && err == FC_OK; i += 2) {
        if (is_namespace_declaration(attributes[i]))
            continue;
        struct attribute *attribute = &list[attribute_count];
        attribute->name = attributes[i];
        attribute->value = attributes[i + 1];
        attribute->local = fc_xml_split_name(attribute->name, &prefixes[prefix_count]);
        const char *ns =
            prefixes[prefix_count].len ? fc_xml_names_find(names, prefixes[prefix_count]) : nullptr;
        attribute->ns = ns ? ns : "";
        if (prefixes[prefix_count].len > 0) /* an attribute without a prefix is in no namespace */
            prefix_count++;
        attribute_count++;
    }

    put_str(literal, "<");
    put_str(literal, name);
    if (err == FC_OK) {
        (void)fc_xml_split_name(name, &prefixes[0]);
        qsort(prefixes, prefix_count, sizeof *prefixes, fc_compare_spans);
        qsort(list, attribute_count, sizeof *list, compare_attributes);
    }
    for (size_t i = 0; i < prefix_count && err == FC_OK; i++)
        err = declare_namespace(literal, names, prefixes[i], depth);
    for (size_t i = 0; i < attribute_count && err == FC_OK; i++) {
        put_str(literal, " ");
        put_str(literal, list[i].name);
        put_str(literal, "=\"");
        put_escaped(literal, fc_span_str(list[i].value), true);
        put_str(literal, "\"");
    }
    put_str(literal, ">");

    free(list);
    free(prefixes);
    return err;
}

void fc_xml_literal_end(struct fc_xml_literal *literal, const char *name, unsigned depth)
{
    put_str(literal, "</");
    put_str(literal, name);
    put_str(literal, ">");
    fc_xml_names_leave(&literal->declared, depth);
}

void fc_xml_literal_text(struct fc_xml_literal *literal, struct fc_span text)
{
    put_escaped(literal, text, false);
}

void fc_xml_literal_comment(struct fc_xml_literal *literal, const char *text)
{
    put_str(literal, "<!--");
    put_str(literal, text);
    put_str(literal, "-->");
}

void fc_xml_literal_instruction(struct fc_xml_literal *literal, const char *target,
                                const char *data)
{
    put_str(literal, "<?");
    put_str(literal, target);
    put_str(literal, *data ? " " : "");
    put_str(literal, data);
    put_str(literal, "?>");
}
