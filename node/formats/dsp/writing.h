/* The state of writing one entry as a dataset of the Dataspace Protocol. It is shared by dataset.c,
 * distribution.c and other_properties.c. */
#ifndef FC_NODE_FORMATS_DSP_WRITING_H
#define FC_NODE_FORMATS_DSP_WRITING_H

#include "node/formats/dsp/dataset.h"

enum { FC_DSP_IRI_BYTES_MAX = 2048 };

struct fc_dsp_writing {
    const struct fc_dsp_offer *offer; /* the entry and its parsed document */
    const char *key; /* the dataset's id: the entry's key, or its id at its connector */
    const struct fc_dsp_value *node; /* the document's subject */
    struct fc_dsp_scratch scratch;   /* temporary memory */
    struct fc_json *json;            /* the output */
    /* For converting policies: the identifiers by which they may name this dataset, and callbacks
     * that look up policies in other entries. */
    struct fc_dsp_own own;
    size_t room;              /* bytes left for properties outside the protocol */
    struct fc_json *left_out; /* array with a message per omitted property; or NULL */
    size_t left_out_count;
    /* The access services with an endpoint that have been written so far. They are allocated in
     * `scratch`. */
    const struct fc_dsp_service *services;
    enum fc_err err; /* the first error */
};

/* Records in `left_out` that a property is missing or incomplete, and why. */
void fc_dsp_leave_out(struct fc_dsp_writing *writer, const char *name, const char *why);

/* Ends the array `left_out`, with the number of omissions that it does not name. */
void fc_dsp_end_left_out(struct fc_dsp_writing *writer);

/* Writes a property under `key`, or under its own name if `key` is NULL. Returns false if it cannot
 * be written, and records why in `left_out`. */
bool fc_dsp_write_property(struct fc_dsp_writing *writer, const char *key,
                           const struct fc_dsp_property *property);

/* Copies a node's remaining properties. `written` is a NULL-terminated list of the local names or
 * IRIs of those already written in the protocol's form. */
void fc_dsp_write_rest(struct fc_dsp_writing *writer, const struct fc_dsp_value *node,
                       const char *const *written);

/* Writes the node's types other than `main_type` as rdf:type statements, because "@type" is a
 * single string in the protocol. */
void fc_dsp_write_types(struct fc_dsp_writing *writer, const struct fc_dsp_value *node,
                        const char *main_type);

/* Writes the member "distribution": the distributions in the document, or else one for a service's
 * endpoint. Returns false if none has a URL or an endpoint. */
bool fc_dsp_write_distributions(struct fc_dsp_writing *writer);

#endif
