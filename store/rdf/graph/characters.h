/* Character classes for names, shared by XML and Turtle (NameChar, PN_CHARS). */
#ifndef FC_STORE_RDF_GRAPH_CHARACTERS_H
#define FC_STORE_RDF_GRAPH_CHARACTERS_H

#include "store/util/ascii.h"
#include "store/util/bytes.h"

/* Byte classes, for scanning text byte by byte. */
enum {
    FC_BYTE_NAME = 1,  /* ASCII that fc_rdf_in_name has */
    FC_BYTE_IRI = 2,   /* allowed in an IRI */
    FC_BYTE_PLAIN = 4, /* the same without the percent sign */
};
extern const uint8_t fc_byte_class[256];
/* Whether sixteen bytes are all FC_BYTE_PLAIN. */
static inline bool fc_bytes_plain(const uint8_t *at)
{
    typedef uint8_t bytes __attribute__((vector_size(16)));
    bytes text;
    uint64_t found[2];
    memcpy(&text, at, sizeof text);
    const bytes others =
        (bytes)((text <= ' ') | (text == '"') | (text == '%') | ((text | 2) == '>') |
                ((text | 2) == '^') | (text == '`') | (text - '{' < 3) | (text == 0x7f));
    memcpy(found, &others, sizeof found);
    return (found[0] | found[1]) == 0;
}
/* The number of leading bytes in a class. */
static inline size_t fc_bytes_of(unsigned class, struct fc_span text)
{
    size_t at = 0;
    while ((class & (FC_BYTE_IRI | FC_BYTE_PLAIN)) && text.len - at >= 16 &&
           fc_bytes_plain(text.data + at))
        at += 16;
    while (at < text.len && (fc_byte_class[text.data[at]] & class))
        at++;
    return at;
}
/* Decodes the first character of valid UTF-8 and its length; 0 and 1 at the end. */
uint32_t fc_rdf_code(struct fc_span text, unsigned *len);
void fc_rdf_put_code(struct fc_buf *out, uint32_t code); /* appends it, as UTF-8 */
/* A letter of any script. */
bool fc_rdf_begins_name(uint32_t code);
/* Letters, digits, "-", "_" and combining marks. */
bool fc_rdf_in_name(uint32_t code);

#endif
