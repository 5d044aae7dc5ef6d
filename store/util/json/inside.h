/* Functions shared by the files that read and write JSON. */
#ifndef FC_STORE_UTIL_JSON_INSIDE_H
#define FC_STORE_UTIL_JSON_INSIDE_H

#include "store/util/json/parser.h"

/* Reads any value, also a text or a number alone; of a name that is there twice, the last one
 * counts. FC_E_JSON, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_json_load(struct fc_span bytes, struct fc_json_value **value);
/* Appends a value on one line without spaces. FC_E_JSON when the bytes are none; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_json_compact(struct fc_span bytes, struct fc_buf *out);
/* The same over many lines, for people. */
FC_MUST_USE enum fc_err fc_json_indent(struct fc_span bytes, struct fc_buf *out);
/* Appends UTF-8 text as a string of JSON, with the shortest escapes and no more of them than there
 * must be: what RFC 8785, 3.2.2.2 asks for. */
void fc_json_quote(struct fc_span text, struct fc_buf *out);
struct fc_json_view;
/* Reads one array or object into the parser's arena. Returns NULL and sets the parser's error,
 * which is FC_E_BOUND also for nesting deeper than FC_JSON_VIEW_DEPTH_MAX. */
const struct fc_json_view *fc_json_view_build(struct fc_json_parser *parser);
/* The length, without trailing white space, of an array or object that certainly passes
 * fc_strict_check and contains nothing `unwanted` (enum fc_json_seen); otherwise 0. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_json_regular_len(struct fc_span text, unsigned unwanted, size_t *len);

#endif
