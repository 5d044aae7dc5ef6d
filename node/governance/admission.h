/* Admission: turns an application into a certificate for governors to sign. */
#ifndef FC_NODE_GOVERNANCE_ADMISSION_H
#define FC_NODE_GOVERNANCE_ADMISSION_H

#include "node/control/cli/cli.h"
#include "node/state/home/certificate_expiry.h"
#include "store/core/ledger/ledger.h"

static constexpr uint64_t FC_ADMISSION_AS_BEFORE = UINT64_MAX;
enum { FC_ADMISSION_DAYS_MAX = 36500 };

/* The terms to grant. A quota of FC_ADMISSION_AS_BEFORE is taken from the previous certificate or,
 * without one, from the charter. */
struct fc_admission {
    /* The quotas for entries, document bytes, operations per delta and nodes, and the certificate's
     * validity in days. */
    uint64_t entries, bytes, ops, nodes, days;
    /* Restart the feed after this version (store/core/ledger/decisions/feed_restart.h); 0 continues
     * it. */
    fc_version restart_after;
};

#define FC_ADMISSION_DEFAULT                                                                       \
    {FC_ADMISSION_AS_BEFORE, FC_ADMISSION_AS_BEFORE, FC_ADMISSION_AS_BEFORE,                       \
     FC_ADMISSION_AS_BEFORE, FC_ADMISSION_DAYS,      0}

/* Rows for a command's table of options. The command's `struct input` must have a struct
 * fc_admission named `terms`, which receives the values. */
/* clang-format off */
#define FC_ADMISSION_OPTIONS \
    {"days", 0, "N", "Validity of the certificate in days (default: 1095)", \
     FC_NUMBER(terms.days, FC_ADMISSION_DAYS_MAX), .min = 1}, \
    {"quota-entries", 0, "N", \
     "Maximum number of entries (default: the participant's current quota if it has one, and " \
     "otherwise the charter's)", \
     FC_NUMBER(terms.entries, FC_NUMBER_MAX)}, \
    {"quota-bytes", 0, "N", \
     "Maximum size of all documents (default: the current quota, or else the charter's)", \
     FC_SIZE(terms.bytes, FC_NUMBER_MAX)}, \
    {"quota-ops", 0, "N", \
     "Maximum operations per delta (default: the current quota, or else the charter's)", \
     FC_NUMBER(terms.ops, FC_OPS_MAX)}, \
    {"quota-nodes", 0, "N", \
     "Maximum number of nodes (default: the current quota, or else the charter's)", \
     FC_NUMBER(terms.nodes, UINT32_MAX)}, \
    {"restart-after", 0, "VERSION", \
     "Restart a feed that is held back because its clock was ahead. Give the version, such as " \
     "1.57, that fedcat status shows on the feed's own node", \
     FC_OPTION_CALL, FC_PLACE(fc_version, terms.restart_after), .call = fc_admission_read_version}

/* Parses the argument of --restart-after. */
void fc_admission_read_version(const struct fc_option *option, const char *arg,
                               struct argp_state *state);

/* Appends the unsigned certificate for an application to `out`. The application is refused if it is
 * not signed by the keys that it names, is for another federation, or has a different recovery key
 * from the existing participant. The reason is printed, with `from` as the name of the
 * application's source. */
enum fc_exit fc_admission_certificate(struct fc_cli *cli, const char *from,
                                      const struct fc_record *application,
                                      const struct fc_ledger *ledger,
                                      const struct fc_admission *terms, struct fc_buf *out);

/* Appends a federation's first certificate, unsigned. Its charter may still lack signatures. */
enum fc_exit fc_admission_first(struct fc_cli *cli, const struct fc_record *application,
                                const struct fc_record *charter, struct fc_buf *out);

/* Appends the unsigned renewal of a participant's current certificate, which needs no
 * application. */
enum fc_exit fc_admission_renewal(struct fc_cli *cli, const struct fc_participant *participant,
                                  const struct fc_ledger *ledger, const struct fc_admission *terms,
                                  struct fc_buf *out);

#endif
