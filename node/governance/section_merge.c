#include "node/governance/section_merge.h"

#include <stdlib.h>
#include <string.h>

#include "node/governance/summary/member_sections.h"
#include "store/derived/rules/ruleset.h"
#include "store/util/append.h"
#include "store/util/list.h"

/* One version of a section, parsed. Only the member for its format is used. */
struct version {
    struct fc_issuers issuers;
    struct fc_member_section members;
    struct fc_ruleset_files files;
};

struct item {
    struct fc_hash key;   /* of what identifies it in its list */
    struct fc_hash value; /* of everything that it says */
    const struct version *version;
    uint32_t index; /* in that version's list */
};

struct items {
    struct item *list;
    size_t count;
};

/* `read` parses a version and lists its items. `write` appends the data for some items. */
struct format {
    enum fc_err (*read)(struct fc_span data, struct version *version, struct items *out);
    enum fc_err (*write)(const char *name, const struct items *items, struct fc_buf *out);
};

static enum fc_err append(struct items *items, struct item item)
{
    if (!fc_list_room_of(items->list, items->count))
        return FC_E_NOMEM;
    items->list[items->count++] = item;
    return FC_OK;
}

/* Lists the next item of `version`, whose own encoding is in `value`. Finishes `value`. */
static enum fc_err list_item(struct items *items, const struct version *version, struct fc_hash key,
                             struct fc_buf *value)
{
    enum fc_err err = fc_buf_check(value);
    if (err == FC_OK)
        err = append(items, (struct item){.key = key,
                                          .value = fc_sha256(fc_buf_span(value)),
                                          .version = version,
                                          .index = (uint32_t)items->count});
    fc_buf_finish(value);
    return err;
}

/* -- formats ----------------------------------------------------------------------------------- */

static enum fc_err read_issuers(struct fc_span data, struct version *version, struct items *out)
{
    enum fc_err err = fc_issuers_parse(data, &version->issuers, nullptr);
    for (uint32_t i = 0; i < version->issuers.count && err == FC_OK; i++) {
        const struct fc_issuer *issuer = &version->issuers.items[i];
        struct fc_buf value = {};
        (void)fc_issuers_write(issuer, 1, &value);
        err = list_item(out, version, fc_sha256(fc_span_str(issuer->id)), &value);
    }
    return err;
}

static enum fc_err write_issuers(const char *name, const struct items *items, struct fc_buf *out)
{
    (void)name;
    struct fc_issuer *issuers = calloc(items->count + 1, sizeof *issuers);
    if (!issuers)
        return FC_E_NOMEM;
    for (size_t i = 0; i < items->count; i++)
        issuers[i] = items->list[i].version->issuers.items[items->list[i].index];
    (void)fc_issuers_write(issuers, (uint32_t)items->count, out);
    free(issuers);
    return FC_OK;
}

static enum fc_err read_members(struct fc_span data, struct version *version, struct items *out)
{
    const struct fc_member_section *section = &version->members;
    if (!fc_member_section_parse(&version->members, data))
        return FC_E_FORMAT;
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < section->count && err == FC_OK; i++) {
        /* A member has one identity, but may mirror several registers. */
        const char *register_key = "";
        if (section->kind == FC_SECTION_MIRRORS)
            register_key = section->mirrors.items[i].list_key;
        const struct fc_hash *member = fc_member_section_participant(section, i);
        const struct fc_hash key = fc_hash2("fedcat.merge.1", fc_span(member->b, sizeof member->b),
                                            fc_span_str(register_key));
        struct fc_buf value = {};
        fc_member_section_write_item(section, i, &value);
        err = list_item(out, version, key, &value);
    }
    return err;
}

static enum fc_err write_members(const char *name, const struct items *items, struct fc_buf *out)
{
    fc_buf_format(out, "{\"version\":%d,\"%s\":[", FC_TRUST_SECTION_VERSION, name);
    for (size_t i = 0; i < items->count; i++) {
        fc_buf_text(out, i > 0 ? ",\n" : "\n");
        fc_member_section_write_item(&items->list[i].version->members, items->list[i].index, out);
    }
    fc_buf_text(out, "\n]}\n");
    return FC_OK;
}

static enum fc_err read_files(struct fc_span data, struct version *version, struct items *out)
{
    enum fc_err err = fc_ruleset_decode(data, &version->files);
    for (uint32_t i = 0; i < version->files.count && err == FC_OK; i++) {
        const struct fc_ruleset_files alone = {.items = &version->files.items[i], .count = 1};
        struct fc_buf value = {};
        err = fc_ruleset_encode(&alone, &value);
        if (err == FC_OK)
            err = list_item(out, version, fc_sha256(alone.items->name), &value);
        fc_buf_finish(&value);
    }
    return err;
}

static enum fc_err write_files(const char *name, const struct items *items, struct fc_buf *out)
{
    (void)name;
    struct fc_ruleset_files files = {};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < items->count && err == FC_OK; i++) {
        const struct item *item = &items->list[i];
        err = fc_ruleset_files_put(&files, &item->version->files.items[item->index]);
    }
    if (err == FC_OK)
        err = fc_ruleset_encode(&files, out);
    fc_ruleset_files_finish(&files);
    return err;
}

/* Returns NULL for a section without items. Sets `*kind` for a list of members. */
static const struct format *format_of(const char *name, enum fc_member_section_kind *kind)
{
    static const struct format issuers = {read_issuers, write_issuers};
    static const struct format members = {read_members, write_members};
    static const struct format files = {read_files, write_files};
    if (strcmp(name, FC_ISSUERS_SECTION) == 0)
        return &issuers;
    if (strcmp(name, FC_RULESET_SECTION) == 0)
        return &files;
    if (fc_member_section_named(name, kind))
        return &members;
    return nullptr;
}

/* -- merging ----------------------------------------------------------------------------------- */

enum { BASE, PROPOSED, IN_FORCE, VERSIONS };

static const struct item *find(const struct items *items, const struct fc_hash *key)
{
    for (size_t i = 0; i < items->count; i++)
        if (fc_hash_eq(&items->list[i].key, key))
            return &items->list[i];
    return nullptr;
}

/* Either may be NULL, for an item that a version lacks. */
static bool are_equal(const struct item *a, const struct item *b)
{
    if (!a || !b)
        return a == b;
    return fc_hash_eq(&a->value, &b->value);
}

/* The items in force keep their order, and those that the proposal adds follow. */
static enum fc_err merge_items(const struct items items[VERSIONS], struct items *out, bool *changes)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < items[IN_FORCE].count && err == FC_OK; i++) {
        const struct item *current = &items[IN_FORCE].list[i];
        const struct item *proposed = find(&items[PROPOSED], &current->key);
        const struct item *kept = proposed;
        if (are_equal(proposed, find(&items[BASE], &current->key)))
            kept = current;
        if (!are_equal(kept, current))
            *changes = true;
        if (kept)
            err = append(out, *kept);
    }
    for (size_t i = 0; i < items[PROPOSED].count && err == FC_OK; i++) {
        const struct item *proposed = &items[PROPOSED].list[i];
        /* An item that the proposal merely kept stays removed. */
        if (find(&items[IN_FORCE], &proposed->key) ||
            are_equal(proposed, find(&items[BASE], &proposed->key)))
            continue;
        *changes = true;
        err = append(out, *proposed);
    }
    return err;
}

enum fc_err fc_section_merge(const char *name, const struct fc_section_versions *versions,
                             struct fc_buf *out, bool *changes)
{
    enum fc_member_section_kind kind = FC_SECTION_MIRRORS;
    const struct format *format = format_of(name, &kind);
    if (!format) {
        *changes = !fc_span_eq(versions->proposed, versions->in_force);
        fc_buf_put(out, versions->proposed);
        return fc_buf_check(out);
    }

    const struct fc_span data[VERSIONS] = {
        [BASE] = versions->base, [PROPOSED] = versions->proposed, [IN_FORCE] = versions->in_force};
    struct version parsed[VERSIONS] = {};
    struct items items[VERSIONS] = {};
    struct items merged = {};
    enum fc_err err = FC_OK;
    *changes = false;
    for (size_t i = 0; i < VERSIONS && err == FC_OK; i++) {
        parsed[i].members.kind = kind;
        if (i != BASE || data[i].len > 0)
            err = format->read(data[i], &parsed[i], &items[i]);
    }
    if (err == FC_OK)
        err = merge_items(items, &merged, changes);
    if (err == FC_OK)
        err = format->write(name, &merged, out);
    if (err == FC_OK)
        err = fc_buf_check(out);

    for (size_t i = 0; i < VERSIONS; i++) {
        fc_issuers_finish(&parsed[i].issuers);
        fc_member_section_finish(&parsed[i].members);
        fc_ruleset_files_finish(&parsed[i].files);
        free(items[i].list);
    }
    free(merged.list);
    return err;
}
