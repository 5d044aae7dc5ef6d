#include "node/cmd/catalogue/ingest/rules_check.h"

#include <inttypes.h>

#include "node/control/cli/rules/rules_client.h"
#include "node/formats/dcat_import/split.h"
#include "node/ingest/crawl/newest.h"
#include "node/ingest/publish/existing_entries.h"
#include "node/state/home/submissions.h"
#include "store/core/record/part.h"
#include "store/util/append.h"
#include "store/util/hash_map.h"

enum {
    SAMPLE_MAX = 10000, /* without `strict`, only this many documents are checked */
    VIOLATIONS_SHOWN = 20,
    ENTRIES_SHOWN = 50,
};

enum fc_exit fc_conformity_init(struct fc_conformity *check, struct fc_cli *cli,
                                struct fc_client *client, bool strict)
{
    struct fc_ruleset *rules = nullptr;
    struct fc_error error;
    *check = (struct fc_conformity){.cli = cli, .strict = strict};
    /* A check that is not strict only prints a note, so skip it if notes are suppressed. */
    if (!strict && (cli->quiet || cli->json))
        return FC_EXIT_OK;

    if (strict && fc_submissions_read(&cli->home, &(struct fc_submissions){})) {
        fc_cli_warn(cli, "only a node receives the federation's rules, so --strict cannot check "
                         "them here; read the violations at a hub");
        return FC_EXIT_OK;
    }

    /* NULL asks for the rule set in force. FC_E_MISSING means that the federation has none, and
     * FC_E_AGAIN that this node has not received all of it yet. */
    enum fc_err err = fc_client_ruleset(client, nullptr, &rules, &error);
    if (err != FC_OK && err != FC_E_MISSING && strict) {
        fc_cli_warn(cli, "--strict needs the rule set, so nothing was published: %s", error.text);
        return err == FC_E_AGAIN ? FC_EXIT_BUSY : FC_EXIT_FAILED;
    }
    err = rules ? fc_document_validator_create(rules, &check->validator) : FC_OK;
    fc_ruleset_release(rules);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "cannot load the rule set");
}

void fc_conformity_finish(struct fc_conformity *check)
{
    fc_document_validator_destroy(check->validator);
    fc_buf_finish(&check->problems);
}

/* Appends a line of the form "CLASS NODE: problem. fix". The focus is SHACL's term for the RDF node
 * that violates a shape. */
static void put_violation(struct fc_buf *out, const struct fc_violation *violation)
{
    fc_buf_text(out, "\n    ");
    fc_buf_text(out, violation->focus_class ? violation->focus_class : "");
    fc_buf_text(out, violation->focus_class && violation->focus ? " " : "");
    fc_buf_text(out, violation->focus ? violation->focus : "");
    fc_buf_text(out, violation->focus_class || violation->focus ? ": " : "");
    fc_buf_format(out, "%s. %s", violation->problem, violation->fix);
}

static enum fc_err describe_failure(const struct fc_conformance *verdict, struct fc_buf *out)
{
    uint32_t shown = 0;
    fc_buf_clear(out);
    fc_buf_text(out, verdict->outcome == FC_CONFORMANCE_UNCHECKED
                         ? "cannot be checked against the federation's rules: "
                         : "does not conform to the federation's rules:");
    fc_buf_text(out, verdict->detail);
    for (; shown < verdict->violations && shown < VIOLATIONS_SHOWN; shown++)
        put_violation(out, &verdict->results[shown]);
    if (shown < verdict->violations)
        fc_buf_format(out, "\n    and %" PRIu32 " more; fedcat validate lists all",
                      verdict->violations - shown);

    /* Replace control characters, because the text quotes the document. */
    for (size_t i = 0; i < out->len; i++)
        if ((out->data[i] < ' ' && out->data[i] != '\n') || out->data[i] == 0x7f)
            out->data[i] = '?';
    fc_buf_append(out, "", 1);
    return fc_buf_check(out);
}

enum fc_err fc_conformity_check(struct fc_conformity *check, const char *place,
                                const struct fc_judge_input *input, bool *refused)
{
    struct fc_conformance verdict;
    *refused = false;
    if (!check->validator)
        return FC_OK;
    check->seen++;
    if (check->seen > SAMPLE_MAX && !check->strict)
        return FC_OK;

    enum fc_err err = fc_document_validator_run(check->validator, input, &verdict);
    /* A document that cannot be parsed is not counted, because the caller reports it. */
    if (err != FC_OK || !fc_conformance_fails(&verdict) ||
        strcmp(verdict.reason, "unreadable") == 0)
        return err;

    if (check->failed++ == 0)
        (void)snprintf(check->first_failure, sizeof check->first_failure, "%.400s: %.600s", place,
                       verdict.violations > 0 ? verdict.results[0].problem : verdict.detail);
    *refused = check->strict;
    if (!check->strict)
        return FC_OK;
    return describe_failure(&verdict, &check->problems);
}

void fc_conformity_warn(const struct fc_conformity *check)
{
    const uint64_t checked = check->seen < SAMPLE_MAX ? check->seen : SAMPLE_MAX;
    if (check->strict || check->failed == 0)
        return;
    fc_cli_note(check->cli,
                "%" PRIu64 " of %s%" PRIu64 " document%s %s not conform to the federation's rules "
                "(%s). --strict refuses them and shows every violation",
                check->failed, checked < check->seen ? "the first " : "", checked,
                checked == 1 ? "" : "s", check->failed == 1 ? "does" : "do", check->first_failure);
}

/* -- the entries of a catalogue ---------------------------------------------------------------- */

/* A dataset that is too large for one entry is split into a main entry and several "parts".
 * fc_dcat_split delivers the parts first. They are buffered here, so that the validator can read
 * them when it checks the main entry. */
struct catalogue_check {
    struct fc_conformity check;
    struct fc_hash_map part_ranges; /* maps a part's key hash to its range in `parts` */
    struct fc_buf parts;
    /* Set for a spreadsheet, whose row can edit a dataset but leaves its parts in the feed. */
    const struct fc_publisher *publisher;
};

struct range {
    size_t start, len;
};

static enum fc_err store_part(struct catalogue_check *catalogue_check, struct fc_span key,
                              struct fc_span document)
{
    const struct fc_hash hash = fc_key_hash(key);
    const struct range range = {catalogue_check->parts.len, document.len};
    fc_buf_append(&catalogue_check->parts, document.data, document.len);
    if (catalogue_check->parts.failed)
        return FC_E_NOMEM;
    return fc_hash_map_add(&catalogue_check->part_ranges, fc_span(hash.b, sizeof hash.b), &range,
                           sizeof range);
}

static enum fc_err read_part(void *ctx, struct fc_span key, struct fc_buf *content)
{
    const struct catalogue_check *catalogue_check = ctx;
    const struct fc_hash hash = fc_key_hash(key);
    const struct range *range =
        fc_hash_map_get(&catalogue_check->part_ranges, fc_span(hash.b, sizeof hash.b));
    if (!range && catalogue_check->publisher)
        return fc_held_content_anywhere(catalogue_check->publisher, &hash, content);
    if (!range)
        return FC_E_MISSING;
    fc_buf_append(content, catalogue_check->parts.data + range->start, range->len);
    return fc_buf_check(content);
}

/* Returns FC_E_CLOSED to stop the iteration once the sample is complete. */
static enum fc_err check_entry(void *ctx, const char *iri, struct fc_span document)
{
    struct catalogue_check *catalogue_check = ctx;
    struct fc_conformity *check = &catalogue_check->check;
    const struct fc_judge_input input = {document, fc_span_str(iri), read_part, catalogue_check};
    bool refused;
    if (fc_part_is(input.key))
        return store_part(catalogue_check, input.key, document);

    enum fc_err err = fc_conformity_check(check, iri, &input, &refused);
    if (err == FC_OK && refused && check->failed <= ENTRIES_SHOWN)
        fc_cli_warn(check->cli, "%s: %s", iri, (const char *)check->problems.data);

    /* Discard this dataset's parts before those of the next one arrive. */
    fc_hash_map_finish(&catalogue_check->part_ranges);
    fc_buf_clear(&catalogue_check->parts);

    const bool sample_complete = !check->strict && check->seen > SAMPLE_MAX;
    return err == FC_OK && sample_complete ? FC_E_CLOSED : err;
}

static enum fc_err check_change(void *ctx, const struct fc_change *change)
{
    return change->kind == FC_OP_PUT ? check_entry(ctx, change->key, change->document) : FC_OK;
}

/* The import itself reports entries that cannot become documents. */
static void ignore_error(void *ctx, const char *name, const char *text)
{
    (void)ctx;
    (void)name;
    (void)text;
}

static enum fc_err check_entries(struct catalogue_check *catalogue_check,
                                 const struct fc_import_content *content)
{
    if (content->plan) {
        catalogue_check->publisher = content->publisher;
        return fc_plan_each(content->plan, check_change, catalogue_check);
    }
    if (content->list_documents)
        return fc_newest_each(content->list_documents, catalogue_check, check_entry);
    const struct fc_dcat_split split = {
        .ctx = catalogue_check, .each = check_entry, .fault = ignore_error};
    return fc_dcat_split(content->catalogue, &split);
}

enum fc_exit fc_import_check_conformity(struct fc_cli *cli, struct fc_client *client,
                                        const struct fc_import_content *content, bool strict)
{
    struct catalogue_check catalogue_check = {};
    const struct fc_conformity *check = &catalogue_check.check;
    enum fc_exit status = fc_conformity_init(&catalogue_check.check, cli, client, strict);
    enum fc_err err = FC_OK;
    if (check->validator)
        err = check_entries(&catalogue_check, content);
    if (err != FC_OK && err != FC_E_CLOSED) {
        status = fc_cli_fail(cli, err, "cannot check the entries against the rules");
    } else if (strict && check->failed > 0) {
        fc_cli_warn(cli,
                    "%" PRIu64 " of %" PRIu64 " %s %s not conform%s; nothing was imported. Fix the "
                    "input or omit --strict",
                    check->failed, check->seen, fc_cli_entries(check->seen),
                    check->failed == 1 ? "does" : "do",
                    check->failed > ENTRIES_SHOWN ? " (fedcat validate lists them all)" : "");
        status = FC_EXIT_REFUSED;
    } else {
        fc_conformity_warn(check);
    }

    fc_conformity_finish(&catalogue_check.check);
    fc_hash_map_finish(&catalogue_check.part_ranges);
    fc_buf_finish(&catalogue_check.parts);
    return status;
}
