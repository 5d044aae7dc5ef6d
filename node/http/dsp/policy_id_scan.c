/* The scanner searches the JSON text for members whose names end in "olicy", which covers
 * hasPolicy, servicePolicy and policy with any prefix. It tokenises only their values. For example,
 * both of these yield the id "ex:1":
 *
 * "odrl:hasPolicy": {"@id": "ex:1", ...}
 * "hasPolicy": ["ex:1"]
 *
 * Reporting too many ids is harmless, but none may be missed. So it first checks for what could
 * hide one: a JWT, whose payload is in Base64, or a JSON-LD context that renames these members. */
#include "node/http/dsp/policy_id_scan.h"

#include <string.h>

#include "store/util/crypto.h"

/* How deep in objects an id is still reported. A policy is at depth 1, or at depth 2 if it is
 * wrapped in {"@set": [...]}. */
enum { DEPTH_MAX = 2 };

/* -- names ------------------------------------------------------------------------------------- */

static uint64_t hash_of(const char *domain, struct fc_span text)
{
    struct fc_hash hash = fc_hash(domain, text);
    return fc_get_be64(hash.b);
}

static uint64_t hash_full_id(struct fc_span id)
{
    return hash_of("fedcat.policy.1", id);
}

/* Hash of the part after a prefix, or of the last path segment. */
static uint64_t hash_suffix(struct fc_span id)
{
    size_t at = id.len;
    while (at > 0 && !memchr("#/:", id.data[at - 1], 3))
        at--;
    return hash_of("fedcat.policy.2", fc_span(id.data + at, id.len - at));
}

void fc_policy_id_forms(struct fc_span id, uint64_t forms[FC_POLICY_ID_FORMS])
{
    forms[0] = hash_full_id(id);
    forms[1] = hash_suffix(id);
}

/* -- bytes ------------------------------------------------------------------------------------- */

struct scanner {
    struct fc_span text;
    size_t at;
    void (*each)(void *ctx, uint64_t form);
    void *ctx;
    bool found_escape;     /* an id has an escape sequence, so the scan is not reliable */
    bool found_blank_node; /* a policy is referenced as a blank node */
};

static void skip_byte(struct scanner *scanner)
{
    if (scanner->at < scanner->text.len)
        scanner->at++;
}

/* Skips white space, and returns the next byte without consuming it, or 0 at the end. */
static uint8_t peek_token(struct scanner *scanner)
{
    while (scanner->at < scanner->text.len && memchr(" \t\r\n", scanner->text.data[scanner->at], 4))
        scanner->at++;
    return scanner->at < scanner->text.len ? scanner->text.data[scanner->at] : 0;
}

/* Reads a string, from its opening quote to just past the closing one. */
static struct fc_span read_string(struct scanner *scanner)
{
    size_t start = ++scanner->at;
    while (scanner->at < scanner->text.len && scanner->text.data[scanner->at] != '"')
        scanner->at += scanner->text.data[scanner->at] == '\\' ? 2 : 1;
    size_t end = scanner->at < scanner->text.len ? scanner->at : scanner->text.len;
    scanner->at = end;
    skip_byte(scanner);
    return fc_span(scanner->text.data + start, end - start);
}

/* Reports the forms that an id may stand for. A full IRI is reported by its whole text, and an id
 * without a colon, which is relative, by its suffix. "ex:1" could be a full IRI or a prefixed name,
 * so it is reported by both. */
static void report_id(struct scanner *scanner, struct fc_span id)
{
    bool is_full_iri = memmem(id.data, id.len, "://", 3) || fc_span_begins(id, fc_span_str("urn:"));
    scanner->found_escape = scanner->found_escape || memchr(id.data, '\\', id.len);
    if (fc_span_begins(id, fc_span_str("_:"))) {
        scanner->found_blank_node = true;
        return;
    }
    if (memchr(id.data, ':', id.len))
        scanner->each(scanner->ctx, hash_full_id(id));
    if (!is_full_iri)
        scanner->each(scanner->ctx, hash_suffix(id));
}

/* Whether a member's name, without its prefix, is one that gives an object its id. */
static bool is_id_key(struct fc_span key)
{
    static const char *const names[] = {"@id", "id", "uid", nullptr};
    const uint8_t *colon = memrchr(key.data, ':', key.len);
    size_t start = colon ? (size_t)(colon + 1 - key.data) : 0;
    return fc_span_is_one_of(fc_span_from(key, start), names);
}

/* Scans the whole value of a "hasPolicy" member. It reports the id of each object down to
 * DEPTH_MAX, and each string outside an object, unless a space shows it to be prose. */
static void read_policies(struct scanner *scanner)
{
    unsigned object_depth = 0, array_depth = 0;
    do {
        uint8_t byte = peek_token(scanner);
        if (byte == '"') {
            struct fc_span text = read_string(scanner);
            if (object_depth > 0 && object_depth <= DEPTH_MAX && is_id_key(text) &&
                peek_token(scanner) == ':') {
                scanner->at++;
                if (peek_token(scanner) == '"')
                    report_id(scanner, read_string(scanner));
            } else if (object_depth == 0 && !memchr(text.data, ' ', text.len)) { /* a reference */
                report_id(scanner, text);
            }
            continue;
        }
        if (byte == '{')
            object_depth++;
        else if (byte == '[')
            array_depth++;
        else if (byte == '}' && object_depth > 0)
            object_depth--;
        else if (byte == ']' && array_depth > 0)
            array_depth--;
        skip_byte(scanner);
    } while ((object_depth > 0 || array_depth > 0) && scanner->at < scanner->text.len);
}

/* -- documents --------------------------------------------------------------------------------- */

/* Whether the document may be or contain a JWT with a payload. That is assumed if it does not begin
 * like JSON, mentions a "+jwt" media type, or has a string that starts with "eyJ", which is the
 * start of a JSON object in Base64. A string with ".." does not count: it is a detached signature,
 * whose payload is empty. */
static bool may_contain_jwt(struct fc_span document)
{
    static const char start[] = "\"eyJ";
    struct scanner scanner = {.text = document};
    uint8_t first = peek_token(&scanner);
    bool has_jwt = (first != '{' && first != '[') || fc_span_contains(document, "+jwt");
    while (!has_jwt) {
        const uint8_t *found =
            memmem(document.data + scanner.at, document.len - scanner.at, start, sizeof start - 1);
        if (!found)
            break;
        scanner.at = (size_t)(found - document.data);
        has_jwt = !fc_span_contains(read_string(&scanner), "..");
    }
    return has_jwt;
}

/* Advances past the next occurrence of `text`. Returns false if there is none. */
static bool skip_past(struct scanner *scanner, const char *text)
{
    size_t len = strlen(text);
    const uint8_t *found =
        memmem(scanner->text.data + scanner->at, scanner->text.len - scanner->at, text, len);
    if (!found)
        return false;
    scanner->at = (size_t)(found - scanner->text.data) + len;
    return true;
}

/* Advances to the value of the next member whose name ends in `suffix`, which includes the closing
 * quote. Returns false if there is none. */
static bool find_member(struct scanner *scanner, const char *suffix)
{
    while (skip_past(scanner, suffix)) {
        if (peek_token(scanner) == ':') {
            scanner->at++;
            return true;
        }
    }
    return false;
}

/* Whether the context at a URL is known to name its terms after their IRIs. */
static bool is_known_context(struct fc_span url)
{
    static const char *const parts[] = {
        "://www.w3.org/",        "://w3id.org/catenax/", "://w3id.org/dspace/",
        "://w3id.org/edc/",      "://w3id.org/gaia-x/",  "://w3id.org/security/",
        "://w3id.org/tractusx/", ".gaia-x.eu/",          "://schema.org"};
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++)
        if (fc_span_contains(url, parts[i]))
            return true;
    return false;
}

/* Scans the value of "@context" for an unfamiliar URL. Only strings outside objects are URLs of
 * remote contexts; an object is an inline context. */
static bool names_unknown_context(struct scanner *scanner)
{
    int object_depth = 0, array_depth = 0;
    do {
        uint8_t byte = peek_token(scanner);
        if (byte == '"') {
            struct fc_span text = read_string(scanner);
            if (object_depth == 0 && !is_known_context(text))
                return true;
            continue;
        }
        if (byte == '{')
            object_depth++;
        else if (byte == '[')
            array_depth++;
        else if (byte == '}')
            object_depth--;
        else if (byte == ']')
            array_depth--;
        skip_byte(scanner);
    } while (array_depth > 0 && scanner->at < scanner->text.len);
    return false;
}

bool fc_dsp_has_unknown_context(struct fc_span document)
{
    struct scanner scanner = {.text = document};
    bool unknown = false;
    while (!unknown && find_member(&scanner, "\"@context\""))
        unknown = names_unknown_context(&scanner);
    return unknown || fc_span_contains(document, "\"@import\"");
}

/* Whether a string that ends in `suffix` occurs as a value, that is, without a colon after it. A
 * context defines an alias in this way, as in "terms": "odrl:hasPolicy". `is_harmless` receives all
 * text before the suffix, and returns true if that occurrence is to be ignored. */
static bool has_value_ending(struct fc_span document, const char *suffix,
                             bool (*is_harmless)(struct fc_span))
{
    struct scanner scanner = {.text = document};
    size_t len = strlen(suffix);
    while (skip_past(&scanner, suffix)) {
        size_t start = scanner.at - len;
        if (peek_token(&scanner) != ':' && !is_harmless(fc_span(document.data, start)))
            return true;
    }
    return false;
}

/* `before` is the text before a value's final "olicy". Returns true unless the value ends in
 * "hasPolicy", "servicePolicy" or ":policy". Other values, such as the class "odrl:Policy", do not
 * define an alias for a policy property. */
static bool is_not_policy_property(struct fc_span before)
{
    return !fc_span_ends(before, "hasP") && !fc_span_ends(before, "serviceP") &&
           !fc_span_ends(before, ":p");
}

/* `before` is the text before the value "@id". These uses are harmless: "@type": "@id", which is
 * type coercion, and the aliases "id" and "uid", which is_id_key knows. */
static bool is_harmless_id_use(struct fc_span before)
{
    while (before.len > 0 && memchr(": \t\r\n", before.data[before.len - 1], 5))
        before.len--;
    return fc_span_ends(before, "\"@type\"") || fc_span_ends(before, "\"id\"") ||
           fc_span_ends(before, "\"uid\"");
}

/* Whether a context may give other names to policies or to "@id", or make ids into keys. */
static bool has_aliases(struct fc_span document)
{
    /* The first test finds an alias for a policy property, such as "terms": "odrl:hasPolicy". The
     * second finds an alias for "@id", and "@container": "@id". The third finds a remote context,
     * which could contain any of these. */
    return has_value_ending(document, "olicy\"", is_not_policy_property) ||
           has_value_ending(document, "\"@id\"", is_harmless_id_use) ||
           fc_dsp_has_unknown_context(document);
}

bool fc_policy_id_scan(struct fc_span document, void (*each)(void *ctx, uint64_t form), void *ctx)
{
    struct scanner scanner = {.text = document, .each = each, .ctx = ctx};
    if (may_contain_jwt(document) || has_aliases(document))
        return false;
    while (!scanner.found_escape &&
           find_member(&scanner, "olicy\"")) /* hasPolicy, servicePolicy, policy */
        read_policies(&scanner);

    /* A reference such as "_:b0" points to a policy elsewhere in the document. fedcat's import
     * writes policies in this way, and keeps their original id as "uid". So report every "uid" in
     * the document. */
    if (scanner.found_blank_node) {
        scanner.at = 0;
        while (!scanner.found_escape && find_member(&scanner, "uid\""))
            if (peek_token(&scanner) == '"')
                report_id(&scanner, read_string(&scanner));
    }
    return !scanner.found_escape;
}
