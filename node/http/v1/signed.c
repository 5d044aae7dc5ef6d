/* Deltas, uploads and records that were signed elsewhere. Anyone may bring them, because their
 * signatures are what counts. */
#include <string.h>

#include "node/control/cli/bundle.h"
#include "node/control/render/record_text.h"
#include "node/control/uploads/version_stream.h"
#include "node/http/v1/v1.h"
#include "node/state/pending/uploads.h"
#include "store/util/pack.h"

static void then_delta(struct fc_http_call *call, enum fc_err code, struct fc_span text,
                       struct fc_span body)
{
    char version[FC_VERSION_TEXT_BYTES];
    struct fc_unpack in;
    if (code != FC_OK) {
        fc_api_refuse(call, code, text, "the delta was rejected");
        return;
    }
    fc_unpack_init(&in, body);
    fc_unpack_array(&in, 2, 2);
    const fc_version made = fc_unpack_uint(&in, UINT64_MAX);
    const bool is_held = fc_unpack_uint(&in, 1) == 1;
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "version", fc_version_text(made, version));
    fc_json_span(json, "note", text);
    fc_json_end(json);
    fc_http_reply_json(call, is_held ? 202 : 200, json);
}

static void audit_delta(struct fc_http_call *call, struct fc_span bytes)
{
    struct fc_delta delta;
    if (fc_delta_parse(bytes, &delta) == FC_OK)
        fc_http_audit_hash(call, &delta.head.participant, &delta.record.hash);
}

static void post_delta(struct fc_http_call *call)
{
    struct fc_bundle bundle = {};
    struct fc_buf arguments = {};
    enum fc_err err = fc_bundle_parse(fc_http_body(call), &bundle);
    if (err == FC_OK && !bundle.is_signed) {
        fc_http_fail(call, 400, "UNSIGNED",
                     "The delta is prepared but not signed. Sign it with fedcat sign.");
    } else if (err == FC_OK) {
        audit_delta(call, bundle.delta);
        fc_pack_array(&arguments, 2);
        fc_pack_bin(&arguments, bundle.delta);
        fc_message_put_contents(&arguments, bundle.contents, bundle.content_count);
        fc_http_ask(call, FC_VERB_SUBMIT_DELTA, fc_buf_span(&arguments), then_delta);
    } else {
        fc_http_fail(call, 400, fc_err_name(err),
                     "The body is not a signed delta written by fedcat sign.");
    }
    fc_buf_finish(&arguments);
    fc_bundle_finish(&bundle);
}

static void then_record(struct fc_http_call *call, enum fc_err code, struct fc_span text,
                        struct fc_span body)
{
    struct fc_unpack in;
    char path[96] = "/v1/records/";
    if (code != FC_OK) {
        fc_api_refuse(call, code, text, "the record was rejected");
        return;
    }
    fc_unpack_init(&in, body);
    fc_unpack_array(&in, 2, 2);
    struct fc_hash hash = fc_message_get_hash(&in);
    enum fc_record_type type = (enum fc_record_type)fc_unpack_uint(&in, UINT16_MAX);
    fc_hex(hash.b, 32, path + strlen(path));
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_hash(json, "record", &hash);
    fc_json_text(json, "type", fc_record_type_name(type));
    fc_api_href_json(json, call, path);
    fc_json_end(json);
    fc_http_set(call, "Location", path);
    fc_http_reply_json(call, 200, json);
}

static void post_record(struct fc_http_call *call)
{
    struct fc_buf arguments = {};
    struct fc_record record;
    if (fc_record_parse(fc_http_body(call), &record) != FC_OK) {
        fc_http_fail(call, 400, "FORMAT",
                     "The body is not a record written by fedcat's governance commands.");
        return;
    }
    fc_http_audit_hash(call, nullptr, &record.hash);
    fc_pack_array(&arguments, 1);
    fc_pack_bin(&arguments, fc_http_body(call));
    fc_http_ask(call, FC_VERB_SUBMIT_RECORD, fc_buf_span(&arguments), then_record);
    fc_buf_finish(&arguments);
}

static bool read_upload(struct fc_http_call *call, struct fc_upload *out)
{
    out->home = fc_http_home(call);
    if (!fc_http_param_hash(call, "participant", &out->participant) ||
        !fc_http_param_hash(call, "upload", &out->id))
        return false;
    if (fc_hash_is_zero(&out->id))
        fc_http_fail(call, 400, "FORMAT", "An upload's id must not be zero.");
    return !fc_hash_is_zero(&out->id);
}

static void get_upload(struct fc_http_call *call)
{
    struct fc_upload upload;
    struct fc_upload_versions versions;
    char version[FC_VERSION_TEXT_BYTES];
    if (!read_upload(call, &upload))
        return;
    const enum fc_err err = fc_upload_list(&upload, &versions);
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_array(json, "versions");
    for (size_t i = 0; i < versions.count; i++) {
        fc_json_object(json, nullptr);
        fc_json_text(json, "version", fc_version_text(versions.list[i].version, version));
        fc_json_hash(json, "head", &versions.list[i].head);
        fc_json_uint(json, "received", fc_upload_received(&upload, &versions.list[i]));
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_end(json);
    fc_http_set(call, "Cache-Control", "no-store");
    fc_api_reply_json(call, json, err, "the upload cannot be read");
}

static void then_part(struct fc_http_call *call, enum fc_err code, struct fc_span text,
                      struct fc_span body)
{
    char version[FC_VERSION_TEXT_BYTES];
    struct fc_unpack in;
    if (code != FC_OK) {
        fc_api_refuse(call, code, text, "the upload was rejected");
        return;
    }
    fc_unpack_init(&in, body);
    fc_unpack_array(&in, 2, 2);
    const fc_version stored = fc_unpack_uint(&in, UINT64_MAX);
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "version", stored != 0 ? fc_version_text(stored, version) : nullptr);
    fc_json_uint(json, "received", fc_unpack_uint(&in, UINT64_MAX));
    fc_json_span(json, "note", text);
    fc_json_end(json);
    fc_http_reply_json(call, 200, json);
}

static void post_part(struct fc_http_call *call)
{
    struct fc_upload upload;
    struct fc_stream_part part;
    struct fc_record head;
    struct fc_buf arguments = {};
    if (!read_upload(call, &upload))
        return;
    if (fc_stream_part_parse(fc_http_body(call), &part) == FC_OK &&
        fc_record_parse(part.head, &head) == FC_OK)
        fc_http_audit_hash(call, &upload.participant, &head.hash);
    fc_pack_array(&arguments, 3);
    fc_message_put_hash(&arguments, &upload.participant);
    fc_message_put_hash(&arguments, &upload.id);
    fc_pack_bin(&arguments, fc_http_body(call));
    fc_http_ask(call, FC_VERB_SUBMIT_PART, fc_buf_span(&arguments), then_part);
    fc_buf_finish(&arguments);
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_POST, "/v1/deltas", post_delta, FC_REQUEST_BYTES_MAX - 4096, FC_HTTP_SIGNED_BODY},
    {FC_HTTP_GET, "/v1/uploads/{participant}/{upload}", get_upload},
    {FC_HTTP_POST, "/v1/uploads/{participant}/{upload}", post_part, FC_PART_BYTES_MAX,
     FC_HTTP_SIGNED_BODY},
    {FC_HTTP_POST, "/v1/records", post_record, FC_CARRY_BYTES_MAX, FC_HTTP_SIGNED_BODY},
};
const struct fc_http_group fc_api_v1_signed = {"signed", routes, sizeof routes / sizeof routes[0]};
