/* What the web page shows of the site: the operator's logo and links, and the federation's name. */
#ifndef FC_NODE_HTTP_SERVER_SITE_BRANDING_H
#define FC_NODE_HTTP_SERVER_SITE_BRANDING_H

#include "node/http/server/http.h"
#include "node/state/config/config.h"
#include "node/state/home/home.h"

enum { FC_LOGO_BYTES_MAX = 256 * 1024 };

struct fc_logo {
    struct fc_buf bytes;
    const char *media_type; /* NULL: there is no logo */
};

/* Reads the logo from `path`, the value of the setting http.logo. An empty path gives no logo, and
 * a relative one starts at the node's home. The caller frees `out->bytes` with fc_buf_finish.
 * Returns FC_E_FORMAT or an error of fc_file_read, with a message in `error`. */
enum fc_err fc_logo_load(const struct fc_home *home, const char *path, struct fc_logo *out,
                         struct fc_error *error);

/* Both live as long as the server. */
const struct fc_logo *fc_site_logo(const struct fc_http_call *call);
const struct fc_config_site *fc_site_config(const struct fc_http_call *call);

/* The name in the charter, valid until the handler returns; "fedcat" if it cannot be read. */
struct fc_span fc_site_name(struct fc_http_call *call);

#endif
