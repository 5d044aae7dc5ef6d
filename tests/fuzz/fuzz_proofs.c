/* Any bytes as a document with proofs in it, as the DID document that it is checked against, and as
 * the status list that it names; a zero byte stands between them. There is a verdict, the same one
 * twice, and none is right without somebody who signed. */
#include <stdlib.h>
#include <string.h>

#include "node/formats/vc_proofs/credential_status.h"
#include "node/formats/vc_proofs/proofs.h"
#include "tests/support/require.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

#define NOW_MS 1790000000000u

struct parts {
    struct fc_span document, did, list;
};

static struct fc_span next_part(struct fc_span *rest)
{
    const uint8_t *zero = rest->len ? memchr(rest->data, 0, rest->len) : nullptr;
    struct fc_span part = zero ? fc_span(rest->data, (size_t)(zero - rest->data)) : *rest;
    *rest = zero ? fc_span(zero + 1, rest->len - part.len - 1) : fc_span(nullptr, 0);
    return part;
}

static enum fc_err find_did(void *ctx, const char *did, struct fc_buf *out,
                            struct fc_credential_source *source)
{
    const struct parts *parts = ctx;
    source->vouched = strlen(did) % 2 == 0;
    fc_buf_append(out, parts->did.data, parts->did.len);
    return parts->did.len ? fc_buf_check(out) : FC_E_MISSING;
}

static enum fc_err find_list(void *ctx, const char *key,
                             enum fc_err (*each)(void *to, struct fc_span document), void *to)
{
    const struct parts *parts = ctx;
    require(key[0] != '\0');
    return parts->list.len ? each(to, parts->list) : FC_OK;
}

static void judge(const struct parts *parts, struct fc_credential *out)
{
    const struct fc_credential_resolver resolver = {
        .ctx = (void *)(uintptr_t)parts, .document = find_did, .proofs = fc_proofs_check_found};
    const struct fc_standing_source source = {(void *)(uintptr_t)parts, find_list, &resolver,
                                              NOW_MS};
    memset(out, 0, sizeof *out);
    require(fc_credential_check(parts->document, &resolver, NOW_MS, out) == FC_OK);
    require(fc_standing_check(&source, parts->document, out) == FC_OK);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fc_span rest = fc_span(data, size);
    struct parts parts = {.document = next_part(&rest)};
    struct fc_credential out, again;
    parts.did = next_part(&rest);
    parts.list = next_part(&rest);
    judge(&parts, &out);
    judge(&parts, &again);
    require(out.state == again.state && strcmp(out.why, again.why) == 0);
    require(out.standing.state == again.standing.state && out.standing.gap == again.standing.gap);
    require((out.state == FC_CREDENTIAL_VERIFIED) == (out.why[0] == '\0'));
    require(out.state != FC_CREDENTIAL_VERIFIED || (out.tokens > 0 && out.algorithm[0]));
    require(out.standing.state == FC_STANDING_NONE || out.standing.list[0]);
    return 0;
}
