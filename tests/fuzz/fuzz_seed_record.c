/* TXT records and addresses of DNS seeds: whatever parses is written back to the same value. */
#include <stdlib.h>
#include <string.h>

#include "node/state/config/seed_record.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_record(const char *text)
{
    struct fc_seed_record record, again;
    struct fc_buf written = {};
    if (fc_seed_record_parse(text, &record) != FC_OK)
        return;
    fc_seed_record_write(&record, &written);
    fc_buf_append(&written, "", 1);
    if (fc_buf_check(&written) != FC_OK || strpbrk((const char *)written.data, "\"\\\n\033") ||
        fc_seed_record_parse((const char *)written.data, &again) != FC_OK ||
        !fc_hash_eq(&record.federation, &again.federation) ||
        !fc_key_eq(&record.node.key, &again.node.key) ||
        strcmp(record.node.endpoint, again.node.endpoint) != 0 ||
        strcmp(record.url, again.url) != 0)
        abort();
    fc_buf_finish(&written);
}

static void check_address(const char *text)
{
    struct fc_seed_address address, again;
    if (fc_seed_address_parse(text, &address) &&
        (!fc_seed_address_parse(address.text, &again) || strcmp(address.text, again.text) != 0))
        abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fc_dns_answer answer = {.result = FC_DNS_FOUND};
    struct fc_seed_listing listing;
    fc_buf_append(&answer.texts, data, size);
    fc_buf_append(&answer.texts, "", 1);
    if (fc_buf_check(&answer.texts) != FC_OK)
        abort();
    check_record((const char *)answer.texts.data);
    check_address((const char *)answer.texts.data);
    fc_seed_listing_read(&answer, nullptr, &listing);
    if (listing.peers.node_count > FC_BOOTFILE_NODES_MAX || !listing.summary[0])
        abort();
    fc_bootfile_finish(&listing.peers);
    fc_buf_finish(&answer.texts);
    return 0;
}
