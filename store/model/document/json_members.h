/* Members of a document's JSON (store/util/json/view_load.h) as they are written, without contexts.
 * This is for envelopes and signatures; for what a document says, see
 * store/model/document/statements.h. All functions accept NULL. */
#ifndef FC_STORE_MODEL_DOCUMENT_JSON_MEMBERS_H
#define FC_STORE_MODEL_DOCUMENT_JSON_MEMBERS_H

#include "store/util/json/view_load.h"

/* The member with this name, else the first that has it as its local name. */
const struct fc_json_view *fc_member_named(const struct fc_json_view *object, const char *name);
const char *fc_member_id(const struct fc_json_view *object);                   /* "@id" or "id" */
const struct fc_json_view *fc_member_types(const struct fc_json_view *object); /* "@type", "type" */
bool fc_member_has_type(const struct fc_json_view *object, const char *local);

/* Appends a shallow copy of `value` to an object that the caller owns. `name` must outlive the
 * object. Does nothing if `value` is NULL or fc_member_named finds the name. Fails with
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_member_add(struct fc_arena *arena, const struct fc_json_view *object,
                                      const char *name, const struct fc_json_view *value);

#endif
