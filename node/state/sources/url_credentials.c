#include "node/state/sources/url_credentials.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/json/base64.h"
#include "store/util/url.h"

struct fc_span fc_url_credentials_find(const char *url)
{
    return fc_url_split_typed(url).user;
}

void fc_url_credentials_remove(char *url)
{
    struct fc_span login = fc_url_credentials_find(url);
    if (login.data) {
        char *start = url + ((const char *)login.data - url);
        const char *host = start + login.len + 1; /* after the '@' */
        memmove(start, host, strlen(host) + 1);
    }
}

/* "user:password", percent-decoded, with the colon even if there is no password (RFC 7617). */
static void decode_login(struct fc_span login, struct fc_buf *out)
{
    for (size_t i = 0; i < login.len; i++) {
        uint8_t byte = login.data[i];
        if (byte == '%' && i + 2 < login.len && isxdigit(login.data[i + 1]) &&
            isxdigit(login.data[i + 2])) {
            const char digits[] = {(char)login.data[i + 1], (char)login.data[i + 2], '\0'};
            byte = (uint8_t)strtoul(digits, nullptr, 16);
            i += 2;
        }
        fc_buf_append(out, &byte, 1);
    }
    if (!memchr(login.data, ':', login.len))
        fc_buf_append(out, ":", 1);
}

enum fc_err fc_url_credentials_extract(char *url, char header[FC_LOGIN_BYTES])
{
    struct fc_span login = fc_url_credentials_find(url);
    struct fc_buf plain = {}, encoded = {};
    if (!login.data)
        return FC_OK;
    decode_login(login, &plain);
    fc_base64_encode(fc_buf_span(&plain), &encoded);
    enum fc_err err = plain.failed || encoded.failed ? FC_E_NOMEM : FC_OK;
    if (err == FC_OK && snprintf(header, FC_LOGIN_BYTES, "Basic %.*s", (int)encoded.len,
                                 (const char *)encoded.data) >= FC_LOGIN_BYTES)
        err = FC_E_BOUND;
    fc_buf_finish(&plain);
    fc_buf_finish(&encoded);
    fc_url_credentials_remove(url);
    return err;
}
