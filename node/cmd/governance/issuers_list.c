/* `fedcat rules issuer list`: prints the issuers that the federation currently trusts. */
#include "node/cmd/governance/issuers.h"
#include "node/governance/governance.h"
#include "node/governance/summary/issuers_text.h"

enum fc_exit fc_issuers_exit_status(const struct fc_issuers *issuers)
{
    return issuers->state == FC_ISSUERS_UNAVAILABLE ? FC_EXIT_BUSY : FC_EXIT_FAILED;
}

static enum fc_exit print_json(struct fc_cli *cli, const struct fc_issuers *issuers, bool disputed,
                               const char *problem)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "state", fc_issuers_state_name(issuers->state));
    fc_json_text(json, "problem", problem);
    fc_json_bool(json, "disputed", disputed);
    fc_json_array(json, "issuers");
    for (uint32_t i = 0; i < issuers->count; i++) {
        fc_json_object(json, nullptr);
        fc_issuer_json(&issuers->items[i], json);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

static void print_text(const struct fc_issuers *issuers, const struct fc_ledger *ledger,
                       bool disputed)
{
    if (disputed && issuers->state == FC_ISSUERS_READY)
        puts("the charter is disputed: only what every later version of the list grants is shown, "
             "and counts");
    if (issuers->count == 0)
        puts("there are no trusted issuers, so only mirrors can attest; propose one with fedcat "
             "rules issuer add");
    for (uint32_t i = 0; i < issuers->count; i++) {
        fc_issuer_print(&issuers->items[i], nullptr, "    ", stdout);
        fc_issuer_warnings(&issuers->items[i], ledger, fc_issuer_print_warning, stdout);
    }
}

static enum fc_exit report(struct fc_cli *cli, const struct fc_issuers *issuers,
                           const struct fc_ledger *ledger, const struct fc_error *error)
{
    /* FC_ISSUERS_NONE means that the governors have signed no list, which is shown as an empty
     * one. */
    const bool usable = issuers->state == FC_ISSUERS_READY || issuers->state == FC_ISSUERS_NONE;
    enum fc_exit status = FC_EXIT_OK;
    bool disputed = false;
    (void)fc_ledger_charter(ledger, &disputed);
    if (cli->json)
        status = print_json(cli, issuers, disputed, usable ? nullptr : error->text);
    else if (usable)
        print_text(issuers, ledger, disputed);
    if (usable)
        return status;
    fc_cli_warn(cli, "%s. Nothing is attested until %s", error->text,
                issuers->state == FC_ISSUERS_UNAVAILABLE
                    ? "it arrives"
                    : "the governors replace it, or a later release can read it");
    return fc_issuers_exit_status(issuers);
}

enum fc_exit fc_issuers_list(struct fc_cli *cli, struct fc_client *client)
{
    struct fc_ledger *ledger = nullptr;
    struct fc_issuers issuers;
    struct fc_error error;
    enum fc_exit status = fc_governance_from(cli, client, &ledger);
    if (status != FC_EXIT_OK)
        return status;
    const enum fc_err err = fc_client_issuers_in_force(client, ledger, &issuers, &error);
    if (err == FC_OK) {
        status = report(cli, &issuers, ledger, &error);
    } else {
        fc_cli_warn(cli, "%s", error.text);
        status = fc_cli_exit(err);
    }
    fc_issuers_finish(&issuers);
    fc_ledger_destroy(ledger);
    return status;
}
