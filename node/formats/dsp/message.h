/* Accessors for protocol messages, whose schema is fixed. Connectors send them compacted or
 * expanded, so names are compared without their prefix or namespace. Not for entries: those are
 * read by store/model/document/statements.h. */
#ifndef FC_NODE_FORMATS_DSP_MESSAGE_H
#define FC_NODE_FORMATS_DSP_MESSAGE_H

#include "store/util/json/json.h"

/* A member by its name or its local name; NULL if there is none. */
const struct fc_json_value *fc_dsp_member(const struct fc_json_value *object, const char *name);

/* These treat any value as an array: a value that is not one has itself as its only item, and NULL
 * has no items. */
size_t fc_dsp_item_count(const struct fc_json_value *value);
const struct fc_json_value *fc_dsp_item(const struct fc_json_value *value, size_t index);

/* Whether one of an object's types has this local name. */
bool fc_dsp_has_type(const struct fc_json_value *object, const char *type);

#endif
