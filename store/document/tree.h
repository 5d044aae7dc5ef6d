/* JSON as a tree, read as JSON-LD without a processor: names are compared by their local part. */
#ifndef FC_STORE_DOCUMENT_TREE_H
#define FC_STORE_DOCUMENT_TREE_H

#include "store/document/name.h"
#include "store/json/strict.h"

/* A value of the tree; borrowed from its root. Every reader takes NULL and says nothing then. */
struct fc_tree;

/* Of a name that an object has twice the first stands; text ends at U+0000. `strict`: neither is
 * taken (store/json/strict.h). FC_E_JSON, with the fault; FC_E_BOUND for one that is deeper or
 * has more values than are read; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_tree_load(struct fc_span text, bool strict, struct fc_tree **root,
                                     struct fc_strict_fault *fault);
struct fc_tree *fc_tree_create_reference(const char *id); /* {"id": id}; NULL: out of memory */
void fc_tree_destroy(struct fc_tree *root);

bool fc_tree_is_object(const struct fc_tree *value);
bool fc_tree_is_array(const struct fc_tree *value);
const char *fc_tree_text(const struct fc_tree *value); /* of a string; NULL */
/* Of a number, "true" or "false" what JSON writes; false: it is none of these. */
enum { FC_TREE_SCALAR_BYTES = 32 };
bool fc_tree_scalar(const struct fc_tree *value, char out[FC_TREE_SCALAR_BYTES]);
/* Of a number that is whole and not negative, however it is written; false: it is none. */
bool fc_tree_uint(const struct fc_tree *value, uint64_t *out);
/* The items of an array; a value alone counts as one. */
size_t fc_tree_count(const struct fc_tree *value);
const struct fc_tree *fc_tree_at(const struct fc_tree *value, size_t index);
/* Members in the order in which they were written; starts with a NULL cursor, ends with NULL. */
const char *fc_tree_next(const struct fc_tree *object, void **cursor, const struct fc_tree **value);

/* By the name exactly, or by the local name where that is not there. */
const struct fc_tree *fc_tree_find_exact(const struct fc_tree *object, struct fc_name name);
const struct fc_tree *fc_tree_find(const struct fc_tree *object, struct fc_name name);
/* The next of a list of names that an object has; `names` moves past it, and stands at the end of
 * the list, which is a name without text, once there is no more: NULL. */
const struct fc_tree *fc_tree_find_next(const struct fc_tree *object, const struct fc_name **names);
static inline const struct fc_tree *fc_tree_exact(const struct fc_tree *object, const char *name)
{
    return fc_tree_find_exact(object, fc_name(name));
}
static inline const struct fc_tree *fc_tree_get(const struct fc_tree *object, const char *name)
{
    return fc_tree_find(object, fc_name(name));
}
const struct fc_tree *fc_tree_types(const struct fc_tree *node); /* "@type" or "type" */
const char *fc_tree_id(const struct fc_tree *node);              /* "@id" or "id" */
bool fc_tree_has_type(const struct fc_tree *node, const char *local);
/* Whether a part of an IRI occurs in a node's own @context, or among its types. */
bool fc_tree_context_names(const struct fc_tree *node, const char *part);
bool fc_tree_type_names(const struct fc_tree *node, const char *part);
/* The language of texts that do not say theirs, by a node's own @context; NULL. */
const char *fc_tree_language(const struct fc_tree *node);
/* What a prefix stands for in a node's own @context; NULL. */
const char *fc_tree_prefix(const struct fc_tree *node, const char *prefix, size_t len);
bool fc_tree_is_json_ld(const struct fc_tree *node); /* by its keywords */

/* An object as it stands in the text that it was read from; empty for one that was made. */
struct fc_span fc_tree_source(const struct fc_tree *object, struct fc_span text);
/* From here on neither it nor what is in it stands anywhere: it is shown in another tree, whose
 * text has something else at that place. */
void fc_tree_uproot(struct fc_tree *value);

/* Completes an object that lacks a member; a time is written as text (RFC 3339). The value may be
 * of another tree, which must live as long. Without memory nothing is added. */
void fc_tree_complete(struct fc_tree *object, const char *name, const struct fc_tree *value);
/* Shows a value of this or another tree in the place of an item. */
void fc_tree_replace(struct fc_tree *array, size_t index, const struct fc_tree *value);
void fc_tree_complete_time(struct fc_tree *object, const char *name, const struct fc_tree *seconds);
struct fc_tree *fc_tree_own(struct fc_tree *object, const char *name); /* an object within; NULL */

#endif
