#include "node/cmd/review/section_rule.h"

#include <string.h>

#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/control/cli/confirmation.h"
#include "node/governance/takedowns.h"
#include "node/state/access/privacy_state.h"
#include "store/core/ledger/decisions/numbers.h"
#include "store/core/ledger/rules.h"
#include "store/core/rules/section.h"
#include "store/util/pack.h"

/* -- the rule ---------------------------------------------------------------------------------- */

static const struct fc_hash *federation_id(const struct fc_ledger *ledger)
{
    return &fc_ledger_charter_version(ledger, 1)->record.hash;
}

/* Returns the serial with which a new rule supersedes the earlier ones for its section. */
static uint64_t next_serial(const struct fc_cli *cli, const struct fc_ledger *ledger,
                            const char *name)
{
    const struct fc_hash key = fc_key_hash(fc_span_str(name));
    const uint64_t serial = fc_ledger_next_serial(ledger, federation_id(ledger), &key);
    if (strcmp(name, FC_PRIVACY_SECTION) != 0)
        return serial;
    /* A node remembers the last privacy rule in its home, and keeps obeying "private on" even if
     * its ledger has lost that rule. The new rule must supersede the remembered one too. For
     * example, if the ledger suggests serial 3 but this node remembers 5, the result is 6. The
     * remembered serial is ignored if following it would skip more than FC_SKIPPED_NUMBERS_MAX
     * numbers. */
    const uint64_t remembered = fc_privacy_rule_of_home(&cli->home, ledger).last.serial;
    if (remembered >= serial && remembered - serial < FC_SKIPPED_NUMBERS_MAX)
        return remembered + 1;
    return serial;
}

/* Rules reuse the format of a takedown record, with these meanings:
 *
 * - `participant` is the federation's id, which is the hash of charter 1;
 * - `key` is the hash of the section's name;
 * - `commitment` is the manifest's hash;
 * - `reason` is the encoded struct fc_rule. */
enum fc_exit fc_section_rule_write(struct fc_cli *cli, const struct fc_ledger *ledger,
                                   const struct fc_section_proposal *proposal, struct fc_buf *out)
{
    const struct fc_rule rule = {.kind = FC_RULE_SECTION,
                                 .serial = next_serial(cli, ledger, proposal->name),
                                 .section = fc_span_str(proposal->name),
                                 .reason = proposal->reason};
    struct fc_buf reason = {};
    struct fc_buf manifest = {};
    const char *error_context = "--reason";
    enum fc_err err = fc_rule_write(&rule, &reason);
    if (err == FC_OK) {
        error_context = "cannot create the rule";
        err = fc_manifest_write(proposal->data, &manifest);
    }
    if (err == FC_OK) {
        const struct fc_takedown takedown = {.participant = *federation_id(ledger),
                                             .key = fc_key_hash(rule.section),
                                             .commitment = fc_piece_hash(fc_buf_span(&manifest)),
                                             .reason = fc_buf_span(&reason)};
        err = fc_takedowns_write(ledger, &takedown, out);
    }
    fc_buf_finish(&reason);
    fc_buf_finish(&manifest);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "%s", error_context);
}

/* -- the data ---------------------------------------------------------------------------------- */

/* Stores one piece on the node. With a publisher, also publishes it as an entry that is keyed by
 * its hash. */
static enum fc_err store_piece(struct fc_client *client, struct fc_publisher *publisher,
                               struct fc_span piece)
{
    struct fc_buf arguments = {};
    fc_pack_array(&arguments, 1);
    fc_pack_bin(&arguments, piece);
    const enum fc_err err = fc_client_call(client, FC_VERB_KEEP_PIECE, &arguments, nullptr);
    if (err != FC_OK || !publisher)
        return err;

    char key[FC_CARRIER_KEY_BYTES];
    const struct fc_hash hash = fc_piece_hash(piece);
    struct fc_op op = {.kind = FC_OP_PUT,
                       .key = fc_carrier_key(&hash, key),
                       .media_type = fc_span_str(FC_CARRIER_MEDIA_TYPE),
                       .size = piece.len,
                       .status = FC_STATUS_ACTIVE};
    op.key_hash = fc_key_hash(op.key);
    const struct fc_content content = {.key_hash = op.key_hash, .bytes = piece};
    uint32_t changed = 0;
    return fc_publisher_send(publisher, &op, 1, &content, 1, &changed);
}

/* Stores the manifest, which lists the pieces, and then each piece. `publisher` may be NULL. */
static enum fc_err store_data(struct fc_client *client, struct fc_publisher *publisher,
                              struct fc_span data)
{
    struct fc_buf manifest = {};
    enum fc_err err = fc_manifest_write(data, &manifest);
    if (err == FC_OK)
        err = store_piece(client, publisher, fc_buf_span(&manifest));
    for (uint32_t i = 0; err == FC_OK && (size_t)i * FC_SECTION_PIECE_BYTES < data.len; i++)
        err = store_piece(client, publisher, fc_piece_at(data, i));
    fc_buf_finish(&manifest);
    return err;
}

enum fc_err fc_section_rule_keep_data(struct fc_client *client, struct fc_span data)
{
    return store_data(client, nullptr, data);
}

enum fc_exit fc_section_rule_publish_data(struct fc_cli *cli, struct fc_client *client,
                                          struct fc_span data)
{
    static const struct fc_publisher_options operator_key = {};
    struct fc_publisher publisher;
    if (fc_confirm_feeds_if_possible(cli, client) != FC_OK ||
        fc_publisher_open(cli, client, &operator_key, &publisher) != FC_OK)
        return cli->status;
    publisher.audience.is_public = true;
    enum fc_exit status = FC_EXIT_OK;
    const enum fc_err err = store_data(client, &publisher, data);
    if (err != FC_OK)
        status = fc_client_fail(cli, client, err, "cannot publish the section");
    fc_publisher_close(&publisher);
    return status;
}
