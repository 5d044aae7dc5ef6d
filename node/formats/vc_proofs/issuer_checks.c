#include "node/formats/vc_proofs/issuer_checks.h"

#include "node/formats/vc_jwt/did_choice.h"
#include "node/formats/vc_proofs/credential_status.h"
#include "node/formats/vc_proofs/proofs.h"
#include "store/util/url.h"

/* Returns FC_OK and the validity period if the issuer signed the credential with one of the keys
 * that the governors list for it. Otherwise returns FC_E_SIGNATURE. `verdict.tokens` counts the
 * signed objects in the document, and must be 1: nested credentials are not accepted. */
static enum fc_err verify_with_listed_keys(struct fc_span credential,
                                           const struct fc_issuer *issuer, uint64_t *from_ms,
                                           uint64_t *until_ms)
{
    for (uint32_t i = 0; i < issuer->key_count; i++) {
        const struct fc_credential_resolver resolver = {.proofs = fc_proofs_check_found,
                                                        .pinned_key = issuer->keys[i].jwk};
        struct fc_credential verdict;
        const enum fc_err err = fc_credential_check(credential, &resolver, 0, &verdict);
        if (err == FC_E_NOMEM)
            return err;
        if (err == FC_OK && verdict.state == FC_CREDENTIAL_VERIFIED && verdict.tokens == 1 &&
            strcmp(verdict.issuer, issuer->id) == 0) {
            *from_ms = verdict.valid_from_ms;
            *until_ms = verdict.valid_until_ms;
            return FC_OK;
        }
    }
    return FC_E_SIGNATURE;
}

/* The part of a web address from its host on, without "www.". */
static struct fc_span from_host(struct fc_span url)
{
    const struct fc_span host = fc_host_without_www(fc_url_host(url));
    return fc_span_from(url, (size_t)(host.data - url.data));
}

/* Whether a participant controls the issuer `id`. `certified` is the DID or URL in the
 * participant's certificate. The issuer must be either a DID that `certified` controls, or a URL
 * below `certified`. */
static bool speaks_for(struct fc_span certified, const char *id)
{
    const struct fc_span url = fc_span_str(id);
    if (fc_did_is_vouched(id, certified))
        return true;
    if (!fc_url_is_web(certified) || fc_url_host(certified).len == 0 || fc_url_host(url).len == 0 ||
        !fc_span_begins(url, fc_span(certified.data, fc_url_scheme_len(certified))))
        return false;
    const struct fc_span prefix = from_host(certified), wanted = from_host(url);
    /* The prefix must end at a boundary, so that https://a.org does not match
     * https://a.org.example. */
    return fc_span_begins(wanted, prefix) &&
           (fc_span_ends(prefix, "/") ||
            (wanted.len > prefix.len && strchr("/#", wanted.data[prefix.len])));
}

const struct fc_issuer_checks fc_issuer_checks = {verify_with_listed_keys, fc_status_list_decode,
                                                  speaks_for};
