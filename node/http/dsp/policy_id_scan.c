#include "node/http/dsp/policy_id_scan.h"

#include <string.h>

#include "store/util/crypto.h"

enum { DEPTH_MAX = 2 }; /* object nesting: policies, also inside a "@set" */

/* -- names ------------------------------------------------------------------------------------- */

static uint64_t hash_of(const char *domain, struct fc_span text)
{
    struct fc_hash hash = fc_hash(domain, text);
    return fc_get_be64(hash.b);
}

static uint64_t whole(struct fc_span id)
{
    return hash_of("fedcat.policy.1", id);
}

/* Hash of the part after a prefix, or of the last path segment. */
static uint64_t ending(struct fc_span id)
{
    size_t at = id.len;
    while (at > 0 && !memchr("#/:", id.data[at - 1], 3))
        at--;
    return hash_of("fedcat.policy.2", fc_span(id.data + at, id.len - at));
}

void fc_policy_forms(struct fc_span id, uint64_t forms[FC_POLICY_FORMS])
{
    forms[0] = whole(id);
    forms[1] = ending(id);
}

/* -- bytes ------------------------------------------------------------------------------------- */

struct reading {
    struct fc_span text;
    size_t at;
    void (*each)(void *ctx, uint64_t form);
    void *ctx;
    bool hidden; /* an escape sequence was found */
    bool blank;  /* a policy is referenced without a name */
};

static uint8_t next_byte(struct reading *r)
{
    while (r->at < r->text.len && memchr(" \t\r\n", r->text.data[r->at], 4))
        r->at++;
    return r->at < r->text.len ? r->text.data[r->at] : 0;
}

/* Reads a string, from its opening quote to just past the closing one. */
static struct fc_span read_text(struct reading *r)
{
    size_t start = ++r->at;
    while (r->at < r->text.len && r->text.data[r->at] != '"')
        r->at += 1 + (r->text.data[r->at] == '\\');
    size_t end = r->at < r->text.len ? r->at : r->text.len;
    r->at = end + (end < r->text.len);
    return fc_span(r->text.data + start, end - start);
}

/* A name that looks like an IRI may also be a prefixed name. */
static void hand_on(struct reading *r, struct fc_span id)
{
    bool iri = memmem(id.data, id.len, "://", 3) || fc_span_begins(id, fc_span_str("urn:"));
    r->hidden = r->hidden || memchr(id.data, '\\', id.len);
    if (fc_span_begins(id, fc_span_str("_:"))) {
        r->blank = true;
        return;
    }
    if (memchr(id.data, ':', id.len))
        r->each(r->ctx, whole(id));
    if (!iri)
        r->each(r->ctx, ending(id));
}

static bool is_name(struct fc_span key)
{
    static const char *const names[] = {"@id", "id", "uid", NULL};
    const uint8_t *colon = memrchr(key.data, ':', key.len);
    size_t start = colon ? (size_t)(colon + 1 - key.data) : 0;
    return fc_span_is_one_of(fc_span_from(key, start), names);
}

/* Scans the whole value of a "hasPolicy" member. */
static void read_policies(struct reading *r)
{
    unsigned objects = 0, lists = 0;
    do {
        uint8_t byte = next_byte(r);
        if (byte == '"') {
            struct fc_span text = read_text(r);
            if (objects > 0 && objects <= DEPTH_MAX && is_name(text) && next_byte(r) == ':') {
                r->at++;
                if (next_byte(r) == '"')
                    hand_on(r, read_text(r));
            } else if (objects == 0 && !memchr(text.data, ' ', text.len)) { /* a reference */
                hand_on(r, text);
            }
            continue;
        }
        objects += byte == '{';
        lists += byte == '[';
        objects -= byte == '}' && objects > 0;
        lists -= byte == ']' && lists > 0;
        r->at += r->at < r->text.len;
    } while ((objects > 0 || lists > 0) && r->at < r->text.len);
}

/* -- documents --------------------------------------------------------------------------------- */

/* Whether the document is a JWT, or contains one that is more than a signature. */
static bool is_wrapped(struct fc_span document)
{
    static const char start[] = "\"eyJ";
    struct reading r = {.text = document};
    uint8_t first = next_byte(&r);
    bool wrapped = (first != '{' && first != '[') || fc_span_contains(document, "+jwt");
    while (!wrapped) {
        const uint8_t *found =
            memmem(document.data + r.at, document.len - r.at, start, sizeof start - 1);
        if (!found)
            break;
        r.at = (size_t)(found - document.data);
        wrapped = !fc_span_contains(read_text(&r), "..");
    }
    return wrapped;
}

/* Advances to the value of the next member whose name has this suffix. */
static bool find_member(struct reading *r, const char *end)
{
    size_t len = strlen(end);
    const uint8_t *found;
    while ((found = memmem(r->text.data + r->at, r->text.len - r->at, end, len))) {
        r->at = (size_t)(found - r->text.data) + len;
        if (next_byte(r) == ':') {
            r->at++;
            return true;
        }
    }
    return false;
}

/* Whether the context at a URL is known to name its terms after their IRIs. */
static bool is_familiar(struct fc_span url)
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

/* Scans a context, or an array of them, for an unfamiliar URL. */
static bool names_foreign_context(struct reading *r)
{
    int objects = 0, lists = 0;
    do {
        uint8_t byte = next_byte(r);
        if (byte == '"') {
            struct fc_span text = read_text(r);
            if (objects == 0 && !is_familiar(text))
                return true;
            continue;
        }
        objects += (byte == '{') - (byte == '}');
        lists += (byte == '[') - (byte == ']');
        r->at += r->at < r->text.len;
    } while (lists > 0 && r->at < r->text.len);
    return false;
}

bool fc_dsp_has_foreign_context(struct fc_span document)
{
    struct reading r = {.text = document};
    bool foreign = false;
    while (!foreign && find_member(&r, "\"@context\""))
        foreign = names_foreign_context(&r);
    return foreign || fc_span_contains(document, "\"@import\"");
}

/* Whether a string that ends like this occurs as a value, as it does where a term is defined. */
static bool has_value(struct fc_span document, const char *end, bool (*excused)(struct fc_span))
{
    struct reading r = {.text = document};
    size_t len = strlen(end);
    const uint8_t *found;
    while ((found = memmem(document.data + r.at, document.len - r.at, end, len))) {
        size_t start = (size_t)(found - document.data);
        r.at = start + len;
        if (next_byte(&r) != ':' && !excused(fc_span(document.data, start)))
            return true;
    }
    return false;
}

/* `before` precedes "olicy": only the names of properties count, not classes or ids. */
static bool is_no_property(struct fc_span before)
{
    return !fc_span_ends(before, "hasP") && !fc_span_ends(before, "serviceP") &&
           !fc_span_ends(before, ":p");
}

/* `before` precedes the value "@id": type coercion and the usual aliases are harmless. */
static bool is_usual_id(struct fc_span before)
{
    while (before.len > 0 && memchr(": \t\r\n", before.data[before.len - 1], 5))
        before.len--;
    return fc_span_ends(before, "\"@type\"") || fc_span_ends(before, "\"id\"") ||
           fc_span_ends(before, "\"uid\"");
}

/* Whether a context may give other names to policies or to "@id", or make ids into keys. */
static bool has_aliases(struct fc_span document)
{
    return has_value(document, "olicy\"", is_no_property) ||
           has_value(document, "\"@id\"", is_usual_id) || fc_dsp_has_foreign_context(document);
}

/* An import writes policies next to the dataset, with their upstream ids as uid. */
bool fc_policy_names(struct fc_span document, void (*each)(void *ctx, uint64_t form), void *ctx)
{
    struct reading r = {.text = document, .each = each, .ctx = ctx};
    if (is_wrapped(document) || has_aliases(document))
        return false;
    while (!r.hidden && find_member(&r, "olicy\"")) /* hasPolicy, servicePolicy, policy */
        read_policies(&r);
    for (r.at = 0; r.blank && !r.hidden && find_member(&r, "uid\"");)
        if (next_byte(&r) == '"')
            hand_on(&r, read_text(&r));
    return !r.hidden;
}
