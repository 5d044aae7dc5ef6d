#include "node/control/render/citation.h"

#include <string.h>
#include <strings.h>

#include "node/control/render/dataset_files.h"
#include "store/util/append.h"
#include "store/util/limits.h"

enum { YEAR_DIGITS = 4 };

static const char *text_for(const struct fc_description *description, const char *language,
                            struct fc_desc_texts texts)
{
    const struct fc_desc_text *text = fc_desc_text_for(texts, language, description->language);
    return text ? text->text : nullptr;
}

/* Returns the bare DOI ("10.1234/abc") within `id`, or NULL if `id` is not a DOI or a DOI's URL. */
static const char *doi_of(const char *id)
{
    static const char *const prefixes[] = {"",
                                           "doi:",
                                           "https://doi.org/",
                                           "http://doi.org/",
                                           "https://dx.doi.org/",
                                           "http://dx.doi.org/"};
    for (size_t i = 0; id && i < sizeof prefixes / sizeof prefixes[0]; i++) {
        size_t len = strlen(prefixes[i]);
        /* A DOI is "10.", a registrant code of at least four digits, a slash and a suffix. */
        if (strncasecmp(id, prefixes[i], len) == 0 && strncmp(id + len, "10.", 3) == 0 &&
            strspn(id + len + 3, "0123456789") >= 4 && strchr(id + len, '/'))
            return id + len;
    }
    return nullptr;
}

/* Returns a web address of the dataset, or NULL if it has none. */
static const char *url_of(const struct fc_description *description)
{
    bool is_download;
    if (description->homepages.count > 0)
        return description->homepages.items[0];
    if (description->node && fc_files_is_link(description->node->id))
        return description->node->id;
    for (uint32_t i = 0; i < description->identifiers.count; i++)
        if (fc_files_is_link(description->identifiers.items[i]))
            return description->identifiers.items[i];
    if (description->distribution_count != 1)
        return nullptr;
    return fc_files_url(description->distributions, &is_download);
}

static void put_identifier(const struct fc_description *description, struct fc_span key,
                           struct fc_buf *out)
{
    const char *doi = doi_of(description->node ? description->node->id : nullptr);
    for (uint32_t i = 0; !doi && i < description->identifiers.count; i++)
        doi = doi_of(description->identifiers.items[i]);
    if (doi) {
        fc_buf_text(out, "https://doi.org/");
        fc_buf_text(out, doi);
    } else {
        const char *url = url_of(description);
        fc_buf_put(out, url ? fc_span_str(url) : key);
    }
}

static void end_sentence(struct fc_buf *out)
{
    bool ended = out->len > 0 && strchr(".?!", out->data[out->len - 1]);
    fc_buf_text(out, ended ? " " : ". ");
}

/* Appends the creators' names, and returns whether there were any. */
static bool put_creators(const struct fc_description *description, const char *language,
                         struct fc_buf *out)
{
    bool has_name = false;
    for (uint32_t i = 0; i < description->creators.count; i++) {
        const char *name = text_for(description, language, description->creators.items[i].names);
        if (name) {
            fc_buf_text(out, has_name ? "; " : "");
            fc_buf_text(out, name);
            has_name = true;
        }
    }
    return has_name;
}

static void put_bracketed(struct fc_buf *out, const char *text, size_t len_max)
{
    if (!text)
        return;
    fc_buf_text(out, " (");
    fc_buf_append(out, text, strnlen(text, len_max));
    fc_buf_text(out, ")");
}

void fc_citation_write(const struct fc_description *description, const char *language,
                       struct fc_span key, struct fc_buf *out)
{
    const char *title = text_for(description, language, description->titles);
    const char *publisher = text_for(description, language, description->publisher.names);
    const char *date = description->issued ? description->issued : description->modified;
    if (!title || !description->kind || strcmp(description->kind, "dataset") != 0)
        return;

    /* Choose the name to cite as the publisher:
     * - Normally it is the document's publisher or, if there is none, its provider.
     * - If the dataset has several providers that are not just its creators, nobody is cited.
     *   `provider` has no name when there are several, so the assignment below gives NULL.
     *
     * The pointer comparison works because providers that were taken from the creators share the
     * creators' array. */
    const bool has_separate_providers = description->several_providers &&
                                        description->providers.items != description->creators.items;
    if (!publisher || has_separate_providers)
        publisher = text_for(description, language, description->provider.names);
    /* Only the year is cited, so the date must start with one. */
    if (date && strspn(date, "0123456789") != YEAR_DIGITS)
        date = nullptr;

    /* The publisher stands in for missing creators. With neither, the year follows the title. */
    const bool has_creators = put_creators(description, language, out);
    const bool has_author = has_creators || publisher;
    if (!has_creators && publisher)
        fc_buf_text(out, publisher);
    if (has_author) {
        put_bracketed(out, date, YEAR_DIGITS);
        end_sentence(out);
    }

    fc_buf_text(out, title);
    put_bracketed(out, description->version, FC_KEY_BYTES_MAX);
    if (!has_author)
        put_bracketed(out, date, YEAR_DIGITS);
    end_sentence(out);
    if (has_creators && publisher) {
        fc_buf_text(out, publisher);
        end_sentence(out);
    }
    put_identifier(description, key, out);
}
