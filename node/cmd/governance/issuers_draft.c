/* Makes a new list of trusted issuers from the one in force, or from another proposal. Also
 * validates a list that is given as a file.
 *
 * The list is one "section" of the rules that the governors sign. Its text starts with a summary,
 * one line per issuer, which governors must read before they sign. The public keys follow. */
#include "node/cmd/governance/issuers.h"
#include "node/formats/vc_jwt/public_keys.h"
#include "node/governance/governance.h"
#include "node/governance/summary/issuers_text.h"

struct draft {
    struct fc_cli *cli;
    const struct fc_issuer_edit *edit;
    struct fc_ledger *ledger;
    /* The list in force, and that of the proposal which --amend names. */
    struct fc_issuers in_force, amended;
    /* The new list. It points into the two above, and into its own arena. */
    struct fc_issuers list;
};

/* Proposals reuse the format of a takedown record, with the hash of the section's name as its `key`
 * and that of the data as its `commitment`. */
enum fc_exit fc_amended_section(struct fc_cli *cli, const char *path, const char *section,
                                struct fc_hash *out)
{
    const struct fc_hash name = fc_key_hash(fc_span_str(section));
    struct fc_record_file file = {};
    struct fc_takedown takedown;
    if (fc_cli_hash(path, out) == FC_OK)
        return FC_EXIT_OK;
    const enum fc_err err = fc_record_file_read(path, &file);
    if (err != FC_OK)
        return fc_governance_unread(cli, err, path);
    const struct fc_record *record = fc_record_file_last(&file, FC_RECORD_TAKEDOWN);
    const bool proposes =
        record && fc_takedown_parse(record, &takedown) == FC_OK && fc_hash_eq(&takedown.key, &name);
    fc_record_file_finish(&file);
    if (!proposes) {
        fc_cli_warn(cli, "%s proposes no %s: give a file that this command wrote", path, section);
        return FC_EXIT_USAGE;
    }
    *out = takedown.commitment;
    return FC_EXIT_OK;
}

static enum fc_exit load_amended(struct draft *draft, struct fc_client *client)
{
    struct fc_hash hash;
    struct fc_error error;
    const enum fc_exit status =
        fc_amended_section(draft->cli, draft->edit->amend, FC_ISSUERS_SECTION, &hash);
    if (status != FC_EXIT_OK)
        return status;
    if (fc_client_issuers(client, &hash, &draft->amended, &error) == FC_OK &&
        draft->amended.state == FC_ISSUERS_READY)
        return FC_EXIT_OK;
    fc_cli_warn(draft->cli, "%s: %s; nothing was proposed", draft->edit->amend, error.text);
    return fc_issuers_exit_status(&draft->amended);
}

/* Copies `base` into the draft, with capacity for one more issuer. */
static enum fc_exit copy_base_list(struct draft *draft, const struct fc_issuers *base)
{
    struct fc_issuers *list = &draft->list;
    list->items = fc_arena_alloc(&list->arena, (base->count + 1) * sizeof *list->items);
    if (!list->items)
        return fc_cli_fail(draft->cli, FC_E_NOMEM, "the list of issuers");
    for (; list->count < base->count; list->count++)
        list->items[list->count] = base->items[list->count];
    return FC_EXIT_OK;
}

/* Starts the draft from an empty list (--fresh), from another proposal (--amend), or else from the
 * list in force. Only in the last case is it an error if the list in force cannot be loaded. */
static enum fc_exit load_base_list(struct draft *draft, struct fc_client *client)
{
    struct fc_error error;
    const enum fc_err err =
        fc_client_issuers_in_force(client, draft->ledger, &draft->in_force, &error);
    const enum fc_issuers_state state = draft->in_force.state;
    if (draft->edit->fresh)
        return copy_base_list(draft, &(struct fc_issuers){});
    if (draft->edit->amend) {
        const enum fc_exit status = load_amended(draft, client);
        if (status != FC_EXIT_OK)
            return status;
        return copy_base_list(draft, &draft->amended);
    }
    if (err == FC_OK && (state == FC_ISSUERS_READY || state == FC_ISSUERS_NONE))
        return copy_base_list(draft, &draft->in_force);
    fc_cli_warn(draft->cli, "%s. To replace the whole list in force, use --fresh", error.text);
    return fc_issuers_exit_status(&draft->in_force);
}

static enum fc_exit add_issuer(struct draft *draft)
{
    struct fc_issuers *list = &draft->list;
    struct fc_issuer issuer;
    const enum fc_exit status =
        fc_issuer_edit_read(draft->edit, draft->cli, draft->ledger, &list->arena, &issuer);
    if (status != FC_EXIT_OK)
        return status;
    const struct fc_issuer *old = fc_issuers_find(list, issuer.id);
    if (!old && list->count == FC_ISSUERS_MAX) {
        fc_cli_warn(draft->cli, "the list has at most %d issuers: remove one first",
                    FC_ISSUERS_MAX);
        return FC_EXIT_USAGE;
    }
    if (old && !fc_issuer_equals(old, &issuer))
        fc_cli_warn(draft->cli, "%s is already listed: this replaces its name, schemes and keys",
                    draft->edit->issuer);
    if (!old)
        list->items[list->count++] = issuer;
    else if (!fc_issuer_equals(old, &issuer))
        list->items[old - list->items] = issuer;
    return FC_EXIT_OK;
}

/* Whether `text` is the issuer's name in the list. An issuer that is a participant also matches by
 * the name in its certificate, and by a prefix of its id. */
static bool matches_name(const struct fc_issuer *issuer, const struct fc_ledger *ledger,
                         const char *text)
{
    enum { PREFIX_DIGITS = 4 };
    const size_t len = strlen(text);
    if (strcmp(issuer->name, text) == 0)
        return true;
    if (!issuer->is_participant || len == 0)
        return false;
    return (len >= PREFIX_DIGITS && strncmp(issuer->id, text, len) == 0) ||
           fc_span_eq(fc_record_name(ledger, &issuer->participant), fc_span_str(text));
}

/* Returns how many issuers match `text`, and sets `*index` to one of them. A full id counts as the
 * only match, because another issuer could have chosen that id as its name. */
static uint32_t find_issuer(const struct draft *draft, const char *text, uint32_t *index)
{
    uint32_t found = 0;
    for (uint32_t i = 0; i < draft->list.count; i++) {
        const bool has_id = strcmp(draft->list.items[i].id, text) == 0;
        if (!has_id && !matches_name(&draft->list.items[i], draft->ledger, text))
            continue;
        *index = i;
        if (has_id)
            return 1;
        found++;
    }
    return found;
}

static enum fc_exit remove_issuer(struct draft *draft)
{
    struct fc_issuers *list = &draft->list;
    const char *text = draft->edit->issuer;
    uint32_t index = 0;
    const uint32_t found = find_issuer(draft, text, &index);
    if (found == 0) {
        fc_cli_warn(draft->cli, "no issuer is named \"%s\"; see fedcat rules issuer list", text);
        return FC_EXIT_MISSING;
    }
    if (found > 1) {
        fc_cli_warn(draft->cli, "more than one issuer is named \"%s\"; specify the full id", text);
        return FC_EXIT_USAGE;
    }
    list->count--;
    for (; index < list->count; index++)
        list->items[index] = list->items[index + 1];
    return FC_EXIT_OK;
}

static bool is_in_force(const struct draft *draft)
{
    if (draft->in_force.state != FC_ISSUERS_READY || draft->in_force.count != draft->list.count)
        return false;
    for (uint32_t i = 0; i < draft->list.count; i++) {
        const struct fc_issuer *old = fc_issuers_find(&draft->in_force, draft->list.items[i].id);
        if (!old || !fc_issuer_equals(old, &draft->list.items[i]))
            return false;
    }
    return true;
}

static enum fc_exit write_list(const struct draft *draft, struct fc_buf *data)
{
    if (is_in_force(draft)) {
        fc_cli_warn(draft->cli, "these issuers are in force already; nothing was proposed");
        return FC_EXIT_OK;
    }
    fc_issuers_write(draft->list.items, draft->list.count, data);
    if (data->failed)
        return fc_cli_fail(draft->cli, FC_E_NOMEM, "the list of issuers");
    return FC_EXIT_OK;
}

enum fc_exit fc_issuers_draft(struct fc_cli *cli, struct fc_client *client,
                              const struct fc_issuer_edit *edit, struct fc_buf *data)
{
    struct draft draft = {.cli = cli, .edit = edit};
    enum fc_exit status = fc_governance_from(cli, client, &draft.ledger);
    if (status == FC_EXIT_OK)
        status = load_base_list(&draft, client);
    if (status == FC_EXIT_OK)
        status = edit->action == FC_ISSUER_ADD ? add_issuer(&draft) : remove_issuer(&draft);
    if (status == FC_EXIT_OK)
        status = write_list(&draft, data);
    fc_issuers_finish(&draft.list);
    fc_issuers_finish(&draft.amended);
    fc_issuers_finish(&draft.in_force);
    fc_ledger_destroy(draft.ledger);
    return status;
}

static enum fc_err check_keys(const struct fc_issuers *issuers, struct fc_error *error)
{
    for (uint32_t i = 0; i < issuers->count; i++)
        for (uint32_t k = 0; k < issuers->items[i].key_count; k++)
            if (!fc_public_key_is_usable(issuers->items[i].keys[k].jwk))
                return fc_error_set(error, FC_E_FORMAT, "the key %s cannot verify signatures",
                                    issuers->items[i].keys[k].fingerprint);
    return FC_OK;
}

enum fc_exit fc_issuers_check_file(struct fc_cli *cli, const char *path, struct fc_span data)
{
    struct fc_issuers issuers;
    struct fc_error error = {.text = "out of memory"};
    enum fc_err err = fc_issuers_parse(data, &issuers, &error);
    if (err == FC_OK)
        err = check_keys(&issuers, &error);
    if (err != FC_OK)
        fc_cli_warn(cli, "%s: %s. To propose an issuer, use fedcat rules issuer add", path,
                    error.text);
    fc_issuers_finish(&issuers);
    return err == FC_OK ? FC_EXIT_OK : FC_EXIT_USAGE;
}
