/* Conditions of the participants on this node: their keys, groups and sources. */
#include <inttypes.h>
#include <stdlib.h>

#include "node/control/conditions/internal.h"
#include "node/control/rpc/groups/stale_groups.h"
#include "node/control/rpc/key_gaps.h"
#include "node/state/home/key_problems.h"
#include "node/state/sources/source.h"

/* A key that is sealed with a passphrase is not reported, because the operator chose that. */
static void add_key_problem(void *ctx, const struct fc_key_problem *problem)
{
    char text[FC_KEY_PROBLEM_TEXT_BYTES];
    if (problem->reason != FC_KEY_REASON_SEALED)
        fc_conditions_add(ctx, FC_CONDITION_KEY_CANNOT_SIGN, "keys/feed-%s.key: %s",
                          problem->key_name,
                          fc_key_problem_text(problem->reason, &problem->certificate, text));
}

/* A "key gap" is something that the operator still has to do about a key, such as restoring a
 * missing one or exporting one that has no copy. */
static void add_key_gap(void *ctx, enum fc_key_gap gap, const uint8_t id[32], struct fc_span name)
{
    static const struct {
        enum fc_condition condition;
        const char *what;
    } gaps[] = {
        [FC_GAP_READING_KEY_MISSING] = {FC_CONDITION_READING_KEY_MISSING, "the reading key"},
        [FC_GAP_READING_KEY_WITHDRAWN] = {FC_CONDITION_READING_KEY_MISSING,
                                          "the withdrawn reading key"},
        [FC_GAP_GROUPS_UNCONFIRMED] = {FC_CONDITION_GROUPS_UNCONFIRMED, "the groups"},
        [FC_GAP_READING_KEY_UNSAVED] = {FC_CONDITION_KEYS_NOT_EXPORTED, "the reading key"},
        [FC_GAP_RECOVERY_KEY_UNSAVED] = {FC_CONDITION_KEYS_NOT_EXPORTED, "the recovery key"},
        [FC_GAP_GOVERNOR_KEY_UNSAVED] = {FC_CONDITION_KEYS_NOT_EXPORTED, "the governor key"},
    };
    (void)id;
    fc_conditions_add(ctx, gaps[gap].condition, "%s of %.*s", gaps[gap].what, (int)name.len,
                      (const char *)name.data);
}

enum fc_err fc_conditions_check_keys(const struct fc_condition_check *check)
{
    const enum fc_err err =
        fc_key_problems_each(check->home, check->replica, add_key_problem, check->out);
    if (err != FC_OK)
        return err;
    return fc_key_gaps_each(check->home, check->replica, add_key_gap, check->out);
}

/* A provider's groups are "unattended" if the node cannot update them by itself, for example
 * because the feed key is sealed. That is a condition only once one of them is out of date. */
static void add_unattended(void *ctx, const struct fc_unattended_groups *groups)
{
    if (groups->stale_count > 0)
        fc_conditions_add(ctx, FC_CONDITION_GROUPS_OUT_OF_DATE, "the groups of %.*s",
                          (int)groups->name.len, (const char *)groups->name.data);
}

enum fc_err fc_conditions_check_groups(const struct fc_condition_check *check)
{
    /* The context needs a buffer for error messages, which nothing reads here. No cache of
     * up-to-date groups is used. */
    struct fc_error unused = {};
    const struct fc_group_context context = {.replica = check->replica,
                                             .home = check->home,
                                             .board = check->board,
                                             .now_ms = check->now_ms,
                                             .text = unused.text,
                                             .text_bytes = sizeof unused.text};
    return fc_unattended_groups_each(&context, add_unattended, check->out);
}

static void check_source(const struct fc_source *source, struct fc_conditions *out)
{
    char text[FC_SOURCE_PAUSE_TEXT_BYTES];
    if (source->paused)
        fc_conditions_add(out, FC_CONDITION_SOURCE_PAUSED, "%s is paused", source->name);
    else if (source->failures > 0)
        fc_conditions_add(out, FC_CONDITION_SOURCE_FAILING, "%s: %s", source->name, source->text);
    /* The text functions serve only as tests: each returns NULL if its case does not apply.
     * `counts.kept` is the number of entries that have gone from the source but were not
     * deleted. */
    if (fc_source_pause_text(source, text))
        fc_conditions_add(out, FC_CONDITION_SOURCE_NEEDS_DECISION, "%s was paused by a restore",
                          source->name);
    else if (fc_source_exposure_text(source, text))
        fc_conditions_add(out, FC_CONDITION_SOURCE_NEEDS_DECISION,
                          "the API key of %s must be replaced", source->name);
    else if (fc_source_warning(source, text))
        fc_conditions_add(out, FC_CONDITION_SOURCE_NEEDS_DECISION,
                          "%s has a credential but no audience", source->name);
    else if (source->counts.held > 0 && !source->paused)
        fc_conditions_add(out, FC_CONDITION_SOURCE_NEEDS_DECISION,
                          "%s has %" PRIu64 " held changes", source->name, source->counts.held);
    else if (source->counts.kept > 0 && !source->paused)
        fc_conditions_add(out, FC_CONDITION_SOURCE_NEEDS_DECISION,
                          "%s has lost %" PRIu64 " entries, too many to delete unasked",
                          source->name, source->counts.kept);
}

/* Sources that a provider added in the browser are skipped: they are that provider's concern, not
 * the operator's. */
enum fc_err fc_conditions_check_sources(const struct fc_condition_check *check)
{
    struct fc_source *sources = nullptr;
    size_t count = 0;
    const enum fc_err err = fc_source_list(check->home, &sources, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        if (!sources[i].provider_added)
            check_source(&sources[i], check->out);
    free(sources);
    return err;
}
