/* Messages for invalid JSON. Each function sets the line, the column and the text of `error`, which
 * may be NULL. */
#ifndef FC_STORE_UTIL_JSON_SYNTAX_ERROR_H
#define FC_STORE_UTIL_JSON_SYNTAX_ERROR_H

#include "store/util/json/parser.h"

/* For a text that fc_utf8_valid has refused. Returns FC_E_JSON. */
enum fc_err fc_json_encoding_error(struct fc_span text, struct fc_error *error);

/* For a parser that has failed with FC_E_JSON in `text`, which must be UTF-8. Returns FC_E_JSON, or
 * FC_E_NOMEM. */
enum fc_err fc_json_syntax_error(const struct fc_json_parser *parser, struct fc_span text,
                                 struct fc_error *error);

/* For a parser that has stopped at an array or object beyond `depth_max` levels. */
void fc_json_depth_error(const struct fc_json_parser *parser, struct fc_span text,
                         unsigned depth_max, struct fc_error *error);

#endif
