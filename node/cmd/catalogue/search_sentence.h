/* What `fedcat search` says about a sentence that it reads as filters. */
#ifndef FC_NODE_CMD_CATALOGUE_SEARCH_SENTENCE_H
#define FC_NODE_CMD_CATALOGUE_SEARCH_SENTENCE_H

#include "node/control/cli/cli.h"
#include "node/formats/sentence/sentence.h"
#include "store/util/json/json.h"

/* Prints the query, and the parts of `text` that are not applied. */
void fc_search_print_reading(const struct fc_sentence *sentence, struct fc_span text);

/* Tells the author of a script about --interpret, if it would change what is found. */
void fc_search_suggest_reading(const struct fc_cli *cli, const struct fc_sentence *sentence);

/* Writes the member `interpreted` as the API does, but with nothing to loosen. `language` is that
 * of the labels. Returns FC_E_NOMEM. */
enum fc_err fc_search_sentence_json(struct fc_json *json, const struct fc_sentence *sentence,
                                    struct fc_span text, struct fc_span language);

#endif
