#include "node/formats/sheet/rows/service_countries.h"

#include "node/formats/sheet/service.h"
#include "store/util/append.h"

struct collection {
    struct fc_buf *out;
    bool has_own_sites;       /* so the size inherits none */
    bool has_column[FC_COLS]; /* in the service's rows */
};

static void add_text(const struct collection *collection, enum fc_sheet_field_id field,
                     const char *text)
{
    if (fc_sheet_states_countries(field) && !(field == FC_COL_HOSTING && collection->has_own_sites))
        fc_buf_format(collection->out, "%s\n", text);
}

static void add_row(struct fc_sheet_reading *reading, size_t row, struct collection *collection)
{
    const struct fc_sheet_layout *layout = fc_sheet_layout_of(reading, row);
    for (size_t i = 0; i < layout->column_count; i++) {
        const struct fc_cell *cell = fc_workbook_cell(&reading->book, row, i);
        const enum fc_sheet_field_id field = layout->columns[i].meaning.field;
        if (!layout->columns[i].is_imported)
            continue;
        collection->has_column[field] = true;
        if (cell)
            add_text(collection, field, fc_workbook_text(&reading->book, cell->text));
    }
}

static void add_published(struct fc_sheet_reading *reading, const char *key,
                          const struct collection *collection)
{
    const struct fc_sheet_sink *sink = reading->sink;
    struct fc_buf document = {};
    struct fc_sheet_model model = {};
    if (sink->get_published && sink->get_published(sink->ctx, key, &document) == FC_OK) {
        const struct fc_span bytes = fc_buf_span(&document);
        fc_sheet_model_load(&model, key, &bytes);
        for (const struct fc_sheet_text *cell = fc_sheet_render_entry(&model); cell;
             cell = cell->next)
            if (!collection->has_column[cell->field])
                add_text(collection, cell->field, cell->text);
    }
    fc_sheet_model_finish(&model);
    fc_buf_finish(&document);
}

static void collect(struct fc_sheet_reading *reading, const char *key, struct collection collection)
{
    fc_buf_clear(collection.out);
    for (size_t i = 0; i < reading->group_count; i++) {
        const struct fc_sheet_group *group = &reading->groups[i];
        if (strcmp((const char *)reading->keys.bytes + group->key, key) != 0)
            continue;
        for (size_t row = group->first; row; row = reading->next_rows[row])
            add_row(reading, row, &collection);
        break;
    }
    add_published(reading, key, &collection);
}

const char *fc_sheet_service_countries(struct fc_sheet_reading *reading)
{
    struct fc_sheet_model *model = &reading->model;
    const struct fc_sheet_statement *service =
        fc_sheet_first_link(model->subject, &fc_sheet_fields[FC_COL_VARIANT_OF].property);
    if (!service || !service->node->iri)
        return "";
    const bool has_own_sites =
        fc_sheet_first_link(model->subject, &fc_sheet_fields[FC_COL_HOSTING].property) != nullptr;
    const struct fc_hash name = fc_hash2("fedcat.sheet", fc_span_str(service->node->iri),
                                         fc_span(&has_own_sites, sizeof has_own_sites));
    if (!fc_hash_eq(&name, &reading->last_service))
        collect(reading, service->node->iri,
                (struct collection){.out = &reading->service_countries,
                                    .has_own_sites = has_own_sites});
    reading->last_service = name;
    reading->depends_on_service = true;
    return fc_sheet_copy_text(model, fc_buf_span(&reading->service_countries));
}
