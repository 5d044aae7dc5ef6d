/* An offer is a member's own if its provider has the member's name. So a member that takes the name
 * of a provider whose offers it copies would turn those copies into its own offers. */
#include <inttypes.h>

#include "node/cmd/review/internal.h"
#include "node/control/cli/answer.h"
#include "node/control/cli/client.h"
#include "node/control/rpc/search/arguments.h"
#include "store/util/append.h"

/* Returns false unless the record is a certificate that gives a member another name. */
static bool read_renaming(const struct fc_record *record, const struct fc_ledger *ledger,
                          struct fc_certificate *out)
{
    struct fc_participant member;
    return record->type == FC_RECORD_CERTIFICATE && fc_certificate_parse(record, out) == FC_OK &&
           fc_ledger_participant(ledger, &out->participant, &member) == FC_OK &&
           !fc_span_eq(member.certificate->certificate.name, out->name);
}

/* Counts the copies in the member's feed whose provider has its new name. */
static enum fc_err count_copies(struct fc_client *client, const struct fc_certificate *renamed,
                                uint64_t *count)
{
    struct fc_buf query = {};
    fc_buf_format(&query, "participant:%s origin:copy provider:\"",
                  fc_hex_of(&renamed->participant));
    for (size_t i = 0; i < renamed->name.len; i++)
        if (renamed->name.data[i] != '"') /* it would end the phrase */
            fc_buf_append(&query, &renamed->name.data[i], 1);
    fc_buf_text(&query, "\"");

    struct fc_buf arguments = {};
    const struct fc_search_arguments search = {.text = fc_buf_span(&query),
                                               .demands_all_words = true};
    fc_search_arguments_pack(&search, &arguments);
    arguments.failed |= query.failed;
    fc_buf_finish(&query);

    struct fc_json_value *answer;
    const enum fc_err err = fc_client_answer(client, FC_VERB_SEARCH, &arguments, &answer);
    *count = fc_json_uint_of(answer, "total");
    fc_json_free(answer);
    return err;
}

void fc_review_find_renamings(struct fc_cli *cli, const struct fc_ledger *ledger, bool on_node,
                              struct fc_review *review)
{
    struct fc_client *client = nullptr;
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        struct fc_certificate renamed;
        uint64_t copies = 0;
        if (!read_renaming(&item->parsed, ledger, &renamed))
            continue;
        const bool has_client = client || (on_node && fc_client_open(cli, &client) == FC_OK);
        if (!has_client || count_copies(client, &renamed, &copies) != FC_OK)
            fc_cli_warn(cli,
                        "warning: %.8s renames a member. Whether it copies offers of a provider "
                        "with that name cannot be checked here; they would count as its own",
                        fc_hex_of(&item->stable_id));
        else if (copies > 0)
            fc_cli_warn(cli,
                        "warning: %.8s gives a member the name of a provider whose offers it "
                        "copies (%" PRIu64 " now). They would count as its own, with its "
                        "attestations",
                        fc_hex_of(&item->stable_id), copies);
        item->adopts_copies = copies > 0;
    }
    fc_client_close(client);
}

void fc_review_skip_renamings(const struct fc_cli *cli, struct fc_review *review)
{
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        if (!item->chosen || !item->adopts_copies || fc_tally_complete(&item->tally))
            continue;
        item->chosen = false;
        review->skipped = true;
        const char *hex = fc_hex_of(&item->stable_id);
        fc_cli_warn(cli, "%.8s was not signed. If the member is that provider, use --only %.8s",
                    hex, hex);
    }
}
