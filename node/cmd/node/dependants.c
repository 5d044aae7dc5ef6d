#include "node/cmd/node/dependants.h"

#include "node/control/cli/cli.h"
#include "node/governance/identity.h"
#include "store/core/ledger/ledger.h"
#include "store/core/proof/proof.h"

/* Warns of each other participant that is hosted on this node. Returns true if there may be any. */
static bool warn_hosted(struct fc_cli *cli, const struct fc_ledger *ledger,
                        const struct fc_hash *leaver)
{
    char **names = nullptr;
    size_t count = 0;
    bool found = false;
    if (fc_home_keys(&cli->home, "feed", &names, &count) != FC_OK) {
        fc_cli_warn(cli, "warning: cannot read keys/ to check for hosted participants");
        return true;
    }
    for (size_t i = 0; i < count; i++) {
        struct fc_participant hosted;
        if (!fc_identity_by_name(ledger, &cli->home, names[i], &hosted) || hosted.revocation ||
            fc_hash_eq(&hosted.id, leaver))
            continue;
        struct fc_span name = hosted.certificate->certificate.name;
        fc_cli_warn(
            cli,
            "warning: \"%.*s\" is hosted on this node and could no longer publish: move it "
            "to another node, or first run fedcat leave --as %s and have its removal signed",
            (int)name.len, (const char *)name.data, names[i]);
        found = true;
    }
    fc_home_names_free(names, count);
    return found;
}

static void warn_governors(struct fc_cli *cli, const struct fc_ledger *ledger)
{
    const struct fc_held *charter = fc_ledger_charter(ledger, nullptr);
    char **names = nullptr;
    size_t count = 0;
    if (!charter || fc_home_keys(&cli->home, "governor", &names, &count) != FC_OK)
        return;
    for (size_t i = 0; i < count; i++) {
        struct fc_key key = fc_identity_key(&cli->home, "governor", names[i]);
        if (fc_proof_governs(&charter->charter, &key))
            fc_cli_warn(cli,
                        "warning: keys/governor-%s.key is a current governor's key: keep it until "
                        "that governor is replaced (fedcat charter rotate)",
                        names[i]);
    }
    fc_home_names_free(names, count);
}

/* Warns and returns true if the leaver runs all the hubs that other nodes rely on. */
static bool warn_hubs(struct fc_cli *cli, const struct fc_ledger *ledger,
                      const struct fc_hash *leaver)
{
    size_t own_hubs = 0, other_hubs = 0, other_nodes = 0;
    for (size_t i = 0; i < fc_ledger_node_count(ledger); i++) {
        struct fc_node node;
        fc_ledger_node_at(ledger, i, &node);
        bool own = fc_hash_eq(&node.participant, leaver);
        bool is_hub = node.endpoint_count > 0;
        if (own && is_hub)
            own_hubs++;
        if (!own && is_hub)
            other_hubs++;
        if (!own)
            other_nodes++;
    }
    if (own_hubs == 0 || other_hubs > 0 || other_nodes == 0)
        return false;
    fc_cli_warn(cli, "warning: this participant runs the last hub, so the other nodes could no "
                     "longer connect: first have another member announce a public address");
    return true;
}

bool fc_dependants_warn(struct fc_cli *cli, const struct fc_ledger *ledger,
                        const struct fc_hash *leaver, const struct fc_key *this_node)
{
    struct fc_participant owner;
    bool cut_off = warn_hubs(cli, ledger, leaver);
    /* The keys in this home are affected only if the leaver operates this node. */
    if (!fc_identity_by_node(ledger, &cli->home, this_node, &owner) ||
        !fc_hash_eq(&owner.id, leaver))
        return cut_off;
    warn_governors(cli, ledger);
    return warn_hosted(cli, ledger, leaver) || cut_off;
}
