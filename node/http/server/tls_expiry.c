#include "node/http/server/tls_expiry.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <time.h>

uint64_t fc_tls_expiry_ms(const char *pem)
{
    struct tm end = {0};
    BIO *text = BIO_new_mem_buf(pem, -1);
    X509 *certificate = text ? PEM_read_bio_X509(text, NULL, NULL, NULL) : NULL;
    time_t seconds =
        certificate && ASN1_TIME_to_tm(X509_get0_notAfter(certificate), &end) ? timegm(&end) : 0;
    X509_free(certificate);
    BIO_free(text);
    ERR_clear_error();
    return seconds > 0 ? (uint64_t)seconds * 1000 : 0;
}
