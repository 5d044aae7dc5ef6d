#include "store/rdf/parse/xml_repair.h"

#include <stdlib.h>
#include <string.h>

#include "store/util/simd.h"

struct repair {
    struct fc_rdf_reader *reader;
    struct fc_span text;
    size_t at;     /* the current position */
    size_t copied; /* the input before this offset is in `out`; 0 until the first repair */
    struct fc_spill_text *out;
    bool has_entities; /* the document declares entities */
    size_t counted;    /* the offset that `line` refers to */
    unsigned line;
};

static unsigned line_of(void *ctx, struct fc_span text)
{
    struct repair *repair = ctx;
    (void)text;
    for (; repair->counted < repair->at; repair->counted++)
        repair->line += repair->text.data[repair->counted] == '\n';
    return repair->line;
}

static struct fc_span rest_of(const struct repair *repair)
{
    return fc_span(repair->text.data + repair->at, repair->text.len - repair->at);
}

/* If the text continues with `start`, skips to after `end` and returns true. */
static bool skip_section(struct repair *repair, const char *start, const char *end)
{
    struct fc_span rest = rest_of(repair);
    if (!fc_span_begins(rest, fc_span_str(start)))
        return false;
    const uint8_t *found = memmem(rest.data, rest.len, end, strlen(end));
    repair->at = found ? (size_t)(found - repair->text.data) + strlen(end) : repair->text.len;
    return true;
}

/* Skips the DOCTYPE, if one starts here. If it has an internal subset in [ ], the document is
 * assumed to declare entities. xml_prolog.c checks those declarations. */
static bool skip_doctype(struct repair *repair)
{
    struct fc_span rest = rest_of(repair);
    if (!fc_span_begins(rest, fc_span_str("<!DOCTYPE")))
        return false;
    const uint8_t *end = memchr(rest.data, '>', rest.len);
    const uint8_t *subset = memchr(rest.data, '[', rest.len);
    repair->has_entities = subset && (!end || subset < end);
    return skip_section(repair, "<!DOCTYPE", repair->has_entities ? "]" : ">");
}

/* HTML entity names in code point order from U+00A0. */
static const char latin1_entities[] =
    " nbsp iexcl cent pound curren yen brvbar sect uml copy ordf laquo not shy reg macr deg plusmn "
    "sup2 sup3 acute micro para middot cedil sup1 ordm raquo frac14 frac12 frac34 iquest Agrave "
    "Aacute Acirc Atilde Auml Aring AElig Ccedil Egrave Eacute Ecirc Euml Igrave Iacute Icirc Iuml "
    "ETH Ntilde Ograve Oacute Ocirc Otilde Ouml times Oslash Ugrave Uacute Ucirc Uuml Yacute THORN "
    "szlig agrave aacute acirc atilde auml aring aelig ccedil egrave eacute ecirc euml igrave "
    "iacute icirc iuml eth ntilde ograve oacute ocirc otilde ouml divide oslash ugrave uacute "
    "ucirc "
    "uuml yacute thorn yuml ";

/* Returns the code point of an HTML entity name, or 0 if it is unknown. */
static unsigned html_entity_code(struct fc_span name)
{
    static const struct {
        const char *name;
        unsigned code;
    } others[] = {{"ndash", 0x2013}, {"mdash", 0x2014},  {"lsquo", 0x2018}, {"rsquo", 0x2019},
                  {"sbquo", 0x201a}, {"ldquo", 0x201c},  {"rdquo", 0x201d}, {"bdquo", 0x201e},
                  {"bull", 0x2022},  {"hellip", 0x2026}, {"euro", 0x20ac},  {"trade", 0x2122}};
    char wanted[16];
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
        if (fc_span_eq(name, fc_span_str(others[i].name)))
            return others[i].code;
    /* The name is searched for between two spaces, and needs a NUL. */
    if (name.len + 3 > sizeof wanted)
        return 0;
    fc_rdf_snprintf(wanted, sizeof wanted, " %.*s ", (int)name.len, (const char *)name.data);
    const char *found = strstr(latin1_entities, wanted);
    if (!found)
        return 0;

    /* Count the names before the match. */
    unsigned code = 0xa0;
    for (const char *c = latin1_entities; c < found; c++)
        if (*c == ' ')
            code++;
    return code;
}

/* Replaces the next `len` bytes, and warns about the text `reported`. */
static enum fc_err replace(struct repair *repair, size_t len, const char *replacement,
                           struct fc_span reported, const char *message)
{
    struct fc_span before =
        fc_span(repair->text.data + repair->copied, repair->at - repair->copied);
    enum fc_err err = fc_spill_text_add(repair->out, before);
    if (err == FC_OK)
        err = fc_spill_text_add(repair->out, fc_span_str(replacement));
    if (err == FC_OK)
        err = fc_rdf_diagnostic(repair->reader, FC_RDF_DIAGNOSTIC_TEXT, reported,
                                fc_span_str(message));
    repair->at += len;
    repair->copied = repair->at;
    return err;
}

static const char forbidden[] = "is a character that XML does not allow: read as a space";

/* Whether a character reference, "#26" or "#x1a", names a character of XML 1.0 (section 2.2). */
static bool is_allowed_reference(struct fc_span name)
{
    char digits[32], *end;
    bool hex = name.len > 1 && name.data[1] == 'x';
    int prefix_len = hex ? 2 : 1;
    fc_rdf_snprintf(digits, sizeof digits, "%.*s", (int)name.len - prefix_len,
                    (const char *)name.data + prefix_len);
    unsigned long code = strtoul(digits, &end, hex ? 16 : 10);
    if (*end || end == digits)
        return true; /* not a number: the parser reports it */
    return code == '\t' || code == '\n' || code == '\r' || (code >= ' ' && code < 0xd800) ||
           (code >= 0xe000 && code < 0xfffe) || (code >= 0x10000 && code <= 0x10ffff);
}

enum { REFERENCE_BYTES_MAX = 32 };

static bool is_reference_character(uint8_t c)
{
    return c > ' ' && c < 0x80 && !strchr("&;<>\"'=/", c);
}

/* Handles the "&" at the current position. A reference to a forbidden character becomes a space.
 * Other numeric references and XML's own entities are kept, and so is every name if the document
 * declares entities. A known HTML entity becomes a numeric reference. Anything else is a literal
 * ampersand, and is escaped. */
static enum fc_err repair_ampersand(struct repair *repair)
{
    static const char *const predefined[] = {"amp", "lt", "gt", "quot", "apos", nullptr};
    struct fc_span rest = rest_of(repair);
    size_t len = 1;
    bool is_numeric = rest.len > 1 && rest.data[1] == '#';
    while (len < rest.len && len < REFERENCE_BYTES_MAX && is_reference_character(rest.data[len]))
        len++;
    /* In "&auml;", `name` is "auml" and `written` is all of it. `written` is valid only with a
     * semicolon. */
    struct fc_span name = fc_span(rest.data + 1, len - 1), written = fc_span(rest.data, len + 1);
    bool has_semicolon = name.len > 0 && len < rest.len && rest.data[len] == ';';
    unsigned code = has_semicolon ? html_entity_code(name) : 0;

    if (has_semicolon && is_numeric && !is_allowed_reference(name))
        return replace(repair, written.len, " ", written, forbidden);
    if (has_semicolon &&
        (is_numeric || repair->has_entities || fc_span_is_one_of(name, predefined))) {
        repair->at++;
        return FC_OK;
    }
    if (code > 0) {
        char reference[16];
        fc_rdf_snprintf(reference, sizeof reference, "&#%u;", code);
        return replace(repair, written.len, reference, written,
                       "is not an XML entity: read as the HTML entity");
    }
    return replace(repair, 1, "&amp;", has_semicolon ? written : fc_span(rest.data, len),
                   "starts with an unescaped \"&\": read as &amp;");
}

/* Skips text that needs no repair, sixteen bytes at a time. It stops at "&", "<!", "<?", a control
 * character, or 0xef, the first byte of U+FFFE and U+FFFF. It leaves the last bytes to the caller,
 * because each round also reads one byte ahead. fc_simd_first gives the index of the first match,
 * or 16 if there is none. */
static size_t skip_plain(struct fc_span text, size_t at)
{
    for (unsigned plain = 16; plain == 16 && text.len - at > 17; at += plain) {
        const fc_simd c = fc_simd_at(text.data + at), next = fc_simd_at(text.data + at + 1);
        plain = fc_simd_first((fc_simd)((c == '&') | (c == 0xef) |
                                        ((c < ' ') & (c != '\t') & (c != '\n') & (c != '\r')) |
                                        ((c == '<') & ((next == '!') | (next == '?')))));
    }
    return at;
}

/* Skips a comment, CDATA section, processing instruction or DOCTYPE, if one starts here. */
static bool skip_verbatim(struct repair *repair)
{
    return skip_section(repair, "<!--", "-->") || skip_section(repair, "<![CDATA[", "]]>") ||
           skip_section(repair, "<?", "?>") || skip_doctype(repair);
}

/* Scans the text for stray ampersands and forbidden characters, and writes a repaired copy to
 * `out`. The copy is made lazily: each call of replace first writes the unchanged text since the
 * previous repair. So `out` stays empty if nothing needs repair. */
enum fc_err fc_xml_text_mend(struct fc_rdf_reader *reader, struct fc_span text,
                             struct fc_spill_text *out)
{
    struct repair repair = {.reader = reader, .text = text, .out = out, .line = 1};
    enum fc_err err = FC_OK;
    reader->ctx = &repair;
    reader->line_of = line_of;
    while (repair.at < text.len && err == FC_OK) {
        repair.at = skip_plain(text, repair.at);
        uint8_t c = text.data[repair.at];
        if (c == '&')
            err = repair_ampersand(&repair);
        else if (c < ' ' && c != '\t' && c != '\n' && c != '\r')
            err = replace(&repair, 1, " ", fc_span(text.data + repair.at, 1), forbidden);
        else if (c == 0xef && text.len - repair.at > 2 && text.data[repair.at + 1] == 0xbf &&
                 (text.data[repair.at + 2] & 0xfe) == 0xbe) /* U+FFFE, U+FFFF */
            err = replace(&repair, 3, " ", fc_span(text.data + repair.at, 3), forbidden);
        else if (c != '<' || !skip_verbatim(&repair))
            repair.at++;
    }
    if (err == FC_OK && repair.copied > 0)
        err = fc_spill_text_add(out, fc_span(text.data + repair.copied, text.len - repair.copied));
    return err;
}
