/* JSON read as a view of its text: names and texts are spans of it unless they are escaped, and
 * every value knows its place. For what is read in bulk; store/json/json.h is for small files.
 *
 * Strict (RFC 8259, RFC 7493): UTF-8, no name twice in an object, no half of a surrogate pair.
 * Numbers stay as they are written, whatever their size. */
#ifndef FC_STORE_JSON_VIEW_H
#define FC_STORE_JSON_VIEW_H

#include "store/base/arena.h"
#include "store/json/json.h"

enum { FC_JSON_VIEW_DEPTH_MAX = 128 }; /* arrays and objects within one another */

struct fc_json_view {
    const struct fc_json_view *next; /* beside it: the next item or member */
    const uint8_t *at;               /* its first byte in the text */
    struct fc_span name;             /* of a member */
    uint32_t hash;                   /* of the name, as fc_json_view_hash gives it */
    enum fc_json_kind kind;
    union {
        struct fc_span text; /* of a text; of a number, as it is written */
        bool truth;
        struct {
            const struct fc_json_view *first; /* item or member */
            uint32_t count;
        };
    };
};

/* Reads the object or array that the text begins with, which lives as long as text and arena.
 * `*used`: where it ends, white space behind it included; NULL: nothing may follow it. FC_E_JSON
 * with the fault, FC_E_BOUND with the fault or without one: the arena is full; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_json_view_read(struct fc_arena *arena, struct fc_span text, size_t *used,
                                          const struct fc_json_view **value,
                                          struct fc_json_fault *fault);
/* The same for a value in a text that is UTF-8, which was made sure of for all of it. */
FC_MUST_USE enum fc_err fc_json_view_next(struct fc_arena *arena, struct fc_span text, size_t *used,
                                          const struct fc_json_view **value,
                                          struct fc_json_fault *fault);
/* Appends the value on one line, numbers as they are written. */
void fc_json_view_write(const struct fc_json_view *value, struct fc_buf *out);
/* Line and column, from 1 on, of a place in a text; 0: it is not in it. */
void fc_json_view_place(struct fc_span text, const uint8_t *at, unsigned *line, unsigned *column);

/* A member by its name; NULL: there is none, or it is no object. */
const struct fc_json_view *fc_json_view_get(const struct fc_json_view *object, const char *name);
bool fc_json_view_is(const struct fc_json_view *value, const char *text); /* this text */
double fc_json_view_real(const struct fc_json_view *number);              /* the nearest one */
uint32_t fc_json_view_hash(struct fc_span name);

#endif
