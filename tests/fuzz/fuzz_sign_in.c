/* What sign-in parses: the input as a JWT, a key set, claims, a Cookie header, a URL and an
 * applicant's contact. No input yields a JWT that a fixed key verifies, or a name with a line
 * break. */
#include <stdlib.h>

#include "node/http/auth/claims.h"
#include "node/http/auth/jws.h"
#include "node/http/server/cookies.h"
#include "node/state/pending/contacts.h"
#include "store/util/json/base64.h"

static void read_claims(const struct fc_json_view *claims)
{
    static char issuer[] = "https://id.example", client[] = "fedcat", listed[] = "participants";
    static char nested[] = "realm_access.roles", email[] = "email", scope[] = "scope";
    static char board[] = "board", domain[] = "@example.org";
    static struct fc_config_role roles[] = {{.claim = nested, .value = board, .governor = true},
                                            {.claim = email, .value = domain},
                                            {.claim = scope, .value = board}};
    const struct fc_config_oidc config = {.issuer = issuer,
                                          .client_id = client,
                                          .participants_claim = listed,
                                          .roles = roles,
                                          .role_count = sizeof roles / sizeof roles[0]};
    struct fc_caller caller;
    (void)fc_claims_rejection_reason(&config, claims, "nonce", 1000);
    (void)fc_claims_are_complete(&config, claims);
    fc_claims_init_caller(&config, claims, &caller);
    if (fc_claims_apply(&config, claims, &caller) == FC_OK && strchr(caller.name, '\n'))
        abort();
}

static void read_jwt(struct fc_span input)
{
    static const char key_set[] = "{\"keys\":[{\"kty\":\"OKP\",\"crv\":\"Ed25519\",\"x\":"
                                  "\"11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo\"}]}";
    struct fc_jwks keys = {};
    struct fc_jws jws;
    if (fc_jws_parse(input, &jws) == FC_OK) {
        read_claims(jws.claims);
        if (fc_jwks_read(fc_span_str(key_set), &keys) != FC_OK ||
            fc_jws_verify(&jws, &keys) == FC_OK)
            abort();
    }
    fc_jws_finish(&jws);
    fc_jwks_finish(&keys);
}

/* What a node accepts, it forwards unchanged, in a header that proxies let through. */
static void read_contact(struct fc_span input)
{
    enum { PROXY_HEADER_BYTES = 8000 };
    struct fc_contact contact, again;
    struct fc_buf header = {}, forwarded = {};
    fc_base64url_encode(input, &header);
    fc_buf_append(&header, "", 1);
    if (fc_contact_decode((const char *)header.data, &contact) &&
        (fc_contact_encode(&contact, &forwarded) != FC_OK || forwarded.len > PROXY_HEADER_BYTES ||
         !fc_contact_decode((const char *)forwarded.data, &again) ||
         memcmp(&contact, &again, sizeof contact) != 0))
        abort();
    fc_buf_finish(&header);
    fc_buf_finish(&forwarded);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct fc_span input = fc_span(data, size);
    struct fc_jwks keys = {};
    struct fc_arena arena = {};
    struct fc_error fault;
    struct fc_hash cookie;
    const struct fc_json_view *claims = nullptr;
    char *text = (char *)fc_span_dup(input);
    if (!text || fc_crypto_init() != FC_OK)
        abort();
    read_jwt(input);
    read_contact(input);
    if (fc_jwks_read(input, &keys) == FC_OK && keys.count == 0)
        abort();
    if (fc_json_view_read(&arena, input, nullptr, &claims, &fault) == FC_OK)
        read_claims(claims);
    if (fc_cookie_parse(text, "session", &cookie) && !strstr(text, "session="))
        abort();
    if (fc_url_is_secure(text) && strncmp(text, "http", 4) != 0)
        abort();
    fc_jwks_finish(&keys);
    fc_arena_finish(&arena);
    free(text);
    return 0;
}
