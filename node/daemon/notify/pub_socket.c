/* All that uses czmq. Its quirks, as of 4.2.1:
 *
 * - It installs handlers for SIGINT and SIGTERM unless that is turned off before its first use.
 * - It keeps one context for the process, and zauth is that context's ZAP handler. The transport
 *   has its own context and handler, so neither sees the other's connections.
 * - It cannot be started again after zsys_shutdown(), so that is left to its atexit handler.
 * - It logs to standard output unless it is given another stream.
 * - Its certificate store aborts on two files with one key, and zauth overruns a buffer on long
 *   metadata. zauth therefore gets a store in memory, with keys only.
 * - Without a ZAP handler, libzmq admits every CURVE client: zauth starts before the bind.
 * - libzmq's bind to ipc:// deletes whatever has that path and ignores permissions, so it is given
 *   a socket that is already bound.
 *
 * The socket is an XPUB: a PUB socket that also reports what is subscribed to. */
#include "node/daemon/notify/pub_socket.h"

#include "node/os/libczmq.h"
#include "node/os/socket.h"

enum { HANDSHAKE_MS = 10000, INCOMING_BYTES = 4096 };

struct fc_pub_socket {
    zsock_t *socket;
    zactor_t *authenticator;
    FILE *log_stream;
    const struct fc_log *log;
    char *path; /* the ipc socket file that we created and must remove, or NULL */
};

/* -- keys -------------------------------------------------------------------------------------- */

enum fc_err fc_curve_generate(struct fc_curve_pair *pair)
{
    zcert_t *certificate = zsys_has_curve() ? zcert_new() : nullptr;
    if (!certificate) {
        errno = ENOTSUP;
        return FC_E_IO;
    }
    memcpy(pair->public_key.text, zcert_public_txt(certificate), sizeof pair->public_key.text);
    memcpy(pair->secret_key.text, zcert_secret_txt(certificate), sizeof pair->secret_key.text);
    zcert_destroy(&certificate);
    return FC_OK;
}

bool fc_curve_key_parse(struct fc_span text, struct fc_curve_key *key)
{
    uint8_t bytes[32];
    if (text.len != FC_CURVE_KEY_CHARS)
        return false;
    for (size_t i = 0; i < text.len; i++)
        if (text.data[i] <= ' ' || text.data[i] > '~') /* libzmq would read outside its table */
            return false;
    memcpy(key->text, text.data, text.len);
    key->text[text.len] = 0;
    const bool valid = zmq_z85_decode(bytes, key->text) != nullptr;
    fc_wipe(bytes, sizeof bytes);
    return valid;
}

/* `secret_key` may be NULL. */
static zcert_t *certificate_of(const struct fc_curve_key *public_key,
                               const struct fc_curve_key *secret_key)
{
    uint8_t public_bytes[32] = {}, secret_bytes[32] = {};
    zmq_z85_decode(public_bytes, public_key->text);
    if (secret_key)
        zmq_z85_decode(secret_bytes, secret_key->text);
    zcert_t *certificate = zcert_new_from(public_bytes, secret_bytes);
    fc_wipe(secret_bytes, sizeof secret_bytes);
    return certificate;
}

/* -- logging ----------------------------------------------------------------------------------- */

/* czmq flushes after each line: "I: 26-03-01 12:00:00 text". */
static ssize_t log_line(void *cookie, const char *line, size_t len)
{
    enum { PREFIX_LEN = sizeof "I: 26-03-01 12:00:00 " - 1 };
    const struct fc_pub_socket *pub = cookie;
    if (len > PREFIX_LEN) {
        enum fc_log_level level = FC_LOG_DEBUG;
        if (line[0] == 'E')
            level = FC_LOG_ERROR;
        else if (line[0] == 'W')
            level = FC_LOG_WARNING;
        const size_t end = line[len - 1] == '\n' ? len - 1 : len;
        fc_log_say(pub->log, level, "notify: %.*s", (int)(end - PREFIX_LEN), line + PREFIX_LEN);
    }
    return (ssize_t)len;
}

static enum fc_err start_library(struct fc_pub_socket *pub)
{
    pub->log_stream = fopencookie(pub, "w", (cookie_io_functions_t){.write = log_line});
    if (!pub->log_stream)
        return FC_E_NOMEM;
    zsys_handler_set(nullptr);
    zsys_set_logstream(pub->log_stream);
    return FC_OK;
}

/* -- the socket -------------------------------------------------------------------------------- */

/* Makes the socket a CURVE server that admits only the keys in `setup->allowed`. libzmq checks each
 * client by asking czmq's zauth actor, over ZAP (the ZeroMQ Authentication Protocol). */
static enum fc_err require_curve(struct fc_pub_socket *pub, const struct fc_pub_setup *setup)
{
    zcertstore_t *store = zcertstore_new(nullptr);
    for (size_t i = 0; i < setup->allowed_count; i++) {
        zcert_t *allowed = certificate_of(&setup->allowed[i], nullptr);
        zcertstore_insert(store, &allowed);
    }
    pub->authenticator = zactor_new(zauth, store); /* owns the store */
    if (!pub->authenticator) {
        zcertstore_destroy(&store);
        return FC_E_IO;
    }
    if (zstr_send(pub->authenticator, "VERBOSE") != 0 || zsock_wait(pub->authenticator) < 0)
        return FC_E_IO;
    zcert_t *own = certificate_of(&setup->curve->public_key, &setup->curve->secret_key);
    zcert_apply(own, pub->socket);
    zcert_destroy(&own);
    zsock_set_curve_server(pub->socket, 1);
    zsock_set_zap_domain(pub->socket, "notify");
    return FC_OK;
}

static enum fc_err bind_path(struct fc_pub_socket *pub, const char *path)
{
    struct stat status;
    int fd;
    if (lstat(path, &status) == 0 && !S_ISSOCK(status.st_mode))
        return FC_E_KNOWN;
    enum fc_err err = fc_socket_listen(path, &fd);
    if (err != FC_OK)
        return err;
    pub->path = strdup(path);
    zsock_set_use_fd(pub->socket, fd);
    if (pub->path && zsock_bind(pub->socket, "ipc://%s", path) >= 0)
        return FC_OK;
    close(fd);
    return pub->path ? FC_E_IO : FC_E_NOMEM;
}

static enum fc_err bind_endpoint(struct fc_pub_socket *pub, const char *endpoint)
{
    if (strncmp(endpoint, "ipc://", 6) == 0)
        return bind_path(pub, endpoint + 6);
    /* Enable IPv6 for an address in brackets, and for the wildcard. */
    zsock_set_ipv6(pub->socket, strpbrk(endpoint, "[*") != nullptr);
    if (zsock_bind(pub->socket, "%s", endpoint) >= 0)
        return FC_OK;
    return errno == EADDRINUSE ? FC_E_LOCKED : FC_E_IO;
}

enum fc_err fc_pub_socket_open(const struct fc_pub_setup *setup, struct fc_pub_socket **out)
{
    struct fc_pub_socket *pub = *out = calloc(1, sizeof *pub);
    if (!pub)
        return FC_E_NOMEM;
    pub->log = setup->log;
    enum fc_err err = start_library(pub);
    if (err == FC_OK) {
        pub->socket = zsock_new(ZMQ_XPUB);
        err = pub->socket ? FC_OK : FC_E_IO;
    }
    if (err == FC_OK) {
        zsock_set_linger(pub->socket, 0);
        zsock_set_sndhwm(pub->socket, FC_PUB_QUEUE_MAX);
        zsock_set_maxmsgsize(pub->socket, INCOMING_BYTES);
        zsock_set_handshake_ivl(pub->socket, HANDSHAKE_MS);
        zsock_set_xpub_verbose(pub->socket, 1);
        if (setup->curve)
            err = require_curve(pub, setup);
    }
    if (err == FC_OK)
        err = bind_endpoint(pub, setup->endpoint);
    if (err != FC_OK) {
        const int error = errno;
        fc_pub_socket_close(pub);
        *out = nullptr;
        errno = error;
    }
    return err;
}

void fc_pub_socket_close(struct fc_pub_socket *pub)
{
    if (!pub)
        return;
    zsock_destroy(&pub->socket);
    zactor_destroy(&pub->authenticator);
    if (pub->path)
        unlink(pub->path);
    if (pub->log_stream) {
        zsys_set_logstream(nullptr);
        (void)fclose(pub->log_stream);
    }
    free(pub->path);
    free(pub);
}

void fc_pub_socket_send(struct fc_pub_socket *pub, const char *topic, struct fc_span body)
{
    /* A message that is not sent is a gap, which subscribers notice. */
    (void)zsock_send(pub->socket, "sb", topic, body.data, body.len);
}

bool fc_pub_socket_wait(struct fc_pub_socket *pub, int timeout_ms, struct fc_pub_subscription *out)
{
    zsock_set_rcvtimeo(pub->socket, timeout_ms);
    zframe_t *frame = zframe_recv(pub->socket);
    if (!frame)
        return false;
    const char *data = (const char *)zframe_data(frame);
    const size_t len = zframe_size(frame);
    /* The first byte is 1 to subscribe or 0 to unsubscribe, and the topic prefix follows. */
    const bool valid = len > 0 && (data[0] == 0 || data[0] == 1);
    if (valid) {
        out->active = data[0] == 1;
        snprintf(out->prefix, sizeof out->prefix, "%.*s", (int)(len - 1), data + 1);
    }
    zframe_destroy(&frame);
    return valid;
}
