/* Decides which of a participant's nodes stay after a recovery.
 *
 * A node is authorised by a descriptor that its operator's feed key has signed, and a replaced key,
 * perhaps a thief's, could go on signing them. So the new key signs a descriptor for each current
 * node, and then a "cut-off" (store/core/ledger/cut_off.h), which voids the descriptors of earlier
 * keys. The cut-off states how many descriptors share its timestamp, and takes effect only when
 * they have all arrived. No node is thus shut out in between. */
#include "node/cmd/node/descriptor.h"
#include "node/cmd/node/recovery/internal.h"
#include "node/control/cli/passphrase.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "store/core/ledger/cut_off.h"
#include "store/util/append.h"

struct signing {
    const struct fc_cli *cli;
    const struct fc_ledger *ledger;
    const struct fc_kept_nodes *kept;
    const struct fc_certificate *certificate;
    struct fc_keyfile key; /* the new feed key */
    struct fc_buf nodes;   /* the keys of the nodes signed for so far */
    struct fc_buf *records;
    uint64_t time_ms; /* the time in every descriptor */
    size_t listed;    /* nodes printed so far */
    enum fc_err err;  /* the first error; nothing is signed after it */
};

/* Signs and stores the descriptor, unless one has already been signed for that node. */
static void sign_descriptor(struct signing *signing, const struct fc_descriptor *descriptor)
{
    const struct fc_key *node = &descriptor->node_key;
    for (size_t at = 0; at < signing->nodes.len; at += sizeof *node)
        if (memcmp(signing->nodes.data + at, node, sizeof *node) == 0)
            return;

    struct fc_descriptor dated = *descriptor;
    dated.time_ms = signing->time_ms;
    struct fc_buf record = {};
    struct fc_hash hash;
    fc_buf_append(&signing->nodes, node, sizeof *node);
    enum fc_err err = signing->err != FC_OK ? signing->err : fc_buf_check(&signing->nodes);
    if (err == FC_OK)
        err = fc_descriptor_sign(signing->ledger, signing->certificate, &dated, &signing->key.sign,
                                 &record);
    if (err == FC_OK)
        err = fc_client_submit_record(signing->kept->client, fc_buf_span(&record), &hash);
    /* FC_E_STALE is no error: the running node has already signed a descriptor for itself. */
    signing->err = err == FC_E_STALE ? FC_OK : err;
    if (signing->err == FC_OK)
        fc_buf_put(signing->records, fc_buf_span(&record));
    fc_buf_finish(&record);
}

/* Returns a descriptor with the node's current endpoints and region. A node that only a certificate
 * names has no descriptor yet. */
static struct fc_descriptor current_descriptor(const struct fc_node *node)
{
    struct fc_descriptor descriptor = {
        .node_key = node->key,
        .endpoint_count = node->endpoint_count,
        .region = node->descriptor ? node->descriptor->descriptor.region : node->region};
    memcpy(descriptor.endpoints, node->endpoints, sizeof descriptor.endpoints);
    return descriptor;
}

/* Signs for this node. A thief may have changed its endpoints in the ledger, so they come from the
 * configuration. The ledger's are kept only if the node listens but the configuration names no
 * public endpoint. */
static void sign_self(struct signing *signing)
{
    const struct fc_kept_nodes *kept = signing->kept;
    struct fc_descriptor self = {.node_key = *kept->self};
    struct fc_node known;
    fc_announce_fill_descriptor(kept->config, &self);
    if (self.endpoint_count == 0 && kept->config->listen_count > 0 &&
        fc_ledger_node(signing->ledger, kept->self, &known) == FC_OK)
        self = current_descriptor(&known);
    sign_descriptor(signing, &self);
}

static void sign_retirement(struct signing *signing, const struct fc_key *node_key)
{
    const struct fc_descriptor retirement = {
        .node_key = *node_key, .region = fc_span_str(""), .retired = true};
    sign_descriptor(signing, &retirement);
}

/* Returns the certificate with the highest incarnation that counts and whose feed key signed this
 * descriptor, or NULL. */
static const struct fc_certificate *signer_of(const struct fc_ledger *ledger,
                                              const struct fc_held *descriptor)
{
    const struct fc_certificate *signer = nullptr;
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        if (held->record.type != FC_RECORD_CERTIFICATE ||
            !fc_hash_eq(&held->certificate.participant, &descriptor->descriptor.participant))
            continue;
        if (signer && held->certificate.incarnation <= signer->incarnation)
            continue;
        if (fc_ledger_in_force(ledger, &held->record.hash) &&
            fc_record_signed_by(&descriptor->record, &held->certificate.feed_key))
            signer = &held->certificate;
    }
    return signer;
}

/* Whether a restore has retired this node, although the ledger still lists it.
 *
 * A restore retires the dead node with a provisional key (replacement_node.c). If it did not know
 * of the governors' latest renewal, the lost key ranks higher, and its descriptor stays in force
 * (protocol.md, 11.7.3). The owner has still decided that the node must go, and it may be a
 * thief's. Only a key of a later incarnation can bring it back. */
static bool was_replaced(const struct fc_ledger *ledger, const struct fc_hash *participant,
                         const struct fc_node *node)
{
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        if (held->record.type != FC_RECORD_DESCRIPTOR || !held->descriptor.retired ||
            !fc_key_eq(&held->descriptor.node_key, &node->key) ||
            !fc_hash_eq(&held->descriptor.participant, participant))
            continue;
        const struct fc_certificate *retired_by = signer_of(ledger, held);
        if (!retired_by || retired_by->floor != FC_PROVISIONAL_FLOOR)
            continue;

        const struct fc_certificate *added_by = nullptr;
        if (node->descriptor)
            added_by = signer_of(ledger, node->descriptor);
        if (!added_by || added_by->incarnation < retired_by->incarnation)
            return true;
    }
    return false;
}

static void sign_claimed(void *ctx, const struct fc_node *node)
{
    struct signing *signing = ctx;
    if (was_replaced(signing->ledger, &signing->kept->participant, node)) {
        sign_retirement(signing, &node->key);
        return;
    }
    const struct fc_descriptor descriptor = current_descriptor(node);
    sign_descriptor(signing, &descriptor);
}

/* Signs, in this order: a descriptor for this node, one for each other current node, the
 * retirements that must stay in force, and the cut-off. The first error is left in
 * `signing->err`. */
static void sign_all(struct signing *signing)
{
    const struct fc_ledger *ledger = signing->ledger;
    const struct fc_hash *id = &signing->kept->participant;
    if (signing->kept->self)
        sign_self(signing);
    enum fc_err err = fc_ledger_claimed_nodes(ledger, id, sign_claimed, signing);
    if (signing->err == FC_OK)
        signing->err = err;

    /* A certificate can also authorise a node, and the old key may have retired that node since.
     * The cut-off voids such retirements, so they are signed again. sign_descriptor skips the nodes
     * that were kept above. */
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        if (held->record.type == FC_RECORD_CERTIFICATE &&
            fc_hash_eq(&held->certificate.participant, id) &&
            !fc_key_is_zero(&held->certificate.node_key))
            sign_retirement(signing, &held->certificate.node_key);
    }

    /* A cut-off is encoded as a descriptor. `region` is the buffer for its region field. */
    char region[FC_TEXT_BYTES_MAX];
    const struct fc_descriptor cut_off = fc_cut_off_make(
        &signing->key.public_key, signing->nodes.len / sizeof(struct fc_key), region);
    sign_descriptor(signing, &cut_off);
}

/* Prints one of the nodes that stay, unless it is this node. */
static void list_node(void *ctx, const struct fc_node *node)
{
    struct signing *signing = ctx;
    const struct fc_kept_nodes *kept = signing->kept;
    const struct fc_span name = signing->certificate->name;
    /* The suggested command needs --as only if the participant does not operate this node. */
    const char *as = kept->self ? nullptr : kept->key_name;
    if (kept->self && fc_key_eq(&node->key, kept->self))
        return;
    if (was_replaced(signing->ledger, &kept->participant, node))
        return;
    if (signing->listed++ == 0)
        fc_cli_warn(signing->cli,
                    "%.*s keeps these %snodes, which receive the whole catalogue. Drop any that "
                    "is dead, stolen or not yours: fedcat node drop NODE-KEY%s%s",
                    (int)name.len, (const char *)name.data, kept->self ? "other " : "",
                    as ? " --as " : "", as ? as : "");
    (void)fprintf(stderr, "  %s  ", fc_hex_of(&node->key));
    fc_terminal_put(stderr,
                    node->endpoint_count ? node->endpoints[0] : fc_span_str("outgoing only"),
                    FC_TEXT_BYTES_MAX, false);
    (void)fputc('\n', stderr);
}

enum fc_exit fc_kept_nodes_sign(struct fc_cli *cli, const struct fc_ledger *ledger,
                                const struct fc_kept_nodes *kept, struct fc_buf *records)
{
    struct signing signing = {.cli = cli,
                              .ledger = ledger,
                              .kept = kept,
                              .records = records,
                              .time_ms = fc_clock_wall_ms()};
    struct fc_participant owner;
    enum fc_exit status = FC_EXIT_OK;
    enum fc_err err = fc_ledger_participant(ledger, &kept->participant, &owner);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "cannot find the participant");

    signing.certificate = &owner.certificate->certificate;
    if (!fc_ledger_is_cut_off(ledger, &owner.id) &&
        fc_passphrase_open_key(cli, kept->key_path, &signing.key, &status) == FC_OK)
        sign_all(&signing);
    fc_keyfile_wipe(&signing.key);
    fc_buf_finish(&signing.nodes);

    if (signing.err != FC_OK)
        status = fc_client_fail(cli, kept->client, signing.err, "cannot sign for the nodes");
    if (status != FC_EXIT_OK)
        fc_cli_warn(cli, "the old key can still add nodes, until a recovery succeeds in this step");
    err = cli->quiet ? FC_OK : fc_ledger_claimed_nodes(ledger, &owner.id, list_node, &signing);
    if (err == FC_OK)
        return status;
    return fc_cli_fail(cli, err, "cannot list the nodes");
}
