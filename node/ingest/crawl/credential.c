#include "node/ingest/crawl/credential.h"

#include <errno.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "node/ingest/crawl/token_service.h"
#include "node/os/fetch.h"
#include "node/os/run_program.h"
#include "node/state/sources/url_credentials.h"
#include "store/util/append.h"
#include "store/util/os/file.h"

enum { CREDENTIAL_BYTES_MAX = 16 * 1024, COMMAND_MS = 30 * 1000 };

struct fc_crawl_credential {
    struct fc_token_supply supply;    /* the settings for a token service or a token command */
    struct fc_buf secret;             /* the token, the password's header or the client secret */
    struct fc_token_service *service; /* NULL unless tokens come from a token service */
    bool is_login;                    /* `secret` comes from a user name and password in the URL */
    atomic_bool is_for_keystone;      /* the server has asked for the header X-Auth-Token */
    char url_key[FC_URL_BYTES];       /* empty if there is none */
    char typed_url[FC_SOURCE_URL_BYTES_MAX + 1];
};

/* Removes trailing blanks. Returns false if what remains is not one line, and so cannot be a
 * header. */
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
                                      struct fc_error *error)
{
    enum fc_err err = fc_file_read(path, CREDENTIAL_BYTES_MAX, text);
    /* Skip a UTF-8 byte order mark. */
    if (err == FC_OK && text->len >= 3 && memcmp(text->data, "\xef\xbb\xbf", 3) == 0) {
        text->len -= 3;
        memmove(text->data, text->data + 3, text->len);
    }
    if (err == FC_OK && !trim_to_line(text))
        err = FC_E_FORMAT;
    if (err != FC_OK)
        (void)fc_error_set(error, err, "%s %s: %s", what, path,
                           err == FC_E_FORMAT ? "it must contain a single line, saved as UTF-8"
                                              : fc_file_err_text(err));
    return err;
}

enum fc_err fc_credential_create(const struct fc_source *source,
                                 struct fc_crawl_credential **credential, struct fc_error *error)
{
    *credential = nullptr;
    if (!fc_source_has_credential(source))
        return FC_OK;
    struct fc_crawl_credential *created = calloc(1, sizeof *created);
    if (!created)
        return FC_E_NOMEM;
    enum fc_err err = FC_OK;
    created->supply = source->token;
    memcpy(created->url_key, source->url_key, sizeof created->url_key);
    memcpy(created->typed_url, source->url, sizeof created->typed_url);
    if (created->supply.url[0]) {
        err = fc_credential_read_secret("client secret file", created->supply.client_secret_file,
                                        &created->secret, error);
        if (err == FC_OK)
            err = fc_token_service_create(&created->supply, fc_buf_span(&created->secret),
                                          &created->service);
    } else if (source->token_file[0]) {
        err = fc_credential_read_secret("token file", source->token_file, &created->secret, error);
    } else {
        /* The source has a user name and password, or else a token command or an API key, which
         * need no secret. */
        created->is_login = source->login[0] != '\0';
        fc_buf_text(&created->secret, source->login);
        err = fc_buf_check(&created->secret);
    }
    if (err == FC_OK)
        *credential = created;
    else
        fc_credential_destroy(created);
    return err;
}

void fc_credential_destroy(struct fc_crawl_credential *credential)
{
    if (!credential)
        return;
    fc_token_service_destroy(credential->service);
    fc_token_wipe_buffer(&credential->secret);
    free(credential);
}

static enum fc_err get_token(struct fc_crawl_credential *credential, struct fc_buf *token,
                             struct fc_error *error)
{
    struct fc_error cause;
    if (credential->service)
        return fc_token_service_get(credential->service, token, error);
    if (!credential->supply.command[0]) {
        fc_buf_put(token, fc_buf_span(&credential->secret));
        return fc_buf_check(token);
    }
    enum fc_err err =
        fc_program_run(credential->supply.command, COMMAND_MS, CREDENTIAL_BYTES_MAX, token, &cause);
    if (err != FC_OK && err != FC_E_NOMEM)
        (void)fc_error_set(error, err, "the token command %s; try it as the node's user",
                           cause.text);
    return err;
}

/* Builds the NUL-terminated value of the Authorization header. */
static enum fc_err get_header(struct fc_crawl_credential *credential, struct fc_buf *header,
                              struct fc_error *error)
{
    struct fc_buf token = {};
    enum fc_err err = get_token(credential, &token, error);
    if (err == FC_OK && !trim_to_line(&token)) {
        err =
            fc_error_set(error, FC_E_FORMAT, "the token %s did not return a token on a single line",
                         credential->service ? "service" : "command");
    }
    if (err == FC_OK) {
        /* A bare token gets the scheme "Bearer". A value with a space already has a scheme, as in
         * "Basic ...", and a JSON object is sent as it is. */
        if (credential->service || (!memchr(token.data, ' ', token.len) && token.data[0] != '{'))
            fc_buf_text(header, "Bearer ");
        fc_buf_put(header, fc_buf_span(&token));
        fc_buf_append(header, "", 1);
        err = fc_buf_check(header);
    }
    fc_token_wipe_buffer(&token);
    /* Other errors become FC_E_AGAIN, so that the crawler does not take them for a missing page. */
    return err == FC_OK || err == FC_E_IO || err == FC_E_NOMEM ? err : FC_E_AGAIN;
}

/* Keystone takes the token without a scheme, in a header of its own. */
static void authorize(struct fc_fetch_request *request, const char *header, bool is_for_keystone)
{
    static const char scheme[] = "Bearer ";
    request->authorization = header;
    if (is_for_keystone && strncmp(header, scheme, strlen(scheme)) == 0) {
        request->secret_header = "X-Auth-Token";
        request->authorization = header + strlen(scheme);
    }
}

static bool has_header(const struct fc_crawl_credential *credential)
{
    return credential && (credential->secret.len > 0 || credential->supply.command[0]);
}

static enum fc_err fetch_with_header(struct fc_crawl_credential *credential, const char *source_url,
                                     struct fc_fetch *fetch, const struct fc_fetch_request *request,
                                     struct fc_buf *out, struct fc_fetch_head *head,
                                     unsigned *status, struct fc_error *error)
{
    struct fc_fetch_request authorized = *request;
    struct fc_buf header = {};
    if (!has_header(credential) || !fc_fetch_is_same_server(source_url, request->url)) {
        authorized.authorization = nullptr;
        return fc_fetch_ask(fetch, &authorized, out, head, status, error);
    }
    enum fc_err err = get_header(credential, &header, error);
    if (err == FC_OK) {
        authorize(&authorized, (const char *)header.data, credential->is_for_keystone);
        err = fc_fetch_ask(fetch, &authorized, out, head, status, error);
    }
    if (head->wants_auth_token && !authorized.secret_header) {
        credential->is_for_keystone = true;
        authorize(&authorized, (const char *)header.data, true);
        err = fc_fetch_ask(fetch, &authorized, out, head, status, error);
    }
    fc_token_wipe_buffer(&header);
    return err;
}

static enum fc_err scrub_file(const char *key, FILE *file)
{
    const off_t len = fflush(file) == 0 ? ftello(file) : -1;
    if (len <= 0)
        return len == 0 ? FC_OK : fc_file_error(errno);
    uint8_t *text = mmap(nullptr, (size_t)len, PROT_READ | PROT_WRITE, MAP_SHARED, fileno(file), 0);
    if (text == MAP_FAILED)
        return fc_file_error(errno);
    const off_t kept = (off_t)fc_url_key_scrub(key, text, (size_t)len);
    munmap(text, (size_t)len);
    if (ftruncate(fileno(file), kept) != 0 || fseeko(file, kept, SEEK_SET) != 0)
        return fc_file_error(errno);
    return FC_OK;
}

enum fc_err fc_credential_fetch(struct fc_crawl_credential *credential, const char *source_url,
                                struct fc_fetch *fetch, const struct fc_fetch_request *request,
                                struct fc_buf *out, struct fc_fetch_head *head, unsigned *status,
                                struct fc_error *error)
{
    *head = (struct fc_fetch_head){.retry_ms = 0};
    *status = 0;
    if (!credential || !credential->url_key[0])
        return fetch_with_header(credential, source_url, fetch, request, out, head, status, error);

    const char *key = credential->url_key;
    struct fc_fetch_request keyed = *request;
    struct fc_fetch_head known;
    char url[FC_URL_BYTES];
    if (fc_fetch_is_same_server(credential->typed_url, request->url)) {
        if (!fc_url_key_add(request->url, key, url))
            return fc_error_set(error, FC_E_ARG, "the URL is too long to add the API key to it");
        keyed.url = url;
    }
    /* A request is conditional only if it goes to the URL of the cached response. */
    if (keyed.url == url && request->known) {
        known = *request->known;
        keyed.known = fc_url_key_add(request->known->url, key, known.url) ? &known : nullptr;
    }

    const enum fc_err err =
        fetch_with_header(credential, source_url, fetch, &keyed, out, head, status, error);
    fc_url_key_scrub_text(key, head->url);
    fc_url_key_scrub_text(key, head->next);
    if (error)
        fc_url_key_scrub_text(key, error->text);
    if (request->file)
        return err == FC_OK ? scrub_file(key, request->file) : err;
    out->len = fc_url_key_scrub(key, out->data, out->len);
    return err;
}

const char *fc_credential_explain_refusal(const struct fc_crawl_credential *used, unsigned status)
{
    if (status == 451)
        return "the server refused access for legal reasons, perhaps to this node's country: ask "
               "its operator";
    if (status != 401 && status != 403)
        return nullptr;
    if (!used && status == 403)
        return "the server refused access: it may block programs or this node's address, so ask "
               "its operator. If it requires a token: put one in a file and add the source with "
               "--token-file FILE";
    if (!used)
        return "the server requires a token: put one in a file and add the source with "
               "--token-file FILE, or use --token-url or --token-command";
    if (used->service)
        return "the server rejected the token: check --audience (for DCP, the provider's DID) and "
               "the scopes";
    if (used->supply.command[0])
        return "the server rejected the token: the token command must print a new, valid one each "
               "time";
    if (!has_header(used))
        return "the server rejected the API key: correct it in the source's URL";
    if (used->is_login)
        return "the server rejected the user name and password: correct them in the source's URL";
    return "the server rejected the token: renew the token file; if each token works only once, "
           "use --token-url or --token-command";
}
