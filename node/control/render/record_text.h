/* Records for people and as JSON. */
#ifndef FC_NODE_CONTROL_RENDER_RECORD_TEXT_H
#define FC_NODE_CONTROL_RENDER_RECORD_TEXT_H

#include "store/json/json.h"
#include "store/ledger/ledger.h"

/* What a record says, in lines for people: each of its fields and who signed. `ledger`, if not
 * NULL, puts governors' names beside their keys. */
void fc_record_print(const struct fc_record *record, const struct fc_ledger *ledger, FILE *out);
/* The same as one JSON object. */
void fc_record_json(struct fc_json *json, const char *key, const struct fc_record *record,
                    const struct fc_ledger *ledger);
/* A signer in a few words: a governor's or participant's name, else the key's first digits. */
void fc_record_signer(const struct fc_ledger *ledger, const struct fc_key *key, char *out,
                      size_t size);
/* One line: "certificate of Nimbus Cloud (FR)". Returns `out`. */
enum { FC_RECORD_LINE_BYTES = 200 };
char *fc_record_line(const struct fc_record *record, char out[FC_RECORD_LINE_BYTES]);

/* A feed's version for people: "1.42", incarnation and seq. Returns `out`. */
enum { FC_VERSION_TEXT_BYTES = 32 };
char *fc_version_text(fc_version version, char out[FC_VERSION_TEXT_BYTES]);

#endif
