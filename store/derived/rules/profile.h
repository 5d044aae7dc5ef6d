/* The part of a rule set that applies to one kind of entries: its shapes, compiled with its
 * vocabularies. Kinds with the same files share a profile. */
#ifndef FC_STORE_DERIVED_RULES_PROFILE_H
#define FC_STORE_DERIVED_RULES_PROFILE_H

#include "store/derived/rules/ruleset.h"
#include "store/rdf/shacl/report/short_names.h"
#include "store/rdf/shacl/validator.h"

struct fc_ruleset_profile {
    struct fc_rdf *graph, *vocabulary; /* the union of the shapes files, and of the vocabularies */
    struct fc_shacl_shapes *shapes;
    struct fc_span *namespaces; /* of the vocabularies' subjects; sorted */
    size_t namespace_count;
    struct fc_short_names names; /* the prefixes of the shapes, for messages */
};

/* Compiles the files that apply to `kind`. Fails like fc_ruleset_create. Finish the profile even
 * after a failure. */
enum fc_err fc_ruleset_profile_init(struct fc_ruleset_profile *profile,
                                    const struct fc_ruleset_files *files, unsigned kind,
                                    struct fc_error *error);
void fc_ruleset_profile_finish(struct fc_ruleset_profile *profile);

/* Returns whether a SHACL result is "external", and so must not count against the entry whose graph
 * is `data`. Entries are validated one at a time, so a constraint may fail only because the
 * statement that satisfies it is in another document. That can be the class of a resource that the
 * entry merely refers to, or a required link to the entry. */
bool fc_ruleset_profile_is_external(const struct fc_ruleset_profile *profile,
                                    const struct fc_rdf *data,
                                    const struct fc_shacl_result *result);

#endif
