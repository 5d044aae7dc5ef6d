/* Reads the command lines of `fedcat rules mirror` and `fedcat rules identity`. */
#include "node/cmd/governance/member_rules.h"
#include "store/util/ascii.h"
#include "store/util/text.h"

enum { DAY_MS = 24 * 60 * 60 * 1000, DEFAULT_MAX_AGE_DAYS = 14 };
enum { QUOTED_VALUE_BYTES_MAX = 100 }; /* in an error message */

/* An "@" in the authority would bring a user name, and perhaps a password. */
static bool is_public_url(const char *text)
{
    const struct fc_span url = fc_span_str(text);
    return fc_url_is_web(url) && !strchr(text, ' ') &&
           fc_text_valid(url, 1, FC_MIRROR_URL_BYTES_MAX) &&
           !fc_span_contains(fc_url_split(url).authority, "@");
}

static void check_mirror(const struct fc_member_rule_edit *edit, struct argp_state *state)
{
    const struct fc_issuer_edit *common = edit->common;
    if (!common->name)
        argp_error(state, "give the register's name with --name");
    else if (!edit->url)
        argp_error(state, "give the register's address with --url");
    else if (common->scheme_count == 0)
        argp_error(state, "give the schemes that the register may attest with --scheme");
    else if (!fc_text_valid(fc_span_str(common->name), 1, FC_ISSUER_NAME_BYTES_MAX))
        argp_error(state, "give a --name of 1 to %d bytes, without control characters",
                   FC_ISSUER_NAME_BYTES_MAX);
    else if (!is_public_url(edit->url))
        argp_error(state, "--url must be the register's public address, starting with https://");
    else if (edit->max_age_ms % DAY_MS != 0 || edit->max_age_ms / DAY_MS > FC_LIST_MAX_AGE_DAYS_MAX)
        argp_error(state, "--max-age must be whole days up to %d, such as 14d",
                   FC_LIST_MAX_AGE_DAYS_MAX);
}

void fc_member_rule_check(struct fc_member_rule_edit *edit, char *const *words, int count,
                          struct argp_state *state)
{
    const bool is_mirror = edit->kind == FC_SECTION_MIRRORS;
    const char *const actions[] = {[FC_ISSUER_ADD] = is_mirror ? "add" : "set",
                                   [FC_ISSUER_REMOVE] = "remove",
                                   [FC_ISSUER_LIST] = "list",
                                   nullptr};
    const char *noun = is_mirror ? "mirror" : "identity";
    struct fc_issuer_edit *common = edit->common;
    fc_cli_check_subcommand(state, count > 0 ? words[0] : nullptr, actions);
    common->action = (enum fc_issuer_action)fc_span_index(fc_span_str(words[0]), actions);
    common->issuer = count > 1 ? words[1] : nullptr;
    if (common->action == FC_ISSUER_LIST && (count > 1 || common->amend || common->fresh))
        argp_error(state, "expected %s list, without --amend or --fresh", noun);
    if (common->action != FC_ISSUER_LIST && count != 2)
        argp_error(state, "expected %s %s MEMBER; put a name with spaces in quotation marks", noun,
                   words[0]);
    if (common->action != FC_ISSUER_ADD)
        return;
    if (is_mirror)
        check_mirror(edit, state);
    else if (edit->number_count + edit->domain_count + edit->did_count == 0)
        argp_error(state, "expected identity set MEMBER with --number, --domain or --did");
}

static enum fc_exit write_mirror(struct fc_cli *cli, const struct fc_member_rule_edit *edit,
                                 const struct fc_hash *member, struct fc_buf *out)
{
    struct fc_mirror mirror = {.issuer = {.name = edit->common->name, .id = fc_hex_of(member)},
                               .url = edit->url,
                               .max_age_days = DEFAULT_MAX_AGE_DAYS};
    if (edit->max_age_ms > 0)
        mirror.max_age_days = (uint32_t)(edit->max_age_ms / DAY_MS);
    const enum fc_exit status =
        fc_issuer_edit_read_schemes(edit->common, cli, true, &mirror.issuer);
    if (status == FC_EXIT_OK)
        fc_mirror_write(&mirror, out);
    return status;
}

/* What was given with one of --number, --domain and --did. */
struct identity_option {
    enum fc_identity_kind kind;
    const char *const *texts;
    uint32_t count;
    const char *name;   /* without the dashes */
    const char *advice; /* for an invalid value */
};

static enum fc_exit add_value(struct fc_cli *cli, const struct identity_option *option,
                              struct fc_span text, struct fc_arena *arena,
                              struct fc_identity_values *values)
{
    char value[FC_IDENTITY_VALUE_BYTES];
    if (!fc_identity_normalise(option->kind, text, value)) {
        fc_cli_warn(cli, "invalid --%s \"%.*s\": %s", option->name,
                    (int)fc_utf8_fit(text, QUOTED_VALUE_BYTES_MAX), (const char *)text.data,
                    option->advice);
        return FC_EXIT_USAGE;
    }
    for (uint32_t i = 0; i < values->count; i++)
        if (strcmp(values->items[i], value) == 0)
            return FC_EXIT_OK;
    if (values->count == FC_IDENTITY_VALUES_MAX) {
        fc_cli_warn(cli, "a member has at most %d values of --%s", FC_IDENTITY_VALUES_MAX,
                    option->name);
        return FC_EXIT_USAGE;
    }
    const char *copy = fc_arena_copy(arena, fc_span_str(value));
    values->items[values->count++] = copy;
    if (!copy)
        return fc_cli_fail(cli, FC_E_NOMEM, "--%s", option->name);
    return FC_EXIT_OK;
}

/* Each use of the option may list several values, with commas. */
static enum fc_exit add_values(struct fc_cli *cli, const struct identity_option *option,
                               struct fc_arena *arena, struct fc_identity_values *values)
{
    for (uint32_t i = 0; i < option->count; i++) {
        struct fc_span rest = fc_span_str(option->texts[i]);
        do {
            const enum fc_exit status =
                add_value(cli, option, fc_span_take(&rest, ','), arena, values);
            if (status != FC_EXIT_OK)
                return status;
        } while (fc_ascii_trim(rest).len > 0);
    }
    return FC_EXIT_OK;
}

static enum fc_exit write_identity(struct fc_cli *cli, const struct fc_member_rule_edit *edit,
                                   const struct fc_hash *member, struct fc_buf *out)
{
    const struct identity_option options[] = {
        {FC_IDENTITY_NUMBER, edit->numbers, edit->number_count, "number",
         "begin it with vat:, lei:, siren: or uei:, as in vat:FR12345678901"},
        {FC_IDENTITY_DOMAIN, edit->domains, edit->domain_count, "domain",
         "write a host name in ASCII without a path, such as example.eu"},
        {FC_IDENTITY_DID, edit->dids, edit->did_count, "did",
         "write a DID without a fragment, such as did:web:wallet.example:acme"}};
    struct fc_member_identity identity = {.participant = *member};
    struct fc_arena arena = {};
    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; i < FC_IDENTITY_KINDS && status == FC_EXIT_OK; i++)
        status = add_values(cli, &options[i], &arena, &identity.values[options[i].kind]);
    if (status == FC_EXIT_OK)
        fc_member_identity_write(&identity, out);
    fc_arena_finish(&arena);
    return status;
}

enum fc_exit fc_member_rule_write_item(struct fc_cli *cli, const struct fc_member_rule_edit *edit,
                                       const struct fc_hash *member, struct fc_buf *out)
{
    if (edit->kind == FC_SECTION_MIRRORS)
        return write_mirror(cli, edit, member, out);
    return write_identity(cli, edit, member, out);
}
