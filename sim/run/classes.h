/* Which class each node of a run belongs to, and the settings that follow from it. A class is a
 * named group of nodes with common settings, such as bandwidth and protocols. The initial nodes are
 * those that the scenario starts with; others may join later.
 *
 * Classes are numbered as in the scenario. Nodes that no class takes form one more class, "other",
 * which has the settings of the scenario's sections `federation` and `links`. If the scenario
 * declares no classes, it is the only one. The assignment depends only on the seed and on the
 * scenario, not on the run's random generator. */
#ifndef FC_SIM_CLASSES_H
#define FC_SIM_CLASSES_H

#include "sim/run/run.h"

enum { FC_CLASS_NONE = 0xffff };

struct fc_class {
    struct fc_class_spec spec; /* with inherited values filled in; a bandwidth of 0 is unlimited */
    uint32_t size;             /* the number of its initial nodes */
    uint32_t *members;         /* their numbers, ascending */
};

struct fc_classes {
    struct fc_class *list;
    uint32_t count;
    bool declared;         /* the scenario has `classes:` */
    uint16_t *class_of;    /* the class of each node, or FC_CLASS_NONE */
    uint32_t *members;     /* the initial nodes by class; each class points to its part */
    uint32_t nodes, total; /* the initial nodes, and the length of `class_of` */
    uint64_t seed;
};

/* Assigns the initial nodes. `total` also counts later joiners and participants without a node. The
 * scenario must outlive the result, which must be finished even on failure. Returns FC_E_NOMEM, or
 * FC_E_ARG with a message. */
enum fc_err fc_classes_init(struct fc_classes *classes, const struct fc_scenario *scenario,
                            uint32_t total, struct fc_error *error);
void fc_classes_finish(struct fc_classes *classes); /* all zero is fine */

/* Returns the index of the class with this name, or FC_CLASS_NONE. */
uint32_t fc_classes_find(const struct fc_classes *classes, const char *name);

/* Returns a node's class. That is FC_CLASS_NONE for a participant without a node, and for a node
 * that has not joined yet. */
static inline uint32_t fc_classes_of(const struct fc_classes *classes, uint32_t node)
{
    return node < classes->total ? classes->class_of[node] : FC_CLASS_NONE;
}

/* The settings of a node's class; NULL for FC_CLASS_NONE. */
static inline const struct fc_class_spec *fc_classes_spec(const struct fc_classes *classes,
                                                          uint32_t node)
{
    uint32_t index = fc_classes_of(classes, node);
    return index == FC_CLASS_NONE ? nullptr : &classes->list[index].spec;
}

/* Whether a node is in the class with this name. The empty name matches every node. */
bool fc_classes_match(const struct fc_classes *classes, uint32_t node, const char *name);

/* Puts a later joiner into the named class. With the empty name, the class is drawn in proportion
 * to the classes' initial sizes. */
void fc_classes_join(struct fc_classes *classes, uint32_t node, const char *name);

/* A node's own values, drawn from the ranges of its class. A bandwidth of 0 is unlimited. */
struct fc_class_draw {
    uint64_t up_bps, down_bps, verify_us; /* `verify_us` is the time to verify one message */
};

struct fc_class_draw fc_classes_draw(const struct fc_classes *classes, uint32_t node);

#endif
