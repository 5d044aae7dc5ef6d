#include "store/model/document/text.h"

#include <string.h>
#include <strings.h>

#include "store/util/ascii.h"
#include "store/util/simd.h"

/* A bit for each ASCII character: branches on the kind of digit would often be mispredicted. */
static bool is_base64url(uint8_t c)
{
    static const uint64_t digits[4] = {0x03ff200000000000, 0x07fffffe87fffffe};
    return digits[c / 64] >> (c % 64) & 1;
}

static size_t count_base64url(struct fc_span text)
{
    size_t len = 0;
    for (; len + sizeof(fc_simd) <= text.len; len += sizeof(fc_simd)) {
        const fc_simd c = fc_simd_at(text.data + len);
        const fc_simd letter = (c | 0x20) - 'a', digit = c - '0';
        const unsigned first =
            fc_simd_first((fc_simd)((letter > 25) & (digit > 9) & (c != '-') & (c != '_')));
        if (first < sizeof(fc_simd))
            return len + first;
    }
    while (len < text.len && is_base64url(text.data[len]))
        len++;
    return len;
}

bool fc_jwt_split(struct fc_span text, struct fc_jwt *out)
{
    struct fc_span parts[3] = {{0}};
    unsigned part = 0;
    text = fc_ascii_strip(text);
    const uint8_t *tilde = text.len ? memchr(text.data, '~', text.len) : NULL;
    struct fc_span behind = {0};
    if (tilde) {
        behind = fc_span(tilde + 1, text.len - (size_t)(tilde - text.data) - 1);
        text.len = (size_t)(tilde - text.data);
    }
    for (;; part++) {
        const size_t len = count_base64url(text);
        parts[part] = fc_span(text.data, len);
        if (len == text.len)
            break;
        if (text.data[len] != '.' || part == 2)
            return false;
        text = fc_span_from(text, len + 1);
    }
    const uint8_t *last = behind.len ? memrchr(behind.data, '~', behind.len) : NULL;
    struct fc_span binding =
        last ? fc_span(last + 1, behind.len - (size_t)(last + 1 - behind.data)) : behind;
    *out = (struct fc_jwt){parts[0], parts[1], parts[2], behind, binding};
    return part == 2 && parts[0].len > 0 && parts[1].len > 0;
}

/* "jwt", or a credential's subtype that ends in it. The drafts of VC-JOSE-COSE and Gaia-X have many
 * of those: vc+jwt, vp+ld+jwt, vc+ld+json+jwt, dc+sd-jwt. */
static bool is_jwt_subtype(const char *subtype, size_t len)
{
    if (len < 3 || strncasecmp(subtype + len - 3, "jwt", 3) != 0)
        return false;
    return len == 3 || strncasecmp(subtype, "vc+", 3) == 0 || strncasecmp(subtype, "vp+", 3) == 0 ||
           strncasecmp(subtype, "dc+", 3) == 0;
}

struct fc_span fc_jwt_in_data_url(const char *url)
{
    static const char prefix[] = "data:application/";
    if ((url[0] | 0x20) != 'd' || strncasecmp(url, prefix, sizeof prefix - 1) != 0)
        return fc_span(NULL, 0);
    const char *subtype = url + sizeof prefix - 1;
    size_t len = strcspn(subtype, ",;");
    if (!subtype[len] || !is_jwt_subtype(subtype, len))
        return fc_span(NULL, 0);
    const char *comma = strchr(subtype + len, ','); /* parameters may stand before it */
    return fc_span_str(comma ? comma + 1 : subtype + len + 1);
}

/* A blank, a control, or one of <>"{}|\^` */
static bool is_barred(uint8_t c)
{
    static const uint64_t barred[4] = {
        0x1ffffffffu | 1ull << '"' | 1ull << '<' | 1ull << '>',
        1ull << ('\\' - 64) | 1ull << ('^' - 64) | 1ull << ('`' - 64) | 1ull << ('{' - 64) |
            1ull << ('|' - 64) | 1ull << ('}' - 64) | 1ull << (0x7f - 64)};
    return barred[c >> 6] >> (c & 63) & 1;
}

/* The same for each of sixteen bytes. */
static inline fc_simd are_barred(const char *bytes)
{
    const fc_simd some = fc_simd_at(bytes);
    return (fc_simd)((some <= ' ') | (some == '"') | ((some | 2) == '>') | ((some | 2) == '^') |
                     (some == '`') | (some - '{' < 3) | (some == 0x7f));
}

bool fc_iri_ok(const char *text)
{
    const char *c = text;
    if (!fc_ascii_letter(*c))
        return false;
    if (c[0] == 'h' && c[1] == 't' && c[2] == 't' && c[3] == 'p')
        c += 4;
    while (fc_ascii_letter(*c) || (*c >= '0' && *c <= '9') || *c == '+' || *c == '-' || *c == '.')
        c++;
    if (*c != ':' || c[1] == '\0')
        return false;
    const char *end = c + strlen(c);
    if (end - text >= 16) { /* the last block overlaps the others, or the scheme */
        fc_simd barred = are_barred(end - 16);
        for (; end - c > 16; c += 16)
            barred |= are_barred(c);
        return fc_simd_first(barred) == 16;
    }
    while (!is_barred((uint8_t)*c))
        c++;
    return *c == '\0'; /* which is barred, too */
}

const char *fc_iri_local(const char *text)
{
    size_t len = strlen(text);
    const char *mark = memrchr(text, '#', len);
    if (!mark)
        mark = memrchr(text, '/', len);
    if (!mark)
        mark = memrchr(text, ':', len);
    return mark ? mark + 1 : text;
}

bool fc_language_ok(const char *text)
{
    size_t letters = 0;
    while (fc_ascii_letter(text[letters]))
        letters++;
    if (letters < 2 || letters > 3)
        return false;
    return text[letters] == '\0' || (text[letters] == '-' && strlen(text) <= 16);
}

/* ISO 3166-2: "-BY" of "DE-BY", and not of the Maltese "il-Ġermanja". */
static bool is_subdivision(const char *text)
{
    enum { LONGEST = 3 };
    size_t len = 1;
    while (fc_ascii_letter(text[len]) || (text[len] >= '0' && text[len] <= '9'))
        len++;
    return text[0] == '-' && text[len] == '\0' && len > 1 && len <= 1 + LONGEST;
}

bool fc_country_code(const char *text, char out[4])
{
    const char *code = fc_iri_ok(text) ? fc_iri_local(text) : text;
    size_t len = 0;
    while (len < 4 && fc_ascii_letter(code[len]))
        len++;
    if (len < 2 || len > 3 || (code[len] != '\0' && (len != 2 || !is_subdivision(code + len))))
        return false;
    for (size_t i = 0; i < len; i++)
        out[i] = (char)(code[i] & ~0x20);
    out[len] = '\0';
    return true;
}
