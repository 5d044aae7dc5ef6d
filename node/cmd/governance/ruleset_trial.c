/* `fedcat rules try`: validates the whole catalogue against a draft rule set. */
#include "node/cmd/governance/ruleset_draft.h"

#include <inttypes.h>

#include "node/governance/summary/ruleset_proposal.h"
#include "node/os/terminal.h"
#include "store/core/record/part.h"
#include "store/derived/rules/document_validator.h"
#include "store/derived/rules/ruleset_summary.h"
#include "store/util/hash_map.h"
#include "store/util/list.h"

enum {
    CAUSES_SHOWN = 10,
    /* The `counts` arrays are indexed by enum fc_conformance_outcome. That starts at 1, so index 0
     * is free for the total. */
    TOTAL = 0,
    OUTCOMES = FC_CONFORMANCE_UNCHECKED + 1,
};

struct feed {
    struct fc_hash participant;
    char name[FC_TEXT_BYTES_MAX + 1];
    uint64_t counts[OUTCOMES]; /* entries by outcome, and their TOTAL */
};

struct cause { /* a violation, or a reason why entries cannot be checked */
    /* The description of the cause, and the key of the first entry that had it. */
    char *text, *example;
    /* `entries` counts the entries that have this cause. An entry can have the same cause several
     * times, so `last_entry` keeps the number of the entry counted last. */
    uint64_t entries, last_entry;
};

struct trial {
    struct fc_client *client;
    struct fc_document_validator *validator;
    struct fc_progress progress;
    struct feed *feeds, *feed; /* all feeds, and the one being validated */
    size_t feed_count, cause_count;
    struct cause *causes;
    /* Maps the hash of a cause's text to its index in `causes`. */
    struct fc_hash_map cause_index;
    uint64_t counts[OUTCOMES];
};

static enum fc_err add_feed(void *ctx, const struct fc_message_participant *participant)
{
    struct trial *trial = ctx;
    struct fc_certificate certificate;
    if (!fc_list_room_of(trial->feeds, trial->feed_count))
        return FC_E_NOMEM;
    struct feed *feed = &trial->feeds[trial->feed_count++];
    *feed = (struct feed){.participant = participant->id};
    enum fc_err err = fc_message_certificate(participant, &certificate);
    if (err == FC_OK)
        (void)snprintf(feed->name, sizeof feed->name, "%.*s", (int)certificate.name.len,
                       (const char *)certificate.name.data);
    return err;
}

/* Counts the current entry, whose key is `key`, under the cause `text`. The first entry with a
 * cause becomes its example. */
static enum fc_err count_cause(struct trial *trial, const char *text, struct fc_span key)
{
    const struct fc_hash hash = fc_key_hash(fc_span_str(text));
    const size_t *known = fc_hash_map_get(&trial->cause_index, fc_span(hash.b, sizeof hash.b));
    const size_t index = known ? *known : trial->cause_count;
    if (!known) {
        if (!fc_list_room_of(trial->causes, trial->cause_count))
            return FC_E_NOMEM;
        trial->causes[trial->cause_count++] =
            (struct cause){.text = strdup(text), .example = (char *)fc_span_dup(key)};
        if (!trial->causes[index].text || !trial->causes[index].example ||
            fc_hash_map_add(&trial->cause_index, fc_span(hash.b, sizeof hash.b), &index,
                            sizeof index) != FC_OK)
            return FC_E_NOMEM;
    }

    /* The running total serves as the current entry's number. */
    struct cause *cause = &trial->causes[index];
    if (cause->last_entry != trial->counts[TOTAL])
        cause->entries++;
    cause->last_entry = trial->counts[TOTAL];
    return FC_OK;
}

static enum fc_err count_causes(struct trial *trial, const struct fc_conformance *result,
                                struct fc_span key)
{
    char text[1024];
    enum fc_err err = FC_OK;
    if (result->outcome == FC_CONFORMANCE_UNCHECKED) {
        (void)snprintf(text, sizeof text, "cannot be checked: %s", result->detail);
        return count_cause(trial, text, key);
    }
    /* The results start with the violations. The warnings that follow are not counted. */
    for (uint32_t i = 0; i < result->result_count && i < result->violations && err == FC_OK; i++) {
        const struct fc_violation *violation = &result->results[i];
        (void)snprintf(text, sizeof text, "%s%s%s: expected %s",
                       violation->property ? violation->property : "",
                       violation->property && violation->focus_class ? " of " : "",
                       violation->focus_class ? violation->focus_class : "", violation->expected);
        err = count_cause(trial, text, key);
    }
    return err;
}

/* Fetches one part of a large dataset, which is split over several entries, for the validator. */
static enum fc_err read_part(void *ctx, struct fc_span key, struct fc_buf *content)
{
    const struct trial *trial = ctx;
    const struct fc_hash key_hash = fc_key_hash(key);
    return fc_client_content(trial->client, &trial->feed->participant, &key_hash, content);
}

/* Skips entries that the governors have hidden by freezing the feed. Also skips the parts of large
 * datasets, which are validated with their main entry. */
static bool should_validate(const struct fc_message_entry *entry)
{
    return !entry->hidden && !fc_part_is(entry->entry.key);
}

static enum fc_err validate_entry(void *ctx, const struct fc_message_entry *entry,
                                  enum fc_err content_err, struct fc_span content)
{
    struct trial *trial = ctx;
    struct fc_conformance result = {.outcome = FC_CONFORMANCE_UNCHECKED,
                                    .detail = "the document is not on this node"};
    const struct fc_judge_input input = {content, entry->entry.key, read_part, trial};
    /* An entry whose document is missing or was taken down is no error. It counts as unchecked. */
    enum fc_err err =
        content_err == FC_E_MISSING || content_err == FC_E_WITHHELD ? FC_OK : content_err;
    if (content_err == FC_OK)
        err = fc_document_validator_run(trial->validator, &input, &result);
    if (err != FC_OK)
        return err;

    trial->counts[result.outcome]++;
    trial->feed->counts[result.outcome]++;
    trial->feed->counts[TOTAL]++;
    trial->counts[TOTAL]++;
    fc_progress_show(&trial->progress, trial->counts[TOTAL], 0);
    return count_causes(trial, &result, entry->entry.key);
}

/* Orders the most frequent causes first. */
static int compare_causes(const void *left, const void *right)
{
    const struct cause *a = left, *b = right;
    if (a->entries == b->entries)
        return strcmp(a->text, b->text);
    return a->entries < b->entries ? 1 : -1;
}

static void print_text(const struct trial *trial, const struct fc_ruleset_draft *draft)
{
    const uint64_t *counts = trial->counts;
    fc_ruleset_proposal_print_change(draft->in_force, draft->rules, stdout);
    printf("%" PRIu64 " of %" PRIu64 " %s would not conform; %" PRIu64 " would conform, %" PRIu64
           " could not be checked, and no rule would apply to %" PRIu64 "\n",
           counts[FC_CONFORMANCE_VIOLATES], counts[TOTAL], fc_cli_entries(counts[TOTAL]),
           counts[FC_CONFORMANCE_CONFORMS], counts[FC_CONFORMANCE_UNCHECKED],
           counts[FC_CONFORMANCE_NO_RULE]);

    for (size_t i = 0; i < trial->feed_count; i++) {
        const struct feed *feed = &trial->feeds[i];
        if (feed->counts[FC_CONFORMANCE_VIOLATES] == 0)
            continue;
        printf("%8" PRIu64 " of %" PRIu64 " from ", feed->counts[FC_CONFORMANCE_VIOLATES],
               feed->counts[TOTAL]);
        fc_terminal_put_unwrapped(stdout, fc_span_str(feed->name));
        putchar('\n');
    }

    for (size_t i = 0; i < trial->cause_count && i < CAUSES_SHOWN; i++) {
        printf("%s%8" PRIu64 "  ", i == 0 ? "most frequent causes, by entries:\n" : "",
               trial->causes[i].entries);
        fc_terminal_put_unwrapped(stdout, fc_span_str(trial->causes[i].text));
        fputs("\n          for example ", stdout);
        fc_terminal_put_unwrapped(stdout, fc_span_str(trial->causes[i].example));
        putchar('\n');
    }
    if (trial->cause_count > CAUSES_SHOWN)
        printf("and %zu more; --json lists them\n", trial->cause_count - CAUSES_SHOWN);
}

static void counts_json(struct fc_json *json, const uint64_t counts[OUTCOMES])
{
    fc_json_uint(json, "entries", counts[TOTAL]);
    for (enum fc_conformance_outcome outcome = FC_CONFORMANCE_CONFORMS;
         outcome <= FC_CONFORMANCE_UNCHECKED; outcome++)
        fc_json_uint(json, fc_conformance_outcome_name(outcome), counts[outcome]);
}

static enum fc_exit print_json(struct fc_cli *cli, const struct trial *trial,
                               const struct fc_ruleset_draft *draft)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_ruleset_change_json(json, draft->in_force, draft->rules);
    counts_json(json, trial->counts);
    fc_json_array(json, "participants");
    for (size_t i = 0; i < trial->feed_count; i++) {
        fc_json_object(json, nullptr);
        fc_json_hash(json, "participant", &trial->feeds[i].participant);
        fc_json_text(json, "name", trial->feeds[i].name);
        counts_json(json, trial->feeds[i].counts);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_array(json, "causes");
    for (size_t i = 0; i < trial->cause_count; i++) {
        fc_json_object(json, nullptr);
        fc_json_text(json, "text", trial->causes[i].text);
        fc_json_uint(json, "entries", trial->causes[i].entries);
        fc_json_text(json, "example", trial->causes[i].example);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

static enum fc_err validate_all(struct trial *trial)
{
    enum fc_err err = fc_client_participants(trial->client, add_feed, trial);
    for (size_t i = 0; i < trial->feed_count && err == FC_OK; i++) {
        trial->feed = &trial->feeds[i];
        const struct fc_client_documents wanted = {&trial->feed->participant, should_validate,
                                                   trial, validate_entry};
        err = fc_client_documents(trial->client, &wanted);
        err = err == FC_E_MISSING ? FC_OK : err; /* it has published nothing */
    }
    if (err == FC_OK && trial->cause_count > 0)
        qsort(trial->causes, trial->cause_count, sizeof *trial->causes, compare_causes);
    return err;
}

enum fc_exit fc_ruleset_try(struct fc_cli *cli, struct fc_client *client,
                            const struct fc_ruleset_draft *draft)
{
    struct trial trial = {.client = client};
    enum fc_exit status = FC_EXIT_OK;
    fc_progress_start(&trial.progress, cli, "entries checked:");
    enum fc_err err = fc_document_validator_create(draft->rules, &trial.validator);
    if (err == FC_OK)
        err = validate_all(&trial);
    fc_progress_end(&trial.progress);

    if (err != FC_OK)
        status = fc_client_fail(cli, client, err, "cannot check the catalogue");
    else if (cli->json)
        status = print_json(cli, &trial, draft);
    else
        print_text(&trial, draft);

    for (size_t i = 0; i < trial.cause_count; i++) {
        free(trial.causes[i].text);
        free(trial.causes[i].example);
    }
    free(trial.causes);
    free(trial.feeds);
    fc_hash_map_finish(&trial.cause_index);
    fc_document_validator_destroy(trial.validator);
    return status;
}
