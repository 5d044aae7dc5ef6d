/* `fedcat labels`: lists the attestations of a participant's offers, which are signed labels and
 * rows of registers. For each one that does not count, it explains why. */
#include <inttypes.h>

#include "node/cmd/node/reindex.h"
#include "node/control/cli/client_offers.h"
#include "node/control/cli/client_restricted.h"
#include "node/control/cli/default_participant.h"
#include "node/control/render/attestations.h"
#include "node/control/render/label_text.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "node/state/home/certificate_expiry.h"
#include "store/util/date.h"

struct input {
    const char *participant;
    bool problems;
};

static const struct fc_option options[] = {
    {"participant", 'p', "WHO", "Id, id prefix or name (default: this node's operator)",
     FC_TEXT(participant)},
    {"problems", 0, nullptr, "List only what does not count, or ends within 30 days",
     FC_FLAG(problems)},
    {0}};

struct listing {
    struct fc_cli *cli;
    struct fc_client *client;
    struct fc_hash participant;
    /* `restricted` is set during the second pass, which lists the restricted offers. */
    bool only_problems, restricted;
    uint64_t now_ms, shown;
    struct fc_json *json; /* the JSON output being built, or NULL to print text */
    struct fc_arena arena;
};

/* -- one offer --------------------------------------------------------------------------------- */

static void print_text(const char *prefix, const char *text)
{
    printf("%s", prefix);
    fc_terminal_put_unwrapped(stdout, fc_span_str(text ? text : "(unknown)"));
}

static void print_caveats(unsigned caveats)
{
    for (unsigned i = 0; i < FC_CAVEATS; i++)
        if (caveats >> i & 1)
            print_text("\n           ", fc_caveat_explanation((enum fc_caveat)i));
}

static void print_attestation(const struct fc_attestation *attestation, uint64_t now_ms)
{
    char date[FC_DATE_TEXT_BYTES], text[FC_LABEL_TEXT_BYTES];
    printf("  %-8s", fc_attestation_state_name(fc_attestation_state(attestation, now_ms)));
    print_text(" ", attestation->scheme ? attestation->scheme->name : "A label");
    print_text(" from ", attestation->issuer_name ? attestation->issuer_name : attestation->issuer);
    if (attestation->mirror.url)
        print_text(", copied by ", attestation->mirror.keeper);
    /* Print the last valid moment, so that a register's last day is not shown as the next. */
    if (attestation->until_ms > 0)
        printf(", until %s", fc_date_text(attestation->until_ms - 1, date));
    print_text(attestation->kind == FC_ATTESTATION_LABEL ? "\n           label "
                                                         : "\n           register row ",
               attestation->key);
    if (fc_label_explanation(attestation, now_ms, text))
        print_text("\n           ", text);
    else
        print_caveats(fc_attestation_caveats(attestation, now_ms));
    (void)putchar('\n');
}

static void write_offer_json(const struct listing *listing, const char *key,
                             struct fc_attestations attestations)
{
    struct fc_json *json = listing->json;
    fc_json_object(json, nullptr);
    fc_json_text(json, "key", key[0] ? key : nullptr);
    fc_json_bool(json, "restricted", listing->restricted);
    fc_json_array(json, "attestations");
    for (uint32_t i = 0; i < attestations.count; i++) {
        char text[FC_LABEL_TEXT_BYTES];
        fc_json_object(json, nullptr);
        fc_attestation_members_json(json, &attestations.items[i], listing->now_ms);
        fc_json_text(json, "explanation",
                     fc_label_explanation(&attestations.items[i], listing->now_ms, text));
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_end(json);
}

static bool has_problem(struct fc_attestations attestations, uint64_t now_ms)
{
    for (uint32_t i = 0; i < attestations.count; i++) {
        const struct fc_attestation *attestation = &attestations.items[i];
        if (fc_attestation_state(attestation, now_ms) != FC_ATTESTATION_CURRENT ||
            (attestation->until_ms > 0 && fc_expiry_soon(attestation->until_ms, now_ms)))
            return true;
    }
    return false;
}

/* Reads one [key, attestations] pair and prints it. An empty key stands for the participant
 * itself. */
static enum fc_err show_offer(struct listing *listing, struct fc_unpack *in)
{
    struct fc_attestations attestations;
    fc_arena_clear(&listing->arena);
    fc_unpack_array(in, 2, 2);
    const char *key = fc_arena_copy(&listing->arena, fc_unpack_bin(in, FC_KEY_BYTES_MAX));
    const struct fc_span packed = fc_unpack_bin(in, FC_RESPONSE_BYTES_MAX);
    if (!key)
        return FC_E_NOMEM;
    const enum fc_err err = fc_attestations_unpack(packed, &listing->arena, &attestations);
    if (err != FC_OK || attestations.count == 0 ||
        (listing->only_problems && !has_problem(attestations, listing->now_ms)))
        return err;

    listing->shown++;
    if (listing->json) {
        write_offer_json(listing, key, attestations);
        return FC_OK;
    }
    print_text("", key[0] ? key : "The participant itself");
    (void)puts(listing->restricted ? "  (restricted)" : "");
    for (uint32_t i = 0; i < attestations.count; i++)
        print_attestation(&attestations.items[i], listing->now_ms);
    return FC_OK;
}

/* -- all offers -------------------------------------------------------------------------------- */

/* Requests the offers page by page and shows them. `source` and `position` are an opaque cursor. */
static enum fc_err show_pages(struct listing *listing)
{
    uint64_t source = 0, position = 0;
    enum fc_err err = FC_OK;
    for (bool more = true; more && err == FC_OK;) {
        struct fc_buf arguments = {};
        struct fc_unpack in;
        fc_pack_array(&arguments, 3);
        fc_message_put_hash(&arguments, &listing->participant);
        fc_pack_uint(&arguments, source);
        fc_pack_uint(&arguments, position);
        err = fc_client_call(listing->client, FC_VERB_LABELS, &arguments, &in);
        if (err != FC_OK)
            break;

        /* The reply is [offers, more, source, position]; the last two are the cursor of the next
         * page. */
        fc_unpack_array(&in, 4, 4);
        const uint32_t count = fc_unpack_array(&in, 0, UINT32_MAX);
        for (uint32_t i = 0; i < count && err == FC_OK && in.err == FC_OK; i++)
            err = show_offer(listing, &in);
        more = fc_unpack_uint(&in, 1) == 1;
        source = fc_unpack_uint(&in, UINT32_MAX);
        position = fc_unpack_uint(&in, UINT32_MAX);
        if (err == FC_OK)
            err = fc_unpack_end(&in);
    }
    return err;
}

/* A callback for fc_client_own_offers, which lists a participant's restricted offers. It stops at
 * the first, so the result FC_E_KNOWN means that there is at least one. */
static enum fc_err stop_at_first(void *ctx, const struct fc_own_offer *offer)
{
    (void)ctx, (void)offer;
    return FC_E_KNOWN;
}

/* Lists the participant's restricted offers, if it has any. Returns false if they could not all be
 * listed. */
static bool show_restricted(struct listing *listing)
{
    enum fc_err err =
        fc_client_own_offers(listing->client, &listing->participant, stop_at_first, nullptr);
    if (err == FC_E_KNOWN) {
        listing->restricted = true;
        /* Repeat the request with the participant's reading key, which opens those offers. */
        fc_client_set_reader(listing->client, &listing->participant);
        err = show_pages(listing);
    }
    if (err != FC_OK)
        fc_cli_warn(listing->cli, "restricted offers are not listed: %s",
                    fc_client_explain(listing->client, err));
    return err == FC_OK;
}

/* Returns how many offers the node has yet to check for labels, or 0 if it does not say. */
static uint64_t count_pending(struct fc_client *client)
{
    struct fc_unpack in;
    if (fc_client_call(client, FC_VERB_PENDING_OFFERS, nullptr, &in) != FC_OK)
        return 0;
    fc_unpack_array(&in, 1, 1);
    return fc_unpack_uint(&in, UINT64_MAX);
}

static enum fc_exit show_all(struct listing *listing)
{
    struct fc_cli *cli = listing->cli;
    struct fc_json *json = listing->json;
    /* Give the node a moment to check the offers that were just published. */
    fc_client_await_offers(listing->client, FC_AWAIT_LABELS_US);
    const uint64_t pending = count_pending(listing->client);

    /* The fc_json functions do nothing if `json` is NULL. */
    fc_json_object(json, nullptr);
    fc_json_hash(json, "participant", &listing->participant);
    fc_json_uint(json, "pending_offers", pending);
    fc_json_array(json, "offers");
    const enum fc_err err = show_pages(listing);
    if (err != FC_OK) {
        fc_json_destroy(json);
        return fc_client_fail(cli, listing->client, err, "cannot list the labels");
    }

    const bool includes_restricted = show_restricted(listing);
    fc_json_end(json);
    fc_json_bool(json, "includes_restricted", includes_restricted);
    fc_json_end(json);

    if (pending > 0)
        fc_cli_note(cli, "about %" PRIu64 " %s not checked yet; try again in a moment", pending,
                    pending == 1 ? "entry is" : "entries are");
    if (listing->shown == 0 && listing->only_problems)
        fc_cli_note(cli, "no label or register row has a problem");
    else if (listing->shown == 0)
        fc_cli_note(cli, "no label or register row names an offer of this participant; a label "
                         "has to list the id of the offer's credential");
    if (!cli->json)
        return FC_EXIT_OK;
    return fc_cli_print_json(cli, json);
}

static enum fc_exit run(struct fc_cli *cli, struct fc_client *client, void *parsed_input)
{
    const struct input *input = parsed_input;
    struct listing listing = {.cli = cli, .client = client, .only_problems = input->problems};
    enum fc_exit status = fc_client_participant_or_operator(cli, client, input->participant,
                                                            "a participant", &listing.participant);
    if (status != FC_EXIT_OK)
        return status;
    const enum fc_err err = fc_reindex_if_outdated(cli, client);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "cannot rebuild the search index");
    listing.now_ms = fc_clock_wall_ms();
    listing.json = cli->json ? fc_json_create() : nullptr;
    status = show_all(&listing);
    fc_arena_finish(&listing.arena);
    return status;
}

const struct fc_command fc_command_labels = {
    .name = "labels",
    .summary = "Show which labels and certificates count for your offers",
    .help = "Lists your offers that are named by a signed label or by a row of an issuer's "
            "register. Each is shown with the scheme, the issuer, the state and the end date. If a "
            "label or row does not count, the list gives the cause and the remedy. Restricted "
            "offers are included if this node has the participant's reading key.\n\n"
            "A label is bound to the text of the offer and of the entries that the offer links to. "
            "If you edit any of them, the label stops counting.",
    .example = "fedcat labels --problems",
    .options = options,
    .input = &(struct input){.participant = nullptr},
    .work = run,
    .run = fc_client_run_command,
};
