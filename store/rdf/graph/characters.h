/* Character classes for names, shared by XML and Turtle (NameChar, PN_CHARS). */
#ifndef FC_STORE_RDF_GRAPH_CHARACTERS_H
#define FC_STORE_RDF_GRAPH_CHARACTERS_H

#include "store/util/ascii.h"
#include "store/util/bytes.h"

/* Byte classes, for scanning text byte by byte. */
enum {
    FC_BYTE_NAME = 1,  /* an ASCII letter or digit, "-" or "_" */
    FC_BYTE_IRI = 2,   /* allowed in an IRI */
    FC_BYTE_PLAIN = 4, /* allowed in an IRI, and not the percent sign */
};

/* The FC_BYTE_* flags of each byte value. */
extern const uint8_t fc_byte_class[256];

/* Whether sixteen bytes are all FC_BYTE_PLAIN. */
static inline bool fc_char_block_is_plain(const uint8_t *at)
{
    typedef uint8_t bytes __attribute__((vector_size(16)));
    bytes text;
    uint64_t halves[2];
    memcpy(&text, at, sizeof text);
    /* Compare all sixteen bytes at once with each excluded character. '<' and '>' differ only in
     * the bit of value 2, and so do the backslash and '^', so `| 2` tests both of a pair. The
     * unsigned subtraction tests the range '{', '|', '}'. */
    const bytes excluded =
        (bytes)((text <= ' ') | (text == '"') | (text == '%') | ((text | 2) == '>') |
                ((text | 2) == '^') | (text == '`') | (text - '{' < 3) | (text == 0x7f));
    memcpy(halves, &excluded, sizeof halves);
    return (halves[0] | halves[1]) == 0;
}

/* Returns the number of leading bytes that are in `class`, like strspn. */
static inline size_t fc_char_run_length(unsigned class, struct fc_span text)
{
    size_t at = 0;
    /* A plain byte is in both of these classes, so whole blocks of them can be skipped. */
    while ((class & (FC_BYTE_IRI | FC_BYTE_PLAIN)) && text.len - at >= 16 &&
           fc_char_block_is_plain(text.data + at))
        at += 16;
    while (at < text.len && (fc_byte_class[text.data[at]] & class))
        at++;
    return at;
}

/* Returns the first code point of valid UTF-8, and sets `*len` to its length in bytes. For empty
 * text, returns 0 with a length of 1. */
uint32_t fc_char_decode(struct fc_span text, unsigned *len);

/* Appends a code point as UTF-8. */
void fc_char_append(struct fc_buf *out, uint32_t code);

/* Whether it is a letter of any script (PN_CHARS_BASE). */
bool fc_char_is_name_start(uint32_t code);

/* Whether it is a letter, a digit, "-", "_" or a combining mark (PN_CHARS). */
bool fc_char_is_name_part(uint32_t code);

#endif
