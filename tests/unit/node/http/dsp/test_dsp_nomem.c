/* Every allocation of a dataset's writing fails once: an error, or the same dataset. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/dsp/dataset.h"
#include "tests/support/nomem.h"

static const char content[] =
    "{\"@context\":[\"http://www.w3.org/ns/odrl.jsonld\",{\"ex\":\"https://ex.example/#\"}],"
    "\"@graph\":[{\"@id\":\"urn:d\",\"@type\":\"dcat:Dataset\",\"ex:level\":3,\"hasPolicy\":["
    "{\"@id\":\"_:p\"},{\"permission\":{\"action\":\"ex:use\",\"constraint\":{\"leftOperand\":"
    "\"count\",\"operator\":\"eq\",\"rightOperand\":5}}},{\"inheritFrom\":\"urn:x\",\"permission\":"
    "{\"action\":\"use\"}}],\"dcat:distribution\":{\"dcat:accessURL\":\"https://x.example/\"}},"
    "{\"@id\":\"_:p\",\"permission\":{\"action\":\"sell\"}}]}";

static void test_every_allocation(void **state)
{
    (void)state;
    const struct fc_span bytes = fc_span_str(content);
    struct fc_hash participant = {{1}};
    struct fc_buf whole = {}, out = {};
    struct fc_dsp_offer offer;
    enum fc_dsp_outcome outcome;
    enum fc_err err = FC_E_NOMEM;
    assert_int_equal(fc_dsp_offer_read(fc_span_str("urn:d"), &participant, bytes, &offer, &outcome),
                     FC_OK);
    assert_int_equal(fc_dsp_dataset_write(&offer, fc_span_str(""), true, &whole, &outcome), FC_OK);
    assert_int_equal(outcome, FC_DSP_DATASET);
    unsigned failures = 0;
    for (; err != FC_OK; failures++) {
        fc_buf_finish(&out);
        nomem_fail(failures);
        err = fc_dsp_dataset_write(&offer, fc_span_str(""), true, &out, &outcome);
        nomem_stop();
        assert_true(err == FC_OK || err == FC_E_NOMEM);
    }
    assert_true(failures > 10);
    assert_true(fc_span_eq(fc_buf_span(&out), fc_buf_span(&whole)));
    fc_buf_finish(&out);
    fc_buf_finish(&whole);
    fc_dsp_offer_finish(&offer);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_every_allocation)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
