#include "store/util/os/spill_decode.h"

#include "store/util/text_encoding.h"

static enum fc_err append(void *out, struct fc_span piece)
{
    return fc_spill_text_add(out, piece);
}

enum fc_err fc_spill_decode_as(const char *encoding, struct fc_span bytes,
                               struct fc_spill_text *out)
{
    return fc_decode_in_pieces(encoding, bytes, append, out);
}
