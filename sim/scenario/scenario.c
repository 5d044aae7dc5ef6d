#include "sim/scenario/scenario.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/scenario/fields.h"

static enum fc_err preset_section(const struct fc_section *section, struct fc_scenario *scenario)
{
    enum fc_err err = FC_OK;
    if (section->item_bytes > 0)
        return FC_OK; /* an empty list */
    for (uint32_t i = 0; err == FC_OK && i < section->field_count; i++)
        err = fc_field_preset(&section->fields[i], (uint8_t *)scenario + section->offset);
    return err;
}

enum fc_err fc_scenario_init(struct fc_scenario *scenario, const char *name)
{
    enum fc_err err = FC_OK;
    memset(scenario, 0, sizeof *scenario);
    snprintf(scenario->name, sizeof scenario->name, "%s", name);
    for (uint32_t i = 0; err == FC_OK && i < FC_SECTIONS; i++)
        err = preset_section(&fc_sections[i], scenario);
    fc_topology_spec_init(&scenario->topology, FC_TOPOLOGY_WHOLE);
    scenario->topology.nodes = scenario->federation.nodes;
    if (err != FC_OK)
        fc_scenario_finish(scenario);
    return err;
}

void fc_scenario_finish(struct fc_scenario *scenario)
{
    for (uint32_t i = 0; i < FC_SECTIONS; i++)
        fc_section_finish(&fc_sections[i], scenario);
    free(scenario->topology_file);
    memset(scenario, 0, sizeof *scenario);
}

enum fc_err fc_scenario_read_text(const struct fc_scenario_source *source, const char *name,
                                  struct fc_span text, struct fc_yaml_node *root,
                                  struct fc_scenario *out)
{
    struct fc_yaml_fault fault;
    memset(out, 0, sizeof *out);
    enum fc_err err = fc_yaml_parse(text, FC_SCENARIO_BYTES_MAX, root, &fault);
    if (err != FC_OK) {
        const struct fc_yaml_node at = {.line = fault.line, .column = fault.column};
        return fc_scenario_fail(source, err, fault.line > 0 ? &at : NULL, "%s", fault.text);
    }
    err = fc_scenario_init(out, name);
    if (err != FC_OK)
        return fc_scenario_fail(source, err, NULL, "out of memory");
    err = fc_scenario_read(source, root, out);
    if (err != FC_OK)
        fc_scenario_finish(out);
    return err;
}

enum fc_err fc_scenario_copy(const struct fc_scenario *scenario, struct fc_scenario *out)
{
    struct fc_error error;
    const struct fc_scenario_source source = {scenario->name, false, &error};
    struct fc_buf text = {0};
    struct fc_yaml_node root = {0};
    memset(out, 0, sizeof *out);
    fc_scenario_write(scenario, &text);
    enum fc_err err = fc_buf_check(&text);
    if (err == FC_OK)
        err = fc_scenario_read_text(&source, scenario->name, fc_buf_span(&text), &root, out);
    fc_yaml_finish(&root);
    fc_buf_finish(&text);
    for (uint32_t i = 0; err == FC_OK && i < out->workload_count; i++)
        out->workload[i].line = scenario->workload[i].line;
    for (uint32_t i = 0; err == FC_OK && i < out->fault_count; i++)
        out->faults[i].line = scenario->faults[i].line;
    for (uint32_t i = 0; err == FC_OK && i < out->dishonest_count; i++)
        out->dishonest[i].line = scenario->dishonest[i].line;
    if (err == FC_OK)
        out->modules = scenario->modules; /* without the defaults that were written */
    out->federation.nodes_set = scenario->federation.nodes_set;
    return err;
}
