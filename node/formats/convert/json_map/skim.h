/* Finds members and items in JSON text without building a tree, so that a list of any length can be
 * read one record at a time. Only strings and brackets are checked; parse what is found with
 * fc_json_map_load. */
#ifndef FC_NODE_FORMATS_CONVERT_JSON_MAP_SKIM_H
#define FC_NODE_FORMATS_CONVERT_JSON_MAP_SKIM_H

#include "store/util/bytes.h"

/* A cursor over one array or object. It, and every span that is returned, points into the text. */
struct fc_json_skim {
    const uint8_t *at, *end;
    bool is_object;
    bool broken; /* the text is cut off or malformed at `at` */
};

/* Starts at an array or object; false if the text begins with anything else. */
bool fc_json_skim_open(struct fc_json_skim *skim, struct fc_span text);

/* The next item or member; `name` (as written, without quotes) may be NULL. Returns false after the
 * last, with `at` behind the closing bracket, and if the text is broken. A value that is cut off is
 * still returned, with `broken` set, so that the start of a long text can be examined. */
bool fc_json_skim_next(struct fc_json_skim *skim, struct fc_span *name, struct fc_span *value);

/* The text of a member; empty if there is none, or if the text is not an object. */
struct fc_span fc_json_skim_member(struct fc_span object, const char *name);

/* Whether the text is one array or object that is not cut off. */
bool fc_json_skim_is_complete(struct fc_span text);

/* Decodes a string; writes "" if the value is not a string, is not UTF-8 or does not fit. */
void fc_json_skim_text(struct fc_span value, char *out, size_t size);

/* Reads a number, with or without quotes, that is a whole number of at most 18 digits. */
bool fc_json_skim_count(struct fc_span value, uint64_t *count);

#endif
