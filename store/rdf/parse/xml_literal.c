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
    fc_xml_names_finish(&literal->shown);
}

static void put(struct fc_xml_literal *literal, struct fc_span text)
{
    size_t room = FC_RDF_TERM_BYTES_MAX + 1 - literal->text.len;
    if (text.len > 0 && room > 0)
        fc_buf_append(&literal->text, text.data, text.len < room ? text.len : room);
}

static void put_str(struct fc_xml_literal *literal, const char *text)
{
    put(literal, fc_span_str(text));
}

/* As canonical XML prescribes. Not fc_buf_escape, because `put` stops at the limit. */
static void put_escaped(struct fc_xml_literal *literal, struct fc_span text, bool attribute)
{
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
        const char *escape = text.data[i] <= '>' ? escapes[attribute][text.data[i]] : NULL;
        if (escape) {
            put(literal, fc_span(text.data + start, i - start));
            put_str(literal, escape);
            start = i + 1;
        }
    }
    put(literal, fc_span_from(text, start));
}

/* Sort key of an attribute: namespace, then name; namespace declarations come first, by prefix. */
struct attribute {
    const char *name, *value;
    const char *ns; /* "" for none */
    struct fc_span local;
};

static int by_name(const void *a, const void *b)
{
    const struct attribute *x = a, *y = b;
    int order = strcmp(x->ns, y->ns);
    return order ? order : fc_span_cmp(x->local, y->local);
}

static bool declares(const char *name)
{
    return strncmp(name, "xmlns", 5) == 0 && (name[5] == '\0' || name[5] == ':');
}

/* Declares the namespace of a name unless an enclosing element in the output already does. */
static enum fc_err show(struct fc_xml_literal *literal, const struct fc_xml_names *names,
                        struct fc_span prefix, unsigned depth)
{
    const char *iri = fc_xml_names_find(names, prefix);
    const char *shown = fc_xml_names_find(&literal->shown, prefix);
    if (strcmp(iri ? iri : "", shown ? shown : "") == 0)
        return FC_OK;
    put_str(literal, prefix.len ? " xmlns:" : " xmlns");
    put(literal, prefix);
    put_str(literal, "=\"");
    put_escaped(literal, fc_span_str(iri ? iri : ""), true);
    put_str(literal, "\"");
    return fc_xml_names_declare(&literal->shown, prefix, iri ? iri : "", depth);
}

enum fc_err fc_xml_literal_start(struct fc_xml_literal *literal, const struct fc_xml_names *names,
                                 const char *name, const char **attributes, unsigned depth)
{
    size_t count = 0, kept = 0, used = 1;
    while (attributes[count])
        count += 2;
    struct attribute *list = calloc(count / 2 + 1, sizeof *list);
    struct fc_span *prefixes = calloc(count / 2 + 2, sizeof *prefixes);
    enum fc_err err = list && prefixes ? FC_OK : FC_E_NOMEM;
    for (size_t i = 0; i < count && err == FC_OK; i += 2) {
        if (declares(attributes[i]))
            continue;
        struct attribute *one = &list[kept];
        one->name = attributes[i];
        one->value = attributes[i + 1];
        one->local = fc_xml_local(one->name, &prefixes[used]);
        const char *ns = prefixes[used].len ? fc_xml_names_find(names, prefixes[used]) : NULL;
        one->ns = ns ? ns : "";
        used += prefixes[used].len > 0; /* one without a prefix is in no namespace */
        kept++;
    }
    put_str(literal, "<");
    put_str(literal, name);
    if (err == FC_OK) {
        (void)fc_xml_local(name, &prefixes[0]);
        qsort(prefixes, used, sizeof *prefixes, fc_compare_spans);
        qsort(list, kept, sizeof *list, by_name);
    }
    for (size_t i = 0; i < used && err == FC_OK; i++)
        err = show(literal, names, prefixes[i], depth);
    for (size_t i = 0; i < kept && err == FC_OK; i++) {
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
    fc_xml_names_leave(&literal->shown, depth);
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
