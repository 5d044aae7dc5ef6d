/* Reads the members of JSON that this program has written, such as a node's answer or a state file.
 * A member that is absent, null or of another type reads as zero, false or empty. */
#ifndef FC_STORE_UTIL_JSON_MEMBERS_H
#define FC_STORE_UTIL_JSON_MEMBERS_H

#include "store/util/json/json.h"

uint64_t fc_json_uint_of(const struct fc_json_value *object, const char *name);
double fc_json_real_of(const struct fc_json_value *object, const char *name);
bool fc_json_bool_of(const struct fc_json_value *object, const char *name);
const char *fc_json_text_of(const struct fc_json_value *object, const char *name);
struct fc_span fc_json_span_of(const struct fc_json_value *object, const char *name);
struct fc_hash fc_json_hash_of(const struct fc_json_value *object, const char *name);
struct fc_key fc_json_key_of(const struct fc_json_value *object, const char *name);

/* Returns Unix milliseconds, which fc_json_time has cut to whole seconds. */
uint64_t fc_json_time_of(const struct fc_json_value *object, const char *name);

/* Whether the member is this text. */
bool fc_json_text_is(const struct fc_json_value *object, const char *name, const char *text);

/* Whether the member is there, and not null. */
bool fc_json_has(const struct fc_json_value *object, const char *name);

/* Writes a parsed value, or null for NULL. */
void fc_json_copy(struct fc_json *json, const char *key, const struct fc_json_value *value);

/* Adds an object's members to the open object, except the one named `left_out`, which may be
 * NULL. */
void fc_json_copy_members(struct fc_json *json, const struct fc_json_value *object,
                          const char *left_out);

#endif
