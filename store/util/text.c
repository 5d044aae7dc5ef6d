#include "store/util/text.h"

#include <string.h>

#include "store/util/ascii.h"
#include "store/util/limits.h"
#include "store/util/pack.h"

/* C0, DEL and C1 (U+0080 to U+009F): nothing that could steer a terminal or break a line. */
static bool has_controls(struct fc_span text)
{
    for (size_t i = 0; i < text.len; i++) {
        uint8_t byte = text.data[i];
        if (byte < 0x20 || byte == 0x7f)
            return true;
        if (byte == 0xc2 && i + 1 < text.len && text.data[i + 1] < 0xa0)
            return true;
    }
    return false;
}

/* Whether it has eight bytes or more, all of 0x20 to 0x7e: so are nearly all keys and media types,
 * which are looked at whenever a row is read. */
static bool is_printable(struct fc_span text)
{
    const uint64_t ones = 0x0101010101010101u;
    uint64_t word, tops = 0;
    if (text.len < sizeof word)
        return false;
    for (size_t at = 0; at < text.len; at += sizeof word) {
        size_t last = text.len - sizeof word;
        memcpy(&word, text.data + (at < last ? at : last), sizeof word);
        tops |= word | (word - 0x20 * ones) | (word + ones);
    }
    return (tops & ones << 7) == 0;
}

bool fc_text_valid(struct fc_span text, size_t len_min, size_t len_max)
{
    return text.len >= len_min && text.len <= len_max &&
           (is_printable(text) || (fc_utf8_valid(text) && !has_controls(text)));
}

static bool name_valid(struct fc_span host)
{
    return host.len > 0 && host.len <= 253 && fc_span_is_made_of(host, FC_ASCII_ALNUM ".-");
}

static bool address_valid(struct fc_span host)
{
    return host.len >= 4 && host.len <= 47 && host.data[0] == '[' &&
           host.data[host.len - 1] == ']' &&
           fc_span_is_made_of(fc_span(host.data + 1, host.len - 2), "0123456789abcdefABCDEF:.");
}

static bool port_valid(struct fc_span port)
{
    uint64_t number;
    return fc_span_uint(port, UINT16_MAX, &number) && port.data[0] != '0';
}

bool fc_endpoint_valid(struct fc_span endpoint)
{
    static const char scheme[] = "tcp://";
    size_t start = sizeof scheme - 1;
    if (endpoint.len <= start || endpoint.len > FC_TEXT_BYTES_MAX ||
        memcmp(endpoint.data, scheme, start) != 0)
        return false;
    size_t colon = endpoint.len;
    while (colon > start && endpoint.data[colon - 1] != ':')
        colon--;
    if (colon == start)
        return false;
    struct fc_span host = fc_span(endpoint.data + start, colon - 1 - start);
    struct fc_span port = fc_span(endpoint.data + colon, endpoint.len - colon);
    return (name_valid(host) || address_valid(host)) && port_valid(port);
}

size_t fc_utf8_length(struct fc_span text)
{
    size_t count = 0;
    for (size_t i = 0; i < text.len; i++)
        count += (text.data[i] & 0xc0) != 0x80;
    return count;
}

size_t fc_utf8_fit(struct fc_span text, size_t bytes_max)
{
    size_t len = text.len < bytes_max ? text.len : bytes_max;
    while (len > 0 && len < text.len && (text.data[len] & 0xc0) == 0x80)
        len--;
    return len;
}
