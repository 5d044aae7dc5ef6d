/* JSON that was read, with members taken out, put in and changed: what is signed is never quite
 * the document. Copies share what they do not change. */
#ifndef FC_NODE_FORMATS_VC_PROOFS_EDIT_H
#define FC_NODE_FORMATS_VC_PROOFS_EDIT_H

#include "store/json/view.h"

/* All return NULL where the arena has no more room (fc_arena_fault), or where they are handed NULL.
 */
struct fc_json_view *fc_edit_without(struct fc_arena *arena, const struct fc_json_view *object,
                                     const char *name);
/* Replaces a member, or adds it. `name` stays borrowed. */
struct fc_json_view *fc_edit_with(struct fc_arena *arena, const struct fc_json_view *object,
                                  const char *name, const struct fc_json_view *value);
struct fc_json_view *fc_edit_list(struct fc_arena *arena, const struct fc_json_view *const *items,
                                  size_t count);

#endif
