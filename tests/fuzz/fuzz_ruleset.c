/* A rule set that decodes is written back byte for byte. One that loads can be described, and
 * judges a document; one that does not says why. */
#include <stdlib.h>

#include "store/derived/rules/document_validator.h"
#include "store/derived/rules/ruleset_summary.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void use(struct fc_ruleset *rules)
{
    const struct fc_judge_input input = {
        .content = fc_span_str("{\"@context\": \"https://terms.example/v1\", \"@id\": \"urn:a\","
                               "\"@type\": \"http://www.w3.org/ns/dcat#Dataset\", \"name\": 1}")};
    struct fc_buf text = {};
    struct fc_document_validator *judge;
    struct fc_conformance judgement;
    fc_ruleset_change_text(nullptr, rules, &text);
    fc_buf_finish(&text);
    if (fc_document_validator_create(rules, &judge) != FC_OK ||
        fc_document_validator_run(judge, &input, &judgement) != FC_OK ||
        (judgement.outcome == FC_CONFORMANCE_CONFORMS && judgement.violations > 0))
        abort();
    fc_document_validator_destroy(judge);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct fc_span input = fc_span(data, size);
    struct fc_ruleset_files files;
    struct fc_error fault;
    struct fc_ruleset *rules;
    struct fc_buf again = {};
    const bool decoded = fc_ruleset_decode(input, &files) == FC_OK;
    if (decoded &&
        (fc_ruleset_encode(&files, &again) != FC_OK || !fc_span_eq(fc_buf_span(&again), input)))
        abort();
    fc_ruleset_files_finish(&files);
    fc_buf_finish(&again);
    if (fc_ruleset_create(input, &rules, &fault) == FC_OK ? !decoded : !fault.text[0])
        abort();
    if (rules)
        use(rules);
    fc_ruleset_release(rules);
    return 0;
}
