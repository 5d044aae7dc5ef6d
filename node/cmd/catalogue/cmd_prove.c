/* `fedcat prove`: writes a proof from the replica, with other members' receipts if asked. */
#include <poll.h>
#include <string.h>

#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/control/cli/client_status.h"
#include "node/control/cli/output_files.h"
#include "node/control/proofs/receipt_client.h"
#include "node/control/render/show.h"
#include "node/ingest/crawl/credential.h"
#include "node/state/config/config.h"
#include "node/state/config/outbound.h"
#include "store/util/append.h"

enum { ASK_TIMEOUT_MS = 10 * 1000, ROUNDS = 4, ROUND_PAUSE_MS = 1000 };

struct input {
    const char *key, *participant, *out;
    const char *urls[FC_RECEIPTS_MAX], *token_files[FC_RECEIPTS_MAX];
    uint32_t url_count, token_file_count;
};

static const struct fc_option prove_options[] = {
    {"participant", 'p', "WHO", "Look in this feed (participant id, id prefix or name)",
     FC_TEXT(participant)},
    {"out", 'o', "FILE", "Output file (default: standard output)", FC_TEXT(out)},
    {"ask", 'a', "URL",
     "Add a receipt from the node at this URL, which another member runs (up to four times)",
     FC_TEXTS(urls, url_count)},
    {"token-file", 0, "FILE",
     "In a private federation: a reader's token for each --ask, in the same order",
     FC_TEXTS(token_files, token_file_count)},
    FC_ARGUMENT(key, "missing argument: the entry's key"),
    {0}};

static void check(struct argp_state *state)
{
    const struct input *input = state->input;
    if (input->token_file_count > 0 && input->token_file_count != input->url_count)
        argp_error(state, "give one --token-file for each --ask: a token is valid on one node only");
    for (uint32_t i = 0; i < input->url_count; i++) {
        if (!fc_config_url_fits(input->urls[i]))
            argp_error(state, "invalid node URL \"%.200s\"; example: https://node.example",
                       input->urls[i]);
        if (input->token_file_count > 0 && !fc_url_is_secure(input->urls[i]))
            argp_error(state, "%s: a token is sent only over HTTPS", input->urls[i]);
    }
}

struct owner {
    struct fc_hash id;
    unsigned count;
};

static enum fc_err keep_owner(void *ctx, const struct fc_message_entry *entry)
{
    struct owner *owner = ctx;
    owner->id = entry->participant;
    owner->count++;
    return FC_OK;
}

/* Whose feed the proof is about: named, or the only one that has the key. */
static enum fc_err find_owner(struct fc_cli *cli, struct fc_client *client,
                              const struct input *input, struct fc_hash *id)
{
    struct owner owner = {0};
    if (input->participant) {
        return fc_client_find_participant(cli, client, input->participant, id);
    }
    enum fc_err err = fc_client_find(client, NULL, fc_span_str(input->key), keep_owner, &owner);
    if (err == FC_E_MISSING) {
        fc_cli_warn(cli,
                    "%s: no feed has such an entry; to prove its absence from a feed, name the "
                    "feed with --participant",
                    input->key);
        cli->status = FC_EXIT_MISSING;
    } else if (err != FC_OK) {
        fc_client_fail(cli, client, err, input->key);
    } else if (owner.count > 1) {
        fc_cli_warn(cli, "%s: several feeds have such an entry; choose one with --participant",
                    input->key);
        cli->status = FC_EXIT_USAGE;
        err = FC_E_ARG;
    }
    *id = owner.id;
    return err;
}

/* Replaces what is in `out`. */
static enum fc_err make_proof(struct fc_client *client, const struct fc_hash *id, const char *key,
                              struct fc_buf *out)
{
    struct fc_buf arguments = {0};
    struct fc_unpack in;
    fc_pack_array(&arguments, 2);
    fc_message_put_hash(&arguments, id);
    fc_pack_str(&arguments, fc_span_str(key));
    enum fc_err err = fc_client_call(client, FC_VERB_PROVE, &arguments, &in);
    if (err != FC_OK) {
        return err;
    }
    fc_unpack_array(&in, 1, 1);
    fc_buf_clear(out);
    fc_buf_put(out, fc_unpack_bin(&in, FC_RESPONSE_BYTES_MAX));
    err = fc_unpack_end(&in);
    return err == FC_OK ? fc_buf_check(out) : err;
}

static enum fc_exit report_failure(struct fc_cli *cli, const struct fc_client *client,
                                   enum fc_err err, const char *key)
{
    if (err != FC_E_UNKNOWN) {
        return fc_client_fail(cli, client, err, key);
    }
    fc_cli_warn(cli, "%s: no proof can be made yet: " FC_PROOF_UNKNOWN_TEXT, key);
    return fc_cli_exit(err);
}

/* `headers` back the sources' tokens. */
static enum fc_exit prepare_query(struct fc_cli *cli, struct fc_client *client,
                                  const struct input *input, struct fc_buf *headers,
                                  struct fc_receipt_query *query)
{
    struct fc_client_status node;
    enum fc_err err = fc_client_status(client, &node);
    if (err != FC_OK) {
        return fc_client_fail(cli, client, err, "cannot read this node's status");
    }
    *query = (struct fc_receipt_query){.federation = node.federation,
                                       .may_wait = true,
                                       .timeout_ms = ASK_TIMEOUT_MS,
                                       .source_count = input->url_count};
    fc_config_apply_outbound(&cli->home);
    for (uint32_t i = 0; i < input->url_count; i++) {
        query->sources[i].url = input->urls[i];
    }
    for (uint32_t i = 0; i < input->token_file_count; i++) {
        struct fc_buf token = {0};
        struct fc_error error;
        err = fc_credential_read_secret("token file", input->token_files[i], &token, &error);
        fc_buf_text(&headers[i], "Bearer ");
        fc_buf_put(&headers[i], fc_buf_span(&token));
        fc_buf_append(&headers[i], "", 1);
        fc_buf_finish(&token);
        if (err != FC_OK) {
            fc_cli_warn(cli, "%s", error.text);
            return fc_cli_exit(err);
        }
        if (headers[i].failed) {
            return fc_cli_fail(cli, FC_E_NOMEM, "%s", input->token_files[i]);
        }
        query->sources[i].authorization = (const char *)headers[i].data;
    }
    return FC_EXIT_OK;
}

static bool some_hold_another_head(const struct fc_receipt_query *query)
{
    for (uint32_t i = 0; i < query->source_count; i++) {
        if (query->sources[i].err == FC_E_STALE) {
            return true;
        }
    }
    return false;
}

static enum fc_exit report_sources(const struct fc_cli *cli, const struct fc_receipt_query *query)
{
    bool is_any_busy = false;
    for (uint32_t i = 0; i < query->source_count; i++) {
        const struct fc_receipt_source *source = &query->sources[i];
        is_any_busy = is_any_busy || source->err == FC_E_AGAIN;
        if (source->err != FC_OK) {
            fc_cli_warn(cli, "no receipt from %s: %s%s", source->url, source->error.text,
                        source->err == FC_E_PERMISSION ? " Name its token with --token-file." : "");
        }
    }
    if (query->receipt_count == 0) {
        fc_cli_warn(cli, "no proof was written, because no node gave a receipt");
        return is_any_busy ? FC_EXIT_BUSY : FC_EXIT_FAILED;
    }
    fc_cli_note(cli, "%u of %u nodes gave a receipt", query->receipt_count, query->source_count);
    return query->receipt_count < query->source_count ? FC_EXIT_PARTLY : FC_EXIT_OK;
}

/* A change takes a moment to reach every node, so it tries again while one holds another head. */
static enum fc_exit prove_with_receipts(struct fc_cli *cli, struct fc_client *client,
                                        const struct input *input, const struct fc_hash *id,
                                        struct fc_buf *out)
{
    struct fc_buf headers[FC_RECEIPTS_MAX] = {{0}}, plain = {0};
    struct fc_receipt_query query = {0};
    enum fc_exit status = prepare_query(cli, client, input, headers, &query);
    for (int round = 1; status == FC_EXIT_OK; round++) {
        enum fc_err err = make_proof(client, id, input->key, &plain);
        query.proof = fc_buf_span(&plain);
        fc_buf_clear(out);
        if (err == FC_OK) {
            err = fc_receipts_collect(&query, out);
        }
        if (err != FC_OK) {
            status = report_failure(cli, client, err, input->key);
        } else if (round == ROUNDS || !some_hold_another_head(&query)) {
            status = report_sources(cli, &query);
            break;
        } else {
            (void)poll(NULL, 0, ROUND_PAUSE_MS);
        }
    }
    for (size_t i = 0; i < FC_RECEIPTS_MAX; i++) {
        fc_buf_finish(&headers[i]);
    }
    fc_buf_finish(&plain);
    return status;
}

/* Says how to check the proof, and warns if it lacks the document. */
static void describe(const struct fc_cli *cli, struct fc_client *client, const char *path,
                     struct fc_span bytes)
{
    struct fc_client_status node;
    struct fc_proof proof;
    if (fc_client_status(client, &node) != FC_OK ||
        fc_proof_check(bytes, &node.federation, fc_verifier_plain(), &proof) != FC_OK) {
        return;
    }
    if (proof.present && !proof.has_content) {
        fc_cli_warn(cli, "the proof has no document: it was taken down, or has not arrived yet");
    }
    if (path) {
        fc_cli_note(cli,
                    "%s: %zu bytes; verify it anywhere with fedcat check-proof %s --federation %s%s",
                    path, bytes.len, path, fc_hex_of(&node.federation),
                    proof.receipt_count > 0 ? " --records FILE --witness WHO" : "");
    }
}

static enum fc_exit save(struct fc_cli *cli, struct fc_client *client, const char *path,
                         struct fc_span proof)
{
    if (fc_cli_check_data_output(cli, path) != FC_EXIT_OK) {
        return FC_EXIT_USAGE;
    }
    enum fc_err err = fc_output_write(cli, NULL, path ? path : "-", proof, 0644);
    if (err != FC_OK) {
        return fc_cli_fail(cli, err, "%s", path ? path : "proof");
    }
    describe(cli, client, path, proof);
    return fc_cli_wrote(cli, FC_EXIT_OK, path);
}

/* The mark is not in the proof, and whoever checks it with the records will see it. */
static void warn_if_imposed(struct fc_cli *cli, struct fc_client *client, const struct fc_hash *id)
{
    struct fc_message_participant member;
    if (fc_client_participant(client, id, &member) == FC_OK &&
        member.imposed.what != FC_IMPOSED_NOTHING)
        fc_cli_warn(cli, "warning: the participant is marked: " FC_IMPOSED_TEXT);
}

static enum fc_exit prove(struct fc_cli *cli, struct fc_client *client, void *from)
{
    const struct input *input = from;
    struct fc_hash id;
    struct fc_buf proof = {0};
    enum fc_exit status = FC_EXIT_OK;
    if (find_owner(cli, client, input, &id) != FC_OK) {
        return cli->status;
    }
    if (input->url_count > 0) {
        status = prove_with_receipts(cli, client, input, &id, &proof);
    } else {
        enum fc_err err = make_proof(client, &id, input->key, &proof);
        if (err != FC_OK) {
            status = report_failure(cli, client, err, input->key);
        }
    }
    if (status == FC_EXIT_OK || status == FC_EXIT_PARTLY) {
        enum fc_exit saved = save(cli, client, input->out, fc_buf_span(&proof));
        status = saved == FC_EXIT_OK ? status : saved;
        warn_if_imposed(cli, client, &id);
    }
    fc_buf_finish(&proof);
    return status;
}

const struct fc_command fc_command_prove = {
    .name = "prove",
    .args = "KEY",
    .summary = "Write a proof that an entry is, or is not, in the catalogue",
    .help = "The proof contains the whole chain of signatures from the federation's first charter "
            "to the document. fedcat check-proof verifies it without a node or a network.\n\n"
            "The chain shows that the participant signed the entry, but not that other members "
            "ever received it. To show that too, add receipts from other members' nodes with "
            "--ask. If only some of those nodes give a receipt, the exit status is 3. If none "
            "does, no proof is written.",
    .example = "fedcat prove https://offers.cloud.example/compute-1 -o compute-1.proof",
    .options = prove_options,
    .check = check,
    .input = &(struct input){0},
    .work = prove,
    .run = fc_client_run_command,
};
