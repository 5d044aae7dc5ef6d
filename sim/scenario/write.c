#include "sim/scenario/fields.h"
#include "sim/scenario/module_load.h"

void fc_scenario_write_item(const struct fc_section *section, const void *item, unsigned word,
                            struct fc_buf *out)
{
    bool first = true;
    fc_buf_text(out, "{");
    for (uint32_t i = 0; i < section->field_count; i++) {
        const struct fc_field *field = &section->fields[i];
        if (!fc_field_fits(field, word) || !fc_field_fits(field, fc_item_word(section, item)))
            continue;
        size_t before = out->len;
        fc_buf_format(out, "%s%s: ", first ? "" : ", ", field->name);
        if (section->worded && i == 0)
            fc_buf_text(out, field->words[word]);
        else if (!fc_field_write(field, item, out)) {
            out->len = before;
            continue;
        }
        first = false;
    }
    fc_buf_text(out, "}");
}

static void write_map(const struct fc_section *section, const struct fc_scenario *scenario,
                      struct fc_buf *out)
{
    const char *indent = section->name[0] ? "  " : "";
    if (section->name[0])
        fc_buf_format(out, "%s:\n", section->name);
    for (uint32_t i = 0; i < section->field_count; i++) {
        size_t before = out->len;
        fc_buf_format(out, "%s%s: ", indent, section->fields[i].name);
        if (fc_field_write(&section->fields[i], (const uint8_t *)scenario + section->offset, out))
            fc_buf_text(out, "\n");
        else
            out->len = before;
    }
}

static void write_list(const struct fc_section *section, const struct fc_scenario *scenario,
                       struct fc_buf *out)
{
    const void *item;
    fc_buf_format(out, "%s:%s\n", section->name, fc_section_count(section, scenario) ? "" : " []");
    for (uint32_t i = 0; (item = fc_section_item(section, scenario, i)); i++) {
        fc_buf_text(out, "  - ");
        fc_scenario_write_item(section, item, fc_item_word(section, item), out);
        fc_buf_text(out, "\n");
    }
}

void fc_scenario_write(const struct fc_scenario *scenario, struct fc_buf *out)
{
    for (uint32_t i = 0; i < FC_SECTIONS; i++) {
        const struct fc_section *section = &fc_sections[i];
        if (i == FC_SECTION_TOPOLOGY)
            fc_scenario_topology_write(scenario, out);
        else if (i == FC_SECTION_MODULES)
            fc_scenario_write_modules(scenario, out);
        else if (section->item_bytes > 0)
            write_list(section, scenario, out);
        else
            write_map(section, scenario, out);
    }
}
