/* What came over HTTP and waits for governors: requests for admission, and records of theirs that
 * lack signatures (node/state/home/cosigned.h). Files in <home>/applications, bounded in number,
 * size and time. */
#ifndef FC_NODE_STATE_HOME_APPLICATIONS_H
#define FC_NODE_STATE_HOME_APPLICATIONS_H

#include "node/state/home/home.h"
#include "store/core/record/record.h"

enum {
    FC_APPLICATIONS_MAX = 256,
    FC_APPLICATION_BYTES_MAX = 16 * 1024,
    FC_APPLICATION_DAYS = 30,       /* then it is dropped */
    FC_APPLICATION_SAFE_HOURS = 24, /* before that it does not make room for others */
};

/* Appends the application as a record, signed by the two keys that it names. FC_E_NOMEM, and errors
 * of fc_application_body. */
enum fc_err fc_applications_sign(const struct fc_application *application,
                                 const struct fc_sign_key *feed,
                                 const struct fc_sign_key *recovery,
                                 struct fc_buf *out);
/* Checks that the bytes are one application, of this federation, signed by the keys it names.
 * FC_E_KNOWN: it waits already; FC_E_FORMAT, FC_E_ARG (a record of another type), FC_E_FEDERATION,
 * FC_E_SIGNATURE, FC_E_BOUND, FC_E_IO. */
enum fc_err fc_applications_check(const struct fc_home *home,
                                  const struct fc_hash *federation,
                                  struct fc_span bytes, struct fc_hash *hash);
/* Keeps what was checked, in the place of an older copy. When the most that may wait do, the oldest
 * goes, if it has waited for FC_APPLICATION_SAFE_HOURS; else FC_E_AGAIN. Governors' records
 * are counted separately, and never make room. FC_E_IO, FC_E_FULL. */
enum fc_err fc_applications_keep(const struct fc_home *home, struct fc_span bytes,
                                 const struct fc_hash *hash, uint64_t now_ms);
/* Calls back for each in order of hash; a non-zero return stops and is returned. */
enum fc_err fc_applications_each(const struct fc_home *home, void *ctx,
                                 enum fc_err (*each)(void *ctx,
                                                     const struct fc_record *record,
                                                     uint64_t came_ms));
/* Appends the record whose hash begins with these digits. FC_E_MISSING: there is none; FC_E_ARG:
 * there are several, or `prefix` is not hexadecimal. */
enum fc_err fc_applications_read(const struct fc_home *home, const char *prefix,
                                 struct fc_buf *out);

#endif
