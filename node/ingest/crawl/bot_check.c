#include "node/ingest/crawl/bot_check.h"

#include "store/util/ascii.h"

enum { HEAD_BYTES = 64 * 1024 };

const char *fc_bot_check_explain(struct fc_span text)
{
    /* Strings from the challenge pages of Cloudflare, Anubis, Imperva, AWS, DataDome, F5, Akamai
     * and DDoS-Guard. The addresses of their usual scripts are not listed, because ordinary pages
     * load them too. */
    static const char *const marks[] = {
        "_cf_chl_opt",           "<title>Just a moment...", "<title>Attention Required!",
        "anubis_challenge",      "Incapsula incident ID",   "window.gokuProps",
        "captcha-delivery.com/", "<title>Request Rejected", "errors&#46;edgesuite&#46;net",
        "<title>DDoS-Guard"};
    const struct fc_span head = fc_span_head(fc_ascii_strip(text), HEAD_BYTES);
    for (size_t i = 0; i < sizeof marks / sizeof marks[0] && fc_ascii_begins(head, "<"); i++)
        if (fc_span_contains(head, marks[i]))
            return "the server refused access with a bot-protection page: ask its operator to let "
                   "this node through, or download the catalogue in a browser and import the file";
    return nullptr;
}
