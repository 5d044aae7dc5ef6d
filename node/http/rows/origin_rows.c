/* The row that says who speaks: the provider, or a member that has copied its list. */
#include "node/http/rows/builder.h"
#include "store/model/description/origin.h"
#include "store/util/append.h"
#include "store/util/date.h"

/* Returns the message with the signer's name and the list's address in their places. */
static const char *fill_in(struct fc_row_builder *builder, const char *key,
                           const struct fc_provenance *provenance)
{
    struct fc_buf out = {0};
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
        return NULL;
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
    struct fc_row_item item = {0};
    if (!provenance)
        return item;
    const bool is_own = provenance->origin == FC_OFFER_OWN;
    if (provenance->list.url[0])
        item.text =
            fc_row_join(builder, fill_in(builder, is_own ? "list.own" : "list.copied", provenance),
                        ", ", checked_text(builder, provenance->list.check));
    else if (provenance->origin == FC_OFFER_COPY && strcmp(description->kind, "service") == 0)
        item.text = fill_in(builder, "origin.copied", provenance);
    if (description->list &&
        fc_list_state(provenance->list.check, builder->reader->now_ms, NULL) == FC_LIST_STALE)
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
    /* It is not shortened, because the date and the warning come last. */
    if (builder->description->list || builder->description->variant_of)
        fc_buf_append(&builder->card, (const void *)&text, sizeof text);
}
