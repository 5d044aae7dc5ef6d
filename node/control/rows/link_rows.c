/* Fact rows for links between entries. An offer's document may refer by IRI to other entries of the
 * same feed, whose facts are then merged into the offer's description. One row lists the keys of
 * those entries. The other lists the IRIs that could not be resolved. */
#include "node/control/rows/builder.h"

void fc_row_assembled_from(struct fc_row_builder *builder)
{
    const struct fc_desc_strings keys = builder->description->assembled_from;
    for (uint32_t i = 0; i < keys.count; i++) {
        const char *path =
            builder->feed ? fc_row_entry_path(builder, builder->feed, keys.items[i]) : nullptr;
        fc_row_add(builder, (struct fc_row_item){.text = keys.items[i], .href = path});
    }
}

void fc_row_unresolved(struct fc_row_builder *builder)
{
    const struct fc_desc_strings iris = builder->description->unresolved;
    /* Warn if a limit kept some of the links from being followed. */
    if (builder->description->links_cut)
        fc_row_add(builder,
                   (struct fc_row_item){.warning = fc_word(builder->reader->words, "links.cut")});
    for (uint32_t i = 0; i < iris.count; i++)
        fc_row_add(builder, (struct fc_row_item){.text = iris.items[i]});
}
