/* Field tables: struct serialisation to canonical MessagePack (store/util/pack.h). One table drives
 * both encoder and decoder, with a row for each member in encoding order. */
#ifndef FC_STORE_UTIL_FIELD_TABLE_H
#define FC_STORE_UTIL_FIELD_TABLE_H

#include "store/util/pack.h"

/* A row of a field table: where a member lies in its struct, and how it is encoded. */
struct fc_member {
    enum fc_member_kind {
        FC_MEMBER_END,   /* terminates the table */
        FC_MEMBER_UINT,  /* a number, flag or enum, up to `max` */
        FC_MEMBER_FIXED, /* binary of `size` bytes: a hash, a key */
        FC_MEMBER_BIN,   /* a span, up to `max` bytes */
        FC_MEMBER_STR,   /* a span of up to `max` bytes, encoded as a string */
        /* as FC_MEMBER_BIN, but nil if empty; its length is a multiple of `size` */
        FC_MEMBER_OPTIONAL,
        FC_MEMBER_OWN, /* `size` values with a custom encoder and decoder */
    } kind;
    /* `offset` is the member's position in its struct. `size` is normally its size in bytes. For
     * FC_MEMBER_OPTIONAL it is the size of one item, and for FC_MEMBER_OWN the number of encoded
     * values. */
    size_t size, offset;
    uint64_t max;
    void (*put)(struct fc_buf *out, const void *member); /* the custom encoder */
    void (*get)(struct fc_unpack *in, void *member);     /* the custom decoder */
};

/* Makes the row for a member of the struct `type`. */
#define FC_MEMBER_OF(kind, type, member, max)                                                      \
    {kind, sizeof(((type *)0)->member), offsetof(type, member), max, nullptr, nullptr}

/* Read and write an integer member of `size` bytes: a bool, or unsigned of 2, 4 or 8 bytes. */
uint64_t fc_member_number(const void *at, size_t size);
void fc_member_set_number(void *at, size_t size, uint64_t value);

/* Returns the number of MessagePack values that the table encodes to. */
uint32_t fc_fields_count(const struct fc_member *members);

/* Encodes the members as consecutive values, without an array header. */
void fc_fields_put(struct fc_buf *out, const struct fc_member *members, const void *object);

/* Decodes them, and leaves the rest of `object` as it is. Spans point into the input, and errors
 * are recorded in `in`. */
void fc_fields_get(struct fc_unpack *in, const struct fc_member *members, void *object);

/* As fc_fields_put and fc_fields_get, but with the values wrapped in an array. */
void fc_fields_pack(struct fc_buf *out, const struct fc_member *members, const void *object);
void fc_fields_unpack(struct fc_unpack *in, const struct fc_member *members, void *object);

#endif
