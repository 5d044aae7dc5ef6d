/* Searching while the reader types: the last word may be unfinished. */
#ifndef FC_NODE_CONTROL_SEARCH_TYPING_H
#define FC_NODE_CONTROL_SEARCH_TYPING_H

#include "store/util/bytes.h"

/* Appends the query. If it ends in a plain word, that also stands for the words that begin with it:
 * "cloud stor" becomes "cloud stor OR stor*". */
void fc_search_typing_expand(struct fc_span query, struct fc_buf *out);

#endif
