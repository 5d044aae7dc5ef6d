/* Any text as a CKAN filter query, and as a time in one. */
#include <stdlib.h>

#include "node/http/ckan/solr.h"
#include "store/util/pack.h"
#include "tests/support/require.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_text(const struct fc_solr *solr, const char *text)
{
    int64_t time_ms;
    if (text) {
        require(text >= solr->texts && text + strlen(text) < solr->texts + sizeof solr->texts);
        require(fc_utf8_valid(fc_span_str(text)));
        (void)fc_solr_time(text, 1800000000000, &time_ms);
    }
}

static unsigned count_terms(const struct fc_solr *solr, const struct fc_solr_node *node)
{
    unsigned terms = 0;
    if (node->kind != FC_SOLR_AND && node->kind != FC_SOLR_OR) {
        require(node->field[0] && !node->first && (node->kind == FC_SOLR_RANGE) == !node->value);
        check_text(solr, node->value);
        check_text(solr, node->low.value);
        check_text(solr, node->high.value);
        return 1;
    }
    for (const struct fc_solr_node *operand = node->first; operand; operand = operand->next)
        terms += count_terms(solr, operand);
    require(terms > 0 || node == solr->root);
    return terms;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct fc_solr solr;
    char *text = (char *)fc_span_dup(fc_span(data, size));
    int64_t time_ms;
    require(text != nullptr);
    if (fc_solr_parse(&solr, text)) {
        require(!solr.error[0] && solr.term_count <= FC_SOLR_TERMS_MAX);
        require(count_terms(&solr, solr.root) == solr.term_count);
    } else {
        require(solr.error[0] != '\0');
    }
    (void)fc_solr_time(text, 0, &time_ms);
    free(text);
    return 0;
}
