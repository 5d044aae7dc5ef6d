#include "store/rdf/graph/strict.h"

#include <arpa/inet.h>
#include <stdlib.h>
#include <string.h>

#include "store/rdf/graph/characters.h"
#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/graph/internal.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/pack.h"
#include "store/util/simd.h"
#include "store/util/url.h"

/* Whether the host is an IPv6 address or an IPvFuture ("v1.abc"), in brackets. */
static bool is_ip_literal(struct fc_span host)
{
    char text[INET6_ADDRSTRLEN] = "";
    struct in6_addr address;
    if (host.len < 3 || host.data[0] != '[' || host.data[host.len - 1] != ']')
        return false;
    host = fc_span(host.data + 1, host.len - 2);
    if (fc_ascii_begins(host, "v")) {
        size_t dot = 1;
        while (dot < host.len && fc_ascii_hex(host.data[dot]) >= 0)
            dot++;
        return dot > 1 && dot + 1 < host.len && host.data[dot] == '.' &&
               fc_span_is_made_of(host, FC_ASCII_ALNUM "-._~!$&'()*+,;=:");
    }
    /* A host that is too long leaves `text` empty, which is not an address. */
    memcpy(text, host.data, host.len < sizeof text ? host.len : 0);
    return inet_pton(AF_INET6, text, &address) == 1;
}

/* Where the parts of an IRI are, as offsets. */
struct layout {
    /* The host starts at `host`, after any user name and "@". It ends at `port`, which is the
     * port's colon or else the start of the path. Both are 0 if there is no authority. */
    size_t host, port;
    bool ip_literal;        /* the host is a valid address in brackets */
    size_t query, fragment; /* of the "?" and the "#", or of where they would be */
};

static struct layout layout_of(struct fc_span iri)
{
    const struct fc_url url = fc_url_split(iri);
    struct layout layout = {.query = (size_t)(url.query.data - iri.data),
                            .fragment = (size_t)(url.fragment.data - iri.data)};
    if (url.authority.len == 0)
        return layout;
    const size_t path = (size_t)(url.path.data - iri.data);
    /* A port is a colon and any digits at the end of the authority. Anything else counts as part of
     * the host. */
    size_t digits = path;
    while (fc_ascii_digit(iri.data[digits - 1]))
        digits--;
    layout.host = (size_t)(url.host.data - iri.data);
    layout.port = iri.data[digits - 1] == ':' ? digits - 1 : path;
    layout.ip_literal = is_ip_literal(fc_span(url.host.data, layout.port - layout.host));
    return layout;
}

/* Whether a code point is a ucschar or, in the query, an iprivate (RFC 3987, section 2.2). Section
 * 4.1 excludes the bidirectional formatting characters. */
static bool allows_non_ascii(uint32_t c, bool in_query)
{
    const bool is_bidi_control = c == 0x200e || c == 0x200f || (c >= 0x202a && c <= 0x202e);
    const bool is_noncharacter = (c & 0xfffe) == 0xfffe || (c >= 0xfdd0 && c <= 0xfdef);
    if (is_bidi_control || is_noncharacter)
        return false;

    const bool is_private_use = (c >= 0xe000 && c <= 0xf8ff) || c >= 0xf0000;
    if (is_private_use)
        return in_query;

    const bool is_special = (c >= 0xfff0 && c <= 0xffff) || (c >= 0xe0000 && c <= 0xe0fff);
    return c >= 0xa0 && !is_special;
}

/* Whether the ASCII character `c` is allowed at offset `i`. `next` is the offset of what follows
 * it: i + 1, or i + 3 if `iri` has the character in percent-encoded form. */
static bool allows_ascii(struct fc_span iri, const struct layout *layout, uint8_t c, size_t i,
                         size_t next)
{
    const bool in_host = i >= layout->host && i < layout->port;
    switch (c) {
    case '%':
        return fc_iri_hex_byte_at(iri, next) >= 0;
    case '#':
        return i <= layout->fragment; /* only the first "#", which starts the fragment */
    case '[':
    case ']':
        return in_host && layout->ip_literal;
    case ':':
        return !in_host || layout->ip_literal;
    case '@':
        /* not inside the user name, but as its terminator and anywhere later */
        return i + 1 >= layout->host;
    default:
        return fc_byte_class[c] & FC_BYTE_IRI;
    }
}

/* Fast path: whether the text after the scheme is certainly valid. Most IRIs have no character
 * whose position matters, except for one "#". Tests 16 bytes at a time; the last block may overlap
 * the one before. */
static bool is_simple(struct fc_span rest)
{
    for (size_t at = 0; at < rest.len && rest.len >= 16; at += 16) {
        const uint8_t *from = rest.data + (at + 16 < rest.len ? at : rest.len - 16);
        const fc_simd c = fc_simd_at(from);
        const fc_simd special =
            (fc_simd)((c >= 0x80) | (c == '[') | (c == ']') | (c == ':') | (c == '@'));
        if (fc_simd_first(special) < 16 || !fc_char_block_is_plain(from))
            return false;
    }
    return rest.len >= 16 && memchr(rest.data, '#', rest.len) == memrchr(rest.data, '#', rest.len);
}

/* Completes the copy in `scratch`, which covers the IRI up to offset `copied`. Returns the IRI
 * itself if nothing was copied or memory ran out. */
static struct fc_span finish_copy(struct fc_span iri, size_t copied, struct fc_buf *scratch)
{
    if (copied == 0)
        return iri;
    fc_buf_put(scratch, fc_span_from(iri, copied));
    fc_buf_append(scratch, "", 1);
    return scratch->failed ? iri : fc_span(scratch->data, scratch->len - 1);
}

/* Returns the length of the multi-byte UTF-8 character at `offset`, or 1 if there is no valid one.
 */
static unsigned character_len(struct fc_span text, size_t offset)
{
    const uint8_t lead = text.data[offset];
    if (lead < 0xc0)
        return 1;
    unsigned len = 2;
    if (lead >= 0xf0)
        len = 4;
    else if (lead >= 0xe0)
        len = 3;
    const bool is_valid =
        len <= text.len - offset && fc_utf8_valid(fc_span(text.data + offset, len));
    return is_valid ? len : 1;
}

struct fc_span fc_iri_strict(struct fc_span iri, struct fc_buf *scratch)
{
    size_t copied = 0, i = fc_url_scheme_len(iri);
    fc_buf_clear(scratch);
    if (i == 0 || is_simple(fc_span_from(iri, i)))
        return iri;
    const struct layout layout = layout_of(iri);
    for (unsigned len; i < iri.len; i += len) {
        const uint8_t c = iri.data[i];
        len = character_len(iri, i);
        /* ASCII letters, digits, "-" and "_" are allowed everywhere. */
        if (fc_byte_class[c] & FC_BYTE_NAME)
            continue;

        const struct fc_span character = fc_span(iri.data + i, len);
        if (len > 1) {
            const bool in_query = i > layout.query && i < layout.fragment;
            if (allows_non_ascii(fc_char_decode(character, &len), in_query))
                continue;
        } else if (c < 0x80 && allows_ascii(iri, &layout, c, i, i + 1)) {
            continue;
        }

        /* The character is not allowed. Copy the valid text before it, and then encode it. */
        fc_buf_put(scratch, fc_span(iri.data + copied, i - copied));
        fc_percent_encode(character, scratch);
        copied = i + len;
    }
    return finish_copy(iri, copied, scratch);
}

struct fc_span fc_iri_original(struct fc_span iri, struct fc_buf *scratch)
{
    size_t copied = 0;
    fc_buf_clear(scratch);
    if (iri.len == 0 || !memchr(iri.data, '%', iri.len))
        return iri;
    const struct layout layout = layout_of(iri);
    for (size_t i = 0; i < iri.len; i++) {
        const int code = iri.data[i] == '%' ? fc_iri_hex_byte_at(iri, i + 1) : -1;
        const uint8_t c = (uint8_t)code;
        /* Decode only delimiters that would be invalid at this position, since only those can have
         * been encoded by a repair. */
        if (code <= 0 || !strchr("%#[]:@", c) || allows_ascii(iri, &layout, c, i, i + 3))
            continue;
        fc_buf_put(scratch, fc_span(iri.data + copied, i - copied));
        fc_buf_append(scratch, &c, 1);
        copied = i + 3;
    }
    return finish_copy(iri, copied, scratch);
}

/* The kinds of subtag, in the order in which they occur (RFC 5646, section 2.1). A tag can end only
 * with a kind before SINGLETON. */
enum subtag {
    START,
    LANGUAGE,
    EXTLANG_LAST = LANGUAGE + 3, /* up to three extended language subtags follow the language */
    SCRIPT,
    REGION,
    VARIANT,
    EXTENSION,
    PRIVATE,
    SINGLETON,    /* the single character that introduces an extension */
    PRIVATE_MARK, /* the "x" that introduces private subtags */
    MALFORMED
};

/* Returns the kind of the subtag `text`, which follows one of the kind `last`. For example,
 * "zh-yue-Hant-HK-1996-u-co-x-abc" is a language, an extended language, a script, a region, a
 * variant, a singleton with its extension, and the private mark with a private subtag. */
static enum subtag classify_subtag(enum subtag last, struct fc_span text)
{
    size_t digits = 0;
    for (size_t i = 0; i < text.len; i++)
        digits += fc_ascii_digit(text.data[i]);
    if (text.len == 0 || text.len > 8 || !fc_span_is_made_of(text, FC_ASCII_ALNUM))
        return MALFORMED;
    if (last == PRIVATE || last == PRIVATE_MARK)
        return PRIVATE;
    if (text.len == 1 && last != SINGLETON && fc_ascii_eq(text, "x"))
        return PRIVATE_MARK;
    if (text.len == 1)
        return last == START || last == SINGLETON ? MALFORMED : SINGLETON;
    if (last == SINGLETON || last == EXTENSION)
        return EXTENSION;

    if (last == START && digits > 0)
        return MALFORMED;
    /* Only a language of two or three letters takes extended subtags. For a longer one,
     * EXTLANG_LAST marks them as used up. */
    if (last == START)
        return text.len < 4 ? LANGUAGE : EXTLANG_LAST;
    if (text.len == 3 && digits == 0 && last < EXTLANG_LAST)
        return last + 1; /* the next of the three extended language subtags */
    if (text.len == 4 && digits == 0 && last < SCRIPT)
        return SCRIPT;
    const bool is_region = (text.len == 2 && digits == 0) || (text.len == 3 && digits == 3);
    if (is_region && last < REGION)
        return REGION;
    const bool is_variant = text.len > 4 || (text.len == 4 && fc_ascii_digit(text.data[0]));
    return is_variant ? VARIANT : MALFORMED;
}

struct fc_span fc_language_strict(struct fc_span tag)
{
    /* Grandfathered tags, which are valid although they do not follow the grammar. */
    static const char *const irregular[] = {
        "en-GB-oed", "i-ami", "i-bnn",     "i-default", "i-enochian", "i-hak",
        "i-klingon", "i-lux", "i-mingo",   "i-navajo",  "i-pwn",      "i-tao",
        "i-tay",     "i-tsu", "sgn-BE-FR", "sgn-BE-NL", "sgn-CH-DE",  nullptr};
    enum subtag last = START;
    size_t len = 0;
    for (size_t at = 0, end; at < tag.len && last != MALFORMED; at = end + 1) {
        end = at;
        while (end < tag.len && tag.data[end] != '-')
            end++;
        last = classify_subtag(last, fc_span(tag.data + at, end - at));
        /* Remember the last place at which the tag could end. */
        if (last < SINGLETON)
            len = end;
    }
    return len == tag.len || fc_ascii_is_one_of(tag, irregular) ? tag : fc_span(tag.data, len);
}

bool fc_rdf_term_strict(struct fc_rdf_term *term, struct fc_buf *scratch)
{
    /* These datatypes are invalid without a language, so such a literal becomes a plain string. */
    static const char *const need_language[] = {FC_RDF_NS "langString", FC_RDF_NS "dirLangString",
                                                nullptr};
    const size_t before = term->text.len + term->datatype.len + term->language.len;
    if (term->kind == FC_RDF_IRI)
        term->text = fc_iri_strict(term->text, scratch);
    else if (term->language.len > 0)
        term->language = fc_language_strict(term->language);
    else if (term->datatype.len > 0)
        term->datatype = fc_span_is_one_of(term->datatype, need_language)
                             ? fc_span("", 0)
                             : fc_iri_strict(term->datatype, scratch);
    /* Every repair changes a length. */
    return term->text.len + term->datatype.len + term->language.len != before;
}

/* The part of a term that a repair changes. */
static struct fc_span repairable_part(const struct fc_rdf_term *term)
{
    if (term->kind == FC_RDF_IRI)
        return term->text;
    return term->language.len ? term->language : term->datatype;
}

static bool lacks_term(void *ctx, const struct fc_rdf_triple *triple)
{
    const fc_rdf_id id = *(const fc_rdf_id *)ctx;
    return triple->s != id && triple->p != id && triple->o != id;
}

/* Replaces each term by new_ids[term], including the predicates, which fc_rdf_rename skips. Then
 * removes the statements that use `dropped`, the placeholder for terms that became too long. */
static void rename_all(struct fc_rdf *rdf, const fc_rdf_id *new_ids, fc_rdf_id dropped)
{
    fc_rdf_rename(rdf, new_ids);
    for (size_t i = 0; i < rdf->triple_count; i++)
        rdf->triples[i].p = new_ids[rdf->triples[i].p];
    for (size_t i = 0; i < rdf->named_count; i++)
        rdf->named[i].triple.p = new_ids[rdf->named[i].triple.p];
    fc_rdf_filter(rdf, lacks_term, &dropped);
    fc_rdf_sort(rdf);
}

/* Returns a malloc'd array that maps each id to itself, or NULL. */
static fc_rdf_id *create_identity_map(fc_rdf_id count)
{
    fc_rdf_id *map = malloc(count * sizeof *map);
    for (fc_rdf_id i = 0; map && i < count; i++)
        map[i] = i;
    return map;
}

/* Adds each repaired term to the graph as a new term, and then rewrites the statements to use the
 * new ids. A term whose repair is too long is mapped to a placeholder blank node, and statements
 * with that placeholder are removed. */
enum fc_err fc_rdf_strict(struct fc_rdf *rdf, struct fc_rdf_diagnostics *diagnostics)
{
    const fc_rdf_id count = fc_rdf_term_count(rdf);
    const struct fc_rdf_term too_long = fc_rdf_blank("too long");
    fc_rdf_id *new_ids = nullptr, dropped = FC_RDF_NONE;
    struct fc_buf scratch = {};
    enum fc_err err = FC_OK;

    for (fc_rdf_id id = 0; id < count && err == FC_OK; id++) {
        struct fc_rdf_term term = fc_rdf_term(rdf, id);
        const struct fc_span original = repairable_part(&term);
        const bool changed = fc_rdf_term_strict(&term, &scratch);
        err = fc_buf_check(&scratch);
        if (!changed)
            continue;

        if (!new_ids)
            new_ids = create_identity_map(count);
        err = new_ids ? fc_rdf_intern(rdf, &term, &new_ids[id]) : FC_E_NOMEM;
        if (err == FC_E_BOUND) {
            err = fc_rdf_intern(rdf, &too_long, &dropped);
            new_ids[id] = dropped;
        }
        if (diagnostics)
            (void)fc_rdf_diagnostics_add(diagnostics, FC_RDF_DIAGNOSTIC_STRICT, original,
                                         repairable_part(&term));
    }

    if (err == FC_OK && new_ids)
        rename_all(rdf, new_ids, dropped);
    free(new_ids);
    fc_buf_finish(&scratch);
    return err;
}
