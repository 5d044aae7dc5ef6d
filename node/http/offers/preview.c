/* Previews a document that is not published yet. The response has its description, the rows of
 * facts and the markup that its page would show, and the certification labels that would stop
 * applying if it were published. */

#include "node/control/render/show.h"
#include "node/control/rows/sources.h"
#include "node/formats/input/documents.h"
#include "node/http/html/entry/offer_cards.h"
#include "node/http/offers/offers.h"
#include "node/http/server/request_options.h"
#include "node/http/v1/v1.h"
#include "store/util/json/json.h"

/* An offer may link to other entries, whose statements are shown as part of it. The replica stores
 * those as the "supplement" of the published offer. If the previewed document has links, this
 * function describes it again with the supplement of its published version. Returns false if that
 * fails; `document` is then unusable. */
static bool add_linked(struct fc_http_call *call, const struct fc_hash *participant,
                       struct fc_offer_extras *extras, struct fc_files *files,
                       struct fc_document *document)
{
    if (!document->about.has_links || !document->key)
        return true;
    struct fc_replica *replica = fc_http_replica_if_readable(call);
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(document->key));
    if (!replica || fc_offer_extras_get(replica, participant, &key_hash, extras) != FC_OK)
        return true;
    files->extras.supplement = fc_buf_span(&extras->supplement);
    fc_document_finish(document);
    return fc_show_describe(files, document);
}

static void put_markup(struct fc_http_call *call, const struct fc_hash *participant,
                       const struct fc_files *files, struct fc_json *json)
{
    struct fc_replica *replica = fc_http_replica_if_readable(call);
    struct fc_buf markup = {};
    if (replica)
        fc_entry_preview(call, replica, participant, files, &markup);
    if (markup.failed)
        fc_json_fail(json);
    fc_json_span(json, "html", fc_buf_span(&markup));
    fc_buf_finish(&markup);
}

void fc_offers_post_preview(struct fc_http_call *call)
{
    /* `files` carries the document's content and supplement to the functions that describe it. */
    struct fc_files files = {.key = fc_span_str(""), .now_ms = fc_http_now_ms(call)};
    struct fc_buf decoded = {};
    struct fc_error error;
    struct fc_request_reader reader;
    struct fc_document document = {};
    struct fc_offer_extras extras = {};
    struct fc_hash participant;
    if (!fc_http_param_hash(call, "participant", &participant))
        return;
    /* The body is read as publishing would read it, for example without a byte order mark. */
    const bool readable =
        fc_documents_single(fc_http_body(call), &decoded, &files.content, &error) == FC_OK &&
        fc_show_describe(&files, &document) &&
        add_linked(call, &participant, &extras, &files, &document);

    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    enum fc_err err = fc_description_with_rows_json(json, readable ? &document : nullptr, nullptr,
                                                    files, fc_request_reader(call, &reader));
    if (readable)
        put_markup(call, &participant, &files, json);
    if (readable && document.key) {
        const struct fc_planned_change change = {.kind = FC_OP_PUT,
                                                 .key_hash = fc_key_hash(fc_span_str(document.key)),
                                                 .document = files.content};
        fc_offers_label_losses_json(call, &participant, change, json, "ends_labels");
    }

    fc_document_finish(&document);
    fc_offer_extras_finish(&extras);
    fc_buf_finish(&decoded);
    fc_json_end(json);
    fc_api_reply_json(call, json, err, "the document cannot be described");
}
