#include "node/governance/summary/member_sections.h"

#include <limits.h>

#include "node/control/cli/rules/rules_client.h"
#include "node/control/render/record_text.h"
#include "node/formats/sheet/sheet.h"
#include "node/governance/summary/company_numbers.h"
#include "node/os/terminal.h"
#include "store/core/ledger/rules.h"
#include "store/core/record/rule.h"

static const char *const names[] = {FC_MIRRORS_SECTION, FC_IDENTITIES_SECTION, nullptr};

const char *fc_member_section_name(enum fc_member_section_kind kind)
{
    return names[kind];
}

bool fc_member_section_named(const char *name, enum fc_member_section_kind *out)
{
    const int index = fc_span_index(fc_span_str(name), names);
    if (index >= 0)
        *out = (enum fc_member_section_kind)index;
    return index >= 0;
}

/* The ledger goes by the hash of the name, whatever the rule's tag says. */
bool fc_member_section_proposed(const struct fc_takedown *takedown,
                                enum fc_member_section_kind *out)
{
    struct fc_rule rule;
    if (!fc_rule_shown(takedown, &rule) || rule.kind != FC_RULE_SECTION)
        return false;
    for (const char *const *name = names; *name; name++) {
        const struct fc_hash hash = fc_key_hash(fc_span_str(*name));
        if (fc_hash_eq(&takedown->key, &hash))
            return fc_member_section_named(*name, out);
    }
    return false;
}

void fc_member_section_finish(struct fc_member_section *section)
{
    fc_mirrors_finish(&section->mirrors);
    fc_identities_finish(&section->identities);
}

/* -- reading ----------------------------------------------------------------------------------- */

static bool refuse(struct fc_member_section *section, enum fc_issuers_state state,
                   const char *reason)
{
    section->state = state;
    (void)fc_error_set(&section->problem, FC_E_FORMAT, "the list of %s %s: %s",
                       names[section->kind],
                       state == FC_ISSUERS_MALFORMED ? "is malformed" : "is not available", reason);
    (void)fc_sheet_printable(section->problem.text);
    return false;
}

bool fc_member_section_parse(struct fc_member_section *section, struct fc_span data)
{
    struct fc_error error = {.text = "out of memory"};
    enum fc_err err;
    if (section->kind == FC_SECTION_MIRRORS)
        err = fc_mirrors_parse(data, &section->mirrors, &error);
    else
        err = fc_identities_parse(data, &section->identities, &error);
    section->state = FC_ISSUERS_READY;
    section->count = section->mirrors.count + section->identities.count;
    return err == FC_OK || refuse(section, FC_ISSUERS_MALFORMED, error.text);
}

bool fc_member_section_fetch(struct fc_member_section *section, struct fc_client *client,
                             const struct fc_hash *manifest)
{
    struct fc_buf data = {};
    bool is_usable;
    if (!client)
        return refuse(section, FC_ISSUERS_UNAVAILABLE, "run fedcat show on a node");
    const enum fc_err err = fc_client_section(client, manifest, &data);
    if (err == FC_OK)
        is_usable = fc_member_section_parse(section, fc_buf_span(&data));
    else if (err == FC_E_MISSING)
        is_usable = refuse(section, FC_ISSUERS_UNAVAILABLE, "it has not reached this node yet");
    else if (err == FC_E_FORMAT || err == FC_E_BOUND || err == FC_E_SIGNATURE)
        is_usable = refuse(section, FC_ISSUERS_MALFORMED, "its pieces do not match its manifest");
    else
        is_usable = refuse(section, FC_ISSUERS_UNAVAILABLE, fc_client_explain(client, err));
    fc_buf_finish(&data);
    return is_usable;
}

bool fc_member_section_fetch_in_force(struct fc_member_section *section, struct fc_client *client,
                                      const struct fc_ledger *ledger)
{
    const struct fc_hash name = fc_key_hash(fc_span_str(names[section->kind]));
    if (!fc_ledger_charter(ledger, nullptr))
        return true;
    const struct fc_ruling ruling =
        fc_ledger_ruling(ledger, &fc_ledger_charter_version(ledger, 1)->record.hash, &name);
    return ruling.rule.kind != FC_RULE_SECTION ||
           fc_member_section_fetch(section, client, &ruling.held->takedown.commitment);
}

/* -- items ------------------------------------------------------------------------------------- */

const struct fc_hash *fc_member_section_participant(const struct fc_member_section *section,
                                                    uint32_t index)
{
    if (section->kind == FC_SECTION_MIRRORS)
        return &section->mirrors.items[index].issuer.participant;
    return &section->identities.items[index].participant;
}

void fc_member_section_write_item(const struct fc_member_section *section, uint32_t index,
                                  struct fc_buf *out)
{
    if (section->kind == FC_SECTION_MIRRORS)
        fc_mirror_write(&section->mirrors.items[index], out);
    else
        fc_member_identity_write(&section->identities.items[index], out);
}

static void print_escaped(FILE *out, const char *before, struct fc_span text)
{
    (void)fputs(before, out);
    fc_terminal_put(out, text, INT_MAX, false);
}

static void print_mirror(const struct fc_mirror *mirror, FILE *out)
{
    print_escaped(out, "\n        keeps a copy of ", fc_span_str(mirror->issuer.name));
    print_escaped(out, "\n        from ", fc_span_str(mirror->url));
    for (uint32_t i = 0; i < mirror->issuer.scheme_count; i++)
        print_escaped(out, i > 0 ? ", " : "\n        which may attest ",
                      fc_span_str(mirror->issuer.schemes[i]));
    (void)fprintf(out, ", for %u day%s after each check", mirror->max_age_days,
                  mirror->max_age_days == 1 ? "" : "s");
}

static void print_identity(const struct fc_identities *all,
                           const struct fc_member_identity *identity, FILE *out)
{
    for (int kind = 0; kind < FC_IDENTITY_KINDS; kind++) {
        for (uint32_t i = 0; i < identity->values[kind].count; i++) {
            const struct fc_span value = fc_span_str(identity->values[kind].items[i]);
            const char *flaw = kind == FC_IDENTITY_NUMBER ? fc_company_number_flaw(value) : nullptr;
            print_escaped(out, "\n        ", value);
            if (flaw)
                (void)fprintf(out, "  WARNING: %s", flaw);
            if (!fc_identities_owner(all, value))
                (void)fputs("  WARNING: another member has it too, so it counts for neither", out);
        }
    }
}

void fc_member_section_print_item(const struct fc_member_section *section, uint32_t index,
                                  const struct fc_ledger *ledger, const char *label, FILE *out)
{
    const struct fc_hash *id = fc_member_section_participant(section, index);
    const struct fc_span name = fc_record_name(ledger, id);
    print_escaped(out, label, name.len > 0 ? name : fc_span_str("WARNING: an unknown member"));
    (void)fprintf(out, " (%.12s)", fc_hex_of(id));
    if (section->kind == FC_SECTION_MIRRORS)
        print_mirror(&section->mirrors.items[index], out);
    else
        print_identity(&section->identities, &section->identities.items[index], out);
    (void)fputc('\n', out);
}

/* -- comparing --------------------------------------------------------------------------------- */

/* Whether `other` has exactly the item that `section` has at this index. */
static bool has_item(const struct fc_member_section *other, const struct fc_member_section *section,
                     uint32_t index)
{
    const struct fc_hash *id = fc_member_section_participant(section, index);
    struct fc_buf wanted = {}, found = {};
    const struct fc_member_identity *identity = fc_identities_of(&other->identities, id);
    const struct fc_mirror *mirror = nullptr;
    if (section->kind == FC_SECTION_MIRRORS)
        mirror = fc_mirrors_find(&other->mirrors, id, section->mirrors.items[index].list_key);
    fc_member_section_write_item(section, index, &wanted);
    if (identity)
        fc_member_identity_write(identity, &found);
    if (mirror)
        fc_mirror_write(mirror, &found);
    const bool is_same = !wanted.failed && fc_span_eq(fc_buf_span(&wanted), fc_buf_span(&found));
    fc_buf_finish(&wanted);
    fc_buf_finish(&found);
    return is_same;
}

static uint32_t print_lacking(const struct fc_member_section *section,
                              const struct fc_member_section *other, const struct fc_ledger *ledger,
                              const char *label, FILE *out)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < section->count; i++) {
        if (has_item(other, section, i))
            continue;
        count++;
        if (out)
            fc_member_section_print_item(section, i, ledger, label, out);
    }
    return count;
}

uint32_t fc_member_section_compare(const struct fc_member_section *before,
                                   const struct fc_member_section *after,
                                   const struct fc_ledger *ledger, FILE *out)
{
    const bool is_mirrors = after->kind == FC_SECTION_MIRRORS;
    const char *removes = is_mirrors ? "    removes " : "    no longer records for ";
    const char *adds = is_mirrors ? "    adds " : "    records for ";
    const uint32_t removed = print_lacking(before, after, ledger, removes, out);
    return removed + print_lacking(after, before, ledger, adds, out);
}
