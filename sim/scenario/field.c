#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/scenario/fields.h"
#include "store/util/ascii.h"
#include "store/util/field_table.h"
#include "store/util/sorted.h"
#include "store/util/text/nearest.h"

/* -- messages -----------------------------------------------------------------------------------
 */

static enum fc_err __attribute__((format(printf, 4, 5)))
fail(struct fc_field_fault *fault, enum fc_err err, const struct fc_yaml_node *at,
     const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(fault->text, sizeof fault->text, format, args);
    va_end(args);
    fault->at = at;
    return err;
}

static const char *word_at(const void *ctx, uint32_t index)
{
    return ((const char *const *)ctx)[index];
}

static enum fc_err fail_word(const struct fc_field *field, struct fc_field_fault *fault,
                             const struct fc_yaml_node *node)
{
    char list[400] = "", shown[48];
    size_t used = 0;
    const char *near = fc_nearest(node->text, word_at, field->words);
    for (uint32_t i = 0; field->words[i]; i++)
        used +=
            (size_t)snprintf(list + used, sizeof list - used, "%s%s",
                             i == 0 ? "" : (field->words[i + 1] ? ", " : " or "), field->words[i]);
    assert(used < sizeof list);
    fc_yaml_show(node->text, shown, sizeof shown);
    if (near)
        return fail(fault, FC_E_FORMAT, node, "%s must be %s, not '%s'; did you mean '%s'?",
                    field->name, list, shown, near);
    return fail(fault, FC_E_FORMAT, node, "%s must be %s, not '%s'", field->name, list, shown);
}

enum fc_err fc_scenario_fail(const struct fc_scenario_source *source, enum fc_err err,
                             const struct fc_yaml_node *at, const char *format, ...)
{
    struct fc_error *error = source->error;
    va_list args;
    va_start(args, format);
    (void)fc_error_vset(error, err, format, args);
    va_end(args);
    if (at && source->lines) {
        return fc_error_set(error, err, "%.200s:%u:%u: %s", source->name, at->line, at->column,
                            error->text);
    }
    return fc_error_set(error, err, "%.200s: %s", source->name, error->text);
}

bool fc_clash(struct fc_scenario_clash *clash, const char *key, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(clash->text, sizeof clash->text, format, args);
    va_end(args);
    snprintf(clash->key, sizeof clash->key, "%s", key);
    return false;
}

bool fc_clash_in(const struct fc_scenario_item *at, const char *key, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(at->clash->text, sizeof at->clash->text, format, args);
    va_end(args);
    snprintf(at->clash->key, sizeof at->clash->key, "%s.%u%s%s", at->list, at->index,
             key[0] ? "." : "", key);
    return false;
}

enum fc_err fc_scenario_read_field(const struct fc_scenario_source *source,
                                   const struct fc_field *field, const struct fc_yaml_node *node,
                                   void *base)
{
    struct fc_field_fault fault;
    enum fc_err err = fc_field_read(field, node, base, &fault);
    return err == FC_OK ? FC_OK : fc_scenario_fail(source, err, fault.at, "%s", fault.text);
}

/* -- numbers ------------------------------------------------------------------------------------
 */

static void store(const struct fc_field *field, void *base, uint64_t value)
{
    fc_member_set_number((uint8_t *)base + field->offset, field->bytes, value);
}

static uint64_t fetch(const struct fc_field *field, const void *base)
{
    return fc_member_number((const uint8_t *)base + field->offset, field->bytes);
}

static bool in_range(const struct fc_field *field, uint64_t value)
{
    if (field->quantity == FC_QUANTITY_OFFSET)
        return (int64_t)value >= (int64_t)field->min && (int64_t)value <= (int64_t)field->max;
    return value >= field->min && value <= field->max;
}

static enum fc_err fail_range(const struct fc_field *field, enum fc_quantity_kind quantity,
                              const struct fc_yaml_node *node, struct fc_field_fault *fault)
{
    char min[FC_QUANTITY_TEXT_MAX], max[FC_QUANTITY_TEXT_MAX], shown[48];
    fc_quantity_write(quantity, field->min, min);
    fc_quantity_write(quantity, field->max, max);
    fc_yaml_show(node->text, shown, sizeof shown);
    return fail(fault, FC_E_BOUND, node, "'%s' is out of range; %s must be from %s to %s%s%s%s",
                shown, field->name, min, max, field->word ? ", or '" : "",
                field->word ? field->word : "", field->word ? "'" : "");
}

static enum fc_err need_scalar(const struct fc_field *field, const struct fc_yaml_node *node,
                               struct fc_field_fault *fault)
{
    if (node->kind == FC_YAML_SCALAR)
        return FC_OK;
    return fail(fault, FC_E_FORMAT, node, "%s must be a single value, not a %s", field->name,
                node->kind == FC_YAML_LIST ? "list" : "map");
}

static enum fc_err read_quantity(const struct fc_field *field, enum fc_quantity_kind quantity,
                                 const struct fc_yaml_node *node, uint64_t *value,
                                 struct fc_field_fault *fault)
{
    struct fc_error what;
    enum fc_err err = need_scalar(field, node, fault);
    if (err != FC_OK)
        return err;
    if (field->word && strcmp(node->text, field->word) == 0) {
        *value = field->word_value;
        return FC_OK;
    }
    err = fc_quantity_parse(quantity, node->text, value, &what);
    if (err != FC_OK && field->word)
        return fail(fault, err, node, "%s; or '%s'", what.text, field->word);
    if (err != FC_OK)
        return fail(fault, err, node, "%s", what.text);
    /* No time, no bandwidth: that is what the word says; no nodes are not. */
    bool word_is_zero = field->word && quantity != FC_QUANTITY_COUNT &&
                        (field->word_value == 0 || field->kind == FC_FIELD_RANGE);
    if (!in_range(field, *value) && !(word_is_zero && *value == 0))
        return fail_range(field, quantity, node, fault);
    return FC_OK;
}

/* Two uint64_t. The field's word stands for both and cannot be one end of a range. */
static enum fc_err read_range(const struct fc_field *field, const struct fc_yaml_node *node,
                              void *base, struct fc_field_fault *fault)
{
    uint64_t sizes[2];
    enum fc_err err = need_scalar(field, node, fault);
    if (err != FC_OK)
        return err;
    char *copy = strdup(node->text);
    if (!copy)
        return FC_E_NOMEM;
    char *dots = strstr(copy, "..");
    struct fc_yaml_node least = *node, most = *node;
    struct fc_field end = *field;
    least.text = copy;
    most.text = dots ? dots + 2 + strspn(dots + 2, " ") : copy;
    if (dots) {
        while (dots > copy && dots[-1] == ' ')
            dots--;
        *dots = 0;
        end.word = NULL;
    }
    err = read_quantity(&end, field->quantity, &least, &sizes[0], fault);
    if (err == FC_OK)
        err = read_quantity(&end, field->quantity, &most, &sizes[1], fault);
    if (err == FC_OK && sizes[0] > sizes[1])
        err = fail(fault, FC_E_FORMAT, node, "%s must list the smaller %s first", field->name,
                   fc_quantity_name(field->quantity));
    if (err == FC_OK && sizes[0] == 0 && field->word)
        sizes[0] = sizes[1] = field->word_value;
    if (err == FC_OK)
        memcpy((uint8_t *)base + field->offset, sizes, sizeof sizes);
    fault->at = node;
    free(copy);
    return err;
}

/* -- words and texts ----------------------------------------------------------------------------
 */

static enum fc_err read_word(const struct fc_field *field, const struct fc_yaml_node *node,
                             void *base, struct fc_field_fault *fault)
{
    enum fc_err err = need_scalar(field, node, fault);
    if (err != FC_OK)
        return err;
    int index = fc_span_index(fc_span_str(node->text), field->words);
    char module[FC_MODULE_NAME_BYTES];
    if (field->or_module && fc_module_name_of(node->text, module)) {
        memcpy((uint8_t *)base + field->offset, module, sizeof module);
        return FC_OK;
    }
    if (field->or_module)
        return fail(
            fault, FC_E_FORMAT, node,
            "%s must be a name of 1 to %d letters, digits, '_' or '-', or a path to NAME.so",
            field->name, FC_MODULE_NAME_BYTES - 1);
    if (index < 0)
        return fail_word(field, fault, node);
    if (field->kind == FC_FIELD_WORD) {
        store(field, base, (uint64_t)index);
    } else {
        assert(strlen(node->text) < field->bytes);
        memset((uint8_t *)base + field->offset, 0, field->bytes);
        memcpy((uint8_t *)base + field->offset, node->text, strlen(node->text));
    }
    return FC_OK;
}

static enum fc_err read_label(const struct fc_field *field, const struct fc_yaml_node *node,
                              void *base, struct fc_field_fault *fault)
{
    enum fc_err err = need_scalar(field, node, fault);
    if (err != FC_OK)
        return err;
    size_t len = strlen(node->text);
    if (len == 0 || len >= field->bytes || strspn(node->text, FC_ASCII_ALNUM "_-") != len ||
        node->text[0] == '-') {
        char shown[48];
        fc_yaml_show(node->text, shown, sizeof shown);
        return fail(fault, FC_E_FORMAT, node,
                    "%s must be 1 to %u letters (a to z), digits, '_' or inner '-', not '%s'",
                    field->name, field->bytes - 1, shown);
    }
    memset((uint8_t *)base + field->offset, 0, field->bytes);
    memcpy((uint8_t *)base + field->offset, node->text, len);
    return FC_OK;
}

static enum fc_err read_flag(const struct fc_field *field, const struct fc_yaml_node *node,
                             void *base, struct fc_field_fault *fault)
{
    enum fc_err err = need_scalar(field, node, fault);
    if (err != FC_OK)
        return err;
    bool yes = strcmp(node->text, "yes") == 0 || strcmp(node->text, "true") == 0;
    if (!yes && strcmp(node->text, "no") != 0 && strcmp(node->text, "false") != 0) {
        char shown[48];
        fc_yaml_show(node->text, shown, sizeof shown);
        return fail(fault, FC_E_FORMAT, node, "%s must be yes or no, not '%s'", field->name, shown);
    }
    memcpy((uint8_t *)base + field->offset, &yes, sizeof yes);
    return FC_OK;
}

static enum fc_err read_text(const struct fc_field *field, size_t len_min, size_t len_max,
                             const struct fc_yaml_node *node, char **out,
                             struct fc_field_fault *fault)
{
    enum fc_err err = need_scalar(field, node, fault);
    if (err != FC_OK)
        return err;
    if (strlen(node->text) > len_max)
        return fail(fault, FC_E_BOUND, node, "%s has %zu bytes; the limit is %zu", field->name,
                    strlen(node->text), len_max);
    if (!fc_text_is_line(fc_span_str(node->text), len_min, len_max))
        return fail(fault, FC_E_BOUND, node, "%s must be one line of %zu to %zu bytes", field->name,
                    len_min, len_max);
    *out = strdup(node->text);
    return *out ? FC_OK : FC_E_NOMEM;
}

static void free_texts(char **texts, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        free(texts[i]);
    free(texts);
}

static enum fc_err need_list(const struct fc_field *field, const struct fc_yaml_node *node,
                             uint32_t max, struct fc_field_fault *fault)
{
    if (node->kind != FC_YAML_LIST)
        return fail(fault, FC_E_FORMAT, node, "%s must be a list, such as [%s]", field->name,
                    field->kind == FC_FIELD_NODES   ? "0, 5, 17"
                    : field->kind == FC_FIELD_TEXTS ? "federation.nodes=20"
                                                    : "DE, FR");
    if (node->count > max)
        return fail(fault, FC_E_BOUND, node, "%s has %u items; the limit is %u", field->name,
                    node->count, max);
    if (node->count == 0 && field->kind != FC_FIELD_TEXTS)
        return fail(fault, FC_E_FORMAT, node, "%s is an empty list", field->name);
    return FC_OK;
}

static enum fc_err read_texts(const struct fc_field *field, const struct fc_yaml_node *node,
                              void *base, struct fc_field_fault *fault)
{
    enum fc_err err = need_list(field, node, (uint32_t)field->max, fault);
    char **texts = err == FC_OK ? calloc(node->count + 1, sizeof *texts) : NULL;
    uint32_t count = 0;
    if (err == FC_OK && !texts)
        err = FC_E_NOMEM;
    for (; err == FC_OK && count < node->count; count++)
        err = read_text(field, 1, FC_SCENARIO_TEXT_MAX - 1, &node->nodes[count], &texts[count],
                        fault);
    if (err != FC_OK) {
        if (texts)
            free_texts(texts, count);
        return err;
    }
    uint8_t *at = (uint8_t *)base + field->offset;
    fc_field_finish(field, base);
    memcpy(at, &texts, sizeof texts);
    memcpy(at + sizeof texts, &count, sizeof count);
    return FC_OK;
}

/* -- picking nodes ------------------------------------------------------------------------------
 */

static int by_code(const void *a, const void *b)
{
    return memcmp(a, b, 2);
}

static enum fc_err read_nodes(const struct fc_field *field, const struct fc_yaml_node *node,
                              struct fc_pick *pick, struct fc_field_fault *fault)
{
    enum fc_err err = need_list(field, node, FC_SCENARIO_PICK_MAX, fault);
    if (err != FC_OK)
        return err;
    *pick = (struct fc_pick){.kind = FC_PICK_LIST, .count = node->count};
    pick->list = calloc(node->count, sizeof *pick->list);
    if (!pick->list)
        return FC_E_NOMEM;
    for (uint32_t i = 0; err == FC_OK && i < node->count; i++) {
        uint64_t value = 0;
        err = read_quantity(field, FC_QUANTITY_COUNT, &node->nodes[i], &value, fault);
        pick->list[i] = (uint32_t)value;
    }
    qsort(pick->list, pick->count, sizeof *pick->list, fc_compare_u32);
    for (uint32_t i = 1; err == FC_OK && i < pick->count; i++)
        if (pick->list[i - 1] == pick->list[i])
            err = fail(fault, FC_E_FORMAT, node, "%s lists %u twice", field->name, pick->list[i]);
    return err;
}

static enum fc_err read_countries(const struct fc_field *field, const struct fc_yaml_node *node,
                                  struct fc_pick *pick, struct fc_field_fault *fault)
{
    uint64_t share;
    *pick = (struct fc_pick){.kind = FC_PICK_COUNTRIES};
    if (node->kind == FC_YAML_SCALAR) {
        enum fc_err err = read_quantity(field, FC_QUANTITY_SHARE, node, &share, fault);
        pick->share_ppm = err == FC_OK ? (uint32_t)share : 0;
        if (err == FC_E_FORMAT)
            return fail(fault, err, node,
                        "%s must be a list of codes, such as [DE, FR], or a share, such as 33 %%",
                        field->name);
        return err;
    }
    enum fc_err err = need_list(field, node, FC_SCENARIO_PICK_MAX, fault);
    if (err != FC_OK)
        return err;
    pick->count = node->count;
    pick->countries = calloc(node->count, sizeof *pick->countries);
    if (!pick->countries)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < node->count; i++) {
        const char *code = node->nodes[i].kind == FC_YAML_SCALAR ? node->nodes[i].text : "";
        if (strlen(code) != 2 || code[0] < 'A' || code[0] > 'Z' || code[1] < 'A' || code[1] > 'Z')
            return fail(fault, FC_E_FORMAT, &node->nodes[i],
                        "a country must be two capital letters, such as DE");
        memcpy(pick->countries[i], code, 2);
    }
    qsort(pick->countries, pick->count, sizeof *pick->countries, by_code);
    for (uint32_t i = 1; i < pick->count; i++)
        if (memcmp(pick->countries[i - 1], pick->countries[i], 2) == 0)
            return fail(fault, FC_E_FORMAT, node, "%s lists %s twice", field->name,
                        pick->countries[i]);
    return FC_OK;
}

void fc_pick_finish(struct fc_pick *pick)
{
    fc_pick_free_names(pick);
    free(pick->list);
    free(pick->countries);
    *pick = (struct fc_pick){0};
}

static enum fc_err read_pick(const struct fc_field *field, const struct fc_yaml_node *node,
                             void *base, struct fc_field_fault *fault)
{
    struct fc_pick *pick = (struct fc_pick *)(void *)((uint8_t *)base + field->offset);
    struct fc_pick fresh = {0};
    uint64_t value = 0;
    enum fc_err err = FC_OK;
    bool share = field->kind == FC_FIELD_SHARE_OF;
    if (field->kind == FC_FIELD_NODES)
        err = read_nodes(field, node, &fresh, fault);
    else if (field->kind == FC_FIELD_COUNTRIES)
        err = read_countries(field, node, &fresh, fault);
    else if (field->kind == FC_FIELD_SITES || field->kind == FC_FIELD_EDGES)
        err = fc_pick_read_names(field, node, &fresh, fault);
    else
        err = read_quantity(field, share ? FC_QUANTITY_SHARE : FC_QUANTITY_COUNT, node, &value,
                            fault);
    if (err != FC_OK) {
        fc_pick_finish(&fresh);
        return err;
    }
    if (share)
        fresh = (struct fc_pick){.kind = FC_PICK_SHARE, .share_ppm = (uint32_t)value};
    else if (field->kind == FC_FIELD_COUNT_OF)
        fresh = (struct fc_pick){.kind = FC_PICK_COUNT, .count = (uint32_t)value};
    memcpy(fresh.class_name, pick->class_name, sizeof fresh.class_name);
    fc_pick_finish(pick);
    *pick = fresh;
    return FC_OK;
}

static bool write_pick(const struct fc_field *field, const struct fc_pick *pick, struct fc_buf *out)
{
    static const enum fc_pick_kind kinds[] = {
        [FC_FIELD_SHARE_OF] = FC_PICK_SHARE, [FC_FIELD_COUNT_OF] = FC_PICK_COUNT,
        [FC_FIELD_NODES] = FC_PICK_LIST,     [FC_FIELD_COUNTRIES] = FC_PICK_COUNTRIES,
        [FC_FIELD_SITES] = FC_PICK_SITES,    [FC_FIELD_EDGES] = FC_PICK_EDGES,
    };
    if (pick->kind != kinds[field->kind])
        return false;
    if (pick->names) {
        fc_pick_write_names(pick, out);
        return true;
    }
    bool share =
        field->kind == FC_FIELD_SHARE_OF || (field->kind == FC_FIELD_COUNTRIES && pick->count == 0);
    if (share || field->kind == FC_FIELD_COUNT_OF) {
        fc_buf_quantity(out, share ? FC_QUANTITY_SHARE : FC_QUANTITY_COUNT,
                        share ? pick->share_ppm : pick->count);
        return true;
    }
    for (uint32_t i = 0; i < pick->count; i++) {
        fc_buf_text(out, i == 0 ? "[" : ", ");
        if (field->kind == FC_FIELD_NODES)
            fc_buf_quantity(out, FC_QUANTITY_COUNT, pick->list[i]);
        else
            fc_buf_quoted(out, pick->countries[i]); /* NO is Norway, not a refusal */
    }
    fc_buf_text(out, "]");
    return true;
}

/* -- any field ----------------------------------------------------------------------------------
 */

enum fc_err fc_field_read(const struct fc_field *field, const struct fc_yaml_node *node, void *base,
                          struct fc_field_fault *fault)
{
    uint64_t value;
    char *text = NULL, **held = (char **)(void *)((uint8_t *)base + field->offset);
    enum fc_err err = FC_OK;
    *fault = (struct fc_field_fault){.at = node, .text = "out of memory"};
    switch (field->kind) {
    case FC_FIELD_QUANTITY:
        err = read_quantity(field, field->quantity, node, &value, fault);
        if (err == FC_OK)
            store(field, base, value);
        return err;
    case FC_FIELD_RANGE:
        return read_range(field, node, base, fault);
    case FC_FIELD_LABEL:
        return read_label(field, node, base, fault);
    case FC_FIELD_WORD:
    case FC_FIELD_NAME:
        return read_word(field, node, base, fault);
    case FC_FIELD_FLAG:
        return read_flag(field, node, base, fault);
    case FC_FIELD_TEXT:
        err = read_text(field, field->min, field->max, node, &text, fault);
        if (err == FC_OK) {
            free(*held);
            *held = text;
        }
        return err;
    case FC_FIELD_TEXTS:
        return read_texts(field, node, base, fault);
    case FC_FIELD_SHARE_OF:
    case FC_FIELD_COUNT_OF:
    case FC_FIELD_NODES:
    case FC_FIELD_COUNTRIES:
    case FC_FIELD_SITES:
    case FC_FIELD_EDGES:
        return read_pick(field, node, base, fault);
    }
    return FC_E_FORMAT;
}

static void write_quantity(const struct fc_field *field, const void *base, struct fc_buf *out)
{
    uint64_t value = fetch(field, base);
    if (field->word && value == field->word_value)
        fc_buf_text(out, field->word);
    else
        fc_buf_quantity(out, field->quantity, value);
}

/* Where the field's word is not 0, 0 means that the range is not set. */
static bool write_range(const struct fc_field *field, const uint64_t range[2], struct fc_buf *out)
{
    if (field->word && (range[0] == field->word_value || range[0] == 0)) {
        fc_buf_text(out, range[0] == field->word_value ? field->word : "");
        return range[0] == field->word_value;
    }
    fc_buf_quantity(out, field->quantity, range[0]);
    if (range[1] > range[0]) {
        fc_buf_text(out, "..");
        fc_buf_quantity(out, field->quantity, range[1]);
    }
    return true;
}

static void write_texts(char *const *texts, uint32_t count, struct fc_buf *out)
{
    fc_buf_text(out, "[");
    for (uint32_t i = 0; i < count; i++) {
        if (i > 0)
            fc_buf_text(out, ", ");
        fc_buf_quoted(out, texts[i]);
    }
    fc_buf_text(out, "]");
}

bool fc_field_write(const struct fc_field *field, const void *base, struct fc_buf *out)
{
    const uint8_t *at = (const uint8_t *)base + field->offset;
    char *const *text = (char *const *)(const void *)at;
    uint32_t count;
    switch (field->kind) {
    case FC_FIELD_QUANTITY:
        write_quantity(field, base, out);
        return true;
    case FC_FIELD_RANGE:
        return write_range(field, (const uint64_t *)(const void *)at, out);
    case FC_FIELD_LABEL:
        if (*at)
            fc_buf_quoted(out, (const char *)at);
        return *at != 0;
    case FC_FIELD_WORD:
        fc_buf_text(out, field->words[fetch(field, base)]);
        return true;
    case FC_FIELD_NAME:
        fc_buf_text(out, (const char *)at);
        return true;
    case FC_FIELD_FLAG:
        fc_buf_text(out, *(const bool *)at ? "yes" : "no");
        return true;
    case FC_FIELD_TEXT:
        if (*text)
            fc_buf_quoted(out, *text);
        return *text != NULL;
    case FC_FIELD_TEXTS:
        memcpy(&count, at + sizeof(char **), sizeof count);
        write_texts((char *const *)*text, count, out);
        return true;
    case FC_FIELD_SHARE_OF:
    case FC_FIELD_COUNT_OF:
    case FC_FIELD_NODES:
    case FC_FIELD_COUNTRIES:
    case FC_FIELD_SITES:
    case FC_FIELD_EDGES:
        return write_pick(field, (const struct fc_pick *)(const void *)at, out);
    }
    return false;
}

enum fc_err fc_field_preset(const struct fc_field *field, void *base)
{
    uint8_t *at = (uint8_t *)base + field->offset;
    memset(at, 0, field->bytes);
    switch (field->kind) {
    case FC_FIELD_QUANTITY:
    case FC_FIELD_WORD:
        store(field, base, field->preset);
        return FC_OK;
    case FC_FIELD_RANGE:
        memcpy(at, &field->preset, sizeof field->preset);
        memcpy(at + sizeof field->preset, &field->preset, sizeof field->preset);
        return FC_OK;
    case FC_FIELD_NAME:
        memcpy(at, field->words[0], strlen(field->words[0]));
        return FC_OK;
    case FC_FIELD_FLAG:
        *at = field->preset != 0;
        return FC_OK;
    case FC_FIELD_TEXT: /* one that may be empty is never NULL */
        if (field->min == 0)
            *(char **)(void *)at = strdup("");
        return field->min == 0 && !*(char **)(void *)at ? FC_E_NOMEM : FC_OK;
    case FC_FIELD_LABEL:
    case FC_FIELD_TEXTS:
    case FC_FIELD_SHARE_OF:
    case FC_FIELD_COUNT_OF:
    case FC_FIELD_NODES:
    case FC_FIELD_COUNTRIES:
    case FC_FIELD_SITES:
    case FC_FIELD_EDGES:
        return FC_OK;
    }
    return FC_OK;
}

void fc_field_finish(const struct fc_field *field, void *base)
{
    uint8_t *at = (uint8_t *)base + field->offset;
    uint32_t count = 0;
    switch (field->kind) {
    case FC_FIELD_QUANTITY:
    case FC_FIELD_RANGE:
    case FC_FIELD_LABEL:
    case FC_FIELD_WORD:
    case FC_FIELD_NAME:
    case FC_FIELD_FLAG:
        return;
    case FC_FIELD_TEXT:
        free(*(char **)(void *)at);
        memset(at, 0, sizeof(char *));
        return;
    case FC_FIELD_TEXTS:
        memcpy(&count, at + sizeof(char **), sizeof count);
        free_texts(*(char ***)(void *)at, count);
        memset(at, 0, sizeof(char **));
        memset(at + sizeof(char **), 0, sizeof count);
        return;
    case FC_FIELD_SHARE_OF:
    case FC_FIELD_COUNT_OF:
    case FC_FIELD_NODES:
    case FC_FIELD_COUNTRIES:
    case FC_FIELD_SITES:
    case FC_FIELD_EDGES:
        fc_pick_finish((struct fc_pick *)(void *)at);
        return;
    }
}
