#include "node/formats/input/not_rdf.h"

#include <string.h>

#include "node/formats/restricted/exported.h"
#include "store/util/ascii.h"
#include "store/util/json/view.h"
#include "store/util/pack.h"
#include "store/util/text.h"

/* HEAD_BYTES is how much of an XML file is examined. A JSON error response is assumed to be shorter
 * than ERROR_BYTES. NAME_BYTES is how much of an element's name a message shows. */
enum { HEAD_BYTES = 64 * 1024, ERROR_BYTES = 8 * 1024, NAME_BYTES = 40 };
enum { PARSED_BYTES = 64 * 1024 * 1024 }; /* of memory, to look for a syntax error */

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

static bool refuse_other_xml(struct fc_span text, struct fc_error *error)
{
    const struct fc_span head = fc_span_head(skip_space(text), HEAD_BYTES), root = root_of(head);
    /* Turtle has angle brackets too, but ends its statements with "> .". */
    const bool is_xml = fc_ascii_begins(head, "<?xml") ||
                        (fc_span_contains(head, "</") && !fc_span_contains(head, "> ."));
    const bool mentions_rdf = fc_span_contains(head, "rdf-syntax-ns") ||
                              fc_span_contains(head, "rdf:") || fc_span_contains(head, "ns/dcat");
    /* A web page or an OAI-PMH response may contain RDF, but is not RDF itself. */
    const bool is_other =
        is_web_page(head) || (is_xml && (!mentions_rdf || fc_ascii_eq(root, "OAI-PMH")));
    if (!is_other || root.len == 0)
        return false;

    unsigned line = 1;
    for (const uint8_t *at = text.data; at < root.data; at++)
        if (*at == '\n')
            line++;
    fc_rdf_say(error, line, 0,
               "the root element <%.*s> is neither RDF nor a supported metadata format: use the "
               "portal's DCAT export, or give its address to fedcat source add",
               fc_utf8_valid(root) ? (int)fc_utf8_fit(root, NAME_BYTES) : 0,
               (const char *)root.data);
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

/* Whether the first JSON value is malformed. If so, `error` is the parser's. */
static bool has_syntax_error(struct fc_span text, struct fc_error *error)
{
    struct fc_arena arena = {.bytes_max = PARSED_BYTES};
    const struct fc_json_view *value;
    size_t used;
    const enum fc_err err = fc_json_view_read(&arena, text, &used, &value, error);
    fc_arena_finish(&arena);
    return err == FC_E_JSON;
}

/* Sets the explanation and returns true if the text is a JSON object, or an array of objects, that
 * is not JSON-LD. JSON-LD has keywords or IRIs as keys. An empty array passes, because it is a
 * valid page of results. */
static bool refuse_other_json(struct fc_span file, struct fc_error *error)
{
    const struct fc_span text = skip_space(file);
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
    if (has_syntax_error(file, error))
        return true;
    fc_rdf_say(error, 0, 0,
               "it is JSON without an @context, and not a supported catalogue format: use the "
               "portal's DCAT export, --map for a price list, or fedcat publish for a single "
               "description");
    return true;
}

bool fc_not_rdf_detect(struct fc_span text, struct fc_error *error)
{
    struct fc_error found = {};
    if (!refuse_other_xml(text, &found) && !refuse_other_json(text, &found))
        return false;
    *error = found;
    return true;
}

bool fc_not_rdf_is_failed_download(struct fc_span text)
{
    text = skip_space(text);
    struct fc_span head = fc_span_head(text, HEAD_BYTES);
    return is_web_page(head) || is_xml_error(head) || is_json_error(text);
}
