/* Zero-copy JSON tree: names and strings are spans of the input unless they have escapes, and every
 * value records its position. For bulk input; store/util/json/json.h wraps it for small files.
 *
 * Strict (RFC 8259, RFC 7493): UTF-8, no duplicate names, no lone surrogates. Numbers of any size
 * are kept as written. */
#ifndef FC_STORE_UTIL_JSON_VIEW_H
#define FC_STORE_UTIL_JSON_VIEW_H

#include "store/util/arena.h"
#include "store/util/json/json.h"

enum { FC_JSON_VIEW_DEPTH_MAX = 128 }; /* nesting of arrays and objects */

struct fc_json_view {
    const struct fc_json_view *next; /* the next item or member */
    const uint8_t *at;               /* its first byte in the text */
    struct fc_span name;             /* of a member */
    uint32_t hash;                   /* of the name, from fc_json_view_hash */
    enum fc_json_kind kind;
    union {
        struct fc_span text; /* a string's decoded text, or a number as written */
        bool truth;          /* a Boolean's value */
        /* An array or object. */
        struct {
            const struct fc_json_view *first; /* item or member */
            uint32_t count;
            uint32_t source_len; /* its bytes from `at`; set only by store/util/json/view_load.h */
            /* For the lookups of store/util/json/json.h: an array's items by position, or a large
             * object's members sorted by hash. */
            const struct fc_json_view **index;
        };
    };
};

/* Parses the object or array at the start of the text. The view is valid as long as both the text
 * and the arena are. Sets `*used` to where the value ends, including trailing white space; if
 * `used` is NULL, nothing may follow the value.
 *
 * Fails with FC_E_JSON, FC_E_BOUND or FC_E_NOMEM. The first two are described in `error`, which may
 * be NULL, except when FC_E_BOUND means that the arena is full. */
enum fc_err fc_json_view_read(struct fc_arena *arena, struct fc_span text, size_t *used,
                              const struct fc_json_view **value, struct fc_error *error);

/* As fc_json_view_read, for a text that was already validated as UTF-8. `used` must not be NULL. */
enum fc_err fc_json_view_read_validated(struct fc_arena *arena, struct fc_span text, size_t *used,
                                        const struct fc_json_view **value, struct fc_error *error);

/* Appends the value on one line, numbers as they are written. */
void fc_json_view_write(const struct fc_json_view *value, struct fc_buf *out);

/* Computes the line and column (from 1, in characters) of `at`. Both are 0 if it is outside the
 * text. */
void fc_json_view_place(struct fc_span text, const uint8_t *at, unsigned *line, unsigned *column);

/* Finds a member by name. Returns NULL if there is none, or if the value is not an object. */
const struct fc_json_view *fc_json_view_get(const struct fc_json_view *object, const char *name);

/* Whether `value` is a string that equals `text`. */
bool fc_json_view_is(const struct fc_json_view *value, const char *text);
double fc_json_view_real(const struct fc_json_view *number); /* the nearest double */
uint32_t fc_json_view_hash(struct fc_span name);

#endif
