#include "node/state/config/seed_record.h"

#include <string.h>

#include "node/state/config/config.h"
#include "store/util/text.h"

static const char version[] = "v=fedcat1", blanks[] = " \t\r\n";

/* Copies the value of a field, or "" if it is absent. Returns false if it is repeated or too
 * long. */
static bool get_field(const char *text, const char *prefix, char out[FC_TEXT_BYTES_MAX + 1])
{
    size_t prefix_len = strlen(prefix);
    bool found = false;
    out[0] = 0;
    while (*text) {
        size_t len = strcspn(text, blanks);
        if (strncmp(text, prefix, prefix_len) == 0) {
            if (found || len - prefix_len > FC_TEXT_BYTES_MAX)
                return false;
            memcpy(out, text + prefix_len, len - prefix_len);
            out[len - prefix_len] = 0;
            found = true;
        }
        text += len + strspn(text + len, blanks);
    }
    return true;
}

static bool get_hex(const char *text, const char *prefix, uint8_t out[32])
{
    char hex[FC_TEXT_BYTES_MAX + 1];
    return get_field(text, prefix, hex) && strlen(hex) == 64 && fc_unhex(hex, out, 32) == FC_OK;
}

enum fc_err fc_seed_record_parse(const char *text, struct fc_seed_record *out)
{
    *out = (struct fc_seed_record){};
    text += strspn(text, blanks);
    if (!fc_span_eq(fc_span(text, strcspn(text, blanks)), fc_span_str(version)))
        return FC_E_UNKNOWN;

    bool valid =
        get_hex(text, "federation=", out->federation.b) && get_hex(text, "key=", out->node.key.b) &&
        get_field(text, "endpoint=", out->node.endpoint) &&
        fc_endpoint_valid(fc_span_str(out->node.endpoint)) && get_field(text, "url=", out->url) &&
        (!out->url[0] || fc_config_url_fits(out->url));
    return valid ? FC_OK : FC_E_FORMAT;
}

void fc_seed_record_write(const struct fc_seed_record *record, struct fc_buf *out)
{
    fc_buf_format(out, "%s federation=%s key=%s endpoint=%s%s%s", version,
                  fc_hex_of(&record->federation), fc_hex_of(&record->node.key),
                  record->node.endpoint, record->url[0] ? " url=" : "", record->url);
}

static void add_record(struct fc_seed_listing *listing, const char *text)
{
    struct fc_seed_record record;
    struct fc_bootfile *peers = &listing->peers;
    enum fc_err err = fc_seed_record_parse(text, &record);
    if (err == FC_E_FORMAT)
        listing->malformed++;
    if (err != FC_OK)
        return;

    if (fc_hash_is_zero(&peers->federation) && peers->node_count == 0)
        peers->federation = record.federation;
    if (!fc_hash_eq(&peers->federation, &record.federation)) {
        listing->foreign++;
        listing->foreign_federation = record.federation;
    } else if (fc_bootfile_add(peers, &record.node.key, fc_span_str(record.node.endpoint)) !=
               FC_OK) {
        listing->excess++;
    } else if (!listing->url[0]) {
        memcpy(listing->url, record.url, sizeof listing->url);
    }
}

static void summarise(struct fc_seed_listing *listing)
{
    const struct {
        uint32_t count;
        const char *reason;
    } skipped[] = {{listing->malformed, "malformed"},
                   {listing->foreign, "of another federation"},
                   {listing->excess, "over the limit"}};
    uint32_t peers = listing->peers.node_count;
    char *text = listing->summary;
    const char *separator = "; skipped records:";
    if (peers > 0)
        snprintf(text, sizeof listing->summary, "lists %u peer%s", peers, peers == 1 ? "" : "s");
    else
        snprintf(text, sizeof listing->summary, "no usable %s record", version);

    for (size_t i = 0; i < sizeof skipped / sizeof skipped[0]; i++) {
        size_t len = strlen(text);
        if (skipped[i].count == 0)
            continue;
        snprintf(text + len, sizeof listing->summary - len, "%s %u %s", separator, skipped[i].count,
                 skipped[i].reason);
        separator = ",";
    }
}

void fc_seed_listing_read(const struct fc_dns_answer *answer, const struct fc_hash *federation,
                          struct fc_seed_listing *out)
{
    static const char *const failures[] = {
        [FC_DNS_NO_NAME] = "the name does not exist",
        [FC_DNS_NO_RECORDS] = "the name has no TXT records",
        [FC_DNS_FAILED] = "the DNS server does not answer, or reports an error"};
    enum fc_dns_result result = answer ? answer->result : FC_DNS_FAILED;
    *out = (struct fc_seed_listing){};
    if (federation)
        out->peers.federation = *federation;
    if (result != FC_DNS_FOUND) {
        snprintf(out->summary, sizeof out->summary, "%s", failures[result]);
        return;
    }

    for (size_t offset = 0; offset < answer->texts.len;) {
        const char *text = (const char *)answer->texts.data + offset;
        add_record(out, text);
        offset += strlen(text) + 1;
    }
    summarise(out);
}
