/* The keys that offers get if a member imports them from a sheet without IRIs. */
#ifndef FC_STORE_MODEL_DESCRIPTION_SHEET_KEYS_H
#define FC_STORE_MODEL_DESCRIPTION_SHEET_KEYS_H

#include "store/util/crypto.h"

#define FC_SHEET_KEY_PREFIX "urn:fedcat:sheet:"

enum { FC_SHEET_BASE_BYTES = 64 };

/* Writes the usual `base` for a participant, so that an upload and `fedcat import` give the same
 * keys. Returns `out`. */
char *fc_sheet_key_base(const struct fc_hash *participant, char out[FC_SHEET_BASE_BYTES]);

#endif
