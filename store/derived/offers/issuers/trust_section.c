/* A rule that sets a section is encoded as a takedown record, whose `commitment` is the hash of the
 * section's manifest. */
#include "store/derived/offers/issuers/trust_section.h"

#include "store/core/ledger/rules.h"
#include "store/core/rules/pieces.h"
#include "store/util/append.h"
#include "store/util/text.h"

const char *fc_issuers_state_name(enum fc_issuers_state state)
{
    static const char *const names[] = {"none", "ready", "unavailable", "malformed"};
    return names[state];
}

/* -- the versions that count ------------------------------------------------------------------- */

static enum fc_err each_rule(struct fc_replica *replica, const char *section,
                             fc_section_visitor *each, void *ctx)
{
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    const struct fc_hash federation = fc_replica_federation(replica);
    const struct fc_hash name = fc_key_hash(fc_span_str(section));
    const struct fc_ruling ruling = fc_ledger_ruling(ledger, &federation, &name);
    bool disputed = false;
    if (ruling.rule.kind != FC_RULE_SECTION)
        return FC_OK;
    const enum fc_err err = each(ctx, ruling.held, ruling.rule.serial);
    (void)fc_ledger_charter(ledger, &disputed);
    if (err != FC_OK || !disputed)
        return err;
    return fc_ledger_each_section(ledger, &federation, &name, ruling.rule.serial, each, ctx);
}

struct reading {
    struct fc_replica *replica;
    fc_trust_version_each *each;
    void *ctx;
    bool is_later;
};

static enum fc_err read_version(void *ctx, const struct fc_held *rule, uint64_t serial)
{
    struct reading *reading = ctx;
    struct fc_buf data = {};
    struct fc_trust_version version = {.state = FC_ISSUERS_MALFORMED,
                                       .is_later = reading->is_later};
    (void)serial;
    enum fc_err err = fc_rules_section_data(reading->replica, &rule->takedown.commitment, &data);
    if (err == FC_OK)
        version = (struct fc_trust_version){FC_ISSUERS_READY, fc_buf_span(&data), version.is_later};
    else if (err == FC_E_AGAIN)
        version.state = FC_ISSUERS_UNAVAILABLE;
    if (err == FC_OK || err == FC_E_AGAIN || err == FC_E_FORMAT || err == FC_E_BOUND ||
        err == FC_E_SIGNATURE)
        err = reading->each(reading->ctx, &version);
    reading->is_later = true;
    fc_buf_finish(&data);
    return err;
}

enum fc_err fc_trust_section_each(struct fc_replica *replica, const char *name,
                                  fc_trust_version_each *each, void *ctx)
{
    return each_rule(replica, name, read_version, &(struct reading){replica, each, ctx, false});
}

static enum fc_err add_to_stamp(void *ctx, const struct fc_held *rule, uint64_t serial)
{
    struct fc_hash *stamp = ctx;
    const struct fc_hash *manifest = &rule->takedown.commitment;
    (void)serial;
    *stamp = fc_hash2("fedcat.stamp.1", fc_span(stamp->b, sizeof stamp->b),
                      fc_span(manifest->b, sizeof manifest->b));
    return FC_OK;
}

struct fc_hash fc_trust_section_stamp(struct fc_replica *replica, const char *name)
{
    struct fc_hash stamp = {{0}};
    (void)each_rule(replica, name, add_to_stamp, &stamp);
    return stamp;
}

/* -- the format -------------------------------------------------------------------------------- */

/* How much of a name a message quotes. */
static int quoted_length(const char *name)
{
    return (int)fc_utf8_fit(fc_span_str(name), 40);
}

static const char *unknown_member(const struct fc_json_view *object, const char *const *known)
{
    for (const struct fc_json_view *member = object->first; member; member = member->next)
        if (!fc_span_is_one_of(member->name, known))
            return (const char *)member->name.data;
    return nullptr;
}

enum fc_err fc_trust_section_parse(struct fc_arena *arena, struct fc_span data,
                                   const char *const *members, uint32_t max,
                                   const struct fc_json_view **root, struct fc_error *error)
{
    const enum fc_err err = fc_json_view_load(arena, data, true, root, error);
    if (err != FC_OK)
        return err == FC_E_NOMEM ? err : FC_E_FORMAT;
    const struct fc_json_view *version = fc_json_view_get(*root, "version");
    const struct fc_json_view *list = fc_json_view_get(*root, members[1]);
    if (!version || version->kind != FC_JSON_INT ||
        fc_json_view_real(version) != FC_TRUST_SECTION_VERSION)
        return fc_error_set(error, FC_E_FORMAT,
                            "its \"version\" is not %d, the only one that this release reads",
                            FC_TRUST_SECTION_VERSION);
    const char *unknown = unknown_member(*root, members);
    if (unknown)
        return fc_error_set(error, FC_E_FORMAT, "it has the unknown member \"%.*s\"",
                            quoted_length(unknown), unknown);
    if (!fc_json_view_is_array(list) || list->count > max)
        return fc_error_set(error, FC_E_FORMAT, "\"%s\" must list at most %u %s", members[1], max,
                            members[1]);
    return FC_OK;
}

enum fc_err fc_trust_item_check(const struct fc_json_view *item, const char *const *known,
                                const char *noun, unsigned number, struct fc_error *error)
{
    if (!fc_json_view_is_object(item))
        return fc_error_set(error, FC_E_FORMAT, "%s %u is not an object", noun, number);
    const char *unknown = unknown_member(item, known);
    if (unknown)
        return fc_error_set(error, FC_E_FORMAT, "%s %u has the unknown member \"%.*s\"", noun,
                            number, quoted_length(unknown), unknown);
    return FC_OK;
}

const char *fc_trust_item_text(const struct fc_json_view *item, const char *name, size_t max)
{
    const char *text = fc_json_view_text(fc_json_view_get(item, name));
    return text && text[0] && strlen(text) <= max ? text : nullptr;
}

const char *fc_trust_item_participant(const struct fc_json_view *item, struct fc_hash *out)
{
    const char *hex = fc_trust_item_text(item, "participant", 2 * sizeof out->b);
    const bool is_id =
        hex && fc_unhex(hex, out->b, sizeof out->b) == FC_OK && strcmp(hex, fc_hex_of(out)) == 0;
    return is_id ? hex : nullptr;
}

void fc_trust_item_write_texts(struct fc_buf *out, const char *name, const char *const *texts,
                               uint32_t count)
{
    fc_buf_format(out, ",\"%s\":[", name);
    for (uint32_t i = 0; i < count; i++) {
        fc_buf_text(out, i > 0 ? "," : "");
        fc_json_put_span(out, fc_span_str(texts[i]));
    }
    fc_buf_text(out, "]");
}
