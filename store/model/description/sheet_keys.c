#include "store/model/description/sheet_keys.h"

#include <stdio.h>

char *fc_sheet_key_base(const struct fc_hash *participant, char out[FC_SHEET_BASE_BYTES])
{
    char hex[17];
    fc_hex(participant->b, 8, hex);
    (void)snprintf(out, FC_SHEET_BASE_BYTES, FC_SHEET_KEY_PREFIX "%s:", hex);
    return out;
}
