#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/scenario/fields.h"
#include "store/util/text/nearest.h"

struct path { /* "faults.2.at" in parts */
    char part[3][64];
    uint32_t count;
};

static bool split(const char *key, size_t len, struct path *path)
{
    memset(path, 0, sizeof *path);
    while (len > 0 && key[len - 1] == ' ')
        len--;
    for (const char *end = key + len; key <= end && path->count < 3;) {
        const char *dot = memchr(key, '.', (size_t)(end - key));
        const char *stop = dot ? dot : end;
        if (stop == key || (size_t)(stop - key) >= sizeof path->part[0])
            return false;
        memcpy(path->part[path->count++], key, (size_t)(stop - key));
        key = stop + 1;
        if (!dot)
            return true;
    }
    return false;
}

/* Makes room for one more item and moves it in. */
static enum fc_err add_item(const struct fc_section *section, struct fc_scenario *scenario,
                            const void *item)
{
    uint8_t *items;
    uint32_t count = fc_section_count(section, scenario);
    memcpy(&items, (uint8_t *)scenario + section->offset, sizeof items);
    items = realloc(items, (size_t)(count + 1) * section->item_bytes);
    if (!items)
        return FC_E_NOMEM;
    memcpy(items + (size_t)count * section->item_bytes, item, section->item_bytes);
    count++;
    memcpy((uint8_t *)scenario + section->offset, &items, sizeof items);
    memcpy((uint8_t *)scenario + section->count_offset, &count, sizeof count);
    return FC_OK;
}

static enum fc_err set_item(const struct fc_scenario_source *source,
                            const struct fc_section *section, uint32_t index,
                            const struct fc_yaml_node *value, struct fc_scenario *scenario)
{
    void *held = fc_section_item(section, scenario, index);
    void *item = malloc(section->item_bytes);
    if (!item)
        return fc_scenario_fail(source, FC_E_NOMEM, NULL, "out of memory");
    enum fc_err err = fc_scenario_read_item(source, section, value, item);
    if (err == FC_OK && !held) {
        err = add_item(section, scenario, item);
        if (err != FC_OK) {
            fc_item_finish(section, item);
            (void)fc_scenario_fail(source, err, NULL, "out of memory");
        }
    } else if (err == FC_OK) {
        memcpy((uint8_t *)item + section->line_offset, (uint8_t *)held + section->line_offset,
               sizeof(uint32_t));
        fc_item_finish(section, held);
        memcpy(held, item, section->item_bytes);
    }
    free(item);
    return err;
}

/* Another `what`: the item is written with it and read again, so that it has what goes with it. */
static enum fc_err set_word(const struct fc_scenario_source *source,
                            const struct fc_section *section, uint32_t index,
                            const struct fc_yaml_node *value, struct fc_scenario *scenario)
{
    const void *item = fc_section_item(section, scenario, index);
    uint8_t *scratch = calloc(1, section->item_bytes);
    struct fc_buf text = {0};
    struct fc_yaml_node root = {0};
    struct fc_yaml_fault fault;
    enum fc_err err = scratch ? fc_scenario_read_field(source, &section->fields[0], value, scratch)
                              : fc_scenario_fail(source, FC_E_NOMEM, NULL, "out of memory");
    if (err != FC_OK)
        goto out;
    fc_scenario_write_item(section, item, fc_item_word(section, scratch), &text);
    err = fc_buf_check(&text);
    if (err == FC_OK)
        err = fc_yaml_parse(fc_buf_span(&text), FC_SCENARIO_BYTES_MAX, &root, &fault);
    if (err != FC_OK)
        (void)fc_scenario_fail(source, err, NULL, "out of memory");
    else
        err = set_item(source, section, index, &root, scenario);
out:
    fc_yaml_finish(&root);
    fc_buf_finish(&text);
    free(scratch);
    return err;
}

static const char *section_at(const void *ctx, uint32_t index)
{
    (void)ctx;
    return index + 1 < FC_SECTIONS ? fc_sections[index + 1].name : NULL;
}

static enum fc_err fail_key(const struct fc_scenario_source *source, const char *name)
{
    const char *near = fc_nearest(name, section_at, NULL);
    char shown[48];
    fc_yaml_show(name, shown, sizeof shown);
    if (near)
        return fc_scenario_fail(source, FC_E_FORMAT, NULL,
                                "unknown section '%s'; did you mean '%s'?", shown, near);
    return fc_scenario_fail(source, FC_E_FORMAT, NULL,
                            "unknown section '%s'; 'fedcat-sim list --keys' shows all keys", shown);
}

/* Reads {key: value} into the section, so that an unknown key is told as in a file. */
static enum fc_err set_in_map(const struct fc_scenario_source *source,
                              const struct fc_section *section, char *key,
                              const struct fc_yaml_node *value, struct fc_scenario *scenario)
{
    struct fc_yaml_node name = {.kind = FC_YAML_SCALAR, .text = key}, held = *value;
    const struct fc_yaml_node map = {
        .kind = FC_YAML_MAP, .count = 1, .keys = &name, .nodes = &held};
    return fc_section_read(source, section, &map, scenario);
}

static enum fc_err set_in_list(const struct fc_scenario_source *source,
                               const struct fc_section *section, const struct path *path,
                               const struct fc_yaml_node *value, struct fc_scenario *scenario)
{
    uint64_t number = 0;
    bool numbered =
        strlen(path->part[1]) <= 4 && fc_span_uint(fc_span_str(path->part[1]), UINT32_MAX, &number);
    uint32_t index = (uint32_t)number, count = fc_section_count(section, scenario);
    for (uint32_t i = 0; !numbered && section == &fc_sections[FC_SECTION_CLASSES] && i < count; i++) {
        numbered = strcmp(scenario->classes[i].name, path->part[1]) == 0;
        index = i;
    }
    if (!numbered || index > count || (index == count && path->count == 3) ||
        index >= FC_SCENARIO_LIST_MAX)
        return fc_scenario_fail(source, FC_E_FORMAT, NULL,
                                "%s has %u items; specify one, such as %s.0 (%s.%u={...} adds one)",
                                section->name, count, section->name, section->name, count);
    if (path->count == 2)
        return set_item(source, section, index, value, scenario);
    void *item = fc_section_item(section, scenario, index);
    unsigned word = fc_item_word(section, item);
    const struct fc_field *field = fc_section_field(section, path->part[2], word);
    if (section->worded && field == &section->fields[0])
        return set_word(source, section, index, value, scenario);
    if (!field) {
        char known[300] = "";
        size_t used = 0;
        for (uint32_t i = 0; i < section->field_count; i++)
            if (fc_field_fits(&section->fields[i], word))
                used += (size_t)snprintf(known + used, sizeof known - used, "%s%s",
                                         used ? ", " : "", section->fields[i].name);
        return fc_scenario_fail(source, FC_E_FORMAT, NULL, "%s.%u has no key '%s'; it has %s",
                                section->name, index, path->part[2], known);
    }
    return fc_scenario_read_field(source, field, value, item);
}

static enum fc_err set_node(const struct fc_scenario_source *source, struct path *path,
                            const struct fc_yaml_node *value, struct fc_scenario *scenario)
{
    const struct fc_section *section = fc_section_find(path->part[0]);
    const struct fc_field *field =
        fc_section_field(&fc_sections[FC_SECTION_FILE], path->part[0], 0);
    if (field && path->count == 1)
        return fc_scenario_read_field(source, field, value, scenario);
    if (!section)
        return fail_key(source, path->part[0]);
    if (path->count == 1)
        return fc_section_read(source, section, value, scenario);
    if (section->item_bytes > 0)
        return set_in_list(source, section, path, value, scenario);
    if (path->count == 3 && section == &fc_sections[FC_SECTION_MODULES]) {
        struct fc_yaml_node key = {.kind = FC_YAML_SCALAR, .text = path->part[2]}, held = *value;
        const struct fc_yaml_node map = {
            .kind = FC_YAML_MAP, .count = 1, .keys = &key, .nodes = &held};
        return set_in_map(source, section, path->part[1], &map, scenario);
    }
    if (path->count == 3)
        return fc_scenario_fail(source, FC_E_FORMAT, NULL, "the keys of %s have no subkeys",
                                section->name);
    return set_in_map(source, section, path->part[1], value, scenario);
}

/* A map that fails halfway must leave nothing behind: none of its sections holds memory, but for
 * the topology's file. */
static enum fc_err set_whole(const struct fc_scenario_source *source, struct path *path,
                             const struct fc_yaml_node *value, struct fc_scenario *scenario)
{
    struct fc_scenario saved = *scenario;
    bool topology = strcmp(path->part[0], "topology") == 0;
    if (topology && saved.topology_file) {
        scenario->topology_file = strdup(saved.topology_file);
        if (!scenario->topology_file) {
            *scenario = saved;
            return fc_scenario_fail(source, FC_E_NOMEM, NULL, "out of memory");
        }
    }
    enum fc_err err = set_node(source, path, value, scenario);
    if (err != FC_OK && topology) {
        free(scenario->topology_file);
        *scenario = saved;
    } else if (err != FC_OK) {
        const struct fc_section *section = fc_section_find(path->part[0]);
        if (section && section->item_bytes == 0)
            *scenario = saved;
    } else if (topology) {
        free(saved.topology_file);
    }
    return err;
}

/* The selection of sites is set aside, so that an assignment that fails cannot free it. */
static enum fc_err set_placement(const struct fc_scenario_source *source, struct path *path,
                                 const struct fc_yaml_node *value, struct fc_scenario *scenario)
{
    struct fc_placement_spec saved = scenario->placement;
    struct fc_pick *where = &scenario->placement.place.where;
    *where = (struct fc_pick){0};
    enum fc_err err = set_node(source, path, value, scenario);
    if (err != FC_OK) {
        fc_pick_finish(where);
        scenario->placement = saved;
    } else if (where->kind == FC_PICK_ALL) {
        *where = saved.place.where;
    } else {
        fc_pick_finish(&saved.place.where);
    }
    return err;
}

static bool sets_nodes(const struct path *path, const struct fc_yaml_node *value)
{
    if (strcmp(path->part[0], "federation") != 0)
        return false;
    return path->count > 1 ? strcmp(path->part[1], "nodes") == 0
                           : value->kind == FC_YAML_MAP && fc_yaml_find(value, "nodes");
}

enum fc_err fc_scenario_set(struct fc_scenario *scenario, const char *assignment,
                            struct fc_error *error)
{
    char shown[120];
    fc_yaml_show(assignment, shown, sizeof shown);
    const struct fc_scenario_source source = {shown, false, error};
    const char *equals = strchr(assignment, '=');
    struct fc_yaml_node value;
    struct fc_yaml_fault fault;
    struct path path;
    if (!equals || !split(assignment, (size_t)(equals - assignment), &path))
        return fc_scenario_fail(&source, FC_E_FORMAT, NULL,
                                "expected key=value, such as federation.nodes=100");
    enum fc_err err = fc_yaml_parse(fc_span_str(equals + 1), FC_SCENARIO_BYTES_MAX, &value, &fault);
    if (err != FC_OK)
        return fc_scenario_fail(&source, err, NULL, "%s", fault.text);
    if (value.kind == FC_YAML_MAP && value.count == 0) /* nothing at all */
        err = fc_scenario_fail(&source, FC_E_FORMAT, NULL, "missing value after '='");
    bool had_file = scenario->topology_file != NULL;
    if (err == FC_OK)
        err = strcmp(path.part[0], "placement") == 0
                  ? set_placement(&source, &path, &value, scenario)
                  : set_whole(&source, &path, &value, scenario);
    if (err == FC_OK && sets_nodes(&path, &value))
        scenario->federation.nodes_set = scenario->federation.nodes != 0;
    if (err == FC_OK && !had_file && scenario->topology_file && !scenario->federation.nodes_set)
        scenario->federation.nodes = 0;
    if (err == FC_OK)
        scenario->topology.nodes = scenario->federation.nodes;
    fc_yaml_finish(&value);
    return err;
}

enum fc_err fc_scenario_set_small(struct fc_scenario *scenario, struct fc_error *error)
{
    struct fc_scenario copy;
    enum fc_err err = fc_scenario_copy(scenario, &copy);
    if (err != FC_OK) {
        return fc_error_set(error, err, "%s: out of memory", scenario->name);
    }
    for (uint32_t i = 0; err == FC_OK && i < scenario->small_count; i++)
        err = fc_scenario_set(&copy, scenario->small[i], error);
    copy.federation.nodes_set = scenario->federation.nodes_set; /* these are the scenario's own */
    if (err == FC_OK) {
        struct fc_scenario held = *scenario;
        *scenario = copy;
        copy = held;
    }
    fc_scenario_finish(&copy);
    return err;
}

bool fc_scenario_next_value(const char **list, struct fc_span *value)
{
    const char *at = *list;
    int depth = 0;
    char quote = 0;
    while (*at == ' ' || *at == ',')
        at++;
    const char *start = at;
    for (; *at && (quote || depth > 0 || *at != ','); at++) {
        if (quote)
            quote = *at == quote ? 0 : quote;
        else if (*at == '"' || *at == '\'')
            quote = *at;
        else if (*at == '[' || *at == '{')
            depth++;
        else if ((*at == ']' || *at == '}') && depth > 0)
            depth--;
    }
    const char *end = at;
    while (end > start && end[-1] == ' ')
        end--;
    *list = at;
    *value = fc_span(start, (size_t)(end - start));
    return end > start;
}
