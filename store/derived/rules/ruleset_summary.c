#include "store/derived/rules/ruleset_summary.h"

#include <inttypes.h>

#include "store/util/append.h"

enum { WARNINGS_SHOWN = 10 };

/* "none", "arriving", "in_force" or "unusable", for a result of fc_ruleset_in_force. */
static const char *state_name(enum fc_err err)
{
    if (err == FC_OK)
        return "in_force";
    if (err == FC_E_MISSING)
        return "none";
    return err == FC_E_AGAIN ? "arriving" : "unusable";
}

static void kinds_json(struct fc_json *json, const char *key, unsigned kinds)
{
    fc_json_array(json, key);
    for (unsigned kind = 0; kind < FC_RULESET_KINDS; kind++)
        if (kinds >> kind & 1)
            fc_json_text(json, nullptr, fc_ruleset_kind_name(kind));
    fc_json_end(json);
}

static void warnings_json(struct fc_json *json, const struct fc_ruleset *rules)
{
    fc_json_array(json, "warnings");
    for (uint32_t i = 0; rules && fc_ruleset_warning(rules, i); i++)
        fc_json_text(json, nullptr, fc_ruleset_warning(rules, i));
    fc_json_end(json);
}

static void write_file_members(struct fc_json *json, const struct fc_ruleset *rules, uint32_t index)
{
    const struct fc_ruleset_file *file = &fc_ruleset_files(rules)->items[index];
    const struct fc_ruleset_counts counts = fc_ruleset_counts(rules, index);
    fc_json_span(json, "name", file->name);
    fc_json_text(json, "role", fc_ruleset_role_name(file->role));
    fc_json_span(json, "media_type", file->media_type);
    if (file->url.len > 0)
        fc_json_span(json, "url", file->url);
    else
        fc_json_null(json, "url");
    kinds_json(json, "kinds", file->kinds);
    fc_json_uint(json, "bytes", file->content.len);
    fc_json_uint(json, "statements", counts.statements);
    fc_json_uint(json, "node_shapes", counts.node_shapes);
    fc_json_uint(json, "property_shapes", counts.property_shapes);
}

static void files_json(struct fc_json *json, const struct fc_ruleset *rules, const char *href)
{
    struct fc_buf link = {};
    fc_json_array(json, "files");
    for (uint32_t i = 0; rules && i < fc_ruleset_files(rules)->count; i++) {
        fc_json_object(json, nullptr);
        write_file_members(json, rules, i);
        if (href) {
            fc_buf_clear(&link);
            fc_buf_text(&link, href);
            fc_buf_put(&link, fc_ruleset_files(rules)->items[i].name);
            fc_json_span(json, "href", fc_buf_span(&link));
        }
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_buf_finish(&link);
}

void fc_ruleset_status_json(struct fc_json *json, const struct fc_ruleset_status *status,
                            const char *href)
{
    const bool unusable = strcmp(state_name(status->err), "unusable") == 0;
    fc_json_object(json, nullptr);
    fc_json_text(json, "state", state_name(status->err));
    if (status->err == FC_E_MISSING) {
        fc_json_null(json, "hash");
        fc_json_null(json, "record");
        fc_json_null(json, "serial");
        fc_json_null(json, "reason");
    } else {
        fc_json_hash(json, "hash", &status->ruling.hash);
        fc_json_hash(json, "record", &status->ruling.record);
        fc_json_uint(json, "serial", status->ruling.serial);
        fc_json_span(json, "reason", status->ruling.reason);
    }
    fc_json_text(json, "problem", unusable ? status->error.text : nullptr);
    kinds_json(json, "kinds", status->rules ? fc_ruleset_kinds(status->rules) : 0);
    warnings_json(json, status->rules);
    files_json(json, status->rules, href);
    fc_json_end(json);
}

static void put_count(struct fc_buf *out, uint64_t count, const char *noun)
{
    fc_buf_format(out, "%" PRIu64 " %s%s", count, noun, count == 1 ? "" : "s");
}

static void put_kinds(struct fc_buf *out, unsigned kinds)
{
    const char *separator = "";
    if (kinds == FC_RULESET_EVERY_KIND) {
        fc_buf_text(out, "every kind");
        return;
    }
    for (unsigned kind = 0; kind < FC_RULESET_KINDS; kind++) {
        if (kinds >> kind & 1) {
            fc_buf_format(out, "%s%s", separator, fc_ruleset_kind_name(kind));
            separator = ", ";
        }
    }
}

void fc_ruleset_file_text(const struct fc_ruleset *rules, uint32_t index, struct fc_buf *out)
{
    const struct fc_ruleset_file *file = &fc_ruleset_files(rules)->items[index];
    const struct fc_ruleset_counts counts = fc_ruleset_counts(rules, index);
    fc_buf_text(out, fc_ruleset_role_name(file->role));
    if (file->role != FC_RULESET_CONTEXT) {
        fc_buf_text(out, " for ");
        put_kinds(out, file->kinds);
    }
    if (file->url.len > 0) {
        fc_buf_text(out, file->role == FC_RULESET_CONTEXT ? " " : "; ");
        fc_buf_put(out, file->url);
    }
    fc_buf_text(out, "; ");
    if (file->role == FC_RULESET_SHAPES) {
        put_count(out, counts.node_shapes, "node shape");
        fc_buf_text(out, ", ");
        put_count(out, counts.property_shapes, "property shape");
        fc_buf_text(out, "; ");
    } else if (file->role == FC_RULESET_VOCABULARY) {
        put_count(out, counts.statements, "statement");
        fc_buf_text(out, "; ");
    }
    put_count(out, file->content.len, "byte");
}

enum { BEFORE, AFTER, SIDES };

/* Walks the sorted files of two rule sets side by side. */
struct difference {
    const struct fc_ruleset *rules[SIDES];
    uint32_t next[SIDES];
    uint32_t unchanged;                         /* identical files passed so far */
    const struct fc_ruleset_file *files[SIDES]; /* with the current name; one may be NULL */
    uint32_t index[SIDES];                      /* of those files */
};

static bool same_file(const struct fc_ruleset_file *a, const struct fc_ruleset_file *b)
{
    return a && b && a->role == b->role && a->kinds == b->kinds && fc_span_eq(a->url, b->url) &&
           fc_span_eq(a->media_type, b->media_type) && fc_span_eq(a->content, b->content);
}

/* Advances to the next name that either side has. At the end both files are NULL. */
static void next_name(struct difference *diff)
{
    for (int side = 0; side < SIDES; side++) {
        const struct fc_ruleset *rules = diff->rules[side];
        diff->index[side] = diff->next[side];
        diff->files[side] = nullptr;
        if (rules && diff->next[side] < fc_ruleset_files(rules)->count)
            diff->files[side] = &fc_ruleset_files(rules)->items[diff->next[side]];
    }

    if (diff->files[BEFORE] && diff->files[AFTER]) {
        const int order = fc_span_cmp(diff->files[BEFORE]->name, diff->files[AFTER]->name);
        if (order < 0)
            diff->files[AFTER] = nullptr;
        else if (order > 0)
            diff->files[BEFORE] = nullptr;
    }

    for (int side = 0; side < SIDES; side++)
        if (diff->files[side])
            diff->next[side]++;
}

/* Advances to the next file that is added, replaced or removed. Returns false at the end. */
static bool next_difference(struct difference *diff)
{
    next_name(diff);
    while (same_file(diff->files[BEFORE], diff->files[AFTER])) {
        diff->unchanged++;
        next_name(diff);
    }
    return diff->files[BEFORE] || diff->files[AFTER];
}

static const char *change_name(const struct difference *diff)
{
    if (!diff->files[BEFORE])
        return "added";
    return diff->files[AFTER] ? "replaced" : "removed";
}

static const char *change_verb(const struct difference *diff)
{
    if (!diff->files[BEFORE])
        return "adds ";
    return diff->files[AFTER] ? "replaces " : "removes ";
}

static uint32_t shape_count(const struct difference *diff, int side)
{
    if (!diff->files[side])
        return 0;
    const struct fc_ruleset_counts counts = fc_ruleset_counts(diff->rules[side], diff->index[side]);
    return counts.node_shapes + counts.property_shapes;
}

void fc_ruleset_change_json(struct fc_json *json, const struct fc_ruleset *before,
                            const struct fc_ruleset *after)
{
    struct difference diff = {.rules = {before, after}};
    fc_json_array(json, "files");
    while (next_difference(&diff)) {
        const int side = diff.files[AFTER] ? AFTER : BEFORE;
        fc_json_object(json, nullptr);
        fc_json_text(json, "change", change_name(&diff));
        write_file_members(json, diff.rules[side], diff.index[side]);
        kinds_json(json, "kinds_before", diff.files[BEFORE] ? diff.files[BEFORE]->kinds : 0);
        fc_json_uint(json, "shapes", shape_count(&diff, AFTER));
        fc_json_uint(json, "shapes_before", shape_count(&diff, BEFORE));
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_uint(json, "unchanged", diff.unchanged);
    warnings_json(json, after);
}

void fc_ruleset_change_text(const struct fc_ruleset *before, const struct fc_ruleset *after,
                            struct fc_buf *out)
{
    struct difference diff = {.rules = {before, after}};
    uint32_t warnings = 0, changes = 0;
    for (; next_difference(&diff); changes++) {
        const int side = diff.files[AFTER] ? AFTER : BEFORE;
        fc_buf_text(out, change_verb(&diff));
        fc_buf_put(out, fc_ruleset_files(diff.rules[side])->items[diff.index[side]].name);
        fc_buf_text(out, ": ");
        fc_ruleset_file_text(diff.rules[side], diff.index[side], out);
        if (diff.files[BEFORE] && diff.files[AFTER]) {
            fc_buf_text(out, "\n    until now: ");
            fc_ruleset_file_text(before, diff.index[BEFORE], out);
        }
        fc_buf_text(out, "\n");
    }

    if (diff.unchanged > 0 || changes == 0) {
        fc_buf_text(out, "keeps ");
        put_count(out, diff.unchanged, "file");
        fc_buf_text(out, " unchanged\n");
    }

    for (; fc_ruleset_warning(after, warnings); warnings++)
        if (warnings < WARNINGS_SHOWN)
            fc_buf_format(out, "warning: %s\n", fc_ruleset_warning(after, warnings));
    if (warnings > WARNINGS_SHOWN) {
        put_count(out, warnings - WARNINGS_SHOWN, "more warning");
        fc_buf_text(out, "; --json lists them\n");
    }
}
