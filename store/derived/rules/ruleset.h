/* A compiled rule set: the shapes, vocabularies and contexts that the governors signed. It is
 * immutable and reference-counted, and any number of threads may use it at once. Pointers that it
 * returns are valid as long as the reference is held. */
#ifndef FC_STORE_DERIVED_RULES_RULESET_H
#define FC_STORE_DERIVED_RULES_RULESET_H

#include "store/derived/rules/ruleset_encoding.h"
#include "store/util/crypto.h"

struct fc_ruleset;

/* Copies and compiles an encoded rule set (ruleset_encoding.h). The caller releases the result.
 * Returns FC_E_VERSION, FC_E_FORMAT, FC_E_BOUND or FC_E_NOMEM, with the reason in `error`. */
enum fc_err fc_ruleset_create(struct fc_span data, struct fc_ruleset **out, struct fc_error *error);
struct fc_ruleset *fc_ruleset_retain(struct fc_ruleset *rules); /* returns it; NULL is fine */
void fc_ruleset_release(struct fc_ruleset *rules);              /* NULL is fine */

/* Returns the hash by which the governors sign the rule set. It is the hash of the manifest that
 * lists the pieces of the encoded data (store/core/rules/section.h). */
struct fc_hash fc_ruleset_hash(const struct fc_ruleset *rules);
const struct fc_ruleset_files *fc_ruleset_files(const struct fc_ruleset *rules);

/* Returns the kinds of entries that some shapes file applies to, one bit each. */
unsigned fc_ruleset_kinds(const struct fc_ruleset *rules);

struct fc_ruleset_counts {
    uint64_t statements;
    uint32_t node_shapes, property_shapes;
    uint32_t concepts; /* of SKOS */
};

/* Returns the counts for the file at this index. */
struct fc_ruleset_counts fc_ruleset_counts(const struct fc_ruleset *rules, uint32_t index);

/* Returns a warning, or NULL past the last one. Warnings report malformed shapes, unchecked
 * constraints and unresolved imports. */
const char *fc_ruleset_warning(const struct fc_ruleset *rules, uint32_t index);

struct fc_rdf;
struct fc_ruleset_profile;
struct fc_shacl_shapes;

/* These three return what applies to a kind of entries (fc_ruleset_kind_index): the sorted union of
 * its vocabularies, its compiled shapes, and its whole profile (profile.h). They return NULL if no
 * shapes apply to the kind. */
const struct fc_rdf *fc_ruleset_vocabulary_graph(const struct fc_ruleset *rules, unsigned kind);
const struct fc_shacl_shapes *fc_ruleset_shapes(const struct fc_ruleset *rules, unsigned kind);
const struct fc_ruleset_profile *fc_ruleset_profile(const struct fc_ruleset *rules, unsigned kind);

/* Appends the JSON-LD context for a URL: the rule set's own, or else a built-in one. Returns
 * FC_E_MISSING if there is neither, or FC_E_NOMEM. */
enum fc_err fc_ruleset_context(const struct fc_ruleset *rules, struct fc_span url,
                               struct fc_buf *out);

#endif
