/* JSON that is plainly as it must be: most of what is published, told ten times as fast as by
 * reading it. */
#ifndef FC_STORE_JSON_PLAIN_H
#define FC_STORE_JSON_PLAIN_H

#include "store/base/bytes.h"

/* True: fc_strict_check (store/json/strict.h) finds nothing wrong. False says nothing: there are
 * other escapes than the short ones, long numbers, many names in one object, or a fault. */
bool fc_plain_json(struct fc_span text);

#endif
