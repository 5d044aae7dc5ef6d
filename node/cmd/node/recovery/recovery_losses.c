#include "node/cmd/node/recovery/recovery_losses.h"

#include <string.h>
#include <unistd.h>

#include "net/core/branch_check.h"
#include "node/control/cli/answer.h"
#include "node/control/cli/prompt.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "store/core/record/restricted.h"
#include "store/util/sorted_set.h"

enum {
    SURVEY_US = 6 * 1000 * 1000,
    TOTAL_US = 10 * 1000 * 1000,
    SURVEY_POLL_US = 50 * 1000,
    BRANCH_POLL_US = 5 * 1000,
    WARNED_MAX = 20, /* entries in a warning; a dry run lists all that are known */
};

static const struct {
    const char *name, *label;
} effects[] = {
    [FC_DIFFERENCE_ONLY_THERE] = {"discarded", "discard"},
    [FC_DIFFERENCE_CHANGED] = {"reverted", "revert"},
    [FC_DIFFERENCE_ONLY_HERE] = {"brought_back", "bring back"},
};

/* -- asking ------------------------------------------------------------------------------------ */

static bool awaits_answer(const struct fc_catch_up *survey)
{
    for (uint32_t i = 0; i < survey->node_count; i++)
        if (survey->nodes[i].state == FC_SURVEY_ASKED || survey->nodes[i].state == FC_SURVEY_AHEAD)
            return true;
    return false;
}

/* The list of nodes is empty until the node's next step, and stays so if there are no others. */
static enum fc_err run_survey(struct fc_client *client, uint64_t until_us,
                              struct fc_catch_up *survey)
{
    const struct fc_owners nobody = {};
    enum fc_err err = fc_catch_up_poll(client, &nobody, true, survey);
    for (bool waits = true; err == FC_OK && waits;) {
        usleep(SURVEY_POLL_US);
        err = fc_catch_up_poll(client, &nobody, false, survey);
        waits = awaits_answer(survey) && fc_clock_mono_us() < until_us;
    }
    return err;
}

struct comparison {
    struct fc_client *client;
    const struct fc_hash *participant;
    uint64_t until_us;
    struct fc_buf seen; /* a sorted set of the hashes of the listed keys */
    struct fc_recovery_losses *out;
};

/* Replaces `*answer`, which the caller frees. */
static enum fc_err poll_branch(const struct comparison *comparison, const struct fc_key *peer,
                               bool restart, struct fc_json_value **answer,
                               enum fc_branch_state *state)
{
    struct fc_buf arguments = {};
    fc_pack_array(&arguments, 3);
    fc_pack_bin(&arguments, fc_span(peer->b, sizeof peer->b));
    fc_message_put_hash(&arguments, comparison->participant);
    fc_pack_uint(&arguments, restart);
    fc_json_free(*answer);
    const enum fc_err err =
        fc_client_answer(comparison->client, FC_VERB_BRANCH, &arguments, answer);
    *state = (enum fc_branch_state)fc_json_uint_of(*answer, "state");
    return err;
}

static struct fc_span read_difference(struct fc_unpack *in, enum fc_difference *kind)
{
    fc_unpack_array(in, 2, 2);
    *kind = (enum fc_difference)fc_unpack_uint(in, FC_DIFFERENCE_ONLY_HERE);
    return fc_unpack_bin(in, FC_KEY_BYTES_MAX);
}

static enum fc_err add_differences(struct comparison *comparison,
                                   const struct fc_json_value *answer)
{
    struct fc_recovery_losses *out = comparison->out;
    const struct fc_json_value *listed = fc_json_get(answer, "differences");
    out->has_more = out->has_more || fc_json_uint_of(answer, "count") > fc_json_count(listed);
    for (size_t i = 0; i < fc_json_count(listed); i++) {
        const struct fc_span key = fc_json_span_of(fc_json_at(listed, i), "key");
        const struct fc_hash hash = fc_key_hash(key);
        if (!fc_sorted_set_add(&comparison->seen, &hash, sizeof hash))
            continue;
        fc_pack_array(&out->entries, 2);
        fc_pack_uint(&out->entries, fc_json_uint_of(fc_json_at(listed, i), "kind"));
        fc_pack_bin(&out->entries, key);
        out->count++;
    }
    return out->entries.failed || comparison->seen.failed ? FC_E_NOMEM : FC_OK;
}

static enum fc_err compare_with(struct comparison *comparison, struct fc_survey_node *node)
{
    struct fc_json_value *answer = nullptr;
    enum fc_branch_state state;
    enum fc_err err = poll_branch(comparison, &node->key, true, &answer, &state);
    while (err == FC_OK && state == FC_BRANCH_ASKED && fc_clock_mono_us() < comparison->until_us) {
        usleep(BRANCH_POLL_US);
        err = poll_branch(comparison, &node->key, false, &answer, &state);
    }
    if (err == FC_OK && state != FC_BRANCH_ASKED && state != FC_BRANCH_UNANSWERED) {
        node->state = FC_SURVEY_CURRENT;
        comparison->out->has_more = comparison->out->has_more || state == FC_BRANCH_TOO_DIFFERENT;
        err = add_differences(comparison, answer);
    } else if (err == FC_OK && node->state != FC_SURVEY_AHEAD) {
        node->state = FC_SURVEY_SILENT;
    }
    fc_json_free(answer);
    return err;
}

enum fc_exit fc_recovery_losses_find(struct fc_cli *cli, const struct fc_hash *participant,
                                     struct fc_recovery_losses *out)
{
    const uint64_t begun_us = fc_clock_mono_us();
    struct comparison comparison = {
        .participant = participant, .until_us = begun_us + TOTAL_US, .out = out};
    *out = (struct fc_recovery_losses){};
    if (fc_client_open(cli, &comparison.client) != FC_OK)
        return cli->status;
    out->is_stopped = !fc_client_running(comparison.client);
    enum fc_err err =
        out->is_stopped ? FC_OK : run_survey(comparison.client, begun_us + SURVEY_US, &out->survey);
    for (uint32_t i = 0; i < out->survey.node_count && err == FC_OK; i++) {
        out->survey.nodes[i].same_operator = false; /* its silence is worth naming too */
        err = compare_with(&comparison, &out->survey.nodes[i]);
    }
    const enum fc_exit status =
        err == FC_OK ? FC_EXIT_OK : fc_client_fail(cli, comparison.client, err, "survey");
    fc_client_close(comparison.client);
    fc_buf_finish(&comparison.seen);
    return status;
}

void fc_recovery_losses_finish(struct fc_recovery_losses *losses)
{
    fc_buf_finish(&losses->entries);
}

/* -- reporting --------------------------------------------------------------------------------- */

static const char *describe_key(struct fc_span key)
{
    switch (fc_restricted_kind(key)) {
    case FC_RESTRICTED_NONE:
        break;
    case FC_RESTRICTED_OFFER:
        return " (a restricted offer)";
    case FC_RESTRICTED_GROUP:
        return " (a group)";
    case FC_RESTRICTED_READING_KEY:
        return " (the reading key)";
    }
    return "";
}

static void print_entries(FILE *out, const struct fc_recovery_losses *losses, uint32_t max)
{
    struct fc_unpack in;
    fc_unpack_init(&in, fc_buf_span(&losses->entries));
    for (uint32_t i = 0; i < losses->count && i < max; i++) {
        enum fc_difference kind;
        const struct fc_span key = read_difference(&in, &kind);
        (void)fprintf(out, "  %-12s", effects[kind].label);
        fc_terminal_put(out, key, FC_KEY_BYTES_MAX, false);
        (void)fprintf(out, "%s\n", describe_key(key));
    }
    if (losses->has_more)
        (void)fputs("  and more entries than can be listed\n", out);
    else if (losses->count > max)
        (void)fprintf(out, "  and %u more, which --dry-run lists\n", losses->count - max);
}

static bool has_losses(const struct fc_recovery_losses *losses)
{
    return losses->count > 0 || losses->has_more;
}

static void warn_of_unheard(const struct fc_cli *cli, const struct fc_recovery_losses *losses)
{
    if (losses->is_stopped)
        fc_cli_warn(cli, "this node is stopped, so no other node was asked. Changes that only they "
                         "hold are lost in a recovery; start the node to see which");
    else
        fc_catch_up_print_unconfirmed(cli, &losses->survey,
                                      "changes that only these nodes hold are lost in a recovery");
}

static enum fc_exit print_json(struct fc_cli *cli, const struct fc_recovery_losses *losses)
{
    struct fc_json *json = fc_json_create();
    struct fc_unpack in;
    fc_unpack_init(&in, fc_buf_span(&losses->entries));
    fc_json_object(json, nullptr);
    fc_json_bool(json, "surveyed", !losses->is_stopped);
    fc_json_array(json, "entries");
    for (uint32_t i = 0; i < losses->count; i++) {
        enum fc_difference kind;
        const struct fc_span key = read_difference(&in, &kind);
        fc_json_object(json, nullptr);
        fc_json_span(json, "key", key);
        fc_json_text(json, "effect", effects[kind].name);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_bool(json, "more", losses->has_more);
    fc_catch_up_json(&losses->survey, json);
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

enum fc_exit fc_recovery_losses_print(struct fc_cli *cli, const struct fc_recovery_losses *losses)
{
    if (cli->json)
        return print_json(cli, losses);
    if (has_losses(losses)) {
        puts("other nodes hold a different copy of this feed. A recovery would:");
        print_entries(stdout, losses, UINT32_MAX);
    } else if (!losses->is_stopped) {
        puts("a recovery would undo nothing on the nodes that answered");
    }
    (void)fflush(stdout);
    warn_of_unheard(cli, losses);
    return FC_EXIT_OK;
}

void fc_recovery_losses_list(const struct fc_recovery_losses *losses)
{
    if (!has_losses(losses))
        return;
    puts("            the changes in the other nodes' copy are lost, because this would:");
    print_entries(stdout, losses, UINT32_MAX);
    (void)fflush(stdout);
}

enum fc_exit fc_recovery_losses_confirm(struct fc_cli *cli, const struct fc_recovery_losses *losses)
{
    struct fc_ask ask;
    warn_of_unheard(cli, losses);
    if (!has_losses(losses))
        return FC_EXIT_OK;
    fc_cli_warn(cli, "other nodes hold a different copy of this feed. The recovery will:");
    print_entries(stderr, losses, WARNED_MAX);
    fc_cli_warn(cli, "repeat the changes that you want to keep afterwards; until the recovery, "
                     "other nodes still serve their documents");
    fc_ask_begin(&ask, cli);
    const bool agrees = !ask.terminal || fc_ask_yes(&ask, "Recover the feed", false);
    fc_ask_finish(&ask);
    if (!agrees)
        fc_cli_warn(cli, "nothing was changed");
    return agrees ? FC_EXIT_OK : FC_EXIT_USAGE;
}
