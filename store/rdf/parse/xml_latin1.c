/* Conversion of XML from ISO-8859-1 or Windows-1252 to UTF-8 (declared in xml_repair.h). */
#include <string.h>
#include <strings.h>

#include "store/rdf/graph/characters.h"
#include "store/rdf/parse/xml_repair.h"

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

/* Converts the text byte by byte. The text may be several concatenated files, each with its own XML
 * declaration. `declaration` is the encoding="..." of the current file. It is empty if that file is
 * not Latin-1, whose bytes are then copied unchanged. If the first file is not Latin-1, nothing is
 * written. */
enum fc_err fc_xml_text_from_latin(struct fc_span text, struct fc_spill_text *out)
{
    /* The characters that Windows-1252 has at 0x80 to 0x9f. They are used for ISO-8859-1 too, since
     * its control characters in that range are never what the author meant. */
    static const uint16_t windows[32] = {
        0x20ac, 0xfffd, 0x201a, 0x192,  0x201e, 0x2026, 0x2020, 0x2021, 0x2c6,  0x2030, 0x160,
        0x2039, 0x152,  0xfffd, 0x17d,  0xfffd, 0xfffd, 0x2018, 0x2019, 0x201c, 0x201d, 0x2022,
        0x2013, 0x2014, 0x2dc,  0x2122, 0x161,  0x203a, 0x153,  0xfffd, 0x17e,  0x178};
    enum { PIECE_BYTES = 64 * 1024 };
    struct fc_span declaration = find_latin_declaration(text);
    if (declaration.len == 0)
        return FC_OK;

    struct fc_buf piece = {};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < text.len && err == FC_OK; i++) {
        const uint8_t *at = text.data + i;
        uint32_t code = *at;
        /* Another XML declaration starts a concatenated file. */
        if (code == '<' && text.len - i > 5 && memcmp(at, "<?xml", 5) == 0 && fc_ascii_space(at[5]))
            declaration = find_latin_declaration(fc_span(at, text.len - i));
        /* Blank out encoding="...", which is no longer true of the output. */
        if (declaration.len > 0 && at >= declaration.data &&
            at < declaration.data + declaration.len)
            code = ' ';
        if (code >= 0x80 && code < 0xa0)
            code = windows[code - 0x80];
        if (declaration.len > 0)
            fc_char_append(&piece, code);
        else
            fc_buf_append(&piece, at, 1); /* this file is not Latin-1 */

        /* Pass the output on when a piece is full, and at the end. */
        if (piece.len < PIECE_BYTES && i + 1 < text.len)
            continue;
        err = fc_buf_check(&piece);
        if (err == FC_OK)
            err = fc_spill_text_add(out, fc_buf_span(&piece));
        fc_buf_clear(&piece);
    }
    fc_buf_finish(&piece);
    return err;
}
