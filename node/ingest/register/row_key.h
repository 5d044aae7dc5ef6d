/* The key of a register's row (protocol.md, "Registers"). */
#ifndef FC_NODE_INGEST_REGISTER_ROW_KEY_H
#define FC_NODE_INGEST_REGISTER_ROW_KEY_H

#include "store/derived/offers/issuers/register_row.h"

#define FC_ROW_KEY_PREFIX "urn:fedcat:register:"
enum { FC_ROW_KEY_HASH_BYTES = 16 };

struct fc_row_key {
    char text[sizeof FC_ROW_KEY_PREFIX + (2 * (size_t)FC_ROW_KEY_HASH_BYTES)];
};

/* Derives the key from the issuer, the family of the certification scheme, the holder, and the
 * certificate's number. A row without a number uses its service's name instead. The holder's id may
 * be zero, and a mirror's row adds its list. The derivation must never change, or every import
 * would publish its rows a second time. */
struct fc_row_key fc_row_key(const struct fc_hash *issuer, const struct fc_register_row *row);

#endif
