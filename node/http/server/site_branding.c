#include "node/http/server/site_branding.h"

#include <stdlib.h>
#include <string.h>

#include "node/http/server/inside.h"
#include "store/util/os/file.h"

static const char *image_type(struct fc_span bytes)
{
    if (fc_span_has_at(bytes, 0, "\x89PNG"))
        return "image/png";
    if (fc_span_has_at(bytes, 0, "\xff\xd8\xff"))
        return "image/jpeg";
    if (fc_span_has_at(bytes, 0, "RIFF") && fc_span_has_at(bytes, 8, "WEBP"))
        return "image/webp";
    return bytes.len > 0 && memmem(bytes.data, bytes.len, "<svg", 4) ? "image/svg+xml" : nullptr;
}

static enum fc_err read_logo(const char *path, struct fc_logo *out, struct fc_error *error)
{
    enum fc_err err = fc_file_read(path, FC_LOGO_BYTES_MAX, &out->bytes);
    if (err != FC_OK)
        return fc_error_set(error, err, "logo: %s: %s", path, fc_file_err_text(err));
    out->media_type = image_type(fc_buf_span(&out->bytes));
    if (!out->media_type)
        return fc_error_set(error, FC_E_FORMAT, "logo: %s: not a PNG, JPEG, WebP or SVG image",
                            path);
    return FC_OK;
}

enum fc_err fc_logo_load(const struct fc_home *home, const char *path, struct fc_logo *out,
                         struct fc_error *error)
{
    *out = (struct fc_logo){};
    if (!path || !path[0])
        return FC_OK;
    char *full_path = fc_home_resolve(home, path);
    if (!full_path)
        return FC_E_NOMEM;
    enum fc_err err = read_logo(full_path, out, error);
    free(full_path);
    return err;
}

const struct fc_logo *fc_site_logo(const struct fc_http_call *call)
{
    return &call->server->logo;
}

const struct fc_config_site *fc_site_config(const struct fc_http_call *call)
{
    return &call->server->setup.config->site;
}

struct fc_span fc_site_name(struct fc_http_call *call)
{
    const struct fc_held *record = nullptr;
    if (fc_http_begin_reading(call) == FC_OK)
        record = fc_ledger_charter(fc_replica_ledger(call->replica), nullptr);
    return record ? record->charter.name : fc_span_str("fedcat");
}
