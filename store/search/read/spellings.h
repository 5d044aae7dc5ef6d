/* How documents write the labels and themes that searches count. The index has them folded, so that
 * "ISO/IEC 27001" and "Iso/iec 27001" are one value; people read it as most documents have it. */
#ifndef FC_STORE_SEARCH_READ_SPELLINGS_H
#define FC_STORE_SEARCH_READ_SPELLINGS_H

#include "store/search/read/run.h"

void fc_spellings_destroy(struct fc_spellings *spellings); /* NULL is fine */

/* A value of FC_FACET_LABEL or FC_FACET_THEME as people read it, kept with the result. Some
 * documents that have it are asked, and the answer serves the searches of the next thousand
 * commits. */
FC_MUST_USE enum fc_err fc_run_spelled(struct fc_run *run, enum fc_facet facet,
                                       struct fc_span value, struct fc_span *name);

#endif
