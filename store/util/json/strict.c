#include "store/util/json/strict.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/json/inside.h"
#include "store/util/json/numbers.h"

/* What people meet, in their words; the rest as the library says it. */
static void say(const json_error_t *error, struct fc_error *fault)
{
    enum json_error_code code = json_error_code(error);
    const char *byte = strstr(error->text, "0x"), *text = error->text;
    fault->line = error->line > 0 ? (unsigned)error->line : 0;
    fault->column = error->column > 0 ? (unsigned)error->column : 0;
    if (code == json_error_invalid_utf8) {
        (void)fc_error_set(fault, FC_E_JSON,
                           "not UTF-8 (byte %.4s): save it as UTF-8, or convert it, as with iconv -f "
                           "WINDOWS-1252 -t UTF-8",
                           byte ? byte : "?");
        return;
    }
    if (code == json_error_null_character || code == json_error_null_byte_in_key)
        text = "this string contains a null character (\\u0000): remove it";
    else if (strcmp(text, "string or '}' expected near '}'") == 0 ||
             strcmp(text, "unexpected token near ']'") == 0)
        text = "trailing comma before this bracket";
    (void)fc_error_set(fault, FC_E_JSON, "%s", text);
}

/* Once more with a 1 and blanks in the place of large numbers, so that all else stays where it is.
 */
static json_t *load_without_large(struct fc_span text, json_error_t *error)
{
    struct fc_span number;
    uint8_t *copy = malloc(text.len);
    json_t *loaded = NULL;
    if (!copy)
        return NULL;
    memcpy(copy, text.data, text.len);
    for (size_t at = 0; fc_numbers_beyond(text, &at, &number);) {
        memset(copy + (number.data - text.data), ' ', number.len);
        copy[number.data - text.data] = '1';
    }
    loaded = json_loadb((const char *)copy, text.len, JSON_REJECT_DUPLICATES, error);
    free(copy);
    return loaded;
}

enum fc_err fc_strict_check(struct fc_span text, struct fc_error *fault)
{
    json_error_t error;
    fc_error_clear(fault);
    size_t len;
    enum fc_err err = fc_json_regular_len(text, 0, &len);
    if (err != FC_OK || len > 0) /* jansson only sees what may be wrong, and describes it */
        return err;
    json_t *loaded = json_loadb((const char *)text.data, text.len, JSON_REJECT_DUPLICATES, &error);
    if (!loaded && json_error_code(&error) == json_error_numeric_overflow)
        loaded = load_without_large(text, &error);
    if (loaded) {
        json_decref(loaded);
        return FC_OK;
    }
    if (fault)
        say(&error, fault);
    return json_error_code(&error) == json_error_out_of_memory ? FC_E_NOMEM : FC_E_JSON;
}
