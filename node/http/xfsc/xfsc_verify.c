/* POST /verification: whether a credential is signed by whom it says. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/rpc/signature.h"
#include "node/formats/vc_jwt/data_model.h"
#include "node/http/xfsc/xfsc.h"
#include "store/model/description/credential_status.h"
#include "store/model/description/document.h"
#include "store/util/date.h"

/* What there is to say of a document, however far it was checked. */
struct findings {
    const char *issuer, *validator, *public_key; /* NULL: none */
    uint64_t issued_ms;
    bool checked;          /* its signatures */
    bool unvouched;        /* the key is of a DID document of someone else's */
    bool semantics_waived; /* nobody wanted them checked */
    bool conforms;         /* it was checked against shapes of the rules */
    bool status_unknown;   /* its status list cannot be asked */
    bool dateless;         /* it does not say when it was issued, which it may leave out */
};

static void write_warnings(struct fc_json *json, const struct findings *findings)
{
    fc_json_array(json, "warnings");
    if (!findings->checked)
        fc_json_text(json, NULL, "Signatures were not checked, as requested.");
    if (!findings->conforms) {
        fc_json_text(json, NULL,
                     "Schemas were not checked: that needs verifySchema=true, and shapes for this "
                     "document in the federation's rules.");
    }
    if (!findings->semantics_waived)
        fc_json_text(json, NULL, "Semantics were checked only against the W3C data model.");
    if (findings->status_unknown) {
        fc_json_text(json, NULL,
                     "The revocation status is unknown: the catalogue does not have the issuer's "
                     "status list for this credential.");
    }
    if (findings->dateless) {
        fc_json_text(
            json, NULL,
            "The credential has no issuance date: issuedDateTime is the time of verification.");
    }
    if (findings->unvouched) {
        fc_json_text(json, NULL,
                     "The DID document was published by a participant whose certificate does not "
                     "name that DID.");
    }
    fc_json_end(json);
}

static void reply_verified(struct fc_http_call *call, const struct findings *findings,
                           const struct fc_document *document)
{
    const char *issuer = findings->issuer ? findings->issuer : "";
    if (!issuer[0] && !fc_xfsc_is_presentation(document)) { /* a holder is optional */
        fc_xfsc_refuse(call, 422, "verification_error", "%sthe credential has no issuer.",
                       findings->checked ? "The signature is valid, but "
                                         : "The signature was not checked, but ");
        return;
    }
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_time(json, "verificationTimestamp", fc_http_now_ms(call));
    fc_json_text(json, "lifecycleStatus", "active");
    fc_json_text(json, "issuer", issuer);
    fc_json_time(json, "issuedDateTime", findings->issued_ms);
    fc_json_array(json, "validatorDids");
    if (findings->validator)
        fc_json_text(json, NULL, findings->validator);
    fc_json_end(json);
    write_warnings(json, findings);
    if (document->name)
        fc_json_text(json, "name", document->name);
    if (findings->public_key)
        fc_json_text(json, "publicKey", findings->public_key);
    fc_json_end(json);
    fc_http_reply_json(call, 200, json);
}

/* -- what is asked for ------------------------------------------------------------------------- */

struct flags {
    bool semantics, vc, vp, base_class;
    char *domain, *challenge; /* owned; NULL: none */
};

static bool read_asked(struct fc_http_call *call, const char *name, char **out)
{
    struct fc_span text;
    if (!fc_http_query(call, name, &text))
        return true;
    *out = (char *)fc_span_dup(text);
    if (!*out)
        fc_xfsc_refuse_err(call, FC_E_NOMEM, "The request cannot be read");
    return *out != NULL;
}

/* False: it asks for what is not done here, and has been answered. */
static bool read_flags(struct fc_http_call *call, const struct fc_document *document,
                       struct flags *flags)
{
    struct fc_span text;
    if (!fc_xfsc_query_bool(call, "verifySemantics", &flags->semantics) ||
        !fc_xfsc_query_bool(call, "verifyVCSignature", &flags->vc) ||
        !fc_xfsc_query_bool(call, "verifyVPSignature", &flags->vp) ||
        !fc_xfsc_query_bool(call, "requireBaseClass", &flags->base_class) ||
        !read_asked(call, "domain", &flags->domain) ||
        !read_asked(call, "challenge", &flags->challenge)) {
        return false;
    }
    if (flags->semantics || flags->base_class || fc_http_query(call, "framework", &text)) {
        fc_xfsc_refuse(call, 400, "client_error",
                       "This node does not check semantics against any trust framework: omit %s.",
                       flags->semantics    ? "verifySemantics=true"
                       : flags->base_class ? "requireBaseClass=true"
                                           : "framework");
        return false;
    }
    if (!flags->vc && (flags->domain || flags->challenge)) {
        fc_xfsc_refuse(call, 400, "client_error",
                       "domain and challenge can only be checked with the signature: omit "
                       "verifyVCSignature=false.");
        return false;
    }
    if (flags->vc != flags->vp && fc_xfsc_is_presentation(document)) {
        fc_xfsc_refuse(
            call, 400, "client_error",
            "The signatures of a presentation and of its credentials are checked together: "
            "verifyVCSignature and verifyVPSignature must have the same value.");
        return false;
    }
    return true;
}

/* -- the answer -------------------------------------------------------------------------------- */

/* Whether its issuer still stands by it. False: refused. */
static bool is_standing(struct fc_http_call *call, const struct fc_standing *standing)
{
    if (standing->gap == FC_STANDING_MANY) {
        fc_xfsc_refuse(call, 422, "verification_error",
                       "The revocation status was not checked completely: the limits for one "
                       "document are %d credentials, %d credentialStatus entries of 2 KiB each, "
                       "and %d MiB of status lists. Submit the credentials one by one.",
                       FC_DOCUMENT_SUBJECTS_MAX, FC_STATUS_ENTRIES_MAX,
                       FC_STANDING_BYTES_MAX >> 20);
        return false;
    }
    if (standing->state < FC_STANDING_SUSPENDED)
        return true;
    fc_xfsc_refuse(call, 422, "verification_error",
                   "The credential is %s according to its issuer's status list %s.",
                   fc_standing_state_name(standing->state), standing->list);
    return false;
}

/* XFSC answers 400 for a JWT that is unfit for a signature check, and 422 if the check fails. */
static bool is_malformed(const struct fc_credential *credential)
{
    enum fc_credential_code code = credential->code;
    if (code == FC_CREDENTIAL_ISSUER_MISSING || code == FC_CREDENTIAL_ISSUER_NO_DID)
        return !credential->issuer[0];
    return code == FC_CREDENTIAL_TOKEN_BARE || code == FC_CREDENTIAL_TOKEN_NO_ALGORITHM ||
           code == FC_CREDENTIAL_TOKEN_UNREADABLE || code == FC_CREDENTIAL_TOKEN_TYPE;
}

/* Who signed: the issuer or holder, or for a presentation without a holder the DID of the key. */
static const char *signer_of(const struct fc_credential *credential,
                             char did[FC_CREDENTIAL_NAME_BYTES])
{
    if (credential->issuer[0])
        return credential->issuer;
    (void)snprintf(did, FC_CREDENTIAL_NAME_BYTES, "%.*s", (int)strcspn(credential->key_id, "#?"),
                   credential->key_id);
    return did[0] ? did : NULL;
}

static void judge(struct fc_http_call *call, const struct fc_credential *credential,
                  const struct fc_document *document, struct findings *findings)
{
    char did[FC_CREDENTIAL_NAME_BYTES];
    if (credential->state == FC_CREDENTIAL_UNSIGNED && !fc_xfsc_is_credential(document)) {
        fc_xfsc_refuse(call, 400, "client_error",
                       "The document is neither a verifiable credential nor a presentation.");
        return;
    }
    if (findings->checked && credential->state != FC_CREDENTIAL_VERIFIED) {
        bool malformed = is_malformed(credential);
        fc_xfsc_refuse(
            call, malformed ? 400 : 422, malformed ? "client_error" : "verification_error",
            "Signature check failed: %s%s%s.", fc_credential_state_name(credential->state),
            credential->why[0] ? ": " : "", credential->why);
        return;
    }
    if (!fc_xfsc_is_valid_now(call, credential) || !is_standing(call, &credential->standing))
        return;
    findings->status_unknown = credential->standing.state == FC_STANDING_UNKNOWN;
    if (findings->checked) {
        findings->validator = signer_of(credential, did);
        findings->issuer = findings->validator ? findings->validator : findings->issuer;
        findings->public_key = credential->key_id;
        findings->unvouched = credential->source.text[0] && !credential->source.vouched;
    }
    /* Any member can publish a document for any DID, and clients look only at the status. */
    if (findings->checked && credential->has_strangers_key) {
        fc_xfsc_refuse(call, 422, "verification_error",
                       "Signature check failed: a signer's DID document was published by a "
                       "participant whose certificate does not name that DID. This node's operator "
                       "can vouch for it by publishing the same document.");
        return;
    }
    if (credential->valid_from_ms > 0)
        findings->issued_ms = credential->valid_from_ms;
    findings->dateless = findings->issued_ms == 0;
    if (findings->dateless)
        findings->issued_ms = fc_http_now_ms(call);
    reply_verified(call, findings, document);
}

static enum fc_err check(struct fc_http_call *call, struct fc_replica *replica,
                         const struct flags *flags, struct fc_span content,
                         struct fc_credential *out)
{
    const struct fc_signature_setup setup = {.now_ms = fc_http_now_ms(call),
                                             .roots = fc_http_roots(call),
                                             .asked = {flags->domain, flags->challenge}};
    if (flags->vc)
        return fc_signature_check_held(replica, content, &setup, out);
    enum fc_err err = fc_credential_check(content, NULL, setup.now_ms, out);
    return err == FC_OK ? fc_signature_standing(replica, content, setup.now_ms, out) : err;
}

enum { PROBLEM_BYTES = 400 };

static void keep_first_problem(void *ctx, const struct fc_data_model_problem *problem)
{
    char *text = ctx;
    if (!text[0] && !problem->tolerated)
        (void)snprintf(text, PROBLEM_BYTES, "%.150s: %s", problem->pointer, problem->message);
}

/* False: refused. */
static bool follows_data_model(struct fc_http_call *call, struct fc_span content)
{
    char problem[PROBLEM_BYTES] = "";
    enum fc_err err = fc_data_model_check(content, keep_first_problem, problem);
    if (err != FC_OK)
        fc_xfsc_refuse_err(call, err, "The credential cannot be checked");
    else if (problem[0])
        fc_http_fail(call, 422, "verification_error", "Semantic error: %s.", problem);
    return err == FC_OK && !problem[0];
}

static void verify(struct fc_http_call *call, struct fc_replica *replica,
                   const struct fc_document *document, struct fc_span content)
{
    struct fc_credential credential;
    struct flags flags = {.vc = true, .vp = true};
    struct findings findings = {.issuer = document->issuer};
    struct fc_span text;
    findings.semantics_waived = fc_http_query(call, "verifySemantics", &text);
    /* A signature check includes the data model. */
    if (read_flags(call, document, &flags) &&
        (findings.semantics_waived || flags.vc || follows_data_model(call, content)) &&
        fc_xfsc_check_schema(call, content, &findings.conforms)) {
        findings.checked = flags.vc;
        if (document->valid_from)
            (void)fc_time_read(document->valid_from, &findings.issued_ms);
        enum fc_err err = check(call, replica, &flags, content, &credential);
        if (err == FC_OK)
            judge(call, &credential, document, &findings);
        else
            fc_xfsc_refuse_err(call, err, "The signature cannot be checked");
    }
    free(flags.domain);
    free(flags.challenge);
}

void fc_xfsc_verify(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_document document = {.key = NULL};
    struct fc_buf hold = {0};
    struct fc_span content;
    if (!replica)
        return;
    if (fc_xfsc_document(call, false, &hold, &content, &document))
        verify(call, replica, &document, content);
    fc_document_finish(&document);
    fc_buf_finish(&hold);
}
