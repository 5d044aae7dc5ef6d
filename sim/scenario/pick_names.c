/* Reads and writes selections (struct fc_pick) that name sites of the topology: `sites: [Paris,
 * Oslo]` and `edges: [[Paris, Frankfurt]]`.
 *
 * A selection's `count` is its number of sites or edges. Its `names` is a flat array with one name
 * per site, or two consecutive names per edge. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/scenario/fields.h"

static uint32_t names_per_item(const struct fc_pick *pick)
{
    return pick->kind == FC_PICK_EDGES ? 2 : 1;
}

static enum fc_err invalid_list_error(const struct fc_field *field, const struct fc_yaml_node *at,
                                      struct fc_field_fault *fault)
{
    fault->at = at;
    snprintf(fault->text, sizeof fault->text, "%s must be a list of 1 to %d %s", field->name,
             FC_SCENARIO_PICK_MAX,
             field->kind == FC_FIELD_EDGES ? "pairs of sites, such as [[Paris, Frankfurt]]"
                                           : "names, such as [Paris, Frankfurt]");
    return FC_E_FORMAT;
}

static enum fc_err read_name(const struct fc_yaml_node *node, char **name,
                             struct fc_field_fault *fault)
{
    if (node->kind != FC_YAML_SCALAR ||
        !fc_text_is_line(fc_span_str(node->text), 1, FC_TOPOLOGY_NAME_MAX - 1)) {
        fault->at = node;
        snprintf(fault->text, sizeof fault->text,
                 "the name of a site must be one line of 1 to %d bytes", FC_TOPOLOGY_NAME_MAX - 1);
        return FC_E_FORMAT;
    }
    *name = strdup(node->text);
    return *name ? FC_OK : FC_E_NOMEM;
}

enum fc_err fc_pick_read_names(const struct fc_field *field, const struct fc_yaml_node *node,
                               struct fc_pick *pick, struct fc_field_fault *fault)
{
    bool edges = field->kind == FC_FIELD_EDGES;
    enum fc_err err = FC_OK;
    if (node->kind != FC_YAML_LIST || node->count == 0 || node->count > FC_SCENARIO_PICK_MAX)
        return invalid_list_error(field, node, fault);
    *pick = (struct fc_pick){.kind = edges ? FC_PICK_EDGES : FC_PICK_SITES, .count = node->count};
    pick->names = calloc((size_t)node->count * names_per_item(pick), sizeof *pick->names);
    if (!pick->names)
        return FC_E_NOMEM;

    char **next = pick->names;
    for (uint32_t i = 0; err == FC_OK && i < node->count; i++) {
        const struct fc_yaml_node *item = &node->nodes[i];
        if (edges && (item->kind != FC_YAML_LIST || item->count != 2))
            return invalid_list_error(field, item, fault);
        for (uint32_t j = 0; err == FC_OK && j < names_per_item(pick); j++)
            err = read_name(edges ? &item->nodes[j] : item, next++, fault);
    }
    return err;
}

void fc_pick_write_names(const struct fc_pick *pick, struct fc_buf *out)
{
    for (size_t i = 0; i < pick->count; i++) {
        fc_buf_text(out, i == 0 ? "[" : ", ");
        if (pick->kind == FC_PICK_SITES) {
            fc_buf_quoted(out, pick->names[i]);
            continue;
        }
        fc_buf_text(out, "[");
        fc_buf_quoted(out, pick->names[2 * i]);
        fc_buf_text(out, ", ");
        fc_buf_quoted(out, pick->names[2 * i + 1]);
        fc_buf_text(out, "]");
    }
    fc_buf_text(out, "]");
}

void fc_pick_free_names(struct fc_pick *pick)
{
    for (uint32_t i = 0; pick->names && i < pick->count * names_per_item(pick); i++)
        free(pick->names[i]);
    free(pick->names);
}
