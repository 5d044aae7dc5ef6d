#include "node/ingest/crawl/credential.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/ingest/crawl/links.h"
#include "node/ingest/crawl/token_service.h"
#include "node/os/program.h"
#include "store/util/append.h"
#include "store/util/crypto.h"
#include "store/util/os/file.h"

enum { CREDENTIAL_BYTES_MAX = 16 * 1024, COMMAND_MS = 30 * 1000 };

struct fc_credential {
    struct fc_token_supply supply;
    struct fc_buf secret; /* the token, the password's header or the client secret */
    struct fc_token_service *service;
};

static void discard(struct fc_buf *secret)
{
    if (secret->len > 0)
        fc_wipe(secret->data, secret->len);
    fc_buf_finish(secret);
}

/* Removes trailing blanks. False: what remains is not one line, and so cannot be a header. */
static bool trim_to_line(struct fc_buf *text)
{
    while (text->len > 0 && strchr(" \t\r\n", text->data[text->len - 1]))
        text->len--;
    for (size_t i = 0; i < text->len; i++)
        if (text->data[i] < ' ')
            return false;
    return text->len > 0;
}

enum fc_err fc_credential_read_secret(const char *what, const char *path, struct fc_buf *text,
                                      char *fault, size_t fault_bytes)
{
    enum fc_err err = fc_file_read(path, CREDENTIAL_BYTES_MAX, text);
    if (err == FC_OK && text->len >= 3 && memcmp(text->data, "\xef\xbb\xbf", 3) == 0) {
        text->len -= 3;
        memmove(text->data, text->data + 3, text->len);
    }
    if (err == FC_OK && !trim_to_line(text))
        err = FC_E_FORMAT;
    if (err != FC_OK)
        snprintf(fault, fault_bytes, "%s %s: %s", what, path,
                 err == FC_E_FORMAT ? "it must contain a single line, saved as UTF-8"
                                    : fc_file_err_text(err));
    return err;
}

enum fc_err fc_credential_create(const struct fc_source *source, struct fc_credential **credential,
                                 char *fault, size_t fault_bytes)
{
    *credential = NULL;
    if (!fc_source_has_credential(source))
        return FC_OK;
    struct fc_credential *made = calloc(1, sizeof *made);
    if (!made)
        return FC_E_NOMEM;
    enum fc_err err = FC_OK;
    made->supply = source->token;
    if (made->supply.url[0]) {
        err = fc_credential_read_secret("client secret file", made->supply.client_secret_file,
                                        &made->secret, fault, fault_bytes);
        if (err == FC_OK)
            err =
                fc_token_service_create(&made->supply, fc_buf_span(&made->secret), &made->service);
    } else if (source->token_file[0]) {
        err = fc_credential_read_secret("token file", source->token_file, &made->secret, fault,
                                        fault_bytes);
    } else {
        fc_buf_text(&made->secret, source->login);
        err = fc_buf_check(&made->secret);
    }
    if (err == FC_OK)
        *credential = made;
    else
        fc_credential_destroy(made);
    return err;
}

void fc_credential_destroy(struct fc_credential *credential)
{
    if (!credential)
        return;
    fc_token_service_destroy(credential->service);
    discard(&credential->secret);
    free(credential);
}

static enum fc_err get_token(struct fc_credential *credential, struct fc_buf *token, char *fault,
                             size_t fault_bytes)
{
    char why[160];
    if (credential->service)
        return fc_token_service_get(credential->service, token, fault, fault_bytes);
    if (!credential->supply.command[0]) {
        fc_buf_put(token, fc_buf_span(&credential->secret));
        return fc_buf_check(token);
    }
    enum fc_err err = fc_program_run(credential->supply.command, COMMAND_MS, CREDENTIAL_BYTES_MAX,
                                     token, why, sizeof why);
    if (err != FC_OK && err != FC_E_NOMEM)
        snprintf(fault, fault_bytes, "the token command %s; try it as the node's user", why);
    return err;
}

static enum fc_err get_header(struct fc_credential *credential, struct fc_buf *header, char *fault,
                              size_t fault_bytes)
{
    struct fc_buf token = {0};
    enum fc_err err = get_token(credential, &token, fault, fault_bytes);
    if (err == FC_OK && !trim_to_line(&token)) {
        snprintf(fault, fault_bytes, "the token %s did not return a token on a single line",
                 credential->service ? "service" : "command");
        err = FC_E_FORMAT;
    }
    if (err == FC_OK) {
        if (credential->service || (!memchr(token.data, ' ', token.len) && token.data[0] != '{'))
            fc_buf_text(header, "Bearer ");
        fc_buf_put(header, fc_buf_span(&token));
        fc_buf_append(header, "", 1);
        err = fc_buf_check(header);
    }
    discard(&token);
    return err == FC_OK || err == FC_E_IO || err == FC_E_NOMEM ? err : FC_E_AGAIN;
}

enum fc_err fc_credential_fetch(struct fc_credential *credential, const char *source_url,
                                struct fc_fetch *fetch, const struct fc_fetch_request *request,
                                struct fc_buf *out, struct fc_fetch_head *head, unsigned *status,
                                char *fault, size_t fault_bytes)
{
    struct fc_fetch_request authorized = *request;
    struct fc_buf header = {0};
    enum fc_err err = FC_OK;
    *head = (struct fc_fetch_head){.retry_ms = 0};
    *status = 0;
    if (credential && fc_links_same_host(request->url, source_url))
        err = get_header(credential, &header, fault, fault_bytes);
    authorized.authorization = (const char *)header.data;
    if (err == FC_OK)
        err = fc_fetch_ask(fetch, &authorized, out, head, status, fault, fault_bytes);
    discard(&header);
    return err;
}

const char *fc_credential_wanted(const struct fc_credential *used)
{
    if (!used)
        return "the server requires a token: put one in a file and add the source with "
               "--token-file FILE, or use --token-url or --token-command";
    if (used->service)
        return "the server rejected the token: check --audience (for DCP, the provider's DID) and "
               "the scopes";
    if (used->supply.command[0])
        return "the server rejected the token: the token command must print a new, valid one each "
               "time";
    return "the server rejected the token: renew the token file; if each token works only once, "
           "use --token-url or --token-command";
}
