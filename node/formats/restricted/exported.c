#include "node/formats/restricted/exported.h"

#include <string.h>

static const char marker[] = FC_EXPORTED_MARKER;
enum { FORMAT_VERSION = 1 };

enum fc_err fc_exported_offer_write(const struct fc_exported_offer *exported, struct fc_buf *out)
{
    const struct fc_restricted_offer *offer = &exported->offer;
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_uint(json, marker, FORMAT_VERSION);
    fc_json_span(json, "key", offer->key);
    if (exported->error) {
        fc_json_text(json, "error", exported->error);
    } else {
        fc_json_text(json, "group", exported->group);
        fc_json_text(json, "status", fc_status_name(offer->status));
        fc_json_span(json, "media_type", offer->media_type);
        fc_json_span(json, "document", offer->document);
    }
    fc_json_end(json);
    enum fc_err err = fc_json_write(json, out);
    fc_json_destroy(json);
    fc_buf_append(out, "\n", 1);
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}

static struct fc_span member_text(const struct fc_json_value *line, const char *name)
{
    const char *text = fc_json_get_text(line, name);
    return fc_span_str(text ? text : "");
}

enum fc_err fc_exported_offer_read(struct fc_span line, struct fc_json_value **tree,
                                   struct fc_exported_offer *out)
{
    *tree = nullptr;
    if (line.len == 0 || !memmem(line.data, line.len, marker, sizeof marker - 1))
        return FC_E_MISSING;
    if (fc_json_parse(line, tree, nullptr) == FC_E_NOMEM)
        return FC_E_NOMEM;
    const struct fc_json_value *format = fc_json_get(*tree, marker);
    if (!format)
        return FC_E_MISSING;
    *out = (struct fc_exported_offer){
        .offer = {member_text(*tree, "key"), member_text(*tree, "media_type"),
                  fc_status_of(member_text(*tree, "status")), member_text(*tree, "document")},
        .group = fc_json_get_text(*tree, "group"),
    };
    /* The offer's real key must not be one of those reserved for encrypted entries, which
     * fc_restricted_is recognises. */
    if (fc_json_get(*tree, "error"))
        out->error = "the export could not decrypt this offer: see the line's \"error\"";
    else if (fc_json_as_int(format) != FORMAT_VERSION)
        out->error = "the export is in an unknown format: upgrade fedcat";
    else if (!out->group || !out->offer.status || out->offer.media_type.len == 0 ||
             out->offer.key.len == 0 || fc_restricted_is(out->offer.key))
        out->error = "an exported offer needs a valid key, group, status and media_type";
    return FC_OK;
}
