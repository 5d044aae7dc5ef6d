/* Requests for a certificate, signed by the keys they name. */
#ifndef FC_NODE_CMD_QUORUM_APPLICATION_H
#define FC_NODE_CMD_QUORUM_APPLICATION_H

#include "node/control/cli/cli.h"
#include "store/ledger/ledger.h"

struct fc_applicant {
    const char *name, *country, *url;
    const char *const *endpoints; /* of its node */
    uint32_t endpoint_count;
    struct fc_key node_key; /* zero: none */
    struct fc_hash federation;
    const char *feed, *recovery;    /* keys: files, or names in keys/ */
    const struct fc_hash *renewed;  /* the participant that is renewed; NULL: as `ledger` knows */
    const struct fc_ledger *ledger; /* tells a participant by its recovery key; or NULL */
};
/* Whether a certificate can say so; prints what is wrong. */
enum fc_exit fc_applicant_check(struct fc_cli *cli, const struct fc_applicant *applicant);
/* Appends the signed application; `*participant` is who it is for. Prints a failure. */
enum fc_exit fc_application_make(struct fc_cli *cli, const struct fc_applicant *applicant,
                                 struct fc_buf *record, struct fc_hash *participant);

#endif
