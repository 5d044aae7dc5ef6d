/* What a run records about its classes of nodes, and its warnings about them. */
#include <string.h>

#include "sim/run/classes.h"
#include "sim/run/priv.h"
#include "sim/scenario/classes.h"

/* The extra class is "other", for the nodes that no declared class takes. */
static_assert(FC_SCENARIO_CLASSES_MAX + 1 == FC_SUMMARY_CLASSES_MAX, "a summary has every class");

void fc_run_record_class(struct fc_run *run, uint32_t node)
{
    const struct fc_class_draw drawn = fc_classes_draw(&run->classes, node);
    const struct fc_results_member member = {
        .class = run->classes.declared ? fc_classes_of(&run->classes, node) : FC_RESULTS_NONE,
        .up_bps = drawn.up_bps,
        .down_bps = drawn.down_bps,
        .verify_us = drawn.verify_us};
    fc_results_member(run->results, node, &member);
}

/* Warns about classes without nodes, and about classes whose broadcast protocol (`spread`) or view
 * differs from that of the first class with nodes. */
static void warn_about_classes(struct fc_run *run)
{
    const struct fc_class *first = nullptr;
    for (uint32_t i = 0; i < run->classes.count; i++) {
        const struct fc_class *class = &run->classes.list[i];
        if (class->size == 0) {
            /* Warn only if the class asked for a share or for the remaining nodes. An empty class
             * is left out of the comparisons below, unless nodes join it later. */
            if (class->spec.pick.kind == FC_PICK_ALL || class->spec.pick.share_ppm != 0)
                fc_warn(&run->warnings, "empty-class", 1,
                        "class %s gets none of the %u nodes; raise its share or federation.nodes, "
                        "or give it a count",
                        class->spec.name, run->classes.nodes);
            if (!fc_scenario_class_has_joiners(run->scenario, class->spec.name))
                continue;
        }
        if (!first)
            first = class;
        if (strcmp(class->spec.spread, first->spec.spread) != 0)
            fc_warn(&run->warnings, "mixed-spread", 1,
                    "class %s runs %s and class %s runs %s: they exchange pushed deltas, but may "
                    "ignore or reject each other's control messages, so pruning and repair may "
                    "fail between them",
                    first->spec.name, first->spec.spread, class->spec.name, class->spec.spread);
        if (strcmp(class->spec.view, first->spec.view) != 0)
            fc_warn(&run->warnings, "mixed-view", 1,
                    "class %s has view %s and class %s has view %s: a link between them works only "
                    "if both ends keep it; check the components of the final overlay",
                    first->spec.name, first->spec.view, class->spec.name, class->spec.view);
    }
}

void fc_run_record_classes(struct fc_run *run)
{
    for (uint32_t i = 0; run->classes.declared && i < run->classes.count; i++)
        fc_results_add_class(run->results, run->classes.list[i].spec.name);
    for (uint32_t node = 0; node < run->classes.nodes; node++)
        fc_run_record_class(run, node);
    warn_about_classes(run);
}
