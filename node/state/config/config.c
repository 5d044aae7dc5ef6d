#include "node/state/config/config.h"

#include <string.h>

#include "net/transport/endpoint.h"
#include "store/util/append.h"
#include "store/util/ascii.h"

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
    static const char host[] = FC_ASCII_ALNUM "-._:[]";
    static const char path[] = FC_ASCII_ALNUM "-._~/";
    size_t scheme = strncmp(text, "https://", 8) == 0  ? 8
                    : strncmp(text, "http://", 7) == 0 ? 7
                                                       : 0;
    size_t len = strspn(text + scheme, host);
    const char *rest = text + scheme + len;
    return scheme > 0 && len > 0 && (*rest == 0 || *rest == '/') && rest[strspn(rest, path)] == 0 &&
           !strstr(rest, "//") && !strstr(rest, "/.");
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

static const char *unless_empty(const char *text)
{
    return text[0] ? text : NULL;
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
    append_optional(out, "  listen: ", http->listen_given ? http->listen : NULL);
    append_optional(out, "  public_url: ", unless_empty(http->public_url));
    append_optional(out, "  catalogue_url: ", unless_empty(http->catalogue_url));
    if (http->privacy != FC_PRIVACY_BY_RULE)
        append_optional(out, "  private: ", fc_config_privacy_words[http->privacy]);
    append_optional(out, "  logo: ", http->site.logo);
    append_optional(out, "  about_url: ", http->site.about_url);
    append_optional(out, "  imprint_url: ", http->site.imprint_url);
    append_optional(out, "  privacy_url: ", http->site.privacy_url);
    append_optional(out, "  accessibility_url: ", http->site.accessibility_url);
    append_optional(out, "  admin_email: ", http->site.admin_email);
    append_optional(out, "  tls_certificate: ", unless_empty(http->tls_certificate));
    append_optional(out, "  tls_key: ", http->tls_certificate[0] ? http->tls_key : NULL);
    append_optional(out, "  dsp_default_policy: ", unless_empty(http->dsp_default_policy));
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
    const bool settles_as_usual = governance->settle_after_seconds == FC_CONFIG_SETTLE_AFTER_SECONDS;
    if (governance->forward_to_count == 0 && !governance->webhook && settles_as_usual) {
        fc_buf_text(out, "#governance:\n#  forward_to: ['https://node.example']\n");
        return;
    }
    fc_buf_text(out, "governance:\n");
    append_list(out, "  forward_to", governance->forward_to, governance->forward_to_count);
    append_optional(out, "  webhook: ", governance->webhook);
    if (!settles_as_usual)
        fc_buf_format(out, "  settle_after: %u s\n", governance->settle_after_seconds);
}

enum fc_err fc_config_write(const struct fc_config *config, struct fc_buf *out)
{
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
    fc_buf_format(out,
                  "\nlog:\n  format: %s        # text or json\n"
                  "  level: %s         # error, warning, info or debug\n",
                  fc_config_formats[config->log.format], fc_config_levels[config->log.level]);
    if (config->thesauri_count > 0)
        append_list(out, "thesauri", config->thesauri, config->thesauri_count);
    append_optional(out, "credential_roots: ", unless_empty(config->credential_roots));
    append_optional(out, "outbound_proxy: ", config->outbound_proxy);
    append_optional(out, "no_proxy: ", config->no_proxy);
    append_governance(out, &config->governance);
    fc_buf_text(out,
                "\n# The HTTP API, by default at 127.0.0.1:7480; listen: '' disables it. To serve "
                "other\n# machines, configure TLS or put a proxy in front.\nhttp:\n");
    append_http(out, &config->http);
    fc_buf_format(
        out,
        "checkpoint_seconds: %u # minimum time between checkpoints; 0: none\npeers_max: %u    "
        "     # 0: the default\n",
        config->checkpoint_seconds, config->peers_max);
    return fc_buf_check(out);
}
