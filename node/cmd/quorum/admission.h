/* From an application to the certificate that governors sign. */
#ifndef FC_NODE_CMD_QUORUM_ADMISSION_H
#define FC_NODE_CMD_QUORUM_ADMISSION_H

#include "node/control/cli/cli.h"
#include "store/ledger/ledger.h"

#define FC_ADMISSION_AS_BEFORE UINT64_MAX
enum { FC_ADMISSION_DAYS = 1095, FC_ADMISSION_DAYS_MAX = 36500 };
/* What it grants; FC_ADMISSION_AS_BEFORE: what the certificate before did, else the charter. */
struct fc_admission {
    uint64_t entries, bytes, ops, nodes, days;
    fc_version spent; /* the feed starts afresh after this version, see store/ledger/restart.h; 0:
                         it goes on */
};
#define FC_ADMISSION_DEFAULT                                                                       \
    {                                                                                              \
        FC_ADMISSION_AS_BEFORE, FC_ADMISSION_AS_BEFORE, FC_ADMISSION_AS_BEFORE,                    \
            FC_ADMISSION_AS_BEFORE, FC_ADMISSION_DAYS, 0                                           \
    }

/* Appends the certificate, not signed yet, that a record of an application asks for. Refused, with
 * the reason printed after `from`, is one that the keys it names did not sign, to another
 * federation, or by others than who holds the participant's recovery key. */
enum fc_exit fc_admission_certificate(struct fc_cli *cli, const char *from,
                                      const struct fc_record *application,
                                      const struct fc_ledger *ledger,
                                      const struct fc_admission *terms, struct fc_buf *out);
/* The same of the first one, under a charter that may still lack signatures. */
enum fc_exit fc_admission_first(struct fc_cli *cli, const struct fc_record *application,
                                const struct fc_record *charter, struct fc_buf *out);
/* The same of a participant's standing certificate: nothing changes but how long it is valid. */
enum fc_exit fc_admission_renewal(struct fc_cli *cli, const struct fc_participant *participant,
                                  const struct fc_ledger *ledger, const struct fc_admission *terms,
                                  struct fc_buf *out);

#endif
