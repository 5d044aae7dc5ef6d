/* The checks are heuristics on the raw text. They write their explanation with fc_rdf_say, which
 * keeps the first message that an error is given; its two zeros mean no line and column. */
#include "node/formats/input/failure_cause.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_import/listed.h"
#include "node/formats/restricted/exported.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"
#include "store/util/pack.h"
#include "store/util/text/yaml.h"

#define HINT_EXPORT   "use the portal's DCAT export, or give its address to fedcat source add"
#define HINT_UNPACK   ": unpack it first (gzip, zip and tar are read directly)"
#define HINT_TEMPLATE "use the headings of fedcat import --template, or the portal's DCAT export"
#define BYTES(text)   {(const uint8_t *)(text), sizeof(text) - 1}

/* HEAD_BYTES is how much of a file most checks examine. A JSON error response is assumed to be
 * shorter than ERROR_BYTES. QUOTE_BYTES is the size of an excerpt in a message. */
enum { HEAD_BYTES = 64 * 1024, ERROR_BYTES = 8 * 1024, QUOTE_BYTES = 80 };

static const struct {
    struct fc_span start;
    const char *text;
} signatures[] = {
    {BYTES("%PDF-"), "it is a PDF document, not a catalogue: " HINT_EXPORT},
    {BYTES("PK\x03\x04"),
     "it is a spreadsheet or office document, not a catalogue: " HINT_TEMPLATE},
    {BYTES("\xd0\xcf\x11\xe0"),
     "it is a spreadsheet or office document, not a catalogue: " HINT_TEMPLATE},
    {BYTES("BZh9"), "it is compressed with bzip2" HINT_UNPACK},
    {BYTES("\xfd\x37zXZ"), "it is compressed with xz" HINT_UNPACK},
    {BYTES("\x28\xb5\x2f\xfd"), "it is compressed with zstd" HINT_UNPACK},
    {BYTES("7z\xbc\xaf"), "it is a 7-Zip archive" HINT_UNPACK},
    {BYTES("Rar!"), "it is a RAR archive" HINT_UNPACK},
    {BYTES("HTTP/"), "it starts with HTTP headers: download it again without them (omit curl -i)"},
    {BYTES("version https://git-lfs"),
     "it is a Git LFS pointer, not the file itself: run git lfs pull"},
};

/* Responses of catalogue services, recognised by the local name of their root element. */
static const struct {
    const char *root, *text;
} services[] = {
    {"OAI-PMH", "an OAI-PMH response"},
    {"Capabilities", "a service's capabilities document"},
    {"GetRecordsResponse", "a CSW response without ISO or DCAT records"},
};

/* Returns the text after the first occurrence of `word`, or an empty span if there is none. */
static struct fc_span text_after(struct fc_span text, const char *word)
{
    const uint8_t *at = text.len > 0 ? memmem(text.data, text.len, word, strlen(word)) : nullptr;
    return at ? fc_span_from(text, (size_t)(at - text.data) + strlen(word)) : fc_span("", 0);
}

static struct fc_span text_until(struct fc_span text, const char *ends)
{
    size_t len = 0;
    while (len < text.len && !strchr(ends, text.data[len]))
        len++;
    return fc_span(text.data, len);
}

static struct fc_span skip_space(struct fc_span text)
{
    while (text.len > 0 && fc_ascii_space(text.data[0]))
        text = fc_span_from(text, 1);
    return text;
}

/* Writes the start of a text as one line of valid UTF-8, and returns `out`. */
static const char *make_excerpt(struct fc_span text, bool strip_tags, char out[QUOTE_BYTES])
{
    size_t len = 0;
    bool in_tag = false;
    for (size_t i = 0; i < text.len && len < QUOTE_BYTES - 1; i++) {
        uint8_t c = text.data[i];
        in_tag = in_tag || (strip_tags && c == '<');
        if (!in_tag && c > ' ' && c != 0x7f)
            out[len++] = (char)c;
        else if (len > 0 && out[len - 1] != ' ')
            out[len++] = ' ';
        in_tag = in_tag && c != '>';
    }
    while (len > 0 && (out[len - 1] == ' ' || !fc_utf8_valid(fc_span(out, len))))
        len--;
    out[len] = 0;
    return out;
}

/* Explains that the text is a server's error response, and quotes its start. Always returns
 * true. */
static bool explain_error_response(struct fc_span text, bool strip_tags, struct fc_error *error)
{
    char excerpt[QUOTE_BYTES];
    fc_rdf_say(error, 0, 0,
               "it is a server's error response (%s), not a catalogue: check the URL and download "
               "it again",
               make_excerpt(text, strip_tags, excerpt));
    return true;
}

/* The local name of the first element; empty if the text does not start like XML. */
static struct fc_span root_of(struct fc_span text)
{
    while (fc_ascii_begins(text, "<?") || fc_ascii_begins(text, "<!"))
        text = skip_space(text_after(text, fc_ascii_begins(text, "<!--") ? "-->" : ">"));
    struct fc_span name = text_until(fc_span_from(text, 1), " \t\r\n>");
    /* A "/" or "#" suggests an IRI in angle brackets, as in Turtle, and not a tag. */
    if (!fc_ascii_begins(text, "<") || fc_span_contains(name, "/") || fc_span_contains(name, "#"))
        return fc_span("", 0);
    return fc_span_contains(name, ":") ? text_after(name, ":") : name;
}

static bool is_web_page(struct fc_span head)
{
    return fc_ascii_begins(head, "<!doctype html") || fc_ascii_eq(root_of(head), "html");
}

static bool is_xml_error(struct fc_span head)
{
    struct fc_span root = root_of(head);
    /* "rror" matches both "Error" and "error". */
    return fc_span_contains(root, "Exception") || fc_span_contains(root, "rror") ||
           (fc_ascii_eq(root, "OAI-PMH") && fc_span_contains(head, "<error "));
}

/* Whether it is a short JSON object with a member typical of errors, and no "description". */
static bool is_json_error(struct fc_span text)
{
    static const char *const keys[] = {"\"error", "\"message\"", "\"detail\""};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++)
        if (text.len < ERROR_BYTES && fc_ascii_begins(text, "{") &&
            fc_span_contains(text, keys[i]) && !fc_span_contains(text, "\"description\""))
            return true;
    return false;
}

const char *fc_cause_bot_check(struct fc_span text)
{
    /* Strings from the challenge pages of Cloudflare, Anubis, Imperva, AWS, DataDome, F5, Akamai
     * and DDoS-Guard. The addresses of their usual scripts are not listed, because ordinary pages
     * load them too. */
    static const char *const marks[] = {
        "_cf_chl_opt",           "<title>Just a moment...", "<title>Attention Required!",
        "anubis_challenge",      "Incapsula incident ID",   "window.gokuProps",
        "captcha-delivery.com/", "<title>Request Rejected", "errors&#46;edgesuite&#46;net",
        "<title>DDoS-Guard"};
    const struct fc_span head = fc_span_head(skip_space(text), HEAD_BYTES);
    for (size_t i = 0; i < sizeof marks / sizeof marks[0] && fc_ascii_begins(head, "<"); i++)
        if (fc_span_contains(head, marks[i]))
            return "the server refused access with a bot-protection page: ask its operator to let "
                   "this node through, or download the catalogue in a browser and import the file";
    return nullptr;
}

/* Sets the explanation and returns true if the text is HTML, or XML that is not RDF. */
static bool explain_other_xml(struct fc_span head, struct fc_error *error)
{
    char excerpt[QUOTE_BYTES];
    struct fc_span root = root_of(head);
    if (is_web_page(head) && fc_cause_bot_check(head)) {
        fc_rdf_say(error, 0, 0, "%s", fc_cause_bot_check(head));
        return true;
    }
    if (is_web_page(head)) {
        make_excerpt(text_until(text_after(head, "<title>"), "<"), false, excerpt);
        fc_rdf_say(error, 0, 0, "it is a web page%s%.60s%s, not a catalogue: " HINT_EXPORT,
                   excerpt[0] ? " (\"" : "", excerpt, excerpt[0] ? "\")" : "");
        return true;
    }

    /* Turtle has angle brackets too, but ends its statements with "> .". */
    bool xml = fc_ascii_begins(head, "<?xml") ||
               (fc_span_contains(head, "</") && !fc_span_contains(head, "> ."));
    bool rdf = fc_span_contains(head, "rdf-syntax-ns") || fc_span_contains(head, "rdf:") ||
               fc_span_contains(head, "ns/dcat");
    /* An OAI-PMH response may contain RDF records, but is not RDF itself. */
    if (!xml || root.len == 0 || (rdf && !fc_ascii_eq(root, "OAI-PMH")))
        return false;
    if (is_xml_error(head))
        return explain_error_response(head, true, error);

    /* The first message that is set stays, so the general one below is only a fallback. */
    for (size_t i = 0; i < sizeof services / sizeof services[0]; i++)
        if (fc_ascii_eq(root, services[i].root))
            fc_rdf_say(error, 0, 0, "it is %s: give the service's address to fedcat source add",
                       services[i].text);
    fc_rdf_say(error, 0, 0,
               "it is XML with the root element <%.40s>, which is neither RDF nor a supported "
               "metadata format: " HINT_EXPORT,
               make_excerpt(root, false, excerpt));
    return true;
}

/* Whether a string in the JSON text starts with "@", as JSON-LD's keywords do. An escaped quotation
 * mark starts no string: it belongs to a document that is quoted within one. */
static bool has_keyword(struct fc_span text)
{
    const uint8_t *found;
    while ((found = memmem(text.data, text.len, "\"@", 2))) {
        if (found == text.data || found[-1] != '\\')
            return true;
        text = fc_span_from(text, (size_t)(found - text.data) + 2);
    }
    return false;
}

/* Sets the explanation and returns true if the text is a JSON object, or an array of objects, that
 * is not JSON-LD. JSON-LD has keywords or IRIs as keys. An empty array passes, because it is a
 * valid page of results. */
static bool explain_other_json(struct fc_span text, struct fc_error *error)
{
    struct fc_span first = fc_ascii_begins(text, "[") ? skip_space(fc_span_from(text, 1)) : text;
    if (!fc_ascii_begins(first, "{") || !fc_ascii_begins(skip_space(fc_span_from(first, 1)), "\""))
        return false;
    if (has_keyword(text))
        return false;
    if (fc_span_contains(text, "\"" FC_EXPORTED_MARKER "\"")) {
        fc_rdf_say(error, 0, 0,
                   "it is an export of restricted offers: use fedcat publish --for GROUP to "
                   "publish them again");
        return true;
    }
    /* The "@" of a keyword may be written as an escape. */
    if (fc_span_contains(text, "\\u0040") || fc_span_contains(text, "ns/dcat#"))
        return false;
    if (is_json_error(text))
        return explain_error_response(text, false, error);
    fc_rdf_say(error, 0, 0,
               "it is JSON without an @context, and not a supported catalogue format: use the "
               "portal's DCAT export, --map for a price list, or fedcat publish for a single "
               "description");
    return true;
}

bool fc_cause_not_rdf(struct fc_span text, struct fc_error *error)
{
    struct fc_error found = {};
    for (size_t i = 0; i < sizeof signatures / sizeof signatures[0]; i++)
        if (fc_span_begins(text, signatures[i].start))
            fc_rdf_say(&found, 0, 0, "%s", signatures[i].text);
    text = skip_space(text);
    if (fc_yaml_detect(text))
        fc_rdf_say(&found, 0, 0, FC_YAML_REFUSAL);
    if (!found.text[0] && !explain_other_xml(fc_span_head(text, HEAD_BYTES), &found) &&
        !explain_other_json(text, &found))
        return false;
    *error = found;
    return true;
}

bool fc_cause_is_failed_download(struct fc_span text)
{
    text = skip_space(text);
    struct fc_span head = fc_span_head(text, HEAD_BYTES);
    return is_web_page(head) || is_xml_error(head) || is_json_error(text);
}

static size_t count_of(struct fc_span line, char separator)
{
    size_t count = 0;
    for (size_t i = 0; i < line.len; i++)
        if (line.data[i] == (uint8_t)separator)
            count++;
    return count;
}

bool fc_cause_unparsed(struct fc_span text, struct fc_error *error)
{
    struct fc_span head = fc_span_head(skip_space(text), HEAD_BYTES);
    struct fc_span line = text_until(head, "\r\n"), rest = skip_space(fc_span_from(head, line.len));
    if (line.len == 0 || memchr(head.data, 0, head.len)) /* empty or binary */
        return false;
    /* RDF starts with punctuation or a prefixed name, or has an IRI on its first line. */
    const bool may_be_rdf = strchr("<@#{[", line.data[0]) || fc_span_contains(line, "<") ||
                            fc_span_contains(text_until(line, " \t,;"), ":");
    if (may_be_rdf)
        return false;

    for (const char *separator = ",;\t|"; *separator; separator++) {
        if (count_of(line, *separator) > 0 && count_of(rest, *separator) > 0) {
            fc_error_clear(error);
            fc_rdf_say(error, 0, 0, "it is a table (CSV), not a catalogue: " HINT_TEMPLATE);
            return true;
        }
    }

    char excerpt[QUOTE_BYTES];
    fc_error_clear(error);
    fc_rdf_say(error, 0, 0,
               "it is plain text (\"%s\"), not a catalogue: if that is an error message, download "
               "the file again",
               make_excerpt(head, false, excerpt));
    return true;
}

/* Returns the class with the most instances, other than dcat:Catalog, or FC_RDF_NONE. */
static fc_rdf_id commonest_class(const struct fc_rdf *rdf)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    fc_rdf_id type = fc_rdf_find_iri(rdf, FC_RDF_TYPE), best = FC_RDF_NONE;
    fc_rdf_id catalogue = fc_rdf_find_iri(rdf, FC_DCAT "Catalog");
    uint32_t *uses = calloc((size_t)fc_rdf_term_count(rdf) + 1, sizeof *uses);
    for (size_t i = 0; i < count && uses; i++) {
        if (triples[i].p != type || triples[i].o == catalogue ||
            fc_rdf_kind(rdf, triples[i].o) != FC_RDF_IRI)
            continue;
        uses[triples[i].o]++;
        if (best == FC_RDF_NONE || uses[triples[i].o] > uses[best])
            best = triples[i].o;
    }
    free(uses);
    return best;
}

/* Returns an IRI that was meant to be dcat:Dataset, or NULL. */
static const char *misspelt_class(const struct fc_rdf *rdf)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    fc_rdf_id type = fc_rdf_find_iri(rdf, FC_RDF_TYPE);
    for (size_t i = 0; i < count; i++) {
        struct fc_span name = fc_rdf_term(rdf, triples[i].o).text;
        if (triples[i].p == type && fc_span_contains(name, "dcat") &&
            !fc_rdf_is(rdf, triples[i].o, FC_DCAT "Dataset") &&
            fc_ascii_eq(fc_span_from(name, name.len - strlen("dataset")), "dataset"))
            return (const char *)name.data;
    }
    return nullptr;
}

char *fc_cause_no_entries(const struct fc_catalogue *catalogue, char *out, size_t size)
{
    static const char none[] = "it contains no dcat:Dataset, DataService or DatasetSeries";
    const struct fc_rdf *rdf = catalogue->rdf;
    const struct fc_dcat_lists lists = fc_dcat_lists_in(rdf);
    const char *misspelt = misspelt_class(rdf);
    fc_rdf_id class = commonest_class(rdf);
    size_t count, listed = 0;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    /* Count the statements with which a catalogue lists an entry, such as dcat:dataset. */
    for (size_t i = 0; i < count; i++)
        if (fc_dcat_lists(&lists, &triples[i]))
            listed++;

    /* `catalogue->odds` holds the parser's diagnostics, and its member `kept` has examples of each
     * kind. */
    if (fc_catalogue_lacks_context(catalogue))
        fc_rdf_snprintf(out, size,
                        "%s that could be read: the JSON-LD context %.120s is unavailable; save it "
                        "in the contexts folder",
                        none, catalogue->odds.kept[FC_RDF_DIAGNOSTIC_CONTEXT][0].text);
    else if (misspelt)
        fc_rdf_snprintf(out, size, "%s: change the class <%.80s> to <" FC_DCAT "Dataset>", none,
                        misspelt);
    else if (listed > 0)
        fc_rdf_snprintf(out, size,
                        "%s: it only lists the addresses of %zu, which fedcat source add fetches",
                        none, listed);
    else if (fc_rdf_diagnostics_count_lossy(&catalogue->odds) > 0 && class == FC_RDF_NONE)
        fc_rdf_snprintf(out, size, "%s that could be read: it has invalid values or records", none);
    else if (fc_rdf_find_iri(rdf, FC_DCAT "Catalog") != FC_RDF_NONE)
        fc_rdf_snprintf(out, size, "%s: its dcat:Catalog is empty", none);
    else if (class != FC_RDF_NONE)
        fc_rdf_snprintf(
            out, size,
            "%s: it mostly describes <%.100s>. Convert it to DCAT, or use fedcat publish "
            "for a single description in JSON",
            none, (const char *)fc_rdf_term(rdf, class).text.data);
    else if (count > 0)
        fc_rdf_snprintf(out, size, "%s: nothing in it has a class; add \"a dcat:Dataset\"", none);
    else
        fc_rdf_snprintf(out, size, "%s: it has no records or statements", none);
    return out;
}
