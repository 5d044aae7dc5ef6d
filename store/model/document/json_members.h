/* Members of a document's JSON (store/util/json/view_load.h) as they are written, without contexts.
 * This is for envelopes and signatures; for what a document says, see
 * store/model/document/statements.h. All functions accept NULL. */
#ifndef FC_STORE_MODEL_DOCUMENT_JSON_MEMBERS_H
#define FC_STORE_MODEL_DOCUMENT_JSON_MEMBERS_H

#include "store/util/json/view_load.h"

/* Returns the member with exactly this name. Failing that, returns the first member whose name is
 * `name` after a prefix or namespace, such as "cred:issuer" for "issuer". Returns NULL if there is
 * neither. */
const struct fc_json_view *fc_member_named(const struct fc_json_view *object, const char *name);
/* Returns the string in "@id" or "id", or NULL. */
const char *fc_member_id(const struct fc_json_view *object);
/* Returns the member "@type" or "type", or NULL. */
const struct fc_json_view *fc_member_types(const struct fc_json_view *object);
/* Whether one of the object's types, without its prefix or namespace, is `local`. */
bool fc_member_has_type(const struct fc_json_view *object, const char *local);

/* Appends a shallow copy of `value` to an object that the caller owns. `name` must outlive the
 * object. Does nothing if `value` is NULL or fc_member_named finds the name. Fails with
 * FC_E_NOMEM. */
enum fc_err fc_member_add_if_absent(struct fc_arena *arena, const struct fc_json_view *object,
                                    const char *name, const struct fc_json_view *value);

#endif
