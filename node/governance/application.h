/* Applications: requests for a certificate, signed by the keys that they name. */
#ifndef FC_NODE_GOVERNANCE_APPLICATION_H
#define FC_NODE_GOVERNANCE_APPLICATION_H

#include "node/control/cli/cli.h"
#include "store/core/ledger/ledger.h"

struct fc_applicant {
    const char *name, *country, *url;
    const char *const *endpoints; /* of its node */
    uint32_t endpoint_count;
    struct fc_key node_key; /* zero if it has no node */
    struct fc_hash federation;
    const char *feed, *recovery;    /* keys: files, or names in keys/ */
    const struct fc_hash *renewed;  /* the participant to renew, or NULL to look in `ledger` */
    const struct fc_ledger *ledger; /* to find a participant by recovery key; may be NULL */
};

/* Checks that the values are valid for a certificate; prints any error. */
enum fc_exit fc_applicant_check(struct fc_cli *cli, const struct fc_applicant *applicant);

/* Appends the signed application to `record`, and sets `*participant` to the applicant's
 * participant id. Prints any error. */
enum fc_exit fc_application_make(struct fc_cli *cli, const struct fc_applicant *applicant,
                                 struct fc_buf *record, struct fc_hash *participant);

#endif
