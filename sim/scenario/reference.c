#include <stdio.h>
#include <string.h>

#include "sim/scenario/fields.h"
#include "sim/scenario/text.h"

static void put_words(const char *const *words, struct fc_buf *out)
{
    for (uint32_t i = 0; words[i]; i++) {
        if (i > 0)
            fc_buf_text(out, words[i + 1] ? ", " : " or ");
        fc_buf_text(out, words[i]);
    }
}

static void put_range(const struct fc_field *field, const char *name,
                      enum fc_quantity_kind quantity, struct fc_buf *out)
{
    fc_buf_text(out, name);
    if (field->max != UINT64_MAX) {
        fc_buf_text(out, ", ");
        fc_buf_quantity(out, quantity, field->min);
        fc_buf_text(out, " to ");
        fc_buf_quantity(out, quantity, field->max);
    }
    if (field->word)
        fc_buf_format(out, ", or %s", field->word);
}

static void put_value(const struct fc_field *field, struct fc_buf *out)
{
    char text[64];
    switch (field->kind) {
    case FC_FIELD_QUANTITY:
        put_range(field, fc_quantity_name(field->quantity), field->quantity, out);
        return;
    case FC_FIELD_RANGE:
        snprintf(text, sizeof text, "%s or %s range", fc_quantity_name(field->quantity),
                 fc_quantity_name(field->quantity));
        put_range(field, text, field->quantity, out);
        return;
    case FC_FIELD_LABEL:
        fc_buf_text(out, "name");
        return;
    case FC_FIELD_WORD:
    case FC_FIELD_NAME:
        put_words(field->words, out);
        return;
    case FC_FIELD_FLAG:
        fc_buf_text(out, "yes or no");
        return;
    case FC_FIELD_TEXT:
        fc_buf_format(out, "text, up to %u bytes", (unsigned)field->max);
        return;
    case FC_FIELD_TEXTS:
        fc_buf_format(out, "list of up to %u strings", (unsigned)field->max);
        return;
    case FC_FIELD_SHARE_OF:
        put_range(field, "share", FC_QUANTITY_SHARE, out);
        return;
    case FC_FIELD_COUNT_OF:
        put_range(field, "number", FC_QUANTITY_COUNT, out);
        return;
    case FC_FIELD_NODES:
        fc_buf_text(out, "list of numbers: [0, 5, 17]");
        return;
    case FC_FIELD_SITES:
        fc_buf_text(out, "list of names: [Paris, Oslo]");
        return;
    case FC_FIELD_EDGES:
        fc_buf_text(out, "list of pairs of sites: [[Paris, Frankfurt]]");
        return;
    case FC_FIELD_COUNTRIES:
        fc_buf_text(out, "list of codes: [DE, FR], or share");
        return;
    }
}

/* What stands when the key is left out. */
static void put_preset(const struct fc_section *section, const struct fc_field *field,
                       struct fc_buf *out)
{
    struct fc_scenario scratch = {0}; /* large enough for any section and item */
    size_t before = out->len;
    _Static_assert(sizeof scratch >= sizeof(struct fc_fault_spec), "an item fits");
    if (field->needed_by != 0 && field->needed_by == (field->of ? field->of : UINT64_MAX)) {
        fc_buf_text(out, "needed");
        return;
    }
    if (fc_field_preset(field, &scratch) == FC_OK && !fc_field_write(field, &scratch, out))
        out->len = before;
    fc_field_finish(field, &scratch);
    if (out->len == before && section->item_bytes > 0)
        fc_buf_text(out, "none");
}

/* The words of items that have it, or those that have it not, whichever are fewer; neither when all
 * have. */
static void put_bits(uint64_t bits, const char *(*word)(uint32_t index), uint32_t count,
                     struct fc_buf *out)
{
    uint64_t all = (1ull << count) - 1;
    bool first = true, most = 2 * (uint32_t)__builtin_popcountll(bits & all) > count;
    if ((bits & all) == all)
        return;
    fc_buf_text(out, most ? " (this key is not for " : " (for ");
    for (uint32_t i = 0; i < count; i++) {
        if ((bits >> i & 1) == most)
            continue;
        fc_buf_text(out, first ? "" : ", ");
        fc_buf_text(out, word(i));
        first = false;
    }
    fc_buf_text(out, ")");
}

static const char *fault_word(uint32_t index)
{
    return fc_fault_words[index];
}

static const char *dishonesty_word(uint32_t index)
{
    return fc_dishonesty_words[index];
}

static const char *kind_word(uint32_t index)
{
    return fc_topology_kind_name((enum fc_topology_kind)index);
}

static void put_cell(struct fc_span text, struct fc_buf *out)
{
    fc_buf_text(out, " | ");
    for (size_t i = 0; i < text.len; i++)
        fc_buf_format(out, "%s%c", text.data[i] == '|' ? "\\" : "", text.data[i]);
}

static void put_row(bool markdown, const char *key, struct fc_span value, struct fc_span preset,
                    struct fc_span help, struct fc_buf *out)
{
    if (markdown) {
        fc_buf_format(out, "| `%s`", key);
        put_cell(value, out);
        put_cell(preset, out);
        put_cell(help, out);
        fc_buf_text(out, " |\n");
        return;
    }
    fc_buf_format(out, "  %-16s%.*s", key, (int)value.len, (const char *)value.data);
    if (preset.len)
        fc_buf_format(out, " (%.*s)", (int)preset.len, (const char *)preset.data);
    fc_buf_format(out, "\n%18s%.*s\n", "", (int)help.len, (const char *)help.data);
}

static void put_fields(bool markdown, const struct fc_section *section, struct fc_buf *out)
{
    struct fc_buf value = {0}, preset = {0}, help = {0};
    for (uint32_t i = 0; i < section->field_count; i++) {
        const struct fc_field *field = &section->fields[i];
        fc_buf_clear(&value);
        fc_buf_clear(&preset);
        fc_buf_clear(&help);
        put_value(field, &value);
        put_preset(section, field, &preset);
        fc_buf_text(&help, field->help);
        if (field->of && section == &fc_sections[FC_SECTION_DISHONEST])
            put_bits(field->of, dishonesty_word, FC_DISHONEST_KINDS, &help);
        else if (field->of)
            put_bits(field->of, fault_word, FC_FAULT_KINDS, &help);
        put_row(markdown, field->name, fc_buf_span(&value), fc_buf_span(&preset),
                fc_buf_span(&help), out);
    }
    fc_buf_finish(&value);
    fc_buf_finish(&preset);
    fc_buf_finish(&help);
}

static void put_topology(bool markdown, struct fc_buf *out)
{
    struct fc_buf text = {0};
    char key[FC_TOPOLOGY_KEY_MAX];
    for (uint32_t i = 0; i < FC_TOPOLOGY_KINDS; i++) {
        if (i > 0)
            fc_buf_text(&text, i + 1 < FC_TOPOLOGY_KINDS ? ", " : " or ");
        fc_buf_text(&text, kind_word(i));
    }
    put_row(markdown, "kind", fc_buf_span(&text), fc_span_str("whole"),
            fc_span_str("The topology generator. It determines which other keys apply"), out);
    put_row(markdown, "file", fc_span_str("path"), fc_span_str("none"),
            fc_span_str("A topology file to read instead of generating a topology. The path is "
                        "relative to the scenario's directory"),
            out);
    for (int i = 0; i < FC_IMPORT_LATENCY; i++) /* the others are among the generators' keys */
        put_row(markdown, fc_import_params[i].key, fc_span_str("text; needs `file`"),
                fc_span_str(""), fc_span_str(fc_import_params[i].summary), out);
    put_row(markdown, "sites", fc_span_str("number"), fc_span_str("as many as nodes"),
            fc_span_str("The number of sites to generate"), out);
    for (const struct fc_topology_param *param = fc_topology_params; param->name; param++) {
        if (strcmp(param->name, "nodes") == 0)
            continue;
        snprintf(key, sizeof key, "%s", param->name);
        for (char *at = key; *at; at++)
            *at = *at == '-' ? '_' : *at;
        fc_buf_clear(&text);
        fc_buf_text(&text, param->summary);
        put_bits(param->kinds, kind_word, FC_TOPOLOGY_KINDS, &text);
        put_row(markdown, key, fc_span_str(param->value), fc_span_str(""), fc_buf_span(&text), out);
    }
    fc_buf_finish(&text);
}

static void put_modules(bool markdown, struct fc_buf *out)
{
    put_row(markdown, "NAME.file", fc_span_str("path or name"), fc_span_str("NAME"),
            fc_span_str("Path of the shared object, relative to the scenario's directory. A "
                        "plain name is looked up in that directory, in FEDCAT_MODULE_PATH and "
                        "among the shipped modules"),
            out);
    put_row(markdown, "NAME.PARAMETER", fc_span_str("as the module declares"), fc_span_str(""),
            fc_span_str("`fedcat-sim list --module NAME` shows the parameters and their defaults"),
            out);
}

static void put_meanings_head(bool markdown, const char *key, struct fc_buf *out)
{
    fc_buf_format(out, markdown ? "\n| `%s` | description |\n| --- | --- |\n" : "\n  %s:\n", key);
}

static void put_meaning(bool markdown, const char *word, const char *meaning, struct fc_buf *out)
{
    fc_buf_format(out, markdown ? "| `%s` | %s |\n" : "    %-15s %s\n", word, meaning);
}

static void put_meanings(bool markdown, const struct fc_section *section, struct fc_buf *out)
{
    for (uint32_t i = 0; i < section->field_count; i++) {
        const struct fc_field *field = &section->fields[i];
        if (!field->meanings)
            continue;
        put_meanings_head(markdown, field->name, out);
        for (uint32_t j = 0; field->words[j]; j++)
            put_meaning(markdown, field->words[j], field->meanings[j], out);
    }
    if (section != &fc_sections[FC_SECTION_TOPOLOGY])
        return;
    put_meanings_head(markdown, "kind", out);
    for (uint32_t i = 0; i < FC_TOPOLOGY_KINDS; i++)
        put_meaning(markdown, kind_word(i), fc_topology_kind_summary((enum fc_topology_kind)i),
                    out);
}

void fc_scenario_reference(bool markdown, struct fc_buf *out)
{
    for (uint32_t i = 0; i < FC_SECTIONS; i++) {
        const struct fc_section *section = &fc_sections[i];
        const char *unnamed = markdown ? "(top)" : "Top-level keys";
        if (i > 0)
            fc_buf_text(out, "\n");
        fc_buf_format(out, markdown ? "### `%s`\n\n%s.\n\n" : "%s: %s\n",
                      section->name[0] ? section->name : unnamed, section->help);
        if (markdown)
            fc_buf_text(out,
                        "| key | value | default | description |\n| --- | --- | --- | --- |\n");
        if (i == FC_SECTION_TOPOLOGY)
            put_topology(markdown, out);
        else if (i == FC_SECTION_MODULES)
            put_modules(markdown, out);
        else
            put_fields(markdown, section, out);
        put_meanings(markdown, section, out);
    }
}
