/* The search index gives each entry a document number. It stores one set of documents for each
 * verdict, and one for each feed and kind of violation. A feed is identified by its generation, and
 * a kind of violation only by a hash.
 *
 * A report on many entries counts these sets, and keeps the top kinds as its rows. It then
 * validates one example of each row again, to obtain the violation's wording. */
#include "store/derived/rules/verdict_report.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "store/core/record/restricted.h"
#include "store/derived/rules/cache.h"
#include "store/derived/rules/entry_validator.h"
#include "store/derived/rules/verdict_sets.h"

static enum fc_err end_json(struct fc_json *json, enum fc_err err, struct fc_buf *out)
{
    fc_json_end(json);
    if (err == FC_OK)
        err = fc_json_write(json, out);
    fc_json_destroy(json);
    return err;
}

/* -- one entry --------------------------------------------------------------------------------- */

static enum fc_err check_visible(struct fc_replica *replica, const struct fc_hash *participant,
                                 const struct fc_hash *key_hash, bool *restricted)
{
    struct fc_buf entry_buf = {};
    struct fc_entry entry;
    enum fc_err err = fc_replica_entry(replica, participant, key_hash, &entry_buf, &entry);
    if (err == FC_OK && fc_replica_hidden(replica, participant, entry.version))
        err = FC_E_MISSING;
    *restricted = err == FC_OK && fc_restricted_is(entry.key);
    fc_buf_finish(&entry_buf);
    return err;
}

/* Whether an error of fc_ruleset_in_force means that the rules are absent, not ready or
 * unusable. */
static bool are_rules_unavailable(enum fc_err err)
{
    return err == FC_E_MISSING || err == FC_E_AGAIN || err == FC_E_VERSION || err == FC_E_FORMAT ||
           err == FC_E_BOUND;
}

enum fc_err fc_verdict_explain(struct fc_replica *replica, const struct fc_hash *participant,
                               const struct fc_hash *key_hash, bool wait, struct fc_buf *out)
{
    struct fc_entry_validator validator = {.replica = replica};
    struct fc_entry_validation result = {};
    bool restricted; /* an encrypted entry has no verdict */
    enum fc_err err = check_visible(replica, participant, key_hash, &restricted);
    if (err != FC_OK)
        return err;

    /* Validate the entry now. If the rules are unavailable, fall back on the stored verdict. */
    err = restricted ? FC_OK : fc_entry_validator_load_rules(&validator, wait, nullptr);
    if (err == FC_OK && !restricted)
        err = fc_entry_validator_run(&validator, participant, key_hash, &result);
    else if (are_rules_unavailable(err))
        err = fc_verdict_of(replica, participant, key_hash, &result.verdict);
    /* The stored verdict cannot be explained until the rules are loaded. */
    if (err == FC_OK && !result.is_validated && result.verdict == FC_VERDICT_NO)
        err = FC_E_AGAIN;

    struct fc_json *json = fc_json_create();
    struct fc_ruleset_ruling ruling;
    fc_json_object(json, nullptr);
    fc_json_text(json, "conforms", fc_verdict_name(result.verdict));
    if (!restricted && fc_ruleset_ruling(fc_replica_ledger(replica), &ruling))
        fc_json_hash(json, "rules", &ruling.hash);
    else
        fc_json_null(json, "rules");
    if (result.is_validated) {
        fc_conformance_json(json, &result.details);
    } else {
        fc_json_array(json, "results");
        fc_json_end(json);
    }
    fc_entry_validator_finish(&validator);
    return end_json(json, err, out);
}

/* -- many entries ------------------------------------------------------------------------------ */

/* One kind of violation, with the number of entries that have it. */
struct row {
    struct fc_violation_id id;
    uint64_t count;
    uint32_t examples[FC_VERDICT_REPORT_EXAMPLES]; /* documents, the newest first */
    size_t example_count;
    struct fc_buf violation; /* as JSON, of the first example */
};

struct report {
    struct fc_verdict_sets sets;
    const struct fc_verdict_scope *scope;
    uint32_t generation;  /* identifies the participant's feed */
    struct fc_docs *docs; /* those in scope; after counting, only the validated ones */
    struct fc_verdict_counts counts;
    /* The extra element receives the row that an insertion pushes out of the ranking. */
    struct row rows[FC_VERDICT_REPORT_ROWS_MAX + 1];
    uint32_t count;  /* the number of `rows` in use */
    uint64_t others; /* kinds of violation that did not fit */
};

static enum fc_err narrow_to_keys(struct report *report, struct fc_span keys)
{
    struct fc_docs *listed = fc_docs_create();
    enum fc_err err = listed ? FC_OK : FC_E_NOMEM;
    struct fc_hash key_hash;
    for (size_t at = 0; at + sizeof key_hash <= keys.len && err == FC_OK; at += sizeof key_hash) {
        uint32_t doc;
        memcpy(key_hash.b, keys.data + at, sizeof key_hash.b);
        err = fc_index_doc_find(report->sets.txn, report->generation, &key_hash, &doc);
        if (err == FC_OK)
            fc_docs_add(listed, doc);
        if (err == FC_E_MISSING)
            err = FC_OK;
    }
    fc_docs_and(report->docs, listed);
    fc_docs_destroy(listed);
    return err;
}

/* Counts the verdicts of the entries in scope. Then removes the pending entries from
 * `report->docs`, because their stored violations may be out of date. */
static enum fc_err count_entries(struct report *report)
{
    enum fc_err err = fc_verdict_sets_add_visible(&report->sets, report->generation, report->docs);
    if (err == FC_OK && report->scope->keys)
        err = narrow_to_keys(report, *report->scope->keys);
    if (err == FC_OK)
        err = fc_verdict_sets_count(&report->sets, report->docs, report->counts.entries);
    if (err != FC_OK)
        return err;
    struct fc_docs *pending = fc_docs_copy(report->docs);
    err = pending ? fc_verdict_sets_keep(&report->sets, FC_VERDICT_PENDING, pending) : FC_E_NOMEM;
    fc_docs_minus(report->docs, pending);
    fc_docs_destroy(pending);
    return err;
}

/* Adds a row for one kind of violation to the ranking. `docs` holds the documents with that
 * violation, and is narrowed to the report's scope.
 *
 * Rows are ranked by severity, and then by descending count. The kinds arrive in the order of their
 * ids, whose first byte is the severity. A new row therefore only has to move up past rows of the
 * same severity with a lower count. */
static void insert_ranked_row(struct report *report, const struct fc_violation_id *id,
                              struct fc_docs *docs)
{
    fc_docs_and(docs, report->docs);
    struct row row = {.id = *id, .count = fc_docs_count(docs)};
    if (row.count == 0)
        return;
    row.example_count = fc_docs_down(docs, UINT32_MAX, row.examples, FC_VERDICT_REPORT_EXAMPLES);
    uint32_t at = report->count;
    for (; at > 0; at--) {
        const struct row *previous = &report->rows[at - 1];
        const bool same_severity = previous->id.b[0] == id->b[0];
        if (!same_severity || previous->count >= row.count)
            break;
        report->rows[at] = *previous;
    }
    report->rows[at] = row;
    if (report->count < report->scope->rows)
        report->count++;
    else
        report->others++;
}

/* Counts and ranks each kind of violation. A kind's set is stored in chunks of 65,536 document
 * numbers, under consecutive keys that end in the kind's id and a 2-byte chunk number. */
static enum fc_err find_rows(struct report *report)
{
    struct fc_index_key prefix = fc_verdict_key_violation(report->generation, nullptr);
    struct fc_violation_id id = {{0}};
    struct fc_docs *docs = fc_docs_create();
    if (!docs)
        return FC_E_NOMEM;

    struct fc_kv_scan scan = fc_kv_scan(report->sets.txn, FC_TABLE_INDEX, fc_index_span(&prefix));
    while (fc_kv_scan_next(&scan) && scan.key.len == prefix.len + sizeof id.b + 2) {
        const uint8_t *next = scan.key.data + prefix.len, *chunk = next + sizeof id.b;
        /* A new id begins: rank the previous one, and empty the set by intersecting it with
         * NULL. */
        if (memcmp(next, id.b, sizeof id.b) != 0) {
            insert_ranked_row(report, &id, docs);
            fc_docs_and(docs, nullptr);
            memcpy(id.b, next, sizeof id.b);
        }
        scan.err = fc_docs_unpack(docs, (uint32_t)chunk[0] << 8 | chunk[1], scan.value);
    }
    insert_ranked_row(report, &id, docs);
    fc_docs_destroy(docs);
    return fc_kv_scan_end(&scan);
}

/* Validates a document again, to describe the rows whose first example it is. */
static enum fc_err describe_rows_of_doc(struct report *report, struct fc_entry_validator *validator,
                                        uint32_t doc)
{
    struct fc_entry_validation result = {};
    struct fc_index_doc location;
    enum fc_err err = fc_index_doc_get(report->sets.txn, doc, &location);
    if (err == FC_OK)
        err = fc_entry_validator_run(validator, &report->scope->participant, &location.key_hash,
                                     &result);
    for (uint32_t i = 0; err == FC_OK && i < result.details.result_count; i++) {
        struct fc_violation_id id = fc_violation_id(&result.details.results[i]);
        for (struct row *row = report->rows; row < report->rows + report->count; row++) {
            if (row->examples[0] != doc || row->violation.len > 0 ||
                memcmp(row->id.b, id.b, sizeof id.b) != 0)
                continue;
            struct fc_json *json = fc_json_create();
            fc_violation_json(json, nullptr, &result.details.results[i]);
            err = fc_json_write(json, &row->violation);
            fc_json_destroy(json);
        }
    }
    return err;
}

static enum fc_err describe_rows(struct report *report, bool wait)
{
    struct fc_entry_validator validator = {.replica = report->sets.replica};
    enum fc_err err =
        report->count > 0 ? fc_entry_validator_load_rules(&validator, wait, nullptr) : FC_OK;
    for (uint32_t i = 0; i < report->count && err == FC_OK; i++)
        if (report->rows[i].violation.len == 0)
            err = describe_rows_of_doc(report, &validator, report->rows[i].examples[0]);
    fc_entry_validator_finish(&validator);
    return err;
}

static enum fc_err put_example(const struct report *report, uint32_t doc, struct fc_json *json)
{
    struct fc_index_doc location;
    struct fc_buf entry_buf = {};
    struct fc_entry entry;
    enum fc_err err = fc_index_doc_get(report->sets.txn, doc, &location);
    if (err == FC_OK)
        err = fc_entry_get(report->sets.txn, location.generation, &location.key_hash, &entry_buf,
                           &entry);
    if (err == FC_OK) {
        fc_json_object(json, nullptr);
        fc_json_span(json, "key", entry.key);
        fc_json_hash(json, "key_hash", &entry.key_hash);
        fc_json_end(json);
    }
    fc_buf_finish(&entry_buf);
    return err;
}

static enum fc_err put_report(const struct report *report, struct fc_buf *out)
{
    struct fc_json *json = fc_json_create();
    enum fc_err err = FC_OK;
    uint64_t others = report->others;
    fc_json_object(json, nullptr);
    fc_json_hash(json, "participant", &report->scope->participant);
    fc_verdict_counts_json(json, &report->counts);
    fc_json_array(json, "violations");
    for (const struct row *row = report->rows; row < report->rows + report->count; row++) {
        if (row->violation.len == 0) { /* its example's content is damaged */
            others++;
            continue;
        }
        fc_json_object(json, nullptr);
        fc_json_uint(json, "count", row->count);
        fc_json_made(json, "violation", fc_buf_span(&row->violation)); /* inserts finished JSON */
        fc_json_array(json, "examples");
        for (size_t i = 0; i < row->example_count && err == FC_OK; i++)
            err = put_example(report, row->examples[i], json);
        fc_json_end(json);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_uint(json, "others", others);
    return end_json(json, err, out);
}

static enum fc_err build_report(struct report *report, bool wait)
{
    const struct fc_span *keys = report->scope->keys;
    struct fc_feed feed;
    report->counts.rules = report->sets.rules;
    enum fc_err err = fc_replica_feed(report->sets.replica, &report->scope->participant, &feed);
    if (err != FC_OK || !report->sets.has_rules)
        return err == FC_E_MISSING ? FC_OK : err;
    /* Without a usable index, every entry is pending. */
    if (!report->sets.txn) {
        report->counts.entries[FC_VERDICT_PENDING] =
            keys ? keys->len / sizeof(struct fc_hash) : feed.entries;
        return FC_OK;
    }

    report->generation = feed.generation;
    report->docs = fc_docs_create();
    err = report->docs ? count_entries(report) : FC_E_NOMEM;
    if (err == FC_OK && report->sets.current)
        err = find_rows(report);
    if (err != FC_OK)
        return err;
    return describe_rows(report, wait);
}

enum fc_err fc_verdict_report(struct fc_replica *replica, const struct fc_verdict_scope *scope,
                              bool wait, struct fc_buf *out)
{
    assert(scope->rows <= FC_VERDICT_REPORT_ROWS_MAX);
    struct report *report = calloc(1, sizeof *report);
    if (!report)
        return FC_E_NOMEM;
    report->scope = scope;
    enum fc_err err = fc_verdict_sets_begin(&report->sets, replica);
    if (err == FC_OK)
        err = build_report(report, wait);
    if (err == FC_OK)
        err = put_report(report, out);
    fc_verdict_sets_end(&report->sets);
    for (uint32_t i = 0; i < report->count; i++)
        fc_buf_finish(&report->rows[i].violation);
    fc_docs_destroy(report->docs);
    free(report);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}
