#include "node/cmd/node/recovery/address_config.h"

#include <stdlib.h>
#include <string.h>

#include "node/cmd/node/setup/operator_details.h"
#include "node/control/cli/cli.h"
#include "node/state/config/config.h"
#include "store/util/append.h"
#include "store/util/os/file.h"

enum { CONFIG_BYTES = 4 * 1024 * 1024 };

/* Replaces a top-level YAML list in `text`, or appends it if it is absent. `key` includes the
 * colon, as in "listen:". The new list contains only `endpoint`, or is empty if that is "". The old
 * list's continuation lines are dropped, but blank lines and unindented comments among them are
 * kept. */
static void replace_yaml_list(struct fc_buf *text, const char *key, const char *endpoint)
{
    struct fc_buf out = {};
    size_t key_len = strlen(key);
    bool in_old_list = false, found = false;
    char *line = nullptr;
    if (asprintf(&line, endpoint[0] ? "%s ['%s']\n" : "%s [%s]\n", key, endpoint) < 0) {
        text->failed = true;
        return;
    }

    for (size_t at = 0, len = 0; at < text->len; at += len) {
        const uint8_t *start = text->data + at, *end = memchr(start, '\n', text->len - at);
        len = end ? (size_t)(end - start) + 1 : text->len - at;
        if (len >= key_len && memcmp(start, key, key_len) == 0) {
            in_old_list = true;
            found = true;
            fc_buf_text(&out, line);
            continue;
        }

        const bool is_continuation = strchr(" \t-]", start[0]) != nullptr;
        const bool is_comment_or_blank = strchr("#\r\n", start[0]) != nullptr;
        if (in_old_list && is_continuation)
            continue;
        if (!is_comment_or_blank)
            in_old_list = false;
        fc_buf_append(&out, start, len);
    }

    if (!found) {
        fc_buf_text(&out, "\n");
        fc_buf_text(&out, line);
    }
    out.failed = out.failed || text->failed;
    free(line);
    fc_buf_finish(text);
    *text = out;
}

/* Reads the file into `text`. If it does not exist, puts the default configuration into `text` and
 * sets `*created`. */
static enum fc_err read_or_create(const char *path, struct fc_buf *text, bool *created)
{
    struct fc_config *config = nullptr;
    enum fc_err err = fc_file_read(path, CONFIG_BYTES, text);
    *created = err == FC_E_MISSING;
    if (*created)
        err = fc_config_default(&config);
    if (*created && err == FC_OK)
        err = fc_config_write(config, text);
    fc_config_free(config);
    return err;
}

static enum fc_exit save_config(struct fc_cli *cli, const char *path, const struct fc_buf *text)
{
    struct fc_config *config = nullptr;
    struct fc_error error = {};
    enum fc_err err = fc_buf_check(text);
    if (err == FC_OK)
        err = fc_config_parse(fc_buf_span(text), &config, &error);
    fc_config_free(config);
    if (error.text[0]) {
        fc_cli_warn(cli, "%s: cannot set the address (%s); edit listen and announce yourself", path,
                    error.text);
        return FC_EXIT_USAGE;
    }
    if (err == FC_OK)
        err = fc_file_write(path, fc_buf_span(text), 0600, false);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "%s", path);
}

enum fc_exit fc_address_config_update(struct fc_cli *cli, const char *address, const char *listen)
{
    char announced[FC_OPERATOR_ENDPOINT_BYTES] = "",
         listen_endpoint[FC_OPERATOR_ENDPOINT_BYTES] = "";
    /* By default, listen on all interfaces at the announced port. With "none", both lists become
     * empty. */
    if (address && strcmp(address, "none") != 0 && fc_operator_endpoint(address, announced))
        fc_operator_default_listen(announced, listen_endpoint);

    struct fc_buf text = {};
    bool created = false;
    char *path = fc_home_path(&cli->home, "fedcat.yaml");
    enum fc_err err = path ? read_or_create(path, &text, &created) : FC_E_NOMEM;
    enum fc_exit status = FC_EXIT_OK;
    if (address)
        replace_yaml_list(&text, "announce:", announced);
    if (address || listen)
        replace_yaml_list(&text, "listen:", listen ? listen : listen_endpoint);

    if (err != FC_OK)
        status = fc_cli_fail(cli, err, "%s/fedcat.yaml", cli->home.path);
    else if (created || address || listen)
        status = save_config(cli, path, &text);
    if (status == FC_EXIT_OK && created && !address && !listen)
        fc_cli_note(cli, "no --address: this node only makes outgoing connections");
    fc_buf_finish(&text);
    free(path);
    return status;
}
