/* Reads the document in the body of a request to the XFSC Federated Catalogue API, and checks
 * whether it may be uploaded. The media types application/vc and application/vp are those of
 * verifiable credentials and presentations. */
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "node/formats/input/documents.h"
#include "node/http/syntax/text.h"
#include "node/http/xfsc/xfsc.h"
#include "store/model/description/compose/one_offer.h"
#include "store/util/ascii.h"
#include "store/util/date.h"

/* A credential may start this far in the future, because its issuer's clock may be ahead. */
enum { CLOCK_SKEW_MS = 60 * 1000 };

/* Returns the media type in a Content-Type header, without its parameters. `header` may be NULL. */
static struct fc_span media_type_of(const char *header)
{
    return fc_span(header, header ? strcspn(header, "; \t") : 0);
}

/* Checks the Content-Type against the body. As in XFSC, only the types of JWTs and credentials are
 * checked, because its clients send application/json with any body. Returns false after sending an
 * error response. */
static bool check_content_type(struct fc_http_call *call, const char *header,
                               const struct fc_document *document)
{
    enum fc_syntax declared = fc_syntax_of(media_type_of(header));
    enum fc_syntax found = fc_syntax_of(fc_span_str(document->media_type));
    if (!header || declared == FC_SYNTAX_OTHER || declared == found)
        return true;
    bool declares_credential = strncasecmp(header, "application/vc", 14) == 0 ||
                               strncasecmp(header, "application/vp", 14) == 0;
    if (declared == FC_SYNTAX_JSON && !declares_credential)
        return true;

    fc_xfsc_refuse(call, 400, "client_error",
                   "The body is %s, which does not match its Content-Type. Use %s.",
                   found == FC_SYNTAX_JWT ? "a JWT" : "JSON", document->media_type);
    return false;
}

/* Gives a second chance to a document that is only verified, not published. Such a document needs
 * no entry key, but fc_document_read insists on one. So it is parsed again with fc_document_index,
 * which does not check the key.
 *
 * `err` is the error from fc_document_read. If the second parse succeeds, `err` decides the result:
 * - FC_E_SUBJECT means that there was no usable id. The document is accepted.
 * - FC_E_BOUND means that some limit was exceeded. The document is accepted only if its key is too
 *   long. Otherwise it broke another limit, and `err` is returned. */
static enum fc_err read_keyless(struct fc_span content, struct fc_document *document,
                                enum fc_err err)
{
    fc_document_finish(document);
    enum fc_err retry_err = fc_document_index(content, document, nullptr, nullptr);
    if (retry_err != FC_OK || err == FC_E_SUBJECT)
        return retry_err;
    const char *key = document->statements.key;
    return key && strlen(key) > FC_KEY_BYTES_MAX ? FC_OK : err;
}

/* Whether a body that could not be read was never meant as JSON or a JWT (which starts with "eyJ").
 * application/x-www-form-urlencoded is disregarded, because curl sends it by default. */
static bool is_of_other_type(const char *header, struct fc_span body)
{
    const struct fc_span type = media_type_of(header);
    const struct fc_span text = fc_ascii_trim(body);
    if (!header || text.len == 0 || fc_syntax_of(type) != FC_SYNTAX_OTHER)
        return false;
    if (fc_ascii_eq(type, "application/x-www-form-urlencoded"))
        return false;
    return !fc_ascii_begins(text, "{") && !fc_ascii_begins(text, "eyJ");
}

/* Whether a multipart form has a field named "for". Some clients, such as .NET's, do not quote
 * field names. */
static bool has_for_field(struct fc_span form)
{
    while (form.len > 0) {
        struct fc_span with_cr = fc_span_take(&form, '\n');
        struct fc_span line = fc_span_take(&with_cr, '\r');
        if (!fc_ascii_begins(line, "Content-Disposition:"))
            continue;
        while (line.len > 0) {
            const struct fc_span parameter = fc_ascii_trim(fc_span_take(&line, ';'));
            if (fc_ascii_eq(parameter, "name=for") || fc_ascii_eq(parameter, "name=\"for\""))
                return true;
        }
    }
    return false;
}

/* Parses the body, or the file in a multipart form. `content` gets the document's bytes, which may
 * be stored in the caller's buffer `hold`. Set `is_entry` if the document is to be published: it
 * then needs an id that can be its key. Returns false after sending an error response. */
bool fc_xfsc_document(struct fc_http_call *call, bool is_entry, struct fc_buf *hold,
                      struct fc_span *content, struct fc_document *document)
{
    const char *type = fc_http_header(call, "Content-Type");
    struct fc_span body = fc_http_body(call);
    struct fc_error error;
    char position[48] = "";

    /* "for=GROUP" restricts an offer to a group. As a form field it would be ignored, and the offer
     * would become public. */
    if (fc_is_form(type) && has_for_field(body)) {
        fc_xfsc_refuse(call, 400, "client_error", "\"for\" belongs in the URL, not in the form.");
        return false;
    }
    if (fc_is_form(type) && !fc_form_file(type, body, &body)) {
        fc_xfsc_refuse(call, 400, "client_error", "The form has no file or is incomplete.");
        return false;
    }

    enum fc_err err = fc_documents_single(body, hold, content, &error);
    if (err == FC_OK) {
        err = fc_document_read(*content, document, &error);
        if ((err == FC_E_SUBJECT || err == FC_E_BOUND) && !is_entry)
            err = read_keyless(*content, document, err);
        else if (err == FC_OK && is_entry)
            err = fc_one_offer_check(nullptr, *content, document, &error);
    }

    if (err != FC_OK && err != FC_E_NOMEM && is_of_other_type(type, body)) {
        fc_xfsc_refuse(
            call, 415, "client_error",
            "This node takes assets as JSON-LD or as a JWT. Convert the file, or publish "
            "a DCAT catalogue in Turtle, N-Triples or RDF/XML with fedcat import.");
    } else if (err != FC_OK) {
        if (error.line > 0)
            snprintf(position, sizeof position, "line %u, column %u: ", error.line, error.column);
        fc_xfsc_refuse(call, 400, "client_error", "%s%s.", position,
                       error.text[0] ? error.text : fc_err_text(err));
    }
    return err == FC_OK && check_content_type(call, type, document);
}

static bool has_node_of_type(const struct fc_statements *statements, const char *type)
{
    for (uint32_t i = 0; i < statements->node_count; i++)
        if (fc_stmt_has_type_named(statements->nodes[i], type))
            return true;
    return false;
}

bool fc_xfsc_is_presentation(const struct fc_document *document)
{
    return document->statements.presentation ||
           has_node_of_type(&document->statements, "VerifiablePresentation");
}

bool fc_xfsc_is_credential(const struct fc_document *document)
{
    return document->statements.credential_count > 0 || fc_xfsc_is_presentation(document) ||
           has_node_of_type(&document->statements, "VerifiableCredential");
}

/* Checks the credential's validity period. Returns false after sending an error response. */
bool fc_xfsc_is_valid_now(struct fc_http_call *call, const struct fc_credential *credential)
{
    bool early = credential->period == FC_CREDENTIAL_NOT_YET &&
                 credential->valid_from_ms > fc_http_now_ms(call) + CLOCK_SKEW_MS;
    if (credential->period == FC_CREDENTIAL_EXPIRED || early) {
        char when[32];
        uint64_t limit_ms = early ? credential->valid_from_ms : credential->valid_until_ms;
        fc_time_text((int64_t)(limit_ms / 1000), when);
        fc_xfsc_refuse(call, 422, "verification_error", "%s %s.",
                       early ? "The credential is not valid before"
                             : "The credential has expired: it was valid until",
                       when);
        return false;
    }
    return true;
}

/* A Gaia-X credential (releases Loire and Tagus) must name its issuer; a presentation without
 * credentials need not. Returns false after sending an error response. */
static bool check_issuer(struct fc_http_call *call, const struct fc_document *document)
{
    static const char *const types[] = {"application/vc", "application/vp"};
    bool has_credential_type = strncmp(document->media_type, types[0], strlen(types[0])) == 0 ||
                               strncmp(document->media_type, types[1], strlen(types[1])) == 0;
    bool is_gaia_x =
        strcmp(document->format, "loire") == 0 || strcmp(document->format, "tagus") == 0;
    if (!has_credential_type || !is_gaia_x)
        return true;
    if (fc_xfsc_is_presentation(document) && document->statements.credential_count == 0)
        return true;
    if (document->issuer && document->issuer[0])
        return true;
    fc_xfsc_refuse(call, 422, "verification_error", "The credential has no issuer.");
    return false;
}

/* Checks that a document may be uploaded: a credential must pass check_issuer and be valid now.
 * Returns false after sending an error response. */
bool fc_xfsc_is_acceptable(struct fc_http_call *call, const struct fc_document *document,
                           struct fc_span content)
{
    struct fc_credential credential;
    if (!check_issuer(call, document))
        return false;
    if (!fc_xfsc_is_credential(document))
        return true;
    enum fc_err err = fc_credential_check(content, nullptr, fc_http_now_ms(call), &credential);
    if (err != FC_OK)
        fc_xfsc_refuse_err(call, err, "The credential cannot be checked");
    return err == FC_OK && fc_xfsc_is_valid_now(call, &credential);
}
