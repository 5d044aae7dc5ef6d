#include "node/state/config/config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "net/transport/endpoint.h"
#include "node/state/config/config_priv.h"
#include "store/util/append.h"

const char *const fc_config_formats[] = {
    [FC_LOG_TEXT] = "text", [FC_LOG_JSON] = "json", [FC_LOG_JSON + 1] = NULL};
const char *const fc_config_privacy_words[] = {"rule", "true", "false", NULL};
const char *const fc_config_levels[] = {[FC_LOG_ERROR] = "error",
                                        [FC_LOG_WARNING] = "warning",
                                        [FC_LOG_INFO] = "info",
                                        [FC_LOG_DEBUG] = "debug",
                                        [FC_LOG_DEBUG + 1] = NULL};

bool fc_config_endpoint_fits(const char *text)
{
    return fc_endpoint_bindable(fc_span_str(text));
}

bool fc_config_url_fits(const char *text)
{
    static const char host[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._:[]";
    static const char path[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._~/";
    size_t scheme = strncmp(text, "https://", 8) == 0  ? 8
                    : strncmp(text, "http://", 7) == 0 ? 7
                                                       : 0;
    size_t len = strspn(text + scheme, host);
    const char *rest = text + scheme + len;
    return scheme > 0 && len > 0 && (*rest == 0 || *rest == '/') && rest[strspn(rest, path)] == 0 &&
           !strstr(rest, "//") && !strstr(rest, "/.");
}

char **fc_config_list_copy(const char *const *list, uint32_t count)
{
    char **copy = calloc(count ? count : 1, sizeof *copy);
    for (uint32_t i = 0; copy && i < count; i++) {
        copy[i] = strdup(list[i]);
        if (!copy[i]) {
            fc_home_names_free(copy, i);
            return NULL;
        }
    }
    return copy;
}

enum fc_err fc_config_default(struct fc_config **out)
{
    static const char *const everyone[] = {"*"};
    static const char *const beside[] = {"127.0.0.0/8", "::1"};
    struct fc_config *config = *out = calloc(1, sizeof *config);
    if (!config)
        return FC_E_NOMEM;
    config->log = (struct fc_config_log){FC_LOG_TEXT, FC_LOG_INFO};
    config->checkpoint_seconds = 600;
    config->erase_within_seconds = FC_CONFIG_ERASE_WITHIN_SECONDS;
    config->notify.heartbeat_seconds = FC_NOTIFY_HEARTBEAT_SECONDS;
    config->http.threads = 2;
    config->http.connections_max = 1024;
    config->http.request_seconds = 30;
    config->listen = fc_config_list_copy(NULL, 0);
    config->announce = fc_config_list_copy(NULL, 0);
    config->http.cors = fc_config_list_copy(everyone, 1);
    config->http.cors_count = config->http.cors ? 1 : 0;
    config->http.proxies = fc_config_list_copy(beside, 2);
    config->http.proxies_count = config->http.proxies ? 2 : 0;
    config->http.public_url = strdup("");
    config->http.catalogue_url = strdup("");
    config->region = strdup("");
    config->contexts = strdup("");
    config->credential_roots = strdup("");
    config->operator_name = strdup("operator");
    const char *listen = getenv("FEDCAT_HTTP_LISTEN"); /* for containers */
    config->http.listen = strdup(listen && listen[0] ? listen : "127.0.0.1:7480");
    config->http.tls_certificate = strdup("");
    config->http.tls_key = strdup("");
    config->http.dsp_default_policy = strdup("");
    if (config->listen && config->announce && config->http.cors && config->http.proxies &&
        config->http.public_url && config->http.catalogue_url && config->region &&
        config->contexts && config->credential_roots && config->operator_name &&
        config->http.listen && config->http.tls_certificate && config->http.tls_key &&
        config->http.dsp_default_policy) {
        return FC_OK;
    }
    fc_config_free(config);
    *out = NULL;
    return FC_E_NOMEM;
}

void fc_config_free(struct fc_config *config)
{
    if (!config)
        return;
    fc_home_names_free(config->listen, config->listen_count);
    fc_home_names_free(config->announce, config->announce_count);
    fc_home_names_free(config->bootstrap.peers, config->bootstrap.peers_count);
    fc_home_names_free(config->bootstrap.seeds, config->bootstrap.seeds_count);
    fc_home_names_free(config->thesauri, config->thesauri_count);
    fc_home_names_free(config->hubs, config->hubs_count);
    fc_home_names_free(config->http.cors, config->http.cors_count);
    fc_home_names_free(config->http.proxies, config->http.proxies_count);
    fc_home_names_free(config->governance.forward_to, config->governance.forward_to_count);
    free(config->governance.webhook);
    fc_config_sparql_finish(&config->sparql);
    free(config->notify.listen);
    fc_config_sign_in_finish(&config->http.sign_in);
    free(config->http.public_url);
    free(config->http.catalogue_url);
    free(config->http.site.logo);
    free(config->http.site.about_url);
    free(config->http.site.imprint_url);
    free(config->http.site.privacy_url);
    free(config->http.site.accessibility_url);
    free(config->http.site.admin_email);
    free(config->http.listen);
    free(config->http.tls_certificate);
    free(config->http.tls_key);
    free(config->http.dsp_default_policy);
    free(config->region);
    free(config->contexts);
    free(config->outbound_proxy);
    free(config->no_proxy);
    free(config->credential_roots);
    free(config->operator_name);
    free(config);
}

/* A character of valid UTF-8, and on to the next. */
static uint32_t next_character(const char **text)
{
    const uint8_t *at = (const uint8_t *)*text;
    unsigned more = at[0] < 0xc0 ? 0 : at[0] < 0xe0 ? 1 : at[0] < 0xf0 ? 2 : 3;
    uint32_t c = more ? at[0] & (0x3fu >> more) : at[0];
    unsigned i = 1;
    for (; i <= more && at[i]; i++)
        c = c << 6 | (at[i] & 0x3f);
    *text += i;
    return c;
}

/* Controls, ends of lines and marks are lost or no YAML between single quotes. */
static bool is_plain(uint32_t c)
{
    return c >= ' ' && (c < 0x7f || c >= 0xa0) && c != 0x2028 && c != 0x2029 && c != 0xfeff &&
           c != 0xfffe && c != 0xffff;
}

static bool all_plain(const char *text)
{
    while (*text)
        if (!is_plain(next_character(&text)))
            return false;
    return true;
}

static void append_escaped(struct fc_buf *out, const char *text)
{
    fc_buf_text(out, "\"");
    while (*text) {
        uint32_t c = next_character(&text);
        bool as_is = c >= ' ' && c < 0x7f && c != '"' && c != '\\';
        fc_buf_format(out, as_is ? "%c" : "\\U%08x", (unsigned)c);
    }
    fc_buf_text(out, "\"");
}

/* A quoted YAML scalar. */
static void append_quoted(struct fc_buf *out, const char *text)
{
    if (!all_plain(text)) {
        append_escaped(out, text);
        return;
    }
    fc_buf_text(out, "'");
    for (; *text; text++)
        fc_buf_append(out, *text == '\'' ? "''" : text, *text == '\'' ? 2 : 1);
    fc_buf_text(out, "'");
}

static void append_optional(struct fc_buf *out, const char *name, const char *value)
{
    if (value) {
        fc_buf_text(out, name);
        append_quoted(out, value);
        fc_buf_text(out, "\n");
    }
}

static void append_list(struct fc_buf *out, const char *name, char *const *list, uint32_t count)
{
    fc_buf_text(out, name);
    fc_buf_text(out, count ? ":\n" : ": []\n");
    for (uint32_t i = 0; i < count; i++) {
        fc_buf_text(out, "    - ");
        append_quoted(out, list[i]);
        fc_buf_text(out, "\n");
    }
}

static void append_http(struct fc_buf *out, const struct fc_config_http *http)
{
    const struct {
        const char *name, *value;
        bool given;
    } texts[] = {
        {"  listen: ", http->listen, http->listen_given},
        {"  public_url: ", http->public_url, http->public_url[0]},
        {"  catalogue_url: ", http->catalogue_url, http->catalogue_url[0]},
        {"  private: ", fc_config_privacy_words[http->privacy],
         http->privacy != FC_PRIVACY_BY_RULE},
        {"  logo: ", http->site.logo, http->site.logo != NULL},
        {"  about_url: ", http->site.about_url, http->site.about_url != NULL},
        {"  imprint_url: ", http->site.imprint_url, http->site.imprint_url != NULL},
        {"  privacy_url: ", http->site.privacy_url, http->site.privacy_url != NULL},
        {"  accessibility_url: ", http->site.accessibility_url,
         http->site.accessibility_url != NULL},
        {"  admin_email: ", http->site.admin_email, http->site.admin_email != NULL},
        {"  tls_certificate: ", http->tls_certificate, http->tls_certificate[0]},
        {"  tls_key: ", http->tls_key, http->tls_certificate[0]},
        {"  dsp_default_policy: ", http->dsp_default_policy, http->dsp_default_policy[0]},
    };
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        if (texts[i].given) {
            fc_buf_text(out, texts[i].name);
            append_quoted(out, texts[i].value);
            fc_buf_text(out, "\n");
        }
    }
    append_list(out, "  proxies", http->proxies, http->proxies_count);
    append_list(out, "  cors", http->cors, http->cors_count);
    fc_buf_format(out,
                  "  threads: %u\n  connections_max: %u\n  connections_per_address_max: %u # 0: no "
                  "limit\n  request_seconds: %u\n  rate_per_second: %u # 0: the default\n",
                  http->threads, http->connections_max, http->connections_per_address_max,
                  http->request_seconds, http->rate_per_second);
}

static void append_governance(struct fc_buf *out, const struct fc_config_governance *governance)
{
    fc_buf_text(out,
                "\n# Governors: list the other governors' nodes, so that applications and partly\n"
                "# signed records reach them and outlive this node.\n");
    if (governance->forward_to_count == 0 && !governance->webhook) {
        fc_buf_text(out, "#governance:\n#  forward_to: ['https://node.example']\n");
        return;
    }
    fc_buf_text(out, "governance:\n");
    append_list(out, "  forward_to", governance->forward_to, governance->forward_to_count);
    if (governance->webhook) {
        fc_buf_text(out, "  webhook: ");
        append_quoted(out, governance->webhook);
        fc_buf_text(out, "\n");
    }
}

enum fc_err fc_config_write(const struct fc_config *config, struct fc_buf *out)
{
    char number[128];
    fc_buf_text(out,
                "# fedcat node configuration. See fedcat.yaml(5) for all settings.\n\n# Endpoints "
                "to listen on; empty: outgoing connections only.\n");
    append_list(out, "listen", config->listen, config->listen_count);
    fc_buf_text(
        out,
        "# Public endpoints, if they differ (behind a gateway, or with a wildcard address).\n");
    append_list(out, "announce", config->announce, config->announce_count);
    fc_buf_text(out, "region: ");
    append_quoted(out, config->region);
    fc_buf_text(out, "\n# The operator's feed key: keys/feed-<operator>.key\noperator: ");
    append_quoted(out, config->operator_name);
    fc_buf_text(out, "\nlog:\n  format: ");
    fc_buf_text(out, fc_config_formats[config->log.format]);
    fc_buf_text(out, "        # text or json\n  level: ");
    fc_buf_text(out, fc_config_levels[config->log.level]);
    fc_buf_text(out, "         # error, warning, info or debug\n");
    if (config->thesauri_count > 0)
        append_list(out, "thesauri", config->thesauri, config->thesauri_count);
    if (config->credential_roots[0]) {
        fc_buf_text(out, "credential_roots: ");
        append_quoted(out, config->credential_roots);
        fc_buf_text(out, "\n");
    }
    append_optional(out, "outbound_proxy: ", config->outbound_proxy);
    append_optional(out, "no_proxy: ", config->no_proxy);
    append_governance(out, &config->governance);
    fc_buf_text(out,
                "\n# The HTTP API, by default at 127.0.0.1:7480; listen: '' disables it. To serve "
                "other\n# machines, configure TLS or put a proxy in front.\nhttp:\n");
    append_http(out, &config->http);
    snprintf(number, sizeof number,
             "checkpoint_seconds: %u # minimum time between checkpoints; 0: none\npeers_max: %u    "
             "     # 0: the default\n",
             config->checkpoint_seconds, config->peers_max);
    fc_buf_text(out, number);
    return fc_buf_check(out);
}
