/* The sentence that says who controls a federation, for commands, the API and the web page. It
 * counts keys, because a charter does not say which organisation holds each of them. */
#ifndef FC_NODE_CONTROL_I18N_CONTROL_SENTENCE_H
#define FC_NODE_CONTROL_I18N_CONTROL_SENTENCE_H

#include "node/control/i18n/messages.h"
#include "store/core/record/record.h"

enum { FC_CONTROL_SENTENCE_BYTES = 512 };

/* Writes the sentence as plain text, such as "any 2 of 3 keys decide; 2 can replace the governors".
 * Returns `out`. */
const char *fc_control_sentence(const struct fc_charter *charter, const struct fc_words *words,
                                char out[FC_CONTROL_SENTENCE_BYTES]);

#endif
