/* Chooses which of a description's texts and URLs to show. */
#include <string.h>
#include <strings.h>

#include "store/model/description/description.h"
#include "store/util/url.h"

/* Whether two tags have the same primary language: "pt" and "pt-BR" do. */
static bool same_language(const char *a, const char *b)
{
    size_t len = a && b ? strcspn(a, "-") : 0;
    return len > 0 && strcspn(b, "-") == len && strncasecmp(a, b, len) == 0;
}

/* Lower is better. */
static unsigned rank(const char *language, const char *reader, const char *own)
{
    const char *effective = language ? language : own;
    if (same_language(effective, reader))
        return strcasecmp(effective, reader) == 0 ? 0 : 1;
    if (same_language(language, own))
        return 2;
    if (!language)
        return 3;
    return same_language(language, "en") ? 4 : 5;
}

const struct fc_desc_text *fc_desc_text_for(struct fc_desc_texts texts, const char *reader,
                                            const char *own)
{
    const struct fc_desc_text *best = NULL;
    for (uint32_t i = 0; i < texts.count; i++)
        if (!best || rank(texts.items[i].language, reader, own) < rank(best->language, reader, own))
            best = &texts.items[i];
    return best;
}

const char *fc_desc_value_name(const struct fc_desc_value *value, const char *reader,
                               const char *own)
{
    if (value->code)
        return value->code->name;
    const struct fc_desc_text *label = fc_desc_text_for(value->labels, reader, own);
    return label ? label->text : value->iri;
}

const char *fc_desc_distribution_url(const struct fc_desc_distribution *distribution)
{
    const char *iri = distribution->iri;
    if (distribution->download_urls.count > 0)
        return distribution->download_urls.items[0];
    if (distribution->access_urls.count > 0)
        return distribution->access_urls.items[0];
    bool web = iri && fc_url_is_web(fc_span_str(iri));
    return web ? iri : NULL;
}
