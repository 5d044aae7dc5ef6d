/* The founding draft: the first charter of a federation and the certificate of its first operator,
 * in one file for the governors to sign. It is kept in the home as founding.fcr. */
#ifndef FC_NODE_CMD_NODE_SETUP_FOUNDING_DRAFT_H
#define FC_NODE_CMD_NODE_SETUP_FOUNDING_DRAFT_H

#include "node/governance/signature_tally.h"
#include "node/governance/signing.h"

struct fc_founding_draft {
    struct fc_record_file file;
    const struct fc_record *charter, *certificate; /* point into the file */
    struct fc_charter *terms;                      /* the parsed `charter`; owned */
    struct fc_certificate *operator_certificate;   /* the parsed `certificate`; owned */
    /* How many signatures each of the two records has, and how many it needs. */
    struct fc_signature_tally charter_tally, certificate_tally;
};

void fc_founding_draft_finish(struct fc_founding_draft *draft);

/* Reads a draft, which the caller finishes on success. Prints an error if the file is not valid. */
enum fc_exit fc_founding_draft_read(struct fc_cli *cli, const char *path,
                                    struct fc_founding_draft *out);

/* Whether both records have enough signatures. */
bool fc_founding_draft_is_complete(const struct fc_founding_draft *draft);

/* Writes a new draft to `path`. The certificate is made from `application`, the operator's
 * application record. Both records are signed with the governor's `key`, which is a file or a name
 * in keys/. `choice` says whether the user named that key or it is the default one. */
enum fc_exit fc_founding_draft_write(struct fc_cli *cli, const char *path,
                                     struct fc_span charter_body, struct fc_span application,
                                     const char *key, enum fc_key_choice choice);

/* Adds the signatures in the file `copy`, which other governors have signed, to the draft at
 * `path`. Refuses a copy that has different records. */
enum fc_exit fc_founding_draft_merge(struct fc_cli *cli, const char *path, const char *copy);

#endif
