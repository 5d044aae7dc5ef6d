#include "node/daemon/loop/setting_problems.h"

#include <dirent.h>
#include <errno.h>
#include <libgen.h>
#include <stdlib.h>
#include <string.h>
#include <sys/un.h>
#include <unistd.h>

#include "node/daemon/sparql/mirror.h"
#include "node/os/fetch.h"
#include "node/os/outbound_proxy.h"

/* A check describes the problem that it finds in `error`, and otherwise leaves `error` alone. */
typedef void check_function(const struct fc_home *home, const struct fc_config *config,
                            struct fc_error *error);

/* A node need not have the operator's feed key. But if it has others, the name is probably wrong.
 */
static void check_operator(const struct fc_home *home, const struct fc_config *config,
                           struct fc_error *error)
{
    const char *name = config->operator_name;
    char **names = nullptr;
    size_t count = 0;
    /* "operator" is the default name */
    if (strcmp(name, "operator") == 0 || fc_home_keys(home, "feed", &names, &count) != FC_OK)
        return;
    bool is_found = false;
    for (size_t i = 0; i < count; i++)
        is_found = is_found || strcmp(names[i], name) == 0;
    if (count > 0 && !is_found)
        (void)fc_error_set(
            error, FC_E_MISSING,
            "operator: there is no keys/feed-%s.key; give a feed key's name from fedcat "
            "key list, or remove the setting",
            name);
    fc_home_names_free(names, count);
}

static void check_contexts(const struct fc_home *home, const struct fc_config *config,
                           struct fc_error *error)
{
    (void)home;
    if (!config->contexts[0])
        return;
    DIR *folder = opendir(config->contexts);
    if (folder)
        closedir(folder);
    else
        (void)fc_error_set(error, FC_E_IO, "contexts: %s: %s; name a folder, or remove the setting",
                           config->contexts, strerror(errno));
}

/* The value may contain a password, so it is not quoted. */
static void check_proxy(const struct fc_home *home, const struct fc_config *config,
                        struct fc_error *error)
{
    (void)home;
    const char *proxy = config->outbound_proxy;
    if (proxy && proxy[0] && !fc_fetch_proxy_is_valid(proxy))
        (void)fc_error_set(
            error, FC_E_ARG,
            "outbound_proxy is not a proxy's URL, such as http://proxy.example:3128");
}

static void check_proxy_exceptions(const struct fc_home *home, const struct fc_config *config,
                                   struct fc_error *error)
{
    (void)home;
    char item[FC_OUTBOUND_ITEM_BYTES];
    if (config->no_proxy && fc_outbound_proxy_find_bad_exception(config->no_proxy, item))
        (void)fc_error_set(
            error, FC_E_ARG,
            "no_proxy: \"%.80s\" is not a domain, an IP address or a network; separate "
            "them with commas, as in example.org,10.0.0.0/8",
            item);
}

static void check_sparql(const struct fc_home *home, const struct fc_config *config,
                         struct fc_error *error)
{
    if (fc_sparql_check_credentials(&config->sparql, home, error) != FC_OK)
        (void)fc_error_set(error, FC_E_IO, "sparql.%s: %s",
                           config->sparql.token_file ? "token_file" : "password_file", error->text);
}

static void check_notify_socket(const struct fc_home *home, const struct fc_config *config,
                                struct fc_error *error)
{
    static const char scheme[] = "ipc://";
    const char *listen = config->notify.listen;
    if (!listen || strncmp(listen, scheme, strlen(scheme)) != 0)
        return;
    const size_t longest = sizeof((struct sockaddr_un){}).sun_path - 1;
    char *path = fc_home_resolve(home, listen + strlen(scheme));
    if (path && strlen(path) > longest) {
        (void)fc_error_set(error, FC_E_ARG,
                           "notify.listen: a socket's path may have at most %zu bytes", longest);
    } else if (path) {
        const char *folder = dirname(path);
        if (access(folder, W_OK | X_OK) != 0)
            (void)fc_error_set(error, FC_E_IO, "notify.listen: cannot create a socket in %s: %s",
                               folder, strerror(errno));
    }
    free(path);
}

void fc_setting_problems_each(const struct fc_home *home, const struct fc_config *config,
                              void (*report)(void *ctx, const char *text), void *ctx)
{
    static check_function *const checks[] = {check_operator, check_contexts,
                                             check_proxy,    check_proxy_exceptions,
                                             check_sparql,   check_notify_socket};
    for (size_t i = 0; i < sizeof checks / sizeof checks[0]; i++) {
        struct fc_error error = {};
        checks[i](home, config, &error);
        if (error.text[0])
            report(ctx, error.text);
    }
}
