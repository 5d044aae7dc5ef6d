#include "node/ingest/crawl/credential.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/os/file.h"

enum { CREDENTIAL_BYTES_MAX = 16 * 1024 };

enum fc_err fc_credential_read(const char *path, char **value, char *fault, size_t fault_bytes)
{
    struct fc_buf text = {0};
    *value = NULL;
    if (!path || !path[0])
        return FC_OK;
    enum fc_err err = fc_file_read(path, CREDENTIAL_BYTES_MAX, &text);
    while (text.len > 0 && strchr(" \t\r\n", text.data[text.len - 1]))
        text.len--;
    for (size_t i = 0; i < text.len && err == FC_OK; i++)
        if (text.data[i] < ' ')
            err = FC_E_FORMAT;
    if (err == FC_OK && text.len == 0)
        err = FC_E_FORMAT;
    bool alone = text.len > 0 && !memchr(text.data, ' ', text.len) && text.data[0] != '{';
    if (err == FC_OK && asprintf(value, "%s%.*s", alone ? "Bearer " : "", (int)text.len,
                                 (const char *)text.data) < 0) {
        *value = NULL;
        err = FC_E_NOMEM;
    }
    if (err != FC_OK)
        snprintf(fault, fault_bytes, "token file %s: %s", path,
                 err == FC_E_FORMAT ? "it must contain a single line" : fc_file_err_text(err));
    fc_buf_finish(&text);
    return err;
}

const char *fc_credential_wanted(const char *used)
{
    return used ? "the server rejected the token: put a new one in the token file"
                : "the server requires a token: put one in a file and add the source with "
                  "--token-file FILE";
}
