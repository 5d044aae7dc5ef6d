/* Lexical tests: keywords, IRIs and compact IRIs. */
#include <string.h>

#include "store/rdf/graph/iri.h"
#include "store/rdf/jsonld/internal.h"
#include "store/util/ascii.h"

static const struct fc_span keywords[FC_LD_KEYWORDS] = {
#define FC_LD_KEYWORD_ROW(name, text)                                                              \
    [FC_LD_AT_##name] = {(const uint8_t *)(text), sizeof(text) - 1},
    FC_LD_KEYWORD_TABLE(FC_LD_KEYWORD_ROW)
#undef FC_LD_KEYWORD_ROW
};

enum fc_ld_keyword fc_ld_keyword(struct fc_span text)
{
    /* The shortest keyword is "@id". */
    if (text.len < 3 || text.data[0] != '@')
        return FC_LD_NO_KEYWORD;
    for (unsigned i = 1; i < FC_LD_KEYWORDS; i++)
        if (fc_span_eq(keywords[i], text))
            return (enum fc_ld_keyword)i;
    return FC_LD_NO_KEYWORD;
}

struct fc_span fc_ld_keyword_text(enum fc_ld_keyword keyword)
{
    return keywords[keyword];
}

bool fc_ld_has_keyword_form(struct fc_span text)
{
    if (text.len < 2 || text.data[0] != '@')
        return false;
    for (size_t i = 1; i < text.len; i++)
        if (!fc_ascii_letter(text.data[i]))
            return false;
    return true;
}

bool fc_ld_is_iri(struct fc_span text)
{
    if (text.len == 0 || !fc_ascii_letter(text.data[0]) || !fc_iri_is_absolute(text))
        return false;
    for (size_t i = 0; i < text.len; i++)
        if (text.data[i] <= ' ')
            return false;
    return true;
}

bool fc_ld_is_blank(struct fc_span text)
{
    return text.len >= 2 && text.data[0] == '_' && text.data[1] == ':';
}

size_t fc_ld_prefix_len(struct fc_span text)
{
    const uint8_t *colon = text.len > 1 ? memchr(text.data, ':', text.len) : nullptr;
    return colon ? (size_t)(colon - text.data) : 0;
}
