#include "store/rdf/shacl/report/short_names.h"

#include "store/rdf/graph/names.h"
#include "store/rdf/shacl/shapes.h"
#include "store/util/append.h"
#include "store/util/ascii.h"

/* The prefixes of profiles that publish shapes, besides those of store/rdf/graph/names.h. */
static const struct fc_rdf_prefix profiles[] = {
    {"cred", "https://www.w3.org/2018/credentials#"},
    {"dpv", "https://w3id.org/dpv#"},
    {"dqv", "http://www.w3.org/ns/dqv#"},
    {"eli", "http://data.europa.eu/eli/ontology#"},
    {"gx", "https://w3id.org/gaia-x/2511#"},
    {"healthdcatap", "http://healthdataportal.eu/ns/health#"},
    {"mobilitydcatap", "https://w3id.org/mobilitydcat-ap#"},
    {"sh", FC_SHACL_NS},
    {nullptr, nullptr},
};

static bool is_name_byte(uint8_t c)
{
    return fc_ascii_letter(c) || (c >= '0' && c <= '9') || c == '-' || c == '_';
}

static bool is_declared(const struct fc_short_names *names, struct fc_span prefix)
{
    for (size_t i = 0; names && i < names->count; i++)
        if (fc_span_eq(fc_span_str(names->declared[i].prefix), prefix))
            return true;
    return false;
}

static bool is_well_known(struct fc_span ns)
{
    for (const struct fc_rdf_prefix *well_known = fc_rdf_prefixes(); well_known->prefix;
         well_known++)
        if (fc_span_eq(fc_span_str(well_known->ns), ns))
            return true;
    return false;
}

static void add_prefix(struct fc_short_names *names, struct fc_span prefix, struct fc_span ns)
{
    const bool fits = names->count < FC_SHORT_NAMES &&
                      prefix.len < sizeof names->declared[0].prefix &&
                      ns.len < sizeof names->declared[0].ns;
    if (!fits || prefix.len == 0 || is_well_known(ns) || is_declared(names, prefix))
        return;

    memset(&names->declared[names->count], 0, sizeof names->declared[0]);
    memcpy(names->declared[names->count].prefix, prefix.data, prefix.len);
    memcpy(names->declared[names->count++].ns, ns.data, ns.len);
}

static size_t skip_spaces_back(struct fc_span text, size_t at)
{
    while (at > 0 && fc_ascii_space(text.data[at - 1]))
        at--;
    return at;
}

/* Reads backwards from the opening delimiter of an IRI, at offset `at`, and returns the prefix that
 * is being declared for it. Returns an empty span if there is no declaration. The three forms are:
 * - in Turtle, `prefix ex: <`
 * - in RDF/XML, `xmlns:ex="`
 * - in JSON-LD, `"ex": "` */
static struct fc_span prefix_before(struct fc_span text, size_t at)
{
    size_t end = skip_spaces_back(text, at);
    const uint8_t separator = end > 0 ? text.data[end - 1] : 0;
    if (separator != ':' && separator != '=')
        return fc_span("", 0);

    end--;
    const bool is_json = separator == ':' && end > 0 && text.data[end - 1] == '"';
    if (is_json)
        end--;
    size_t start = end;
    while (start > 0 && is_name_byte(text.data[start - 1]))
        start--;

    const size_t before = skip_spaces_back(text, start);
    const char *keyword = "prefix";
    if (is_json)
        keyword = "\"";
    else if (separator == '=')
        keyword = "xmlns:";
    const size_t len = strlen(keyword);
    if (before < len || strncasecmp((const char *)text.data + before - len, keyword, len) != 0)
        return fc_span("", 0);
    return fc_span(text.data + start, end - start);
}

/* The names are only for display, so one rough scan serves all syntaxes: it looks for delimited
 * IRIs that begin with "http" and end with "#" or "/". */
void fc_short_names_learn(struct fc_short_names *names, struct fc_span text)
{
    for (size_t at = 1; at + 4 < text.len; at++) {
        const uint8_t open = text.data[at - 1];
        if ((open != '<' && open != '"') || memcmp(text.data + at, "http", 4) != 0)
            continue;
        size_t end = at;
        while (end < text.len && text.data[end] > ' ' && !strchr("<>\"", text.data[end]))
            end++;
        if (text.data[end - 1] == '#' || text.data[end - 1] == '/')
            add_prefix(names, prefix_before(text, at - 1), fc_span(text.data + at, end - at));
        at = end;
    }
}

static bool put_if_in_namespace(struct fc_buf *out, const char *prefix, const char *ns,
                                struct fc_span iri)
{
    const size_t len = strlen(ns);
    if (iri.len <= len || memcmp(iri.data, ns, len) != 0)
        return false;
    for (size_t i = len; i < iri.len; i++)
        if (!is_name_byte(iri.data[i]))
            return false;
    fc_buf_text(out, prefix);
    fc_buf_text(out, ":");
    fc_buf_append(out, iri.data + len, iri.len - len);
    return true;
}

bool fc_short_names_put(struct fc_buf *out, const struct fc_short_names *names, struct fc_span iri)
{
    size_t local;
    /* A built-in prefix is not used if the files declare it for another namespace. */
    const struct fc_rdf_prefix *well_known = fc_rdf_prefix_of(iri, &local);
    if (well_known && !is_declared(names, fc_span_str(well_known->prefix)) &&
        put_if_in_namespace(out, well_known->prefix, well_known->ns, iri))
        return true;
    for (size_t i = 0; names && i < names->count; i++)
        if (put_if_in_namespace(out, names->declared[i].prefix, names->declared[i].ns, iri))
            return true;
    for (const struct fc_rdf_prefix *profile = profiles; profile->prefix; profile++)
        if (!is_declared(names, fc_span_str(profile->prefix)) &&
            put_if_in_namespace(out, profile->prefix, profile->ns, iri))
            return true;
    return false;
}
