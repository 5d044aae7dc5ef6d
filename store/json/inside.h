/* What writing JSON (store/json/write.c), reading it (store/json/json.c), writing again what was
 * read (store/json/dump.c) and its canonical form (store/json/jcs.c) have of one another. */
#ifndef FC_STORE_JSON_INSIDE_H
#define FC_STORE_JSON_INSIDE_H

#include "store/json/json.h"

/* Reads any value, also a text or a number alone; of a name that is there twice, the last one
 * counts. FC_E_JSON, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_json_load(struct fc_span bytes, struct fc_json_value **value);
/* Appends a value on one line without spaces. FC_E_JSON when the bytes are none; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_json_compact(struct fc_span bytes, struct fc_buf *out);
/* How many bytes of a text are a value that would come out of that as it is, with nothing but white
 * space behind it; 0: it would not, or that is not to be seen at once. */
size_t fc_json_is_compact(struct fc_span bytes);
/* The same over many lines, for people. */
FC_MUST_USE enum fc_err fc_json_indent(struct fc_span bytes, struct fc_buf *out);
/* Appends UTF-8 text as a string of JSON, with the shortest escapes and no more of them than there
 * must be: what RFC 8785, 3.2.2.2 asks for. */
void fc_json_quote(struct fc_span text, struct fc_buf *out);

#endif
