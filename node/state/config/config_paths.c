#include "node/state/config/config_paths.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/stat.h>

/* Appends a NUL-terminated warning. `problem` is a phrase that the file's absolute path
 * completes. */
static void add_warning(struct fc_config *config, const char *setting, const char *path,
                        const char *problem)
{
    char *cwd_path = realpath(path, nullptr);
    fc_buf_format(&config->path_warnings, "%s: %s %s %s; give an absolute path", setting, path,
                  problem, cwd_path ? cwd_path : "the one in the working directory");
    fc_buf_append(&config->path_warnings, "", 1);
    free(cwd_path);
}

static enum fc_err resolve_path(const struct fc_home *home, struct fc_config *config,
                                const char *setting, char **path)
{
    if ((*path)[0] == '\0' || (*path)[0] == '/')
        return FC_OK;
    char *resolved = fc_home_resolve(home, *path);
    if (!resolved)
        return FC_E_NOMEM;

    struct stat in_home, in_cwd;
    const bool is_in_cwd = stat(*path, &in_cwd) == 0;
    const bool is_in_home = stat(resolved, &in_home) == 0;
    if (!is_in_home && (errno == ENOENT || errno == ENOTDIR) && is_in_cwd) {
        add_warning(config, setting, *path,
                    "is not in the node's home, so only a node that starts in this directory "
                    "finds it, as");
        free(resolved);
        return FC_OK;
    }

    /* Warn if the two places hold different files, because release 0.4 used the other one. */
    if (is_in_home && is_in_cwd &&
        (in_home.st_dev != in_cwd.st_dev || in_home.st_ino != in_cwd.st_ino))
        add_warning(config, setting, *path, "is taken from the node's home, and is no longer");
    free(*path);
    *path = resolved;
    return FC_OK;
}

enum fc_err fc_config_resolve_paths(const struct fc_home *home, struct fc_config *config)
{
    const struct {
        const char *setting;
        char **path;
    } paths[] = {
        {"contexts", &config->contexts},
        {"credential_roots", &config->credential_roots},
        {"http.tls_certificate", &config->http.tls_certificate},
        {"http.tls_key", &config->http.tls_key},
        {"http.dsp_default_policy", &config->http.dsp_default_policy},
    };
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < sizeof paths / sizeof paths[0] && err == FC_OK; i++)
        err = resolve_path(home, config, paths[i].setting, paths[i].path);
    if (err != FC_OK)
        return err;
    return fc_buf_check(&config->path_warnings);
}
