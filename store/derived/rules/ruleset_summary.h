/* Describes a rule set, and how it differs from another, in JSON and in words. */
#ifndef FC_STORE_DERIVED_RULES_RULESET_SUMMARY_H
#define FC_STORE_DERIVED_RULES_RULESET_SUMMARY_H

#include "store/derived/rules/cache.h"
#include "store/util/json/json.h"

struct fc_ruleset_status {
    enum fc_err err; /* as from fc_ruleset_in_force */
    struct fc_ruleset_ruling ruling;
    struct fc_ruleset *rules;
    struct fc_error error;
};

/* Writes the object of GET /v1/rules. A file's link is `href` followed by its name. There are no
 * links if `href` is NULL. */
void fc_ruleset_status_json(struct fc_json *json, const struct fc_ruleset_status *status,
                            const char *href);

/* Appends "shapes for dataset, service; 12 node shapes, 80 property shapes; 20619 bytes". */
void fc_ruleset_file_text(const struct fc_ruleset *rules, uint32_t index, struct fc_buf *out);

/* Describes a change of rules by writing "unchanged", "files" and "warnings" into an open object.
 * `before` may be NULL. */
void fc_ruleset_change_json(struct fc_json *json, const struct fc_ruleset *before,
                            const struct fc_ruleset *after);

/* Describes the change in lines of text. They quote the files, so filter them for a terminal. */
void fc_ruleset_change_text(const struct fc_ruleset *before, const struct fc_ruleset *after,
                            struct fc_buf *out);

#endif
