/* Visits every statement beneath an offer, whatever its vocabulary. The path to a statement tells
 * what a country there could mean, and so distinguishes a support office from a storage site. */
#ifndef FC_STORE_MODEL_DESCRIPTION_WALK_H
#define FC_STORE_MODEL_DESCRIPTION_WALK_H

#include "store/model/description/describer.h"

enum fc_walk_context {
    FC_WALK_OFFER,    /* a country here may be a site, and may bring its law */
    FC_WALK_SITE,     /* within a location that hosting.c has taken as a site */
    FC_WALK_COMPANY,  /* beneath a company or a governing law, so it can only bring its law */
    FC_WALK_HARMLESS, /* beneath a contact, an auditor, an area served or the like */
};

enum { FC_WALK_DEPTH_MAX = 32 };

struct fc_walk_step {
    const struct fc_walk_step *above; /* NULL at the offer's own properties */
    struct fc_desc_node *holder;      /* the node that has the statement */
    struct fc_desc_object *object;
    struct fc_desc_node *target; /* the object's node if the document describes it, else NULL */
    enum fc_walk_context context;
    bool is_cut; /* the target lies too deep, and is not visited */
};

typedef void fc_walk_visitor(void *ctx, const struct fc_walk_step *step);

/* Calls `visit` for each statement, at most once for each context. The walk spends no budget. It
 * uses no `visit_mark`, so the visitor may start searches, but no other walk. */
void fc_desc_walk(struct fc_describer *describer, fc_walk_visitor *visit, void *ctx);

/* Whether any node has the property. If none has, a walk that looks for it can be saved. */
bool fc_desc_any_has(const struct fc_describer *describer, enum fc_property property);

/* Whether countries beneath this statement say nothing about the offer's sites or its law. */
bool fc_desc_is_harmless(const struct fc_desc_object *object);

/* Returns the names of the properties that lead to the statement, separated by slashes. */
const char *fc_walk_path(struct fc_describer *describer, const struct fc_walk_step *step);

#endif
