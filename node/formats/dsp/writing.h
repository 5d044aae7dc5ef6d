/* What the parts of a dataset have in common while it is written: dataset.c, distribution.c and,
 * beneath both, rest.c. */
#ifndef FC_NODE_FORMATS_DSP_WRITING_H
#define FC_NODE_FORMATS_DSP_WRITING_H

#include "node/formats/dsp/dataset.h"

enum { FC_DSP_IRI_BYTES_MAX = 2048 };

struct fc_dsp_writing {
    const struct fc_dsp_offer *offer;
    const char *key;                 /* the entry's, or what its connector calls it */
    const struct fc_dsp_value *node; /* what the document is about */
    struct fc_dsp_scratch scratch;
    struct fc_json *json;
    struct fc_dsp_own own;    /* what else the dataset is called */
    size_t room;              /* bytes for what stands beside the protocol's own */
    struct fc_json *left_out; /* an array: a sentence for each property that could not be written;
                               * NULL: none */
    size_t left_out_count;
    const struct fc_dsp_service *services; /* with an endpoint; in the scratch */
    enum fc_err err;
};

/* Notes in `left_out` that a property is missing or incomplete, and why. */
void fc_dsp_leave_out(struct fc_dsp_writing *w, const char *name, const char *why);
/* One property, under `key` or, NULL, by its name. False: it cannot be written, and is noted in
 * `left_out`. */
bool fc_dsp_write_property(struct fc_dsp_writing *w, const char *key,
                           const struct fc_dsp_property *property);
/* Writes what else a node says, as it says it. `elsewhere`: local names of what stands in the
 * protocol's form already; ends with NULL. */
void fc_dsp_write_rest(struct fc_dsp_writing *w, const struct fc_dsp_value *node,
                       const char *const *elsewhere);
/* Its types but for the one that the protocol gives it, as statements: "@type" is one text there.
 */
void fc_dsp_write_types(struct fc_dsp_writing *w, const struct fc_dsp_value *node, const char *but);
/* An address, whether it was written as an IRI or as a text; NULL: it is none. */
const char *fc_dsp_address(const struct fc_dsp_value *value);

/* "distribution": those that the document lists; else, of a service, its address. False: it says
 * nowhere where it is to be had. */
bool fc_dsp_write_distributions(struct fc_dsp_writing *w);

#endif
