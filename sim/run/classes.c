#include "sim/run/classes.h"

#include <stdlib.h>
#include <string.h>

#include "sim/network/distributions.h"
#include "sim/scenario/classes.h"

/* Each purpose has random numbers of its own, so that changing one leaves the others as they are.
 */
enum purpose { DRAW_ORDER = 1, DRAW_JOINER, DRAW_UP, DRAW_DOWN, DRAW_VERIFY };

static uint64_t draw(const struct fc_classes *classes, enum purpose purpose, uint32_t node,
                     uint64_t min, uint64_t max)
{
    return fc_sample_keyed(classes->seed, (uint64_t)purpose << 32 | node, min, max);
}

static bool lists_its_nodes(const struct fc_class *class)
{
    return class->spec.pick.kind == FC_PICK_LIST;
}

/* Whether the scenario makes all nodes of this class dishonest. */
static bool is_dishonest(const struct fc_scenario *scenario, const struct fc_class *class)
{
    for (uint32_t i = 0; i < scenario->dishonest_count; i++)
        if (scenario->dishonest[i].pick.kind == FC_PICK_ALL &&
            strcmp(scenario->dishonest[i].pick.class_name, class->spec.name) == 0)
            return true;
    return false;
}

/* The other nodes join through node 0, so it must be honest and accept connections. Returns false
 * if no class suits it. `vacancies` counts the unassigned places of each class. */
static bool assign_node_zero(struct fc_classes *classes, const struct fc_scenario *scenario,
                             uint32_t *vacancies)
{
    for (uint32_t i = 0; classes->class_of[0] == FC_CLASS_NONE && i < classes->count; i++) {
        const struct fc_class *class = &classes->list[i];
        if (vacancies[i] > 0 && !class->spec.dials_only && !is_dishonest(scenario, class)) {
            classes->class_of[0] = (uint16_t)i;
            vacancies[i]--;
        }
    }
    return classes->class_of[0] != FC_CLASS_NONE &&
           !classes->list[classes->class_of[0]].spec.dials_only;
}

/* Gives each unassigned node below `end` one of the vacant places, at random. With
 * `only_publishers`, only places in classes that publish are used. */
static void assign_below(struct fc_classes *classes, uint32_t *vacancies, uint32_t end,
                         bool only_publishers)
{
    uint32_t places = 0;
    for (uint32_t i = 0; i < classes->count; i++)
        if (!only_publishers || classes->list[i].spec.publishes)
            places += vacancies[i];

    for (uint32_t node = 0; node < end && places > 0; node++) {
        if (classes->class_of[node] != FC_CLASS_NONE)
            continue;
        /* Draw one of the vacant places, and find the class that it belongs to. */
        uint64_t place = draw(classes, DRAW_ORDER, node, 0, --places);
        for (uint32_t i = 0; classes->class_of[node] == FC_CLASS_NONE; i++) {
            if (only_publishers && !classes->list[i].spec.publishes)
                continue;
            if (place < vacancies[i]) {
                classes->class_of[node] = (uint16_t)i;
                vacancies[i]--;
            } else {
                place -= vacancies[i];
            }
        }
    }
}

static void list_members(struct fc_classes *classes)
{
    uint32_t listed[FC_SCENARIO_CLASSES_MAX + 1] = {}, start = 0;
    for (uint32_t i = 0; i < classes->count; i++) {
        classes->list[i].members = classes->members + start;
        start += classes->list[i].size;
    }
    for (uint32_t node = 0; node < classes->nodes; node++) {
        const uint16_t class = classes->class_of[node];
        classes->list[class].members[listed[class]++] = node;
    }
}

/* Assigns all initial nodes: first those that a class lists by number, then node 0, and then the
 * rest at random. Returns false if no class suits node 0. */
static bool assign_nodes(struct fc_classes *classes, const struct fc_scenario *scenario)
{
    uint32_t vacancies[FC_SCENARIO_CLASSES_MAX + 1] = {}, feeds = scenario->federation.feeds;
    for (uint32_t i = 0; i < classes->count; i++) {
        const struct fc_class *class = &classes->list[i];
        vacancies[i] = lists_its_nodes(class) ? 0 : class->size;
        for (uint32_t j = 0; lists_its_nodes(class) && j < class->size; j++)
            classes->class_of[class->spec.pick.list[j]] = (uint16_t)i;
    }
    if (!assign_node_zero(classes, scenario, vacancies))
        return false;
    /* Feed i is hosted by node i: if there are few feeds, their hosts should be publishers. */
    if (feeds < classes->nodes)
        assign_below(classes, vacancies, feeds, true);
    assign_below(classes, vacancies, classes->nodes, false);
    list_members(classes);
    return true;
}

enum fc_err fc_classes_init(struct fc_classes *classes, const struct fc_scenario *scenario,
                            uint32_t total, struct fc_error *error)
{
    uint32_t sizes[FC_SCENARIO_CLASSES_MAX + 1];
    /* `sizes` gets one more element than there are declared classes, for "other". */
    bool fits = fc_scenario_class_sizes(scenario, sizes);
    *classes = (struct fc_classes){.count = scenario->class_count,
                                   .declared = scenario->class_count > 0,
                                   .nodes = scenario->federation.nodes,
                                   .total = total,
                                   .seed = scenario->seed};
    classes->list = calloc(classes->count + 1u, sizeof *classes->list);
    classes->class_of = malloc((total + 1u) * sizeof *classes->class_of);
    classes->members = calloc(classes->nodes + 1u, sizeof *classes->members);
    if (!classes->list || !classes->class_of || !classes->members)
        return FC_E_NOMEM;
    memset(classes->class_of, 0xff, (total + 1u) * sizeof *classes->class_of); /* FC_CLASS_NONE */

    if (fits && sizes[classes->count] > 0)
        classes->count++; /* the class "other" has nodes */
    for (uint32_t i = 0; fits && i < classes->count; i++)
        classes->list[i] =
            (struct fc_class){.spec = fc_scenario_class(scenario, i), .size = sizes[i]};
    if (fits && (classes->nodes == 0 || assign_nodes(classes, scenario)))
        return FC_OK;
    return fc_error_set(
        error, FC_E_ARG, "%s: classes %s", scenario->name,
        fits ? "leave no place for node 0, which must be honest and accept connections "
               "because the other nodes join through it"
             : "have more nodes than the federation");
}

void fc_classes_finish(struct fc_classes *classes)
{
    free(classes->list);
    free(classes->class_of);
    free(classes->members);
    *classes = (struct fc_classes){};
}

uint32_t fc_classes_find(const struct fc_classes *classes, const char *name)
{
    for (uint32_t i = 0; i < classes->count; i++)
        if (strcmp(classes->list[i].spec.name, name) == 0)
            return i;
    return FC_CLASS_NONE;
}

bool fc_classes_match(const struct fc_classes *classes, uint32_t node, const char *name)
{
    if (name[0] == 0)
        return true;
    const struct fc_class_spec *spec = fc_classes_spec(classes, node);
    return spec && strcmp(spec->name, name) == 0;
}

void fc_classes_join(struct fc_classes *classes, uint32_t node, const char *name)
{
    uint32_t index = fc_classes_find(classes, name);
    if (index == FC_CLASS_NONE) {
        uint64_t place = draw(classes, DRAW_JOINER, node, 0, classes->nodes - 1);
        for (index = 0; place >= classes->list[index].size; index++)
            place -= classes->list[index].size;
    }
    classes->class_of[node] = (uint16_t)index;
}

struct fc_class_draw fc_classes_draw(const struct fc_classes *classes, uint32_t node)
{
    const struct fc_class_spec *spec = fc_classes_spec(classes, node);
    if (!spec)
        return (struct fc_class_draw){};
    /* Each range is an array of its minimum and its maximum. */
    return (struct fc_class_draw){
        .up_bps = draw(classes, DRAW_UP, node, spec->up_bps[0], spec->up_bps[1]),
        .down_bps = draw(classes, DRAW_DOWN, node, spec->down_bps[0], spec->down_bps[1]),
        .verify_us = draw(classes, DRAW_VERIFY, node, spec->verify_us[0], spec->verify_us[1])};
}
