/* Opens and closes the HTTP front end: the server and what it depends on, built from one
 * configuration. */

#include "node/daemon/loop/inside.h"
#include "node/formats/dsp/policy.h"
#include "node/formats/vc_proofs/trusted_roots.h"
#include "node/http/interop/scanner.h"

/* Creates the state that the routes for other systems' protocols share, such as the default policy
 * for the Dataspace Protocol (DSP). */
static enum fc_err open_interop(struct fc_daemon *d, const struct fc_config *config,
                                struct fc_interop **interop, struct fc_error *error)
{
    const char *policy_path = config->http.dsp_default_policy;
    struct fc_buf policy = {};
    enum fc_err err = FC_OK;
    if (policy_path[0])
        err = fc_dsp_policy_load(policy_path, &policy, error);
    struct fc_interop_setup setup = {.home = &d->cli->home,
                                     .node_key = d->service.node_key,
                                     .default_policy = fc_buf_span(&policy),
                                     .contexts = config->contexts,
                                     .budget = &d->budget};
    if (err == FC_OK)
        err = fc_interop_create(&setup, interop);
    fc_buf_finish(&policy);
    return err;
}

/* Opens a front end, or leaves `*front` empty if the configuration has no HTTP address. `before` is
 * the server that it will replace, or NULL. */
enum fc_err fc_front_open(struct fc_daemon *d, const struct fc_config *config,
                          struct fc_http *before, struct fc_front *front, struct fc_error *error)
{
    *front = (struct fc_front){};
    if (!config->http.listen[0])
        return FC_OK;
    enum fc_err err = open_interop(d, config, &front->interop, error);
    if (err == FC_OK)
        err = fc_roots_load(config->credential_roots, &front->roots, error);
    if (err == FC_OK)
        err = fc_scanner_create(d->readers, &front->scanner);
    const struct fc_http_setup setup = {.config = &config->http,
                                        .home = &d->cli->home,
                                        .operator_name = config->operator_name,
                                        .log = &d->log,
                                        .readers = d->readers,
                                        .budget = &d->budget,
                                        .snapshots = d->snapshots,
                                        .private_views = d->private_views,
                                        .interop = front->interop,
                                        .scanner = front->scanner,
                                        .roots = front->roots,
                                        .groups = fc_http_groups,
                                        .privacy = &d->privacy.shared,
                                        .before = before};
    if (err == FC_OK)
        err = fc_http_create(&setup, &front->http, error);
    if (err != FC_OK)
        fc_front_close(front);
    return err;
}

void fc_front_close(struct fc_front *front)
{
    fc_http_destroy(front->http);
    fc_scanner_destroy(front->scanner); /* its tasks use the interop */
    fc_interop_destroy(front->interop);
    fc_roots_destroy(front->roots);
    fc_config_free(front->config);
    *front = (struct fc_front){};
}
