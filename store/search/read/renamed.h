/* Finds a renamed member's offers under its new name, although they state an earlier one. */
#ifndef FC_STORE_SEARCH_READ_RENAMED_H
#define FC_STORE_SEARCH_READ_RENAMED_H

#include "store/search/read/search_run.h"

/* Adds the part's offers in the member's feed whose provider has one of its former names. */
enum fc_err fc_run_former_name_docs(struct fc_search_run *part, const struct fc_hash *member,
                                    struct fc_docs *docs);

/* The same for every renamed member that is now called `name`. */
enum fc_err fc_run_renamed_to(struct fc_search_run *part, struct fc_span name,
                              struct fc_docs *docs);

#endif
