#include "node/control/render/citation.h"

#include <string.h>
#include <strings.h>

#include "node/control/render/dataset_files.h"
#include "store/util/append.h"
#include "store/util/limits.h"

static const char *text_for(const struct fc_description *about, const char *reader,
                            struct fc_desc_texts texts)
{
    const struct fc_desc_text *text = fc_desc_text_for(texts, reader, about->language);
    return text ? text->text : NULL;
}

/* "10.1234/abc", from that or its URL; NULL: it is not a DOI. */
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
        if (strncasecmp(id, prefixes[i], len) == 0 && strncmp(id + len, "10.", 3) == 0 &&
            strspn(id + len + 3, "0123456789") >= 4 && strchr(id + len, '/'))
            return id + len;
    }
    return NULL;
}

/* A web address of the dataset; NULL: it has none. */
static const char *url_of(const struct fc_description *about)
{
    bool download;
    if (about->homepages.count > 0)
        return about->homepages.items[0];
    if (about->node && fc_files_is_link(about->node->id))
        return about->node->id;
    for (uint32_t i = 0; i < about->identifiers.count; i++)
        if (fc_files_is_link(about->identifiers.items[i]))
            return about->identifiers.items[i];
    return about->distribution_count == 1 ? fc_files_url(about->distributions, &download) : NULL;
}

static void put_identifier(const struct fc_description *about, struct fc_span key,
                           struct fc_buf *out)
{
    const char *doi = doi_of(about->node ? about->node->id : NULL);
    for (uint32_t i = 0; !doi && i < about->identifiers.count; i++)
        doi = doi_of(about->identifiers.items[i]);
    if (doi) {
        fc_buf_text(out, "https://doi.org/");
        fc_buf_text(out, doi);
    } else {
        const char *url = url_of(about);
        fc_buf_put(out, url ? fc_span_str(url) : key);
    }
}

static void end_sentence(struct fc_buf *out)
{
    bool ended = out->len > 0 && strchr(".?!", out->data[out->len - 1]);
    fc_buf_text(out, ended ? " " : ". ");
}

/* Returns whether any has a name. */
static bool put_creators(const struct fc_description *about, const char *reader, struct fc_buf *out)
{
    bool any = false;
    for (uint32_t i = 0; i < about->creators.count; i++) {
        const char *name = text_for(about, reader, about->creators.items[i].names);
        if (name) {
            fc_buf_text(out, any ? "; " : "");
            fc_buf_text(out, name);
            any = true;
        }
    }
    return any;
}

static void put_bracketed(struct fc_buf *out, const char *text, size_t len_max)
{
    if (!text)
        return;
    fc_buf_text(out, " (");
    fc_buf_append(out, text, strnlen(text, len_max));
    fc_buf_text(out, ")");
}

void fc_citation_write(const struct fc_description *about, const char *reader, struct fc_span key,
                       struct fc_buf *out)
{
    const char *title = text_for(about, reader, about->titles);
    const char *publisher = text_for(about, reader, about->publisher.names);
    const char *date = about->issued ? about->issued : about->modified;
    if (!title || !about->kind || strcmp(about->kind, "dataset") != 0)
        return;
    if (!publisher || (about->several_providers && about->providers.items != about->creators.items))
        publisher = text_for(about, reader, about->provider.names);
    if (date && strspn(date, "0123456789") != 4)
        date = NULL;
    bool created = put_creators(about, reader, out);
    if (!created && publisher)
        fc_buf_text(out, publisher);
    if (created || publisher) {
        put_bracketed(out, date, 4);
        end_sentence(out);
    }
    fc_buf_text(out, title);
    put_bracketed(out, about->version, FC_KEY_BYTES_MAX);
    put_bracketed(out, created || publisher ? NULL : date, 4);
    end_sentence(out);
    if (created && publisher) {
        fc_buf_text(out, publisher);
        end_sentence(out);
    }
    put_identifier(about, key, out);
}
