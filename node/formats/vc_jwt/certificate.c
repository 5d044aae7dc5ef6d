#include "node/formats/vc_jwt/certificate.h"

#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <openssl/x509_vfy.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/vc_jwt/verdict.h"
#include "store/util/json/base64.h"

enum { DER_BYTES_MAX = 16 * 1024, ROOTS_FILE_BYTES_MAX = 8 * 1024 * 1024 };

/* Parses one certificate. Returns NULL if it is invalid or is followed by other bytes. */
static X509 *read_der(struct fc_span der)
{
    const unsigned char *at = der.data;
    X509 *certificate = der.len > 0 ? d2i_X509(nullptr, &at, (long)der.len) : nullptr;
    if (certificate && at != der.data + der.len) {
        X509_free(certificate);
        certificate = nullptr;
    }
    return certificate;
}

/* -- roots ------------------------------------------------------------------------------------- */

struct fc_roots {
    X509_STORE *store;
};

enum fc_err fc_roots_create(struct fc_roots **roots)
{
    struct fc_roots *created = calloc(1, sizeof *created);
    *roots = created;
    X509_STORE *store = created ? X509_STORE_new() : nullptr;
    if (store) {
        /* An operator may trust only an intermediate authority. */
        X509_STORE_set_flags(store, X509_V_FLAG_PARTIAL_CHAIN);
        created->store = store;
        return FC_OK;
    }
    free(created);
    *roots = nullptr;
    return FC_E_NOMEM;
}

void fc_roots_destroy(struct fc_roots *roots)
{
    if (roots)
        X509_STORE_free(roots->store);
    free(roots);
}

/* Adds `root` to the store, and releases the caller's reference to it. */
static enum fc_err add_root(struct fc_roots *roots, X509 *root)
{
    int added = root ? X509_STORE_add_cert(roots->store, root) : 0;
    X509_free(root);
    return added == 1 ? FC_OK : FC_E_NOMEM;
}

enum fc_err fc_roots_add(struct fc_roots *roots, struct fc_span file)
{
    /* Try the file as one DER certificate first. If that fails, read it as PEM. `err` stays
     * FC_E_FORMAT until a certificate has been found. */
    X509 *root = read_der(file);
    enum fc_err err = root ? add_root(roots, root) : FC_E_FORMAT;
    BIO *text = err == FC_E_FORMAT && file.len <= ROOTS_FILE_BYTES_MAX
                    ? BIO_new_mem_buf(file.data, (int)file.len)
                    : nullptr;
    while (text && (root = PEM_read_bio_X509(text, nullptr, nullptr, nullptr))) {
        err = add_root(roots, root);
        if (err != FC_OK)
            break;
    }
    BIO_free(text);
    ERR_clear_error();
    return err;
}

/* -- reading chains ---------------------------------------------------------------------------- */

bool fc_certificates_read(const struct fc_json_view *holder, struct fc_certificates *out)
{
    const struct fc_json_view *list = fc_json_view_get(holder, "x5c");
    *out = (struct fc_certificates){.count = 0};
    fc_verdict_copy(out->address, sizeof out->address,
                    fc_json_view_text(fc_json_view_get(holder, "x5u")));
    out->unreadable = fc_json_view_count(list) > FC_CHAIN_MAX;
    for (const struct fc_json_view *item = fc_json_view_first(list); item && !out->unreadable;
         item = fc_json_view_after(list, item)) {
        const char *text = fc_json_view_text(item);
        /* Base64 takes 4 characters for every 3 bytes. */
        out->unreadable = !text || strlen(text) > DER_BYTES_MAX / 3 * 4 ||
                          fc_base64_any_decode(text, &out->ders[out->count]) != FC_OK;
        out->count++;
    }
    return list || out->address[0];
}

void fc_certificates_finish(struct fc_certificates *certificates)
{
    for (uint32_t i = 0; i < certificates->count; i++)
        fc_buf_finish(&certificates->ders[i]);
    certificates->count = 0;
}

/* -- verifying chains -------------------------------------------------------------------------- */

/* Writes the subject's name in the form of RFC 2253, but with non-ASCII characters unescaped.
 * fc_verdict_copy() truncates it to fit. */
static void print_subject(X509 *certificate, char *subject, size_t size)
{
    BIO *text = BIO_new(BIO_s_mem());
    char name[1024];
    int len = 0;
    if (text && X509_NAME_print_ex(text, X509_get_subject_name(certificate), 0,
                                   XN_FLAG_RFC2253 & ~(unsigned long)ASN1_STRFLGS_ESC_MSB) >= 0)
        len = BIO_read(text, name, sizeof name - 1);
    name[len > 0 ? len : 0] = '\0';
    fc_verdict_copy(subject, size, name);
    BIO_free(text);
}

static bool certifies_key(X509 *certificate, const struct fc_jose_key *key)
{
    unsigned char *der = nullptr;
    int len = i2d_X509_PUBKEY(X509_get_X509_PUBKEY(certificate), &der);
    bool same = len > 0 && fc_jose_key_is(key, fc_span(der, (size_t)len));
    OPENSSL_free(der);
    return same;
}

static enum fc_chain_state verify_chain(STACK_OF(X509) * chain, const struct fc_roots *roots,
                                        uint64_t now_ms)
{
    X509_STORE_CTX *ctx = X509_STORE_CTX_new();
    enum fc_chain_state state = FC_CHAIN_UNTRUSTED;
    if (ctx && X509_STORE_CTX_init(ctx, roots->store, sk_X509_value(chain, 0), chain) == 1) {
        X509_STORE_CTX_set_time(ctx, 0, (time_t)(now_ms / 1000));
        int error = X509_verify_cert(ctx) == 1 ? X509_V_OK : X509_STORE_CTX_get_error(ctx);
        if (error == X509_V_OK)
            state = FC_CHAIN_TRUSTED;
        else if (error == X509_V_ERR_CERT_HAS_EXPIRED || error == X509_V_ERR_CERT_NOT_YET_VALID)
            state = FC_CHAIN_EXPIRED;
    }
    X509_STORE_CTX_free(ctx);
    return state;
}

/* Parses the certificates into `chain`, and lists their subjects in `out`. Returns false if any
 * certificate is unreadable. */
static bool parse_chain(const struct fc_certificates *certificates, STACK_OF(X509) * chain,
                        struct fc_chain *out)
{
    for (uint32_t i = 0; i < certificates->count; i++) {
        X509 *certificate = read_der(fc_buf_span(&certificates->ders[i]));
        if (!certificate || sk_X509_push(chain, certificate) <= 0) {
            X509_free(certificate);
            return false;
        }
        print_subject(certificate, out->subjects[i], sizeof out->subjects[i]);
        out->count++;
    }
    return !certificates->unreadable;
}

void fc_certificates_verify(const struct fc_certificates *certificates,
                            const struct fc_jose_key *key, const struct fc_roots *roots,
                            uint64_t now_ms, struct fc_chain *out)
{
    *out = (struct fc_chain){.state = FC_CHAIN_NONE};
    memcpy(out->address, certificates->address, sizeof out->address);
    if (certificates->count == 0 && !certificates->unreadable)
        return;
    STACK_OF(X509) *chain = sk_X509_new_null();
    if (!chain || !parse_chain(certificates, chain, out))
        out->state = FC_CHAIN_UNREADABLE;
    else if (!certifies_key(sk_X509_value(chain, 0), key))
        out->state = FC_CHAIN_OTHER_KEY;
    else
        out->state = roots ? verify_chain(chain, roots, now_ms) : FC_CHAIN_UNJUDGED;
    if (out->state == FC_CHAIN_UNREADABLE || out->state == FC_CHAIN_OTHER_KEY)
        out->count = 0; /* they do not identify the signer */
    sk_X509_pop_free(chain, X509_free);
    ERR_clear_error();
}
