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
    enum fc_exit failure;       /* of sending it a version; it is then sent no later one */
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

/* -- hub_history.c ----------------------------------------------------------------------------- */

struct fc_kept_version {
    fc_version version;
    struct fc_hash hash, previous; /* of its head, and of the one before */
    struct fc_buf delta;           /* empty if the home lacks its operations */
};

/* The versions that this home still has, newest first. */
struct fc_kept_versions {
    struct fc_kept_version list[FC_HEADS_KEPT];
    uint32_t count;
};

/* Call fc_kept_versions_finish even after a failure. */
enum fc_exit fc_kept_versions_read(struct fc_submission *submission, struct fc_kept_versions *out);
void fc_kept_versions_finish(struct fc_kept_versions *versions);

/* Replaces `out` with the version and those of its documents that no later version has replaced.
 * Fails if one of them is damaged. */
enum fc_version_form {
    FC_AS_BUNDLE, /* node/control/cli/bundle.h */
    FC_AS_STREAM, /* node/control/uploads/version_stream.h */
};
enum fc_exit fc_kept_version_write(struct fc_submission *submission,
                                   const struct fc_kept_version *version, enum fc_version_form form,
                                   struct fc_buf *out);

/* -- hub_versions.c ---------------------------------------------------------------------------- */

/* Reads the feed's head at every hub. Fails if one does not answer, or shows a head that this home
 * should know and does not. Nothing may be sent or signed then. */
enum fc_exit fc_hub_versions_check(struct fc_submission *submission);

/* Sends each hub the versions that follow its head. A hub's failure is noted in the hub. */
enum fc_exit fc_hub_versions_send(struct fc_submission *submission);

/* -- hub_upload.c ------------------------------------------------------------------------------ */

/* Uploads the `count` newest versions in parts, from where the last run has stopped. If the hub is
 * of a release without uploads, this only sets `*is_unsupported`. */
enum fc_exit fc_hub_upload(struct fc_submission *submission, struct fc_hub *hub,
                           const struct fc_kept_versions *versions, uint32_t count,
                           bool *is_unsupported);

#endif
