#include "store/rdf/shacl/report/short_names.h"

#include "store/rdf/graph/names.h"
#include "store/rdf/shacl/shapes.h"
#include "store/util/append.h"
#include "store/util/ascii.h"

/* Of profiles that shapes are published for, besides those of store/rdf/graph/names.h. */
static const struct fc_rdf_prefix profiles[] = {
    {"cred", "https://www.w3.org/2018/credentials#"},
    {"dpv", "https://w3id.org/dpv#"},
    {"dqv", "http://www.w3.org/ns/dqv#"},
    {"eli", "http://data.europa.eu/eli/ontology#"},
    {"gx", "https://w3id.org/gaia-x/2511#"},
    {"healthdcatap", "http://healthdataportal.eu/ns/health#"},
    {"mobilitydcatap", "https://w3id.org/mobilitydcat-ap#"},
    {"sh", FC_SHACL_NS},
    {NULL, NULL},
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

static bool is_usual(struct fc_span ns)
{
    for (const struct fc_rdf_prefix *usual = fc_rdf_prefixes(); usual->prefix; usual++)
        if (fc_span_eq(fc_span_str(usual->ns), ns))
            return true;
    return false;
}

static void declare(struct fc_short_names *names, struct fc_span prefix, struct fc_span ns)
{
    if (names->count == FC_SHORT_NAMES || prefix.len == 0 ||
        prefix.len >= sizeof names->declared[0].prefix || ns.len >= sizeof names->declared[0].ns ||
        is_usual(ns) || is_declared(names, prefix))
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

/* The name before the IRI that opens at `at`, in `ex: <`, `xmlns:ex="` or `"ex": "`. */
static struct fc_span prefix_before(struct fc_span text, size_t at)
{
    size_t end = skip_spaces_back(text, at);
    const uint8_t sign = end > 0 ? text.data[end - 1] : 0;
    if (sign != ':' && sign != '=')
        return fc_span("", 0);
    end--;
    const bool json = sign == ':' && end > 0 && text.data[end - 1] == '"';
    end -= json;
    size_t start = end;
    while (start > 0 && is_name_byte(text.data[start - 1]))
        start--;
    const size_t before = skip_spaces_back(text, start);
    const char *keyword = json ? "\"" : sign == '=' ? "xmlns:" : "prefix";
    const size_t len = strlen(keyword);
    if (before < len || strncasecmp((const char *)text.data + before - len, keyword, len) != 0)
        return fc_span("", 0);
    return fc_span(text.data + start, end - start);
}

/* The names are only shown, so a scan for declarations serves all syntaxes. */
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
            declare(names, prefix_before(text, at - 1), fc_span(text.data + at, end - at));
        at = end;
    }
}

static bool put_if_within(struct fc_buf *out, const char *prefix, const char *ns,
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
    /* A prefix that was declared otherwise must not stand for two namespaces. */
    const struct fc_rdf_prefix *usual = fc_rdf_prefix_of(iri, &local);
    if (usual && !is_declared(names, fc_span_str(usual->prefix)) &&
        put_if_within(out, usual->prefix, usual->ns, iri))
        return true;
    for (size_t i = 0; names && i < names->count; i++)
        if (put_if_within(out, names->declared[i].prefix, names->declared[i].ns, iri))
            return true;
    for (const struct fc_rdf_prefix *each = profiles; each->prefix; each++)
        if (!is_declared(names, fc_span_str(each->prefix)) &&
            put_if_within(out, each->prefix, each->ns, iri))
            return true;
    return false;
}
