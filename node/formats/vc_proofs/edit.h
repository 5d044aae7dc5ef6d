/* Copy-on-write editing of parsed JSON, to build the variant of a document that a proof signs.
 * Copies share unchanged values. */
#ifndef FC_NODE_FORMATS_VC_PROOFS_EDIT_H
#define FC_NODE_FORMATS_VC_PROOFS_EDIT_H

#include "store/util/json/view.h"

/* All functions return NULL if the arena is full (fc_arena_fault) or if they are given NULL. */
struct fc_json_view *fc_edit_without(struct fc_arena *arena, const struct fc_json_view *object,
                                     const char *name);
/* Replaces or adds a member. `name` is borrowed. */
struct fc_json_view *fc_edit_with(struct fc_arena *arena, const struct fc_json_view *object,
                                  const char *name, const struct fc_json_view *value);
struct fc_json_view *fc_edit_list(struct fc_arena *arena, const struct fc_json_view *const *items,
                                  size_t count);

#endif
