/* The rows that say which linked entries a description was assembled from, and which it lacks. */
#include "node/http/rows/builder.h"

void fc_row_assembled_from(struct fc_row_builder *b)
{
    const struct fc_desc_strings keys = b->about->assembled_from;
    for (uint32_t i = 0; i < keys.count; i++) {
        const char *path = b->feed ? fc_row_entry_path(b, b->feed, keys.items[i]) : NULL;
        fc_row_add(b, (struct fc_row_item){.text = keys.items[i], .href = path});
    }
}

void fc_row_unresolved(struct fc_row_builder *b)
{
    const struct fc_desc_strings iris = b->about->unresolved;
    if (b->about->links_cut)
        fc_row_add(b, (struct fc_row_item){.warning = fc_word(b->reader->words, "links.cut")});
    for (uint32_t i = 0; i < iris.count; i++)
        fc_row_add(b, (struct fc_row_item){.text = iris.items[i]});
}
