/* Bytes as hexadecimal JSON strings, as the test vectors have them. Include it after cmocka.h. */
#ifndef FC_TESTS_SUPPORT_JSON_HEX_H
#define FC_TESTS_SUPPORT_JSON_HEX_H

#include <jansson.h>
#include <stdlib.h>

#include "store/util/bytes.h"

static inline json_t *hex(struct fc_span bytes)
{
    char *text = malloc(2 * bytes.len + 1);
    assert_non_null(text);
    fc_hex(bytes.data, bytes.len, text);
    json_t *string = json_string(text);
    free(text);
    return string;
}

#endif
