/* `fedcat labels`: lists the attestations of a participant's offers, which are signed labels and
 * rows of registers. For each one that does not count, it explains why. */
#include <inttypes.h>

#include "node/cmd/node/reindex.h"
#include "node/control/cli/answer.h"
#include "node/control/cli/client_offers.h"
#include "node/control/cli/client_restricted.h"
#include "node/control/cli/default_participant.h"
#include "node/control/render/label_text.h"
#include "node/os/terminal.h"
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
    bool only_problems;
    uint64_t shown;
    struct fc_json *json; /* the JSON output being built, or NULL to print text */
};

/* -- one offer --------------------------------------------------------------------------------- */

static void print_text(const char *prefix, const char *text)
{
    printf("%s", prefix);
    fc_terminal_put_unwrapped(stdout, fc_span_str(text ? text : "(unknown)"));
}

static void print_caveats(const struct fc_json_value *names)
{
    for (size_t i = 0; i < fc_json_count(names); i++)
        for (unsigned caveat = 0; caveat < FC_CAVEATS; caveat++)
            if (strcmp(fc_json_as_text(fc_json_at(names, i)), fc_caveat_name(caveat)) == 0)
                print_text("\n           ", fc_caveat_explanation(caveat));
}

static void print_attestation(const struct fc_json_value *attestation)
{
    const char *scheme = fc_json_get_text(attestation, "text");
    const char *issuer = fc_json_get_text(attestation, "issuer_name");
    const struct fc_json_value *mirror = fc_json_get(attestation, "mirror");
    const uint64_t until_ms = fc_json_time_of(attestation, "valid_until");
    const bool is_label =
        fc_json_text_is(attestation, "kind", fc_attestation_kind_name(FC_ATTESTATION_LABEL));
    char date[FC_DATE_TEXT_BYTES];
    printf("  %-8s", fc_json_text_of(attestation, "state"));
    print_text(" ", scheme ? scheme : "A label");
    print_text(" from ", issuer ? issuer : fc_json_get_text(attestation, "issuer"));
    if (mirror)
        print_text(", copied by ", fc_json_get_text(mirror, "participant_name"));
    /* Print the last valid moment, so that a register's last day is not shown as the next. */
    if (until_ms > 0)
        printf(", until %s", fc_date_text(until_ms - 1, date));
    print_text(is_label ? "\n           label " : "\n           register row ",
               fc_json_get_text(attestation, "key"));
    if (fc_json_has(attestation, "explanation"))
        print_text("\n           ", fc_json_text_of(attestation, "explanation"));
    else
        print_caveats(fc_json_get(attestation, "caveats"));
    (void)putchar('\n');
}

static void show_offer(struct listing *listing, const struct fc_json_value *offer)
{
    const char *key = fc_json_get_text(offer, "key");
    const struct fc_json_value *attestations = fc_json_get(offer, "attestations");
    listing->shown++;
    if (listing->json) {
        fc_json_copy(listing->json, nullptr, offer);
        return;
    }
    print_text("", key ? key : "The participant itself");
    (void)puts(fc_json_bool_of(offer, "restricted") ? "  (restricted)" : "");
    for (size_t i = 0; i < fc_json_count(attestations); i++)
        print_attestation(fc_json_at(attestations, i));
}

/* -- all offers -------------------------------------------------------------------------------- */

static enum fc_err show_pages(struct listing *listing)
{
    struct fc_json_value *page = nullptr;
    enum fc_err err;
    do {
        struct fc_buf arguments = {};
        fc_pack_array(&arguments, 4);
        fc_message_put_hash(&arguments, &listing->participant);
        fc_pack_uint(&arguments, listing->only_problems);
        fc_pack_uint(&arguments, fc_json_uint_of(page, "view"));
        fc_pack_uint(&arguments, fc_json_uint_of(page, "position"));
        fc_json_free(page);
        err = fc_client_answer(listing->client, FC_VERB_LABELS, &arguments, &page);
        const struct fc_json_value *offers = fc_json_get(page, "offers");
        for (size_t i = 0; i < fc_json_count(offers); i++)
            show_offer(listing, fc_json_at(offers, i));
    } while (fc_json_bool_of(page, "more"));
    fc_json_free(page);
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
        /* Repeat the request with the participant's reading key, which opens those offers. */
        fc_client_set_reader(listing->client, &listing->participant);
        err = show_pages(listing);
    }
    if (err != FC_OK)
        fc_cli_warn(listing->cli, "restricted offers are not listed: %s",
                    fc_client_explain(listing->client, err));
    return err == FC_OK;
}

static enum fc_exit show_all(struct listing *listing)
{
    struct fc_cli *cli = listing->cli;
    struct fc_json *json = listing->json;
    /* Give the node a moment to check the offers that were just published. */
    fc_client_await_offers(listing->client, FC_AWAIT_LABELS_US);
    uint64_t pending;
    (void)!fc_client_pending_offers(listing->client, &pending);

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
    listing.json = cli->json ? fc_json_create() : nullptr;
    return show_all(&listing);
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
