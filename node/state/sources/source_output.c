/* Describes a source for its operator and for the API, as text and as JSON. The functions are
 * declared in source.h. */
#include <inttypes.h>
#include <string.h>

#include "node/state/sources/source.h"

static const char *const access_names[] = {
#define ACCESS_NAME(id, name) name,
    FC_SOURCE_ACCESS_TABLE(ACCESS_NAME)
#undef ACCESS_NAME
};

const char *fc_source_warning(const struct fc_source *source, char out[FC_SOURCE_TEXT_BYTES])
{
    snprintf(out, FC_SOURCE_TEXT_BYTES,
             "records that only its token or password shows have been published to everyone, and "
             "new ones are held back. Say who may read them: \"fedcat source add %s\" with "
             "--public, --for GROUP or --no-public",
             source->name);
    return source->access == FC_SOURCE_UNCONFIRMED ? out : nullptr;
}

const char *fc_source_exposure_text(const struct fc_source *source, char out[FC_SOURCE_TEXT_BYTES])
{
    char key[FC_URL_BYTES];
    if (!source->url_key[0] || strcmp(fc_source_exposed_key(source, key), source->url_key) != 0)
        return nullptr;
    snprintf(out, FC_SOURCE_TEXT_BYTES,
             "the API key in its URL has been published, and cannot be recalled. Replace the key "
             "at the portal, and give the URL with the new one to \"fedcat source add\"");
    return out;
}

/* Says who would receive the source's entries under the settings from the backup. */
static const char *audience_text(const struct fc_source *source)
{
    if (source->access == FC_SOURCE_RESTRICTED)
        return "its old group";
    return fc_source_group(source) ? "everyone and to its old group" : "everyone";
}

const char *fc_source_pause_text(const struct fc_source *source,
                                 char out[FC_SOURCE_PAUSE_TEXT_BYTES])
{
    const struct fc_source_restored *restored = &source->restored;
    if (!restored->pause_reason[0])
        return nullptr;
    snprintf(out, FC_SOURCE_PAUSE_TEXT_BYTES,
             "paused after the restore, because %s. %sSee what it would do with \"fedcat source "
             "run %s --dry-run\". Then restrict it with \"source add %s --for GROUP\", remove it, "
             "or let it publish to %s with \"source resume %s\"",
             restored->pause_reason,
             restored->resumes_itself ? "A harvest that would undo none of that resumes it. " : "",
             source->name, source->name, audience_text(source), source->name);
    return out;
}

const char *fc_source_held_back_text(const struct fc_source *source, char out[FC_SOURCE_TEXT_BYTES])
{
    /* `held_back` counts entries that were not published at all. `reduced` counts those that were
     * published without their non-public details. */
    const struct fc_source_counts *counts = &source->counts;
    char details[64] = "";
    if (counts->reduced > 0)
        snprintf(details, sizeof details, " and details of %" PRIu64 " %s", counts->reduced,
                 counts->reduced == 1 ? "other" : "others");
    snprintf(out, FC_SOURCE_TEXT_BYTES,
             "held back %" PRIu64 " %s%s, visible only with the token or password. To publish "
             "everything to everyone: fedcat source add %s --public",
             counts->held_back, counts->held_back == 1 ? "entry" : "entries", details,
             source->name);
    const bool held_back_any = counts->held_back + counts->reduced > 0;
    const bool holds_back =
        source->access == FC_SOURCE_FILTERED || source->access == FC_SOURCE_UNCONFIRMED;
    return holds_back && held_back_any ? out : nullptr;
}

const char *fc_source_excluded_text(const struct fc_source *source, char out[FC_SOURCE_TEXT_BYTES])
{
    snprintf(out, FC_SOURCE_TEXT_BYTES,
             "%" PRIu64
             " deleted by hand, and not harvested again. To undo that: fedcat source run "
             "%s --take-over",
             source->counts.excluded, source->name);
    return source->counts.excluded > 0 ? out : nullptr;
}

static void put_members(struct fc_json *json, const struct fc_source *source)
{
    char url[FC_SOURCE_URL_BYTES_MAX + 1], warning[FC_SOURCE_TEXT_BYTES];
    fc_json_text(json, "name", source->name);
    fc_json_text(json, "url", fc_source_display_url(source->url, url));
    fc_json_text(json, "catalogue", fc_source_display_url(source->catalogue, url));
    fc_json_text(json, "access", access_names[source->access]);
    fc_json_text(json, "warning", fc_source_warning(source, warning));
    fc_json_text(json, "as", source->as[0] ? source->as : nullptr);
    fc_json_uint(json, "every_seconds", source->every_ms / 1000);
    fc_json_bool(json, "paused", source->paused);
    if (source->provider_added)
        fc_json_bool(json, "provider_added", true);
    fc_json_text(json, "result", fc_source_outcome_name(source->outcome));
    fc_json_text(json, "problem", source->text[0] ? source->text : nullptr);
    fc_json_uint(json, "failures", source->failures);
    fc_json_time(json, "reading_since", source->is_harvesting ? source->started_ms : 0);
    fc_json_time(json, "last", source->ended_ms);
    fc_json_time(json, "good", source->last_good_ms);
    fc_json_time(json, "next", source->paused ? 0 : source->next_ms);
#define SHOW_COUNT(id, name) fc_json_uint(json, name, source->counts.id);
    FC_SOURCE_COUNT_TABLE(SHOW_COUNT)
#undef SHOW_COUNT
}

void fc_source_json(struct fc_json *json, const char *key, const struct fc_source *source)
{
    fc_json_object(json, key);
    put_members(json, source);
    fc_json_end(json);
}

void fc_source_json_own(struct fc_json *json, const char *key, const struct fc_source *source)
{
    char exposure[FC_SOURCE_TEXT_BYTES];
    fc_json_object(json, key);
    put_members(json, source);
    if (fc_source_exposure_text(source, exposure))
        fc_json_text(json, "key_warning", exposure);
    if (fc_source_group(source))
        fc_json_text(json, "group", source->group);
    if (source->restored.pause_reason[0])
        fc_json_text(json, "pause_reason", source->restored.pause_reason);
    fc_json_end(json);
}
