/* Copy-on-write editing of parsed JSON, to build the variant of a document that a proof signs.
 * Copies live in the arena and share unchanged values. All functions return NULL if the arena is
 * full (fc_arena_error) or if they are given NULL. */
#ifndef FC_NODE_FORMATS_VC_PROOFS_JSON_EDIT_H
#define FC_NODE_FORMATS_VC_PROOFS_JSON_EDIT_H

#include "store/util/json/view.h"

/* Copies an object without one member. */
struct fc_json_view *fc_json_edit_without(struct fc_arena *arena, const struct fc_json_view *object,
                                          const char *name);

/* Copies an object with a member replaced or added. `name` is borrowed. */
struct fc_json_view *fc_json_edit_with(struct fc_arena *arena, const struct fc_json_view *object,
                                       const char *name, const struct fc_json_view *value);

/* Makes an array of copies of the items. */
struct fc_json_view *fc_json_edit_list(struct fc_arena *arena,
                                       const struct fc_json_view *const *items, size_t count);

#endif
