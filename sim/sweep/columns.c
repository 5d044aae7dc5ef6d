#include "sim/sweep/columns.h"

#include <stdlib.h>

#include "sim/scenario/classes.h"
#include "sim/scenario/module_load.h"
#include "sim/sweep/errors.h"

/* Adds the name "module.counter" to the summary for each counter of the protocol modules in use. */
static void name_counters(const struct fc_scenario *scenario, struct fc_summary *summary)
{
    const char *name;
    for (uint32_t i = 0; (name = fc_scenario_module_name(scenario, i)); i++) {
        struct fc_module module;
        struct fc_scenario_clash clash;
        if (!fc_scenario_uses_module(scenario, name) ||
            fc_scenario_load_module(scenario, name, &module, &clash) != FC_OK)
            continue;
        for (uint32_t j = 0;
             j < module.counter_count && summary->counter_count < FC_SUMMARY_COUNTERS_MAX; j++) {
            struct fc_summary_counter *counter = &summary->counters[summary->counter_count++];
            snprintf(counter->name, sizeof counter->name, "%s.%s", module.name,
                     module.protocol->counters[j]);
        }
    }
}

/* Whether some nodes may belong to none of the scenario's classes, and so form the implicit class
 * "other". If the number of nodes is not given, or a class has `each` (a size per site or country),
 * the sizes depend on the topology. The answer is then yes, because only the run can tell. */
static bool may_have_other_class(const struct fc_scenario *scenario)
{
    uint32_t sizes[FC_SCENARIO_CLASSES_MAX + 1];
    bool depends_on_topology = scenario->federation.nodes == 0;
    for (uint32_t i = 0; i < scenario->class_count; i++) {
        const struct fc_class_spec *class = &scenario->classes[i];
        /* A class without a size takes all remaining nodes. */
        if (class->pick.kind == FC_PICK_ALL && class->place.each == 0)
            return false;
        depends_on_topology = depends_on_topology || class->place.each != 0;
    }
    return depends_on_topology ||
           (fc_scenario_class_sizes(scenario, sizes) && sizes[scenario->class_count] > 0);
}

/* Adds the names of the node classes to the summary. The class "other" comes last. */
static void name_classes(const struct fc_scenario *scenario, struct fc_summary *summary)
{
    if (scenario->class_count == 0)
        return;
    summary->class_count = scenario->class_count;
    if (may_have_other_class(scenario))
        summary->class_count++;
    for (uint32_t i = 0; i < summary->class_count; i++)
        snprintf(summary->classes[i].name, sizeof summary->classes[i].name, "%s",
                 fc_scenario_class(scenario, i).name);
}

bool fc_sweep_columns(const struct fc_sweep *sweep, struct fc_summary_columns *columns)
{
    /* A summary without values, which only carries the names of one setting's measures. */
    struct fc_summary *names = malloc(sizeof *names);
    bool ok = names || fc_fail_memory();
    for (uint32_t i = 0; i < sweep->key_count; i++)
        fc_summary_columns_add_key(columns, fc_span_str(sweep->keys[i].name));
    /* Runs that differ only in their seed have the same columns, so look at the first of each
     * setting. */
    for (uint32_t number = 1; names && ok && number <= sweep->runs; number += sweep->seed_count) {
        struct fc_sweep_run run;
        struct fc_scenario scenario;
        fc_sweep_run(sweep, number, &run);
        ok = fc_sweep_scenario(sweep, &run, &scenario);
        if (!ok)
            break;
        fc_summary_init(names);
        name_counters(&scenario, names);
        name_classes(&scenario, names);
        fc_summary_columns_add_measures(columns, names);
        fc_scenario_finish(&scenario);
    }
    free(names);
    return ok;
}
