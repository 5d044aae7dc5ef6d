#include "node/http/sockets/tls_files.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "store/util/os/file.h"

enum { PEM_BYTES_MAX = 1024 * 1024 };

static enum fc_err read_text(const char *path, char **out, struct fc_error *error)
{
    struct fc_buf text = {};
    enum fc_err err = fc_file_read(path, PEM_BYTES_MAX, &text);
    if (err == FC_OK) {
        fc_buf_append(&text, "", 1);
        err = fc_buf_check(&text);
    }
    if (err != FC_OK) {
        (void)fc_error_set(error, err, "%s: %s", path, fc_file_err_text(err));
        fc_buf_finish(&text);
        return err;
    }
    *out = (char *)text.data;
    return FC_OK;
}

enum fc_err fc_tls_files_read(const struct fc_config_http *config, struct fc_tls_files *out,
                              struct fc_error *error)
{
    *out = (struct fc_tls_files){};
    if (!config->tls_certificate[0])
        return FC_OK;
    enum fc_err err = read_text(config->tls_certificate, &out->certificate, error);
    if (err == FC_OK)
        err = read_text(config->tls_key, &out->key, error);
    if (err == FC_OK)
        out->hash = fc_hash2("fedcat.tls.1", fc_span_str(out->certificate), fc_span_str(out->key));
    return err;
}

void fc_tls_files_finish(struct fc_tls_files *files)
{
    if (files->key)
        fc_wipe(files->key, strlen(files->key));
    free(files->certificate);
    free(files->key);
    *files = (struct fc_tls_files){};
}

static X509 *parse_certificate(const char *pem)
{
    BIO *text = pem ? BIO_new_mem_buf(pem, -1) : nullptr;
    X509 *certificate = text ? PEM_read_bio_X509(text, nullptr, nullptr, nullptr) : nullptr;
    BIO_free(text);
    return certificate;
}

/* Without the empty passphrase, OpenSSL would ask for one on the terminal. */
static EVP_PKEY *parse_key(const char *pem)
{
    char passphrase[] = "";
    BIO *text = BIO_new_mem_buf(pem, -1);
    EVP_PKEY *key = text ? PEM_read_bio_PrivateKey(text, nullptr, nullptr, passphrase) : nullptr;
    BIO_free(text);
    return key;
}

enum fc_err fc_tls_files_check(const struct fc_tls_files *files,
                               const struct fc_config_http *config, struct fc_error *error)
{
    if (!files->certificate)
        return FC_OK;
    X509 *certificate = parse_certificate(files->certificate);
    EVP_PKEY *key = parse_key(files->key);
    enum fc_err err = FC_OK;
    if (!certificate)
        err = fc_error_set(error, FC_E_ARG,
                           "http.tls_certificate: %s has no certificate in PEM format",
                           config->tls_certificate);
    else if (!key)
        err = fc_error_set(
            error, FC_E_ARG,
            "http.tls_key: %s has no private key in PEM format, or one that needs a passphrase",
            config->tls_key);
    else if (X509_check_private_key(certificate, key) != 1)
        err = fc_error_set(error, FC_E_ARG,
                           "http.tls_key: %s is not the key of the first certificate in %s",
                           config->tls_key, config->tls_certificate);
    X509_free(certificate);
    EVP_PKEY_free(key);
    ERR_clear_error();
    return err;
}

uint64_t fc_tls_files_expiry_ms(const struct fc_tls_files *files)
{
    struct tm end = {};
    X509 *certificate = parse_certificate(files->certificate);
    time_t seconds = 0;
    if (certificate && ASN1_TIME_to_tm(X509_get0_notAfter(certificate), &end))
        seconds = timegm(&end);
    X509_free(certificate);
    ERR_clear_error();
    return seconds > 0 ? (uint64_t)seconds * 1000 : 0;
}
