/* The terms for the filters `origin` and `list` (origin_values.h). */
#include "store/index/analyser/origin_values.h"
#include "store/util/pack.h"

struct fc_filter_item fc_origin_item(uint64_t mark)
{
    uint8_t bytes[sizeof mark];
    fc_put_be64(bytes, mark);
    return fc_filter_item(FC_FILTER_ORIGIN, fc_span(bytes, sizeof bytes));
}

struct fc_filter_item fc_list_member_item(const struct fc_hash *list_key_hash)
{
    return fc_filter_item(FC_FILTER_LIST, fc_span(list_key_hash->b, sizeof list_key_hash->b / 2));
}

enum { CHECK_BYTES = 8 + 4 + 1 };

bool fc_list_check_read(struct fc_span value, struct fc_list_check *out)
{
    if (value.len == CHECK_BYTES)
        *out = (struct fc_list_check){fc_get_be64(value.data), fc_get_be32(value.data + 8),
                                      value.data[CHECK_BYTES - 1] != 0};
    return value.len == CHECK_BYTES;
}

static void add_item(struct fc_buf *terms, struct fc_filter_item item)
{
    fc_terms_add_item(terms, FC_TAG_FILTER, item.bytes, item.len);
}

/* A list entry is no offer, so pages leave it out as they do an address. */
static void add_list_entry(struct fc_buf *terms, struct fc_span content, bool is_supporting)
{
    struct fc_list_entry entry;
    uint8_t bytes[CHECK_BYTES];
    if (!fc_list_entry_read(content, &entry))
        return;
    fc_put_be64(bytes, entry.check.checked_ms);
    fc_put_be32(bytes + 8, entry.check.max_age_days);
    bytes[CHECK_BYTES - 1] = entry.check.is_import;
    add_item(terms, fc_filter_item(FC_FILTER_LIST_CHECK, fc_span(bytes, sizeof bytes)));
    if (!is_supporting)
        add_item(terms, fc_filter_item(FC_FILTER_SUPPORTING, fc_span("", 0)));
}

void fc_origin_terms_add(struct fc_buf *terms, const struct fc_entry *entry, struct fc_span content,
                         const struct fc_document *document)
{
    struct fc_origin_marks marks;
    if (fc_span_eq(entry->media_type, fc_span_str(FC_LIST_MEDIA_TYPE)))
        add_list_entry(terms, content, document->about.is_supporting);
    fc_origin_marks_of_offer(document, &marks);
    if (marks.names_provider)
        add_item(terms, fc_filter_item(FC_FILTER_ORIGIN, fc_span("", 0)));
    for (uint32_t i = 0; i < marks.count; i++)
        add_item(terms, fc_origin_item(marks.items[i]));
    if (!document->about.list)
        return;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(document->about.list));
    add_item(terms, fc_filter_item(FC_FILTER_LIST, fc_span("", 0)));
    add_item(terms, fc_list_member_item(&key_hash));
}
