/* An export of restricted offers: NDJSON with one decrypted offer per line.
 *
 * A line has no identifier of its own and holds the document as a string. That preserves the
 * document's bytes, and software that does not know the format cannot publish it by mistake. */
#ifndef FC_NODE_FORMATS_RESTRICTED_EXPORTED_H
#define FC_NODE_FORMATS_RESTRICTED_EXPORTED_H

#include "node/formats/restricted/offer.h"
#include "store/util/json/json.h"

/* The JSON member that identifies a line of an export. Its value is the format's version. */
#define FC_EXPORTED_MARKER "fedcat_restricted_export"

struct fc_exported_offer {
    struct fc_restricted_offer offer;
    const char *group; /* the name of the group that may read it */
    /* NULL, or why the offer is unavailable. A line that is written with an error has only
     * `offer.key`, which is then the key of the encrypted entry. */
    const char *error;
};

/* Appends one line. May return FC_E_NOMEM. */
enum fc_err fc_exported_offer_write(const struct fc_exported_offer *exported, struct fc_buf *out);

/* Parses one line. `out` borrows from `*tree`, which the caller frees in any case. A malformed line
 * sets `out->error`. Returns FC_E_MISSING if this is not a line of an export, or FC_E_NOMEM. */
enum fc_err fc_exported_offer_read(struct fc_span line, struct fc_json_value **tree,
                                   struct fc_exported_offer *out);

#endif
