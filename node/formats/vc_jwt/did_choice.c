#include "node/formats/vc_jwt/did_choice.h"

#include <stdio.h>

#include "node/formats/vc_jwt/did_web.h"

bool fc_did_is_vouched(const char *did, struct fc_span url)
{
    return fc_span_eq(fc_span_str(did), url) || fc_did_web_is_vouched(did, url);
}

void fc_did_choice_init(struct fc_did_choice *choice, const char *did)
{
    *choice = (struct fc_did_choice){.did = did};
}

void fc_did_choice_finish(struct fc_did_choice *choice)
{
    fc_buf_finish(&choice->document);
}

enum fc_err fc_did_choice_add(struct fc_did_choice *choice, struct fc_span document,
                              struct fc_span name, struct fc_span certificate_url)
{
    bool vouched = fc_did_is_vouched(choice->did, certificate_url);
    if (choice->any && choice->source.vouched && !vouched)
        return FC_OK;
    if (choice->any && choice->source.vouched == vouched) {
        if (!fc_span_eq(document, fc_buf_span(&choice->document)))
            choice->clash = true;
        return FC_OK;
    }
    choice->any = true;
    choice->clash = false;
    choice->source.vouched = vouched;
    snprintf(choice->source.text, sizeof choice->source.text, "%.*s", (int)name.len,
             (const char *)name.data);
    fc_buf_clear(&choice->document);
    fc_buf_append(&choice->document, document.data, document.len);
    return fc_buf_check(&choice->document);
}

enum fc_err fc_did_choice_take(const struct fc_did_choice *choice, struct fc_buf *out,
                               struct fc_credential_source *source)
{
    if (!choice->any)
        return FC_E_MISSING;
    if (choice->clash)
        return FC_E_CONTESTED;
    *source = choice->source;
    fc_buf_append(out, choice->document.data, choice->document.len);
    return fc_buf_check(out);
}
