/* The state and the steps of one run of `fedcat submit --to`. Every step prints its errors. */
#ifndef FC_NODE_CMD_CATALOGUE_HUBS_INTERNAL_H
#define FC_NODE_CMD_CATALOGUE_HUBS_INTERNAL_H

#include "node/cmd/catalogue/hubs/submit_to_hubs.h"
#include "node/control/cli/client.h"
#include "node/governance/member_client.h"

struct fc_hub {
    const char *url;
    struct fc_member_client *client;
    struct fc_member_feed feed; /* what it last said about this home's feed */
    bool is_far_behind;         /* it lacks versions that this home no longer has */
    bool has_failed;            /* it has refused a version, and is sent no later one */
    uint32_t versions_sent;
};

struct fc_submission {
    struct fc_cli *cli;
    struct fc_client *client;
    struct fc_replica *replica; /* the client's; no node is running */
    const char *key_name;       /* of the operator's keys in keys/ */
    struct fc_hash participant; /* set by fc_hub_records_exchange */
    struct fc_hub hubs[FC_SUBMIT_HUBS_MAX];
    uint32_t hub_count;
    bool only_checks; /* for `repair`, which reports a rollback itself */
};

/* -- hub_records.c ----------------------------------------------------------------------------- */

/* Stores the charters, and the decisions about this home's participant, that a hub has and the home
 * lacks. Gives the hubs any recovery that they lack. Fails if the home is not admitted. */
enum fc_exit fc_hub_records_exchange(struct fc_submission *submission);

/* -- hub_versions.c ---------------------------------------------------------------------------- */

/* Reads the feed's head at every hub. Fails if one does not answer, or shows a head that this home
 * should know and does not. Nothing may be sent or signed then. */
enum fc_exit fc_hub_versions_check(struct fc_submission *submission);

/* Posts the versions that follow each hub's head, oldest first. */
enum fc_exit fc_hub_versions_send(struct fc_submission *submission);

#endif
