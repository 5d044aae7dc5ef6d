/* The JSON-LD processor that each thread keeps for reading entries, so that a context is compiled
 * once and not for every entry. It is freed when the thread ends. */
#ifndef FC_STORE_MODEL_DOCUMENT_JSONLD_PROCESSOR_H
#define FC_STORE_MODEL_DOCUMENT_JSONLD_PROCESSOR_H

#include "store/rdf/contexts/contexts.h"
#include "store/rdf/jsonld/lossless.h"

/* A warning callback for struct fc_ld_options that does nothing. A processor that has such a
 * callback is lenient: it carries on after invalid JSON-LD. */
enum fc_err fc_processor_ignore_warning(void *ctx, const struct fc_ld_odd *warning);

/* Creates a processor that also knows `contexts`, which may be NULL and must outlive it. The caller
 * destroys it. Fails with FC_E_NOMEM. */
enum fc_err fc_processor_create(const struct fc_contexts *contexts, struct fc_ld **ld);

/* Takes the thread's processor, or creates one. The caller must return it with
 * fc_processor_release, or destroy it. Fails with FC_E_NOMEM. */
enum fc_err fc_processor_acquire(struct fc_ld **ld);
void fc_processor_release(struct fc_ld *ld);

#endif
