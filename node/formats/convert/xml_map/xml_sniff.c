#include "node/formats/convert/xml_map/xml_sniff.h"

#include "store/util/ascii.h"

bool fc_xml_begins(struct fc_span text)
{
    size_t at = fc_ascii_begins(text, "\xef\xbb\xbf") ? 3 : 0; /* a byte order mark */
    while (at < text.len && fc_ascii_space(text.data[at]))
        at++;
    if (at == text.len || text.data[at] != '<')
        return false;
    while (at < text.len && text.data[at] != '>' && !fc_ascii_space(text.data[at])) {
        if (fc_ascii_begins(fc_span(text.data + at, text.len - at), "://"))
            return false;
        at++;
    }
    return true;
}

bool fc_xml_next_name(struct fc_span *text, char name[FC_XML_NAME_BYTES])
{
    const uint8_t *data = text->data;
    for (size_t at = 0; at + 1 < text->len; at++) {
        if (fc_ascii_begins(fc_span(data + at, text->len - at), "<!--")) {
            const uint8_t *end = memmem(data + at, text->len - at, "-->", 3);
            at = end ? (size_t)(end - data) : text->len;
        } else if (data[at] == '<' && fc_ascii_letter(data[at + 1])) {
            size_t len = 0;
            for (at++; at < text->len && !memchr(" \t\r\n/>", data[at], 6); at++) {
                name[len] = (char)data[at];
                if (data[at] == ':') /* drop the prefix */
                    len = 0;
                else if (len + 1 < FC_XML_NAME_BYTES)
                    len++;
            }
            name[len] = 0;
            *text = fc_span(data + at, text->len - at);
            return true;
        }
    }
    return false;
}
