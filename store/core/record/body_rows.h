/* Macros for the tables that define the layout of a record's body. Each macro but COUNT expands to
 * one struct fc_body_field, which describes `member` of `struct type`. In text and JSON, a field
 * has the name of its member, unless the macro takes a `name`. */
#ifndef FC_STORE_CORE_RECORD_BODY_ROWS_H
#define FC_STORE_CORE_RECORD_BODY_ROWS_H

#include "store/core/record/body.h"

/* One struct fc_body_field. `least` and `most` bound a number's value, a string's length or a
 * list's count. */
#define FIELD(kind, type, member, least, most, ...)                                                \
    {kind,       offsetof(struct type, member), sizeof(((struct type *)0)->member), least, most,   \
     __VA_ARGS__}

/* A HASH may be all zero. HASH_SET and HASH_NAMED must not be, which a `least` of 1 expresses. */
#define HASH(type, member)                FIELD(FC_FIELD_HASH, type, member, 0, 0, #member)
#define HASH_SET(type, member)            HASH_NAMED(type, member, #member)
#define HASH_NAMED(type, member, name)    FIELD(FC_FIELD_HASH, type, member, 1, 0, name)
#define NUMBER(type, member, least, most) FIELD(FC_FIELD_NUMBER, type, member, least, most, #member)
#define U16(type, member, least)          NUMBER(type, member, least, UINT16_MAX)
#define U32(type, member)                 NUMBER(type, member, 0, UINT32_MAX)
#define U64(type, member, least)          NUMBER(type, member, least, FC_NUMBER_MAX)
#define FLAG(type, member)                NUMBER(type, member, 0, 1)

/* An enumeration named by `words`; the first word is for the value `least`. */
#define WORD(type, member, least, most, words)                                                     \
    FIELD(FC_FIELD_NUMBER, type, member, least, most, #member, FC_SHOWN_WORD, words)
#define TIME(type, member, name)                                                                   \
    FIELD(FC_FIELD_NUMBER, type, member, 0, FC_NUMBER_MAX, name, FC_SHOWN_TIME)
#define VERSION(type, member)                                                                      \
    FIELD(FC_FIELD_NUMBER, type, member, 0, UINT64_MAX, #member, FC_SHOWN_VERSION)
#define TEXT(type, member, least)                                                                  \
    FIELD(FC_FIELD_TEXT, type, member, least, FC_TEXT_BYTES_MAX, #member)
#define COUNTRY(type, member)      FIELD(FC_FIELD_COUNTRY, type, member, 0, 0, #member)
#define BINARY(type, member, most) FIELD(FC_FIELD_BINARY, type, member, 1, most, #member)

/* A list, whose length is in the member `count`. */
#define MANY(kind, type, member, count, least, most)                                               \
    FIELD(kind, type, member, least, most, #member, .offset_count = offsetof(struct type, count))
#define COUNT(fields) (uint32_t)(sizeof fields / sizeof fields[0])

#endif
