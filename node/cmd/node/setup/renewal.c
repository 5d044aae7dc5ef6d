#include "node/cmd/node/setup/renewal.h"

#include "node/cmd/review/quorum/governance.h"
#include "node/cmd/review/quorum/identity.h"
#include "node/state/config/config.h"

static void default_to(const char **value, struct fc_span text, char *copy, size_t bytes)
{
    if (*value)
        return;
    snprintf(copy, bytes, "%.*s", (int)text.len, (const char *)text.data);
    *value = copy;
}

static enum fc_exit refuse_additional_node(struct fc_cli *cli, const struct fc_participant *owner)
{
    struct fc_span name = owner->certificate->certificate.name;
    fc_cli_warn(cli,
                "this node belongs to the member \"%.*s\" but does not have its feed key or "
                "recovery key: renew on the node that has the feed key. To add peers here, run "
                "fedcat join with only a bootstrap file",
                (int)name.len, (const char *)name.data);
    return FC_EXIT_REFUSED;
}

enum fc_exit fc_renewal_begin(struct fc_renewal *renewal, struct fc_cli *cli,
                              const struct fc_hash *federation, struct fc_operator *operator)
{
    struct fc_config *config = NULL;
    struct fc_participant owner;
    char fault[200];
    *renewal =
        (struct fc_renewal){.federation = *federation, .name_given = operator->name != NULL };
    /* An invalid configuration is reported when the application is signed. */
    if (!fc_home_exists(&cli->home) ||
        fc_config_load(&cli->home, &config, fault, sizeof fault) != FC_OK)
        return FC_EXIT_OK;
    fc_governance_try(cli, NULL, &renewal->ledger);
    renewal->key_away = !fc_identity_has_key(&cli->home, "recovery", config->operator_name);
    bool member =
        fc_identity_by_name(renewal->ledger, &cli->home, config->operator_name, &renewal->member);
    fc_config_free(config);
    if (!member) {
        struct fc_key node_key = fc_identity_key(&cli->home, "node", "");
        return fc_identity_by_node(renewal->ledger, &node_key, &owner) && !operator->recovery
                   ? refuse_additional_node(cli, &owner)
                   : FC_EXIT_OK;
    }
    const struct fc_certificate *held = &renewal->member.certificate->certificate;
    default_to(&operator->name, held->name, renewal->name, sizeof renewal->name);
    default_to(&operator->country, held->country, renewal->country, sizeof renewal->country);
    default_to(&operator->url, held->url, renewal->url, sizeof renewal->url);
    return FC_EXIT_OK;
}

void fc_renewal_finish(struct fc_renewal *renewal)
{
    fc_ledger_destroy(renewal->ledger);
}

static bool agrees(const char *given, struct fc_span applied)
{
    return !given || fc_span_eq(fc_span_str(given), applied);
}

/* An application from before a recovery is still good, because a renewal keeps the current feed
 * key. After conflicting recoveries it is not: the governors would certify the key that it names.
 */
static bool is_current(const struct fc_renewal *renewal, const struct fc_operator *operator,
                       const struct fc_certificate * applied)
{
    const struct fc_participant *member = &renewal->member;
    if (member->certificate &&
        (member->recovery_frozen || !fc_hash_eq(&member->id, &applied->participant) ||
         !fc_key_eq(&member->certificate->certificate.node_key, &applied->node_key)))
        return false;
    return fc_hash_eq(&applied->federation, &renewal->federation) &&
           agrees(operator->name, applied->name) && agrees(operator->country, applied->country) &&
           agrees(operator->url, applied->url);
}

bool fc_renewal_reuse(const struct fc_renewal *renewal, const struct fc_operator *operator,
                      const char * path, struct fc_buf *out)
{
    struct fc_record_file file;
    struct fc_application application;
    bool sign_anew = operator->recovery ||(renewal->name_given && !renewal->key_away);
    if (sign_anew || fc_record_file_read(path, &file) != FC_OK)
        return false;
    const struct fc_record *record = fc_record_file_last(&file, FC_RECORD_APPLICATION);
    bool found = record && fc_application_parse(record, &application) == FC_OK &&
                 is_current(renewal, operator, & application.wanted);
    if (found)
        fc_buf_append(out, record->bytes.data, record->bytes.len);
    fc_record_file_finish(&file);
    return found;
}

void fc_renewal_ask_key(const struct fc_renewal *renewal, struct fc_ask *ask,
                        struct fc_operator *operator)
{
    static const struct fc_question file = {
        "--recovery", "The recovery key is not on this machine. Path of its file", NULL, NULL};
    if (renewal->key_away && ask->terminal)
        fc_ask_text(ask, &file, &operator->recovery);
}
