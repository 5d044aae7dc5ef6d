/* What a service's line in the table of machines says: its cells, the marks that set it apart, and
 * the remarks that become footnotes. The page and the terminal only lay these out. */
#include "node/control/rows/builder.h"
#include "node/control/rows/machine_columns.h"
#include "store/model/description/origin.h"
#include "store/util/append.h"

static const char *message(const struct fc_row_builder *builder, const char *key)
{
    return fc_word(builder->reader->words, key);
}

/* Whether the offer or one of its flavours has this code. A NULL code means a quantity of 0. */
static bool has_value(const struct fc_description *description, enum fc_attribute attribute,
                      const char *code)
{
    for (uint32_t i = 0; i <= description->flavour_count; i++) {
        const struct fc_attribute_values *values = description->attributes;
        if (i > 0)
            values = &description->flavours[i - 1].values;
        if (!values || !values->of[attribute].is_known)
            continue;
        if (code && strcmp(values->of[attribute].code, code) == 0)
            return true;
        if (!code && values->of[attribute].steps == 0)
            return true;
    }
    return false;
}

/* -- cells ------------------------------------------------------------------------------------- */

/* Returns the offer's value, or the range of its flavours' values. NULL if it has none. */
static const char *range_text(struct fc_row_builder *builder, enum fc_attribute attribute)
{
    const struct fc_description *description = builder->description;
    const struct fc_attribute_value *least = nullptr, *most = nullptr;
    if (description->attributes && description->attributes->of[attribute].is_known)
        return fc_row_attribute_text(builder, attribute, &description->attributes->of[attribute]);
    /* Codes have no range, so flavours that differ in one give none. */
    const bool is_quantity = fc_attributes[attribute].type == FC_ATTRIBUTE_QUANTITY;
    for (uint32_t i = 0; i < description->flavour_count; i++) {
        const struct fc_attribute_value *value = &description->flavours[i].values.of[attribute];
        if (value->is_known && least && !is_quantity && attribute != FC_ATTRIBUTE_GPU &&
            strcmp(value->code, least->code) != 0)
            return nullptr;
        if (value->is_known && (!least || value->steps < least->steps))
            least = value;
        if (value->is_known && (!most || value->steps > most->steps))
            most = value;
    }
    if (!least || !most)
        return nullptr;
    if (least->steps == most->steps)
        return fc_row_attribute_text(builder, attribute, most);
    return fc_row_join(builder, fc_row_attribute_text(builder, attribute, least), " – ",
                       fc_row_attribute_text(builder, attribute, most));
}

/* Reads like "2 × NVIDIA H100", with the memory of each as its note. */
static struct fc_row_item gpu_cell(struct fc_row_builder *builder)
{
    const struct fc_attribute_values *values = builder->description->attributes;
    const bool has_none = values && values->of[FC_ATTRIBUTE_GPUS].is_known &&
                          values->of[FC_ATTRIBUTE_GPUS].steps == 0;
    const char *count = has_none ? nullptr : range_text(builder, FC_ATTRIBUTE_GPUS);
    const char *model = range_text(builder, FC_ATTRIBUTE_GPU);
    const char *memory = range_text(builder, FC_ATTRIBUTE_GPU_MEMORY);
    if (!model)
        return (struct fc_row_item){.text = fc_row_join(builder, count, " × ", memory)};
    const char *text = fc_row_join(builder, count, " × ", model);
    return (struct fc_row_item){
        .text = text, .note = memory, .brief = fc_row_join(builder, text, " ", memory)};
}

static struct fc_row_item disk_cell(struct fc_row_builder *builder)
{
    struct fc_row_item cell = {.text = range_text(builder, FC_ATTRIBUTE_DISK)};
    /* A mark has the words, which would widen the column. */
    if (cell.text == message(builder, "machines.no_disk"))
        cell.brief = "0 GB";
    return cell;
}

/* Returns the first towns, and the number of the others: "Leipzig, Porto +2". */
static const char *towns_text(struct fc_row_builder *builder, uint32_t count_max)
{
    const struct fc_description *description = builder->description;
    const char *towns = nullptr;
    for (uint32_t i = 0; i < description->site_count && i < count_max; i++)
        if (description->sites[i].country)
            towns = fc_row_join(builder, towns, ", ", description->sites[i].town);
    if (towns && description->site_count > count_max)
        return fc_row_card_text(builder, towns, description->site_count - count_max);
    return towns;
}

/* Returns "Leipzig (DE)", "Germany" or "DE, FI, FR +2". */
static const char *brief_site_text(struct fc_row_builder *builder, const char *places)
{
    enum { CODES_MAX = 3 };
    const struct fc_desc_strings hosting = builder->description->hosting;
    const char *town = towns_text(builder, 1), *codes = nullptr;
    for (uint32_t i = 0; i < hosting.count && i < CODES_MAX; i++)
        codes = fc_row_join(builder, codes, ", ", hosting.items[i]);
    if (hosting.count > CODES_MAX)
        return fc_row_card_text(builder, codes, hosting.count - CODES_MAX);
    if (hosting.count > 1)
        return codes;
    if (town && codes)
        return fc_row_join(builder, town, " (", fc_row_join(builder, codes, "", ")"));
    return fc_row_join(builder, town, "", places);
}

static struct fc_row_item site_cell(struct fc_row_builder *builder)
{
    enum { TOWNS_IN_CELL = 3 };
    const struct fc_description *description = builder->description;
    const char *towns = towns_text(builder, TOWNS_IN_CELL), *places = nullptr;
    if (description->hosting.count > 0)
        places = fc_row_card_text(builder, fc_row_format_places(builder, description->hosting), 0);
    struct fc_row_item cell = {.text = places, .brief = brief_site_text(builder, places)};
    if (towns) {
        cell.text = towns;
        cell.note = places;
    }
    if (places && description->hosting_incomplete)
        cell.warning = message(builder, "hosting.incomplete");
    return cell;
}

/* -- marks and remarks ------------------------------------------------------------------------- */

static void add_text_mark(struct fc_row_builder *builder, const char *text)
{
    fc_row_add_mark(builder, (struct fc_row_item){.text = text});
}

static void add_warning_mark(struct fc_row_builder *builder, const char *warning)
{
    fc_row_add_mark(builder, (struct fc_row_item){.warning = warning});
}

/* A buyer expects x86 with cores and a disk of its own, so the marks name what is otherwise. */
static void add_hardware_marks(struct fc_row_builder *builder)
{
    const struct fc_description *description = builder->description;
    if (has_value(description, FC_ATTRIBUTE_ARCH, "arm64"))
        add_text_mark(builder, "ARM");
    if (has_value(description, FC_ATTRIBUTE_ARCH, "risc-v"))
        add_text_mark(builder, "RISC-V");
    if (has_value(description, FC_ATTRIBUTE_DEDICATED_CPU, "no"))
        add_text_mark(builder, message(builder, "machines.shared_cores"));
    if (has_value(description, FC_ATTRIBUTE_DISK, nullptr))
        add_text_mark(builder, message(builder, "machines.no_disk_mark"));
}

static void add_copy_mark(struct fc_row_builder *builder)
{
    const struct fc_provenance *provenance = builder->description->provenance;
    if (!provenance || provenance->origin != FC_OFFER_COPY)
        return;
    const char *copy = message(builder, "machines.copy"), *stated_by = fc_row_stated_by(builder);
    fc_row_add_mark(builder, (struct fc_row_item){.text = copy, .note = stated_by});
    fc_row_add_remark(builder, fc_row_join(builder, copy, ": ", stated_by));
}

/* Reads like "DE, US", with the countries' names in its text. */
static struct fc_row_item law_cell(struct fc_row_builder *builder)
{
    enum { CODES_SHOWN = 6 };
    const struct fc_desc_jurisdictions *jurisdictions = &builder->description->jurisdictions;
    const char *codes[CODES_SHOWN], *brief = nullptr;
    uint32_t count = 0, omitted = 0;
    for (uint32_t i = 0; i < jurisdictions->count; i++) {
        const char *country = jurisdictions->items[i].country;
        if (!country || fc_row_repeats_country(jurisdictions->items, i))
            continue;
        if (count == CODES_SHOWN) {
            omitted++;
            continue;
        }
        codes[count++] = country;
        brief = fc_row_join(builder, brief, ", ", country);
    }
    if (count == 0)
        return (struct fc_row_item){};
    const char *names = fc_row_format_places(builder, (struct fc_desc_strings){codes, count});
    return (struct fc_row_item){.text = fc_row_card_text(builder, names, omitted),
                                .brief = fc_row_card_text(builder, brief, omitted)};
}

static void add_law(struct fc_row_builder *builder, const struct fc_fact_row *jurisdiction,
                    struct fc_row_item *cell)
{
    const char *unknown = message(builder, "card.jurisdiction_unknown");
    if (builder->reader->has_law_column)
        *cell = law_cell(builder);
    /* The card's first text names the countries, if there are any. */
    for (uint32_t i = cell->text ? 1 : 0; i < jurisdiction->card.count; i++)
        if (strcmp(jurisdiction->card.items[i], unknown) == 0)
            add_warning_mark(builder, unknown);
        else
            fc_row_add_remark(builder, jurisdiction->card.items[i]);
    /* Such an offer passes a filter on the law, although its owners may be anywhere. */
    if (builder->reader->asks_about_law &&
        (builder->description->jurisdictions.unstated & (1U << FC_JURISDICTION_PARENT)))
        add_warning_mark(builder, message(builder, "machines.owners_unstated"));
}

void fc_row_machine_line(struct fc_row_builder *builder, struct fc_fact_rows *rows)
{
    struct fc_row_item *cells = rows->cells;
    cells[FC_MACHINE_VCPU].text = range_text(builder, FC_ATTRIBUTE_VCPU);
    cells[FC_MACHINE_RAM].text = range_text(builder, FC_ATTRIBUTE_RAM);
    cells[FC_MACHINE_DISK] = disk_cell(builder);
    cells[FC_MACHINE_GPU] = gpu_cell(builder);
    cells[FC_MACHINE_SITE] = site_cell(builder);
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++)
        if (!fc_machine_has_column((enum fc_attribute)i))
            cells[FC_MACHINE_COLUMNS + i].text = range_text(builder, (enum fc_attribute)i);

    add_hardware_marks(builder);
    rows->cost_marks_at = (uint32_t)(builder->marks.len / sizeof *rows->marks);
    fc_row_cost_cells(builder, cells);
    rows->cost_mark_count =
        (uint32_t)(builder->marks.len / sizeof *rows->marks) - rows->cost_marks_at;
    cells[FC_MACHINE_MONTHLY].warning = fc_row_origin_item(builder).warning;
    add_copy_mark(builder);
    fc_buf_put(&builder->marks, fc_buf_span(&builder->certificate_marks));
    builder->failed |= builder->certificate_marks.failed;
    add_warning_mark(builder, cells[FC_MACHINE_SITE].warning);
    add_warning_mark(builder, cells[FC_MACHINE_MONTHLY].warning);
    for (uint32_t i = 0; i < rows->count; i++)
        if (strcmp(rows->list[i].name, "jurisdiction") == 0)
            add_law(builder, &rows->list[i], &cells[FC_MACHINE_LAW]);
}

void fc_machine_line_add_distance(struct fc_fact_rows *rows, uint32_t distance_km)
{
    struct fc_row_item *site = &rows->cells[FC_MACHINE_SITE];
    struct fc_row_builder builder = {.arena = &rows->arena};
    char distance[32];
    (void)snprintf(distance, sizeof distance, "%u\u00a0km", distance_km);
    const char *copy = fc_row_copy_text(&builder, fc_span_str(distance));
    const char *brief = fc_row_join(&builder, site->brief, " · ", copy);
    if (!builder.failed)
        site->brief = brief;
}
