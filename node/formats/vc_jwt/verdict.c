#include "node/formats/vc_jwt/verdict.h"

#include <stdio.h>
#include <string.h>

#include "store/util/text.h"

const char *fc_credential_state_name(enum fc_credential_state state)
{
    switch (state) {
    case FC_CREDENTIAL_UNSIGNED:
        return "unsigned";
    case FC_CREDENTIAL_VERIFIED:
        return "verified";
    case FC_CREDENTIAL_NOT_VERIFIABLE:
        return "not verifiable here";
    case FC_CREDENTIAL_WRONG:
        return "wrong";
    }
    return "?";
}

const char *fc_chain_state_name(enum fc_chain_state state)
{
    static const char *const names[] = {nullptr,   "not checked", "trusted",   "not trusted",
                                        "expired", "another key", "unreadable"};
    return names[state];
}

/* A credential's "standing" is its revocation status. If the status is unknown, the "gap" is the
 * reason. */
const char *fc_standing_state_name(enum fc_standing_state state)
{
    static const char *const names[] = {nullptr, "valid", "unknown", "suspended", "revoked"};
    return names[state];
}

const char *fc_standing_gap_name(enum fc_standing_gap gap)
{
    static const char *const names[FC_STANDING_GAPS] = {nullptr,  "MISSING",   "FORM",  "SIGNER",
                                                        "PERIOD", "UNVOUCHED", "PLACE", "MANY"};
    return names[gap];
}

void fc_verdict_copy(char *out, size_t size, const char *text)
{
    size_t len = text ? fc_utf8_fit(fc_span_str(text), size - 1) : 0;
    memcpy(out, text ? text : "", len);
    out[len] = '\0';
}

/* The name and message of each reason code. Each {} in a message is replaced with an argument, and
 * `about` lists the names of those arguments. "BARE" in a code means unsigned. */
static const struct {
    const char *name, *text, *about[FC_CREDENTIAL_ABOUT_MAX];
} codes[FC_CREDENTIAL_CODES] = {
    [FC_CREDENTIAL_NO_CODE] = {nullptr, "", {nullptr}},
    [FC_CREDENTIAL_BARE] = {"BARE", "it has no signature of its own", {nullptr}},
    [FC_CREDENTIAL_PART_BARE] = {"PART_BARE",
                                 "a credential in it has no signature of its own",
                                 {nullptr}},
    [FC_CREDENTIAL_TOKEN_BARE] = {"TOKEN_BARE",
                                  "a JWT without a signature (alg {})",
                                  {"algorithm"}},
    [FC_CREDENTIAL_TOKEN_NO_ALGORITHM] = {"TOKEN_NO_ALGORITHM",
                                          "a JWT without a signature (alg is missing)",
                                          {nullptr}},
    [FC_CREDENTIAL_TOKEN_UNREADABLE] = {"TOKEN_UNREADABLE", "a JWT that cannot be read", {nullptr}},
    [FC_CREDENTIAL_TOKEN_TYPE] = {"TOKEN_TYPE",
                                  "a JWT of type {}, which is no credential type",
                                  {"type"}},
    [FC_CREDENTIAL_TOKEN_CLAIM] = {"TOKEN_CLAIM",
                                   "an SD-JWT with a claim that is not part of what was signed",
                                   {nullptr}},
    [FC_CREDENTIAL_TOKEN_HASH] = {"TOKEN_HASH",
                                  "an SD-JWT whose claims are not hashed with SHA-256",
                                  {nullptr}},
    [FC_CREDENTIAL_TOKEN_ASKED] = {"TOKEN_ASKED",
                                   "a JWT whose \"{}\" is not what was asked for",
                                   {"member"}},
    [FC_CREDENTIAL_BINDING] = {"BINDING",
                               "in the holder's key binding proof, \"{}\" is missing or invalid",
                               {"member"}},
    [FC_CREDENTIAL_TOKENS_MANY] = {"TOKENS_MANY",
                                   "more than {} JWTs, or wrapped more than {} times",
                                   {"tokens", "wraps"}},
    [FC_CREDENTIAL_VALUES_MANY] = {"VALUES_MANY", "it has too many values", {nullptr}},
    [FC_CREDENTIAL_LARGE] = {"LARGE", "larger than {} bytes", {"bytes"}},
    [FC_CREDENTIAL_ASKED_BARE] = {"ASKED_BARE",
                                  "it is not signed by its presenter, as was asked for",
                                  {nullptr}},
    [FC_CREDENTIAL_ENVELOPE] = {"ENVELOPE", "its envelope type {} is not known here", {"type"}},
    [FC_CREDENTIAL_DATE] = {"DATE", "its \"{}\" is no date-time value", {"member"}},
    [FC_CREDENTIAL_EXTENSIONS] =
        {"EXTENSIONS",
         "its header requires extensions (crit, b64) that are not known here",
         {nullptr}},
    [FC_CREDENTIAL_ALGORITHM_UNKNOWN] =
        {"ALGORITHM_UNKNOWN",
         "signed with {}: only EdDSA, ES256-512, PS256-512 and RS256-512 are supported",
         {"algorithm"}},
    [FC_CREDENTIAL_ALGORITHM_OTHER] = {"ALGORITHM_OTHER",
                                       "signed with {}, but the key is for {} only",
                                       {"algorithm", "key_algorithm"}},
    [FC_CREDENTIAL_ALGORITHM_MISFIT] = {"ALGORITHM_MISFIT",
                                        "{} does not go with this key type",
                                        {"algorithm"}},
    [FC_CREDENTIAL_ISSUERS_DIFFER] = {"ISSUERS_DIFFER", "it names more than one issuer", {nullptr}},
    [FC_CREDENTIAL_ISSUER_MISSING] = {"ISSUER_MISSING",
                                      "a credential that names no issuer",
                                      {nullptr}},
    [FC_CREDENTIAL_ISSUER_NO_DID] = {"ISSUER_NO_DID", "its issuer has no DID as its id", {nullptr}},
    [FC_CREDENTIAL_SIGNER_NOT_ISSUER] = {"SIGNER_NOT_ISSUER",
                                         "signed by {}, which is not its issuer",
                                         {"did"}},
    [FC_CREDENTIAL_DID_MISSING] = {"DID_MISSING", "the replica has no DID document of {}", {"did"}},
    [FC_CREDENTIAL_DID_DISPUTED] = {"DID_DISPUTED",
                                    "several participants publish different DID documents for {}",
                                    {"did"}},
    [FC_CREDENTIAL_DID_INVALID] = {"DID_INVALID",
                                   "the entry stored under {} contains no DID document of it",
                                   {"did"}},
    [FC_CREDENTIAL_KEY_MISSING] = {"KEY_MISSING", "the stored DID document has no key {}", {"key"}},
    [FC_CREDENTIAL_KEY_UNNAMED] =
        {"KEY_UNNAMED",
         "no key id is given, and the stored DID document has no key that applies by default",
         {nullptr}},
    [FC_CREDENTIAL_KEY_NOT_ALLOWED] = {"KEY_NOT_ALLOWED",
                                       "{} does not let this key sign such statements",
                                       {"did"}},
    [FC_CREDENTIAL_KEY_DISCLOSED] = {"KEY_DISCLOSED",
                                     "the key's secret half is published with it",
                                     {nullptr}},
    [FC_CREDENTIAL_KEY_SIZE] =
        {"KEY_SIZE",
         "the key size is not taken as valid: RSA keys must have 2,048 to 8,192 bits",
         {nullptr}},
    [FC_CREDENTIAL_KEY_KIND] = {"KEY_KIND", "the key type is not known here", {nullptr}},
    [FC_CREDENTIAL_BYTES_DIFFER] = {"BYTES_DIFFER",
                                    "the signature is not that key's signature of this document",
                                    {nullptr}},
    [FC_CREDENTIAL_PROOF_GRAPH] =
        {"PROOF_GRAPH",
         "its proof ({}) signs a canonical RDF graph, which is not computed here",
         {"proof"}},
    [FC_CREDENTIAL_PROOF_UNTYPED] =
        {"PROOF_UNTYPED",
         "its proof (of unknown type) signs a canonical RDF graph, which is not computed here",
         {nullptr}},
    [FC_CREDENTIAL_PROOF_KIND] = {"PROOF_KIND", "its proof type ({}) is not known here", {"proof"}},
    [FC_CREDENTIAL_PROOF_MEMBER] = {"PROOF_MEMBER",
                                    "its proof's \"{}\" is missing or invalid",
                                    {"member"}},
    [FC_CREDENTIAL_PROOF_FORM] = {"PROOF_FORM",
                                  "it has no canonical form for a proof to sign",
                                  {nullptr}},
    [FC_CREDENTIAL_PROOF_CONTEXT] =
        {"PROOF_CONTEXT",
         "its proof depends on the context {}, which this node does not have: put the exact "
         "context in the node's contexts folder",
         {"context"}},
    [FC_CREDENTIAL_PROOF_GAP] = {"PROOF_GAP",
                                 "\"{}\" is not defined by its contexts, so no proof covers it",
                                 {"part"}},
    [FC_CREDENTIAL_PROOF_PART] = {"PROOF_PART", "its proof covers only its \"{}\"", {"part"}},
    [FC_CREDENTIAL_DATA_MODEL] = {"DATA_MODEL",
                                  "it violates the W3C data model: {} {}",
                                  {"member", "problem"}},
    [FC_CREDENTIAL_PROOF_APPROXIMATION] =
        {"PROOF_APPROXIMATION",
         "its proof depends on the context {}, of which this node has only an approximation: put "
         "the exact context in the node's contexts folder",
         {"context"}},
    [FC_CREDENTIAL_PROOF_CONTEXT_FILE] =
        {"PROOF_CONTEXT_FILE",
         "its proof depends on the context {}, whose file in the node's contexts folder is not a "
         "JSON-LD context: replace the file",
         {"context"}},
};

const char *fc_credential_code_name(enum fc_credential_code code)
{
    return codes[code].name;
}

/* Returns the name of argument number `at` of the code's message, such as "algorithm", or NULL if
 * there is no such argument. */
const char *fc_credential_about_name(enum fc_credential_code code, unsigned at)
{
    return at < FC_CREDENTIAL_ABOUT_MAX ? codes[code].about[at] : nullptr;
}

/* Writes the code's message to `credential->why`, with the arguments from `credential->about`
 * filled in. */
static void format_message(struct fc_credential *credential)
{
    char text[2 * FC_CREDENTIAL_NAME_BYTES + FC_CREDENTIAL_WHY_BYTES];
    const char *rest = codes[credential->code].text;
    size_t len = 0;
    for (unsigned at = 0; at < FC_CREDENTIAL_ABOUT_MAX; at++) {
        const char *placeholder = strstr(rest, "{}");
        if (!placeholder)
            break;
        len += (size_t)snprintf(text + len, sizeof text - len, "%.*s%s", (int)(placeholder - rest),
                                rest, credential->about[at]);
        rest = placeholder + 2;
    }
    snprintf(text + len, sizeof text - len, "%s", rest);
    fc_verdict_copy(credential->why, sizeof credential->why, text);
}

void fc_verdict(struct fc_credential *credential, enum fc_credential_state state,
                enum fc_credential_code code, const char *argument1, const char *argument2)
{
    credential->state = state;
    credential->code = code;
    fc_verdict_copy(credential->about[0], sizeof credential->about[0], argument1);
    fc_verdict_copy(credential->about[1], sizeof credential->about[1], argument2);
    format_message(credential);
}

void fc_verdict_narrow(struct fc_credential *credential, uint64_t from_ms, uint64_t until_ms)
{
    if (from_ms > credential->valid_from_ms)
        credential->valid_from_ms = from_ms;
    if (until_ms && (!credential->valid_until_ms || until_ms < credential->valid_until_ms))
        credential->valid_until_ms = until_ms;
}
