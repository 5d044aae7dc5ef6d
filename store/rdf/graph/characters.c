#include "store/rdf/graph/characters.h"

#include "store/util/text.h"

#define IRI_CHAR  (FC_BYTE_IRI | FC_BYTE_PLAIN)
#define NAME_CHAR (FC_BYTE_NAME | IRI_CHAR)

const uint8_t fc_byte_class[256] = {
    ['!'] = IRI_CHAR,          ['#' ... '$'] = IRI_CHAR,  ['%'] = FC_BYTE_IRI,
    ['&' ... ','] = IRI_CHAR,  ['-'] = NAME_CHAR,         ['.' ... '/'] = IRI_CHAR,
    ['0' ... '9'] = NAME_CHAR, [':' ... ';'] = IRI_CHAR,  ['='] = IRI_CHAR,
    ['?' ... '@'] = IRI_CHAR,  ['A' ... 'Z'] = NAME_CHAR, ['['] = IRI_CHAR,
    [']'] = IRI_CHAR,          ['_'] = NAME_CHAR,         ['a' ... 'z'] = NAME_CHAR,
    ['~'] = IRI_CHAR,          [0x80 ... 0xff] = IRI_CHAR};

uint32_t fc_char_decode(struct fc_span text, unsigned *len)
{
    *len = 1;
    if (text.len == 0)
        return 0;
    if (text.data[0] < 0x80)
        return text.data[0];

    if (text.data[0] >= 0xf0)
        *len = 4;
    else if (text.data[0] >= 0xe0)
        *len = 3;
    else
        *len = 2;
    uint32_t code = text.data[0] & (0x7fu >> *len);
    for (unsigned i = 1; i < *len; i++)
        code = code << 6 | (text.data[i] & 0x3fu);
    return code;
}

void fc_char_append(struct fc_buf *out, uint32_t code)
{
    uint8_t bytes[4];
    fc_buf_append(out, bytes, fc_utf8_put(bytes, code));
}

bool fc_char_is_name_start(uint32_t code)
{
    /* The first and last code point of each range, in ascending order. */
    static const uint32_t ranges[][2] = {
        {'A', 'Z'},       {'a', 'z'},       {0xc0, 0xd6},     {0xd8, 0xf6},      {0xf8, 0x2ff},
        {0x370, 0x37d},   {0x37f, 0x1fff},  {0x200c, 0x200d}, {0x2070, 0x218f},  {0x2c00, 0x2fef},
        {0x3001, 0xd7ff}, {0xf900, 0xfdcf}, {0xfdf0, 0xfffd}, {0x10000, 0xeffff}};
    for (size_t i = 0; i < sizeof ranges / sizeof ranges[0]; i++)
        if (code <= ranges[i][1])
            return code >= ranges[i][0];
    return false;
}

bool fc_char_is_name_part(uint32_t code)
{
    return fc_char_is_name_start(code) || (code >= '0' && code <= '9') || code == '_' ||
           code == '-' || code == 0xb7 || (code >= 0x300 && code <= 0x36f) || code == 0x203f ||
           code == 0x2040;
}
