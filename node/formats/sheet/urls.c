#include "node/formats/sheet/urls.h"

#include <strings.h>

#include "node/formats/sheet/reading.h"
#include "store/model/document/contact.h"
#include "store/util/append.h"
#include "store/util/ascii.h"

const char *fc_sheet_make_iri(struct fc_sheet_model *model, const char *start, const char *rest)
{
    struct fc_buf iri = {};
    fc_buf_text(&iri, start);
    for (const uint8_t *at = (const uint8_t *)rest; *at; at++) {
        char escape[4];
        if (*at <= ' ' || *at == 0x7f || strchr("<>\"{}|\\^`", *at))
            fc_buf_append(&iri, escape, (size_t)snprintf(escape, sizeof escape, "%%%02X", *at));
        else
            fc_buf_append(&iri, at, 1);
    }
    return fc_sheet_adopt_buf(model, &iri);
}

/* Returns the text as a valid IRI, or NULL. It accepts "SCHEME://HOST...", "www.HOST..." (which
 * gets https), URNs and DIDs. */
const char *fc_sheet_parse_url(struct fc_sheet_model *model, const char *text)
{
    size_t scheme_len =
        strspn(text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789+");
    bool www = strncasecmp(text, "www.", 4) == 0;
    bool absolute = scheme_len > 1 && strncmp(text + scheme_len, "://", 3) == 0;
    if (!www && !absolute)
        return fc_sheet_is_iri(text) ? text : nullptr;
    const char *host = www ? text : text + scheme_len + 3;
    size_t len = strcspn(host, "/?# \n");
    const char *url = fc_sheet_make_iri(model, www ? "https://" : "", text);
    /* White space straight after the host means that this is prose. In a path, it is
     * percent-encoded. */
    const bool has_host = len > 0 && !fc_ascii_space((uint8_t)host[len]);
    return has_host && fc_rdf_iri_ok(fc_span_str(url)) ? url : nullptr;
}

const char *fc_sheet_parse_email(struct fc_sheet_model *model, const char *text)
{
    char address[FC_CONTACT_BYTES];
    const char *bracket = strchr(text, '<');
    if (bracket && text[strlen(text) - 1] == '>')
        text = fc_sheet_copy_text(model, fc_span(bracket + 1, strlen(bracket) - 2));
    if (strchr(text, ' ') || !fc_contact_email(text, address))
        return nullptr;
    return fc_sheet_make_iri(model, "mailto:", address);
}
