/* Framing: arranges an entry's statements as a tree below one node, the subject, so that they can
 * be written as nested JSON. A node in the tree is either embedded, with all its properties, or a
 * reference that has only its identifier.
 *
 * Blank nodes, policies, rules, distributions and services are embedded wherever they occur. For
 * other nodes with an identifier, such as the publisher, enum fc_dsp_framing decides.
 *
 * Inside a policy, the terms of ODRL (the policy language) are recognised even without a JSON-LD
 * context. Any other undefined term there marks the policy as not understood, because dropping it
 * could remove a restriction. */
#ifndef FC_NODE_FORMATS_DSP_FRAME_H
#define FC_NODE_FORMATS_DSP_FRAME_H

#include "node/formats/dsp/scratch.h"
#include "node/formats/dsp/tree.h"

enum {
    /* The limit on values. It applies separately to the subject's policies and to the rest of the
     * tree. */
    FC_DSP_VALUES_MAX = 16384,
    FC_DSP_PROPERTIES_MAX = 512, /* per node */
    FC_DSP_NESTING_MAX = 24,
};

enum fc_dsp_framing {
    FC_DSP_FRAME_ONCE,   /* for writing: other named nodes are embedded at their first reference */
    FC_DSP_FRAME_ALWAYS, /* for following paths: named nodes are embedded at every reference */
    /* For writing one piece of an entry, such as a file: other named nodes stay references. */
    FC_DSP_FRAME_PART,
    FC_DSP_FRAME_POLICY, /* like FC_DSP_FRAME_ONCE, but the subject is itself a policy */
};

/* The message in `unknown` of a value that is incomplete because of FC_DSP_VALUES_MAX. Compare it
 * by address. */
extern const char fc_dsp_too_large[];

/* Builds the tree below `node`. It is allocated in the scratch and borrows from the statements.
 * Returns NULL if `node` is NULL, or if memory ran out, which the scratch records. */
struct fc_dsp_value *fc_dsp_frame(struct fc_dsp_scratch *scratch,
                                  const struct fc_statements *statements,
                                  const struct fc_stmt_node *node, enum fc_dsp_framing framing);

#endif
