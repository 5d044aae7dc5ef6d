/* Chooses which of a description's texts and URLs to show. */
#include <limits.h>
#include <string.h>
#include <strings.h>

#include "store/model/description/description.h"
#include "store/model/document/text.h"
#include "store/util/text/theme.h"
#include "store/util/url.h"

/* Whether two tags have the same primary language: "pt" and "pt-BR" do. A comma ends a tag. */
static bool same_language(const char *a, const char *b)
{
    size_t len = a && b ? strcspn(a, "-,") : 0;
    return len > 0 && strcspn(b, "-,") == len && strncasecmp(a, b, len) == 0;
}

/* Returns how well a text in `language` suits a reader; lower is better. `reader` lists the
 * reader's language tags, as in "fr-CH,de". `own` is the document's language, which an untagged
 * text is taken to have. */
unsigned fc_desc_language_rank(const char *language, const char *reader, const char *own)
{
    const char *effective = language ? language : own;
    unsigned rank = 0;
    /* Each of the reader's tags has two ranks: for the exact tag, and for its language. */
    for (const char *tag = reader; tag && *tag; rank += 2) {
        size_t len = strcspn(tag, ",");
        if (same_language(effective, tag)) {
            const bool is_exact = strncasecmp(effective, tag, len) == 0 && effective[len] == '\0';
            return is_exact ? rank : rank + 1;
        }
        tag += len;
        if (*tag == ',')
            tag++;
    }

    /* The other languages follow in this order: English if the reader named any language, the
     * document's own, untagged texts, English otherwise, and the rest. */
    if (rank > 0 && same_language(effective, "en"))
        return rank;
    if (same_language(language, own))
        return rank + 1;
    if (!language)
        return rank + 2;
    return same_language(language, "en") ? rank + 3 : rank + 4;
}

const struct fc_desc_text *fc_desc_text_for(struct fc_desc_texts texts, const char *reader,
                                            const char *own)
{
    const struct fc_desc_text *best = nullptr;
    unsigned best_rank = UINT_MAX;
    for (uint32_t i = 0; i < texts.count; i++) {
        unsigned rank = fc_desc_language_rank(texts.items[i].language, reader, own);
        if (rank < best_rank) {
            best = &texts.items[i];
            best_rank = rank;
        }
    }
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

const char *fc_desc_data_theme(const struct fc_desc_value *theme)
{
    const char *code = theme->iri ? fc_theme_find(fc_span_str(fc_iri_local(theme->iri))) : nullptr;
    const struct fc_desc_text *label = fc_desc_text_for(theme->labels, "en", nullptr);
    if (!code && label)
        code = fc_theme_find(fc_span_str(label->text));
    return code;
}

bool fc_desc_has_exit_terms(const struct fc_description *about)
{
    for (size_t i = 0; i < FC_EXIT_TERMS; i++)
        if (about->exit_terms[i].count > 0)
            return true;
    return false;
}

const char *fc_desc_distribution_url(const struct fc_desc_distribution *distribution)
{
    const char *iri = distribution->iri;
    if (distribution->download_urls.count > 0)
        return distribution->download_urls.items[0];
    if (distribution->access_urls.count > 0)
        return distribution->access_urls.items[0];
    bool web = iri && fc_url_is_web(fc_span_str(iri));
    return web ? iri : nullptr;
}
