/* Bodies of records by table: one row a field, from which the reader, the writer and what shows
 * records to people work, so that they cannot drift apart. */
#ifndef FC_STORE_CORE_RECORD_BODY_H
#define FC_STORE_CORE_RECORD_BODY_H

#include "store/core/record/record.h"

enum fc_body_field_kind {
    FC_FIELD_HASH,      /* 32 bytes of binary; least 1: not all zero */
    FC_FIELD_NUMBER,    /* from least to most; or a bool as 0 or 1 */
    FC_FIELD_TEXT,      /* span of least to most bytes */
    FC_FIELD_COUNTRY,   /* span of two capital letters */
    FC_FIELD_BINARY,    /* span of least to most bytes */
    FC_FIELD_HASHES,    /* count x 32 bytes of binary, ascending strictly */
    FC_FIELD_ENDPOINTS, /* array of text */
    FC_FIELD_GOVERNORS, /* array of [name, country, key], keys ascending strictly */
};

enum fc_body_shown { FC_SHOWN_AS_IS, FC_SHOWN_TIME, FC_SHOWN_VERSION, FC_SHOWN_WORD };

struct fc_body_field {
    enum fc_body_field_kind kind;
    size_t offset, size; /* of the member */
    uint64_t least, most;
    const char *name; /* for people and in JSON */
    enum fc_body_shown shown;
    const char *const *words; /* WORD: from that of `least` on */
    size_t offset_count;      /* of the uint32_t with the count, where there is one */
};

struct fc_body {
    enum fc_record_type type;
    size_t size; /* of the struct */
    const struct fc_body_field *fields;
    uint32_t field_count;
    bool (*rule)(const void *object); /* what no field can say alone; NULL: nothing */
    const char *title;                /* in a line for people; NULL: the type's name */
    const char *const *order; /* names of the fields that are shown; NULL: all, as they stand */
};

/* fc_NAME_layout of each type. */
#define FC_RECORD_LAYOUT(ID, number, name, ...) extern const struct fc_body fc_##name##_layout;
FC_RECORD_TABLE(FC_RECORD_LAYOUT)
#undef FC_RECORD_LAYOUT
/* Of a type that there is. */
const struct fc_body *fc_record_layout(enum fc_record_type type);

/* FC_E_FORMAT, FC_E_BOUND. */
enum fc_err fc_body_read(const struct fc_body *body, const struct fc_record *record,
                         void *object);
/* FC_E_ARG when the reader would refuse it; nothing is appended then. FC_E_NOMEM. */
enum fc_err fc_body_write(const struct fc_body *body, const void *object,
                          struct fc_buf *out);

/* What a field of NUMBER has; else 0. */
uint64_t fc_field_number(const struct fc_body_field *field, const void *object);

#endif
