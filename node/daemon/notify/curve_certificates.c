/* zcert's own file functions are not used: they cut long paths, change the process's umask, write
 * without syncing and report syntax errors on standard output. */
#include "node/daemon/notify/curve_certificates.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/util/os/directory.h"
#include "store/util/os/file.h"
#include "store/util/text_encoding.h"

enum { CERTIFICATE_BYTES = 64 * 1024 };

static size_t skip_any(struct fc_span text, size_t at, const char *characters)
{
    while (at < text.len && text.data[at] && strchr(characters, text.data[at]))
        at++;
    return at;
}

/* Finds the line `name = "key"` and parses its key. Keys are written in Z85, ZeroMQ's base-85
 * encoding, which uses neither quotes nor blanks. */
static bool find_key(struct fc_span text, const char *name, struct fc_curve_key *key)
{
    const size_t name_len = strlen(name);
    for (size_t at = 0; at < text.len;) {
        at = skip_any(text, at, " \t\r\n");
        if (text.len - at > name_len && memcmp(text.data + at, name, name_len) == 0) {
            size_t start = skip_any(text, skip_any(text, at + name_len, " \t"), "=");
            start = skip_any(text, start, " \t\"'");
            const size_t end = start + FC_CURVE_KEY_CHARS;
            /* The key has a fixed length, so a quote, white space or the end of the file must
             * follow it. */
            return end <= text.len &&
                   (end == text.len || skip_any(text, end, " \t\r\n\"'") > end) &&
                   fc_curve_key_parse(fc_span(text.data + start, FC_CURVE_KEY_CHARS), key);
        }
        while (at < text.len && text.data[at] != '\n' && text.data[at] != '\r')
            at++;
    }
    return false;
}

enum fc_err fc_curve_read(const char *path, struct fc_curve_pair *pair)
{
    struct fc_buf bytes = {}, decoded = {};
    struct fc_span text;
    enum fc_err err = fc_file_read(path, CERTIFICATE_BYTES, &bytes);
    if (err == FC_OK)
        err = fc_decode(fc_buf_span(&bytes), &decoded, &text);
    if (err == FC_OK && !find_key(text, "public-key", &pair->public_key))
        err = FC_E_FORMAT;
    if (err == FC_OK && !find_key(text, "secret-key", &pair->secret_key))
        pair->secret_key.text[0] = 0;
    if (bytes.len > 0)
        fc_wipe(bytes.data, bytes.len);
    fc_buf_finish(&bytes);
    fc_buf_finish(&decoded);
    return err;
}

enum fc_err fc_curve_write(const char *path, const struct fc_curve_key *public_key,
                           const struct fc_curve_key *secret_key)
{
    char text[256];
    int len = snprintf(text, sizeof text,
                       "#   ZeroMQ CURVE %s certificate\nmetadata\ncurve\n"
                       "    public-key = \"%s\"\n",
                       secret_key ? "secret" : "public", public_key->text);
    if (secret_key)
        len += snprintf(text + len, sizeof text - (size_t)len, "    secret-key = \"%s\"\n",
                        secret_key->text);
    enum fc_err err =
        fc_file_write(path, fc_span(text, (size_t)len), secret_key ? 0600 : 0644, true);
    fc_wipe(text, sizeof text);
    return err;
}

static enum fc_err make_folder(const struct fc_home *home, const char *name)
{
    char *path = fc_home_path(home, name);
    enum fc_err err = FC_E_NOMEM;
    if (path && mkdir(path, 0700) == 0)
        err = fc_file_sync_directory(path);
    else if (path)
        err = errno == EEXIST ? FC_OK : fc_file_error(errno);
    free(path);
    return err;
}

static enum fc_err create_node_pair(const struct fc_home *home, const char *path,
                                    struct fc_curve_pair *pair)
{
    enum fc_err err = make_folder(home, "notify");
    if (err == FC_OK)
        err = fc_curve_generate(pair);
    if (err == FC_OK)
        err = fc_curve_write(path, &pair->public_key, &pair->secret_key);
    if (err == FC_E_KNOWN) /* another process was first */
        return fc_curve_read(path, pair);
    return err;
}

enum fc_err fc_curve_node_pair(const struct fc_home *home, struct fc_curve_pair *pair)
{
    char *path = fc_home_path(home, FC_CURVE_NODE_FILE);
    enum fc_err err = path ? fc_curve_read(path, pair) : FC_E_NOMEM;
    if (err == FC_E_MISSING)
        err = create_node_pair(home, path, pair);
    free(path);
    return err == FC_OK && !pair->secret_key.text[0] ? FC_E_FORMAT : err;
}

static char *subscriber_path(const struct fc_home *home, const char *name)
{
    char relative[sizeof FC_CURVE_SUBSCRIBERS "/.key" + FC_HOME_NAME_BYTES_MAX];
    snprintf(relative, sizeof relative, FC_CURVE_SUBSCRIBERS "/%s.key", name);
    return fc_home_path(home, relative);
}

/* `file` is NAME.key. Returns false if NAME is not a valid name. */
static bool read_subscriber(const struct fc_home *home, const char *file,
                            struct fc_curve_subscriber *out)
{
    struct fc_curve_pair pair = {};
    size_t len = strlen(file) - strlen(".key");
    snprintf(out->name, sizeof out->name, "%.*s", (int)len, file);
    if (len >= sizeof out->name || !fc_home_name_fits(out->name))
        return false;
    char *path = subscriber_path(home, out->name);
    out->err = path ? fc_curve_read(path, &pair) : FC_E_NOMEM;
    out->key = pair.public_key;
    fc_wipe(&pair, sizeof pair);
    free(path);
    return true;
}

enum fc_err fc_curve_subscribers(const struct fc_home *home, struct fc_curve_subscriber **list,
                                 size_t *count)
{
    char *folder = fc_home_path(home, FC_CURVE_SUBSCRIBERS);
    struct fc_directory files = {};
    enum fc_err err = folder ? fc_directory_list_if_any(folder, "*.key", &files) : FC_E_NOMEM;
    *count = 0;
    *list = err == FC_OK ? calloc(files.count + 1, sizeof **list) : nullptr;
    for (size_t i = 0; *list && i < files.count; i++)
        if (read_subscriber(home, files.entries[i].name, &(*list)[*count]))
            (*count)++;
    fc_directory_finish(&files);
    free(folder);
    return err == FC_OK && !*list ? FC_E_NOMEM : err;
}

enum fc_err fc_curve_allow(const struct fc_home *home, const char *name,
                           const struct fc_curve_key *key)
{
    char *path = subscriber_path(home, name);
    enum fc_err err = path ? make_folder(home, "notify") : FC_E_NOMEM;
    if (err == FC_OK)
        err = make_folder(home, FC_CURVE_SUBSCRIBERS);
    if (err == FC_OK)
        err = fc_curve_write(path, key, nullptr);
    free(path);
    return err;
}

enum fc_err fc_curve_remove(const struct fc_home *home, const char *name)
{
    char *path = subscriber_path(home, name);
    enum fc_err err = FC_E_NOMEM;
    if (path)
        err = fc_file_remove(path);
    free(path);
    return err;
}
