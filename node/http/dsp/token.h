/* Where a client stands in a catalogue: what a page's links carry. Opaque to the client, and worth
 * nothing to one that makes its own: it says what any request may ask for. */
#ifndef FC_NODE_HTTP_DSP_TOKEN_H
#define FC_NODE_HTTP_DSP_TOKEN_H

#include "node/http/dsp/query.h"
#include "node/http/interop/interop.h"

/* A longer filter would not fit a URL, so the token carries its hash. */
enum { FC_DSP_TOKEN_FILTER_BYTES_MAX = 4096 };

struct fc_dsp_token {
    uint64_t offset; /* of the page's first dataset, among all that match */
    uint64_t skip;   /* datasets to pass over from `place` on */
    uint64_t limit;
    struct fc_interop_place place;
    struct fc_span filter; /* compact JSON; empty: none */
    bool hashed;           /* `filter` is the hash of one: see fc_interop_keep_filter */
};
/* Appends it in base64url. */
void fc_dsp_token_write(const struct fc_dsp_token *token, struct fc_buf *out);
/* `hold` backs the filter. FC_E_FORMAT, FC_E_NOMEM. */
enum fc_err fc_dsp_token_read(struct fc_span text, struct fc_buf *hold,
                              struct fc_dsp_token *out);

#endif
