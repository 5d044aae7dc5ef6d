/* Who speaks in an entry: the provider, or a member that has copied its offer. That is a row of its
 * own, and the basis of the rows that a reader could take for checked. */
#include "node/control/i18n/stated_by.h"
#include "node/control/render/dataset_files.h"
#include "node/control/rows/builder.h"
#include "store/model/description/origin.h"
#include "store/util/append.h"
#include "store/util/date.h"

static bool is_copy(const struct fc_description *description)
{
    return description->provenance && description->provenance->origin == FC_OFFER_COPY;
}

const char *fc_row_stated_by(struct fc_row_builder *builder)
{
    const struct fc_provenance *provenance = builder->description->provenance;
    struct fc_buf out = {};
    /* A document that is not stored has no signer, and may yet become a copy. */
    if (!provenance)
        return fc_word(builder->reader->words, "standing.claimed");
    fc_stated_by_append(builder->reader->words, provenance->origin,
                        fc_span_str(provenance->signer ? provenance->signer : ""), &out);
    return fc_row_take_buf(builder, &out);
}

static const char *stated_by_sentence(struct fc_row_builder *builder)
{
    const char *stated_by = fc_row_stated_by(builder);
    /* A name such as "Hub S.A." may end the sentence. */
    const bool has_full_stop = stated_by[0] && stated_by[strlen(stated_by) - 1] == '.';
    return has_full_stop ? stated_by : fc_row_join(builder, stated_by, "", ".");
}

const char *fc_row_claim_basis(struct fc_row_builder *builder)
{
    return fc_row_join(builder, stated_by_sentence(builder), " ",
                       fc_word(builder->reader->words, "stated.unchecked"));
}

static void add_source(struct fc_row_builder *builder, const char *text, const char *href)
{
    const struct fc_row_item item = {.text = text, .href = href};
    fc_buf_append(&builder->sources, &item, sizeof item);
}

static void add_sources(struct fc_row_builder *builder, const struct fc_cited_sources *cited)
{
    for (uint32_t i = 0; i < cited->urls.count; i++) {
        const char *url = cited->urls.items[i];
        add_source(builder, url, fc_files_is_link(url) ? url : nullptr);
    }
    /* The entry's own date has a row already. */
    if (cited->modified && (cited->key || cited->urls.count > 0)) {
        const char *date = fc_row_format_date(builder, cited->modified);
        add_source(builder, fc_row_format_message(builder, "card.modified", date), nullptr);
    }
}

static bool is_cited(const struct fc_description *description, const char *url)
{
    if (!is_copy(description) || description->jurisdictions.count == 0)
        return false;
    for (uint32_t i = 0; i < description->provenance->cited_count; i++) {
        const struct fc_desc_strings urls = description->provenance->cited[i].urls;
        for (uint32_t k = 0; k < urls.count; k++)
            if (strcmp(urls.items[k], url) == 0)
                return true;
    }
    return false;
}

void fc_row_homepages(struct fc_row_builder *builder)
{
    const struct fc_desc_strings pages = builder->description->homepages;
    for (uint32_t i = 0; i < pages.count; i++)
        if (!is_cited(builder->description, pages.items[i]))
            fc_row_add_text(builder, pages.items[i]);
}

void fc_row_cite(struct fc_row_builder *builder)
{
    const struct fc_description *description = builder->description;
    if (!description->provenance)
        return;
    builder->basis = stated_by_sentence(builder);
    if (!is_copy(description))
        return;
    for (uint32_t i = 0; i < description->provenance->cited_count; i++)
        add_sources(builder, &description->provenance->cited[i]);
}

/* Returns the message with the signer's name and the list's address in their places. */
static const char *fill_in(struct fc_row_builder *builder, const char *key,
                           const struct fc_provenance *provenance)
{
    struct fc_buf out = {};
    for (struct fc_span rest = fc_span_str(fc_word(builder->reader->words, key)); rest.len > 0;) {
        fc_buf_put(&out, fc_span_take(&rest, '{'));
        const struct fc_span name = fc_span_take(&rest, '}');
        if (fc_span_eq(name, fc_span_str("url")))
            fc_buf_text(&out, provenance->list.url);
        else if (name.len > 0)
            fc_buf_text(&out, provenance->signer ? provenance->signer : "?");
    }
    return fc_row_take_buf(builder, &out);
}

static const char *checked_text(struct fc_row_builder *builder, struct fc_list_check check)
{
    char date[FC_DATE_TEXT_BYTES];
    if (check.checked_ms == 0)
        return nullptr;
    fc_date_text(check.checked_ms, date)[strlen("2026-03-01")] = '\0';
    const char *day = fc_row_copy_text(builder, fc_span_str(date));
    return fc_row_format_message(builder, check.is_import ? "list.imported" : "list.checked",
                                 fc_row_format_date(builder, day));
}

/* Nearly all datasets are copies, and their pages name the publisher. So only a service says it. */
struct fc_row_item fc_row_origin_item(struct fc_row_builder *builder)
{
    const struct fc_description *description = builder->description;
    const struct fc_provenance *provenance = description->provenance;
    struct fc_row_item item = {};
    if (!provenance)
        return item;
    const bool is_own = provenance->origin == FC_OFFER_OWN;
    if (provenance->list.url[0])
        item.text =
            fc_row_join(builder, fill_in(builder, is_own ? "list.own" : "list.copied", provenance),
                        ", ", checked_text(builder, provenance->list.check));
    else if (provenance->origin == FC_OFFER_COPY && strcmp(description->kind, "service") == 0)
        item.text = fc_row_stated_by(builder);
    if (description->list &&
        fc_list_state(provenance->list.check, builder->reader->now_ms, nullptr) == FC_LIST_STALE)
        item.warning = fc_word(builder->reader->words, "list.stale");
    return item;
}

void fc_row_origin(struct fc_row_builder *builder)
{
    const struct fc_row_item item = fc_row_origin_item(builder);
    const char *text = fc_row_join(builder, item.text, " – ", item.warning);
    if (!text)
        return;
    fc_row_add(builder, item);
    /* The card's texts are not shortened, because what matters most comes last in them. */
    if (is_copy(builder->description) && builder->description->provenance->list.url[0]) {
        builder->basis = fc_row_stated_by(builder);
        fc_buf_append(&builder->card, (const void *)&builder->basis, sizeof builder->basis);
    }
    fc_buf_append(&builder->card, (const void *)&text, sizeof text);
}
