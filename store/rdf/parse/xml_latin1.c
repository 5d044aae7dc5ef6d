/* Conversion of XML from ISO-8859-1 or Windows-1252 to UTF-8 (declared in xml_repair.h). */
#include <string.h>
#include <strings.h>

#include "store/rdf/parse/xml_repair.h"
#include "store/util/ascii.h"
#include "store/util/os/spill_decode.h"

/* If the XML declaration names a Latin-1 encoding, returns the span from "encoding" to the closing
 * quote. Otherwise returns an empty span. */
static struct fc_span find_latin_declaration(struct fc_span text)
{
    static const char *const names[] = {"iso-8859-1", "iso8859-1", "latin1", "windows-1252",
                                        "cp1252"};
    enum { DECLARATION_BYTES_MAX = 256 };
    const size_t searched = text.len < DECLARATION_BYTES_MAX ? text.len : DECLARATION_BYTES_MAX;
    const uint8_t *end = memmem(text.data, searched, "?>", 2);
    if (!end)
        return fc_span(nullptr, 0);
    const uint8_t *at = memmem(text.data, (size_t)(end - text.data), "encoding", 8);
    if (!at)
        return fc_span(nullptr, 0);

    const uint8_t *quote = at;
    while (quote < end && *quote != '"' && *quote != '\'')
        quote++;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        size_t name_len = strlen(names[i]);
        /* The name must stand between two matching quotes, which are the "+ 2". */
        if ((size_t)(end - quote) >= name_len + 2 && quote[name_len + 1] == *quote &&
            strncasecmp((const char *)quote + 1, names[i], name_len) == 0)
            return fc_span(at, (size_t)(quote - at) + name_len + 2);
    }
    return fc_span(nullptr, 0);
}

/* The text may be several concatenated files. Returns it up to the next XML declaration. */
static struct fc_span first_file(struct fc_span text)
{
    static constexpr char start[] = "<?xml";
    struct fc_span rest = fc_span_from(text, 1);
    const uint8_t *found;
    while ((found = memmem(rest.data, rest.len, start, strlen(start)))) {
        rest = fc_span_from(rest, (size_t)(found - rest.data) + strlen(start));
        if (rest.len > 0 && fc_ascii_space(rest.data[0]))
            return fc_span_head(text, (size_t)(found - text.data));
    }
    return text;
}

/* Appends one file, converted if it declares Latin-1. */
static enum fc_err append_file(struct fc_span file, struct fc_spill_text *out)
{
    const struct fc_span declaration = find_latin_declaration(file);
    if (declaration.len == 0)
        return fc_spill_text_add(out, file);

    /* Windows-1252 serves for ISO-8859-1 too, whose control characters from 0x80 to 0x9f are never
     * what the author meant. */
    static constexpr char encoding[] = "windows-1252";
    const size_t start = (size_t)(declaration.data - file.data);
    enum fc_err err = fc_spill_decode_as(encoding, fc_span_head(file, start), out);
    /* Blank out encoding="...", which is no longer true of the output. */
    for (size_t i = 0; i < declaration.len && err == FC_OK; i++)
        err = fc_spill_text_add(out, fc_span_str(" "));
    if (err == FC_OK)
        err = fc_spill_decode_as(encoding, fc_span_from(file, start + declaration.len), out);
    return err;
}

enum fc_err fc_xml_text_from_latin(struct fc_span text, struct fc_spill_text *out)
{
    if (find_latin_declaration(text).len == 0)
        return FC_OK;
    enum fc_err err = FC_OK;
    while (text.len > 0 && err == FC_OK) {
        const struct fc_span file = first_file(text);
        err = append_file(file, out);
        text = fc_span_from(text, file.len);
    }
    return err;
}
