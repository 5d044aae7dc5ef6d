/* Sheets of facets: what is written is read, and nothing beyond a row. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "store/index/postings/facet_columns.h"
#include "store/index/postings/column_pages.h"

static void check(const struct fc_buf *page, uint32_t place, unsigned facet,
                  const uint32_t *numbers, size_t count)
{
    struct fc_span row = fc_buf_span(page), list;
    uint32_t code = fc_facet_columns_code(fc_facet_columns_doc(row, place), facet);
    if (count == 0 || (count == 1 && numbers[0] < FC_FACET_COLUMNS_FAR)) {
        assert_int_equal(code, count ? numbers[0] : 0);
        return;
    }
    assert_true(code >= FC_FACET_COLUMNS_FAR);
    assert_int_equal(fc_facet_columns_list(row, code, &list), FC_OK);
    assert_int_equal(list.len, 4 * count);
    for (size_t i = 0; i < count; i++)
        assert_int_equal(fc_facet_columns_number(list, i), numbers[i]);
}

/* As many lists as there can be, which need a larger scale. */
static void test_full(void **state)
{
    enum { VALUES = 40 };
    uint32_t numbers[VALUES] = {0};
    struct fc_buf page = {0};
    enum fc_err err = fc_facet_columns_clear(&page, 0);
    (void)state;
    for (uint32_t i = 0; i < FC_FACET_COLUMNS_DOCS * FC_FACETS_INDEXED && err == FC_OK; i++)
        err = fc_facet_columns_set(&page, i / FC_FACETS_INDEXED, i % FC_FACETS_INDEXED, numbers,
                                   VALUES);
    assert_int_equal(err, FC_E_BOUND);
    assert_int_equal(fc_facet_columns_clear(&page, 5), FC_OK);
    for (uint32_t pass = 0; pass < 2; pass++)
        for (uint32_t place = 0; place < FC_FACET_COLUMNS_DOCS; place++)
            for (unsigned facet = 0; facet < FC_FACETS_INDEXED; facet++) {
                size_t count = facet != FC_FACET_STATE ? VALUES : 1;
                for (size_t i = 0; i < count; i++)
                    numbers[i] = UINT32_MAX - place - facet - (uint32_t)i;
                if (facet == FC_FACET_STATE)
                    numbers[0] = FC_STATUS_ENDED;
                if (pass == 0)
                    assert_int_equal(fc_facet_columns_set(&page, place, facet, numbers, count),
                                     FC_OK);
                else
                    check(&page, place, facet, numbers, count);
            }
    assert_true(fc_facet_columns_valid(fc_buf_span(&page)));
    fc_buf_finish(&page);
}

static void test_edges(void **state)
{
    const uint32_t near[] = {FC_FACET_COLUMNS_FAR - 1}, far[] = {FC_FACET_COLUMNS_FAR},
                   two[] = {1, 2};
    const struct {
        const uint32_t *numbers;
        size_t count, bytes; /* of the tail */
    } cases[] = {{near, 0, 0}, {near, 1, 0}, {far, 1, 8}, {two, 2, 16}};
    struct fc_buf page = {0};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(fc_facet_columns_clear(&page, 0), FC_OK);
        assert_int_equal(fc_facet_columns_set(&page, FC_FACET_COLUMNS_DOCS - 1,
                                              FC_FACET_PARTICIPANT, cases[i].numbers,
                                              cases[i].count),
                         FC_OK);
        assert_int_equal(page.len, FC_FACET_COLUMNS_BYTES + cases[i].bytes);
        check(&page, FC_FACET_COLUMNS_DOCS - 1, FC_FACET_PARTICIPANT, cases[i].numbers,
              cases[i].count);
    }
    fc_buf_finish(&page);
}

/* Rows that are none, and lists that end beyond theirs. */
static void test_damaged(void **state)
{
    const uint32_t two[] = {7, 8};
    struct fc_buf page = {0};
    struct fc_span list;
    (void)state;
    assert_int_equal(fc_facet_columns_clear(&page, 0), FC_OK);
    assert_int_equal(fc_facet_columns_set(&page, 0, 0, two, 2), FC_OK);
    struct fc_span row = fc_buf_span(&page);
    assert_int_equal(fc_facet_columns_list(row, FC_FACET_COLUMNS_FAR, &list), FC_OK);
    assert_int_equal(fc_facet_columns_list(row, FC_FACET_COLUMNS_FAR | 1, &list),
                     FC_E_CORRUPT); /* 8 numbers */
    assert_int_equal(fc_facet_columns_list(row, FC_FACET_COLUMNS_FAR | 2, &list), FC_E_CORRUPT);
    assert_int_equal(fc_facet_columns_list(row, UINT16_MAX, &list), FC_E_CORRUPT);
    assert_int_equal(fc_facet_columns_list(row, 0, &list), FC_E_CORRUPT);
    row.len -= 8;
    assert_true(fc_facet_columns_valid(row));
    assert_int_equal(fc_facet_columns_list(row, FC_FACET_COLUMNS_FAR, &list), FC_E_CORRUPT);
    row.len--;
    assert_false(fc_facet_columns_valid(row));
    row.len = FC_FACET_COLUMNS_BYTES;
    assert_true(fc_facet_columns_valid(row));
    row.len--;
    assert_false(fc_facet_columns_valid(row));
    const uint32_t counts[] = {0, 9};
    for (size_t i = 0; i < 2; i++) {
        page.data[FC_FACET_COLUMNS_BYTES] = (uint8_t)counts[i];
        assert_int_equal(fc_facet_columns_list(fc_buf_span(&page), FC_FACET_COLUMNS_FAR, &list),
                         FC_E_CORRUPT);
    }
    fc_buf_finish(&page);
}

/* A page of documents: one that is there, one that is not, and rows that are none. */
static void test_documents(void **state)
{
    enum { SLOT = 37 + FC_INDEX_NAME_BYTES };
    uint8_t bytes[FC_DOC_PAGE * SLOT + 1] = {0};
    uint8_t *slot = bytes + SLOT * (FC_DOC_PAGE - 1);
    struct fc_span row = fc_span(bytes, sizeof bytes - 1);
    struct fc_index_doc doc;
    (void)state;
    fc_put_be32(slot, 7);
    memset(slot + 4, 0xab, 32);
    slot[36] = 3;
    memcpy(slot + 37, "abc", 3);
    assert_int_equal(fc_index_doc_parse(row, FC_DOC_PAGE - 1, &doc), FC_OK);
    assert_int_equal(doc.generation, 7);
    assert_int_equal(doc.key_hash.b[31], 0xab);
    assert_true(fc_span_eq(doc.name, fc_span_str("abc")));
    assert_int_equal(fc_index_doc_parse(row, 5 * FC_DOC_PAGE, &doc), FC_E_MISSING);
    slot[36] = FC_INDEX_NAME_BYTES;
    assert_int_equal(fc_index_doc_parse(row, FC_DOC_PAGE - 1, &doc), FC_OK);
    slot[36]++;
    assert_int_equal(fc_index_doc_parse(row, FC_DOC_PAGE - 1, &doc), FC_E_CORRUPT);
    row.len--;
    assert_int_equal(fc_index_doc_parse(row, 0, &doc), FC_E_CORRUPT);
    row.len += 2;
    assert_int_equal(fc_index_doc_parse(row, 0, &doc), FC_E_CORRUPT);
}

/* Every `step`th document, from the last one down, has a participant and a list. */
static void check_packed(uint32_t step, bool is_sparse)
{
    struct fc_buf page = {0};
    assert_int_equal(fc_facet_columns_clear(&page, 1), FC_OK);
    for (uint32_t place = FC_FACET_COLUMNS_DOCS - 1; place < FC_FACET_COLUMNS_DOCS; place -= step) {
        const uint32_t numbers[] = {place + 1, 70000};
        assert_int_equal(fc_facet_columns_set(&page, place, FC_FACET_PARTICIPANT, numbers, 1), FC_OK);
        assert_int_equal(fc_facet_columns_set(&page, place, FC_FACET_COUNTRY, numbers, 2), FC_OK);
    }
    fc_facet_columns_pack(&page);
    assert_true(fc_facet_columns_valid(fc_buf_span(&page)));
    assert_int_equal(page.len < FC_FACET_COLUMNS_BYTES, is_sparse);
    for (uint32_t place = 0; place < FC_FACET_COLUMNS_DOCS; place++) {
        const uint32_t numbers[] = {place + 1, 70000};
        const size_t is_there = (FC_FACET_COLUMNS_DOCS - 1 - place) % step == 0;
        check(&page, place, FC_FACET_PARTICIPANT, numbers, is_there);
        check(&page, place, FC_FACET_COUNTRY, numbers, 2 * is_there);
    }
    assert_false(is_sparse && fc_facet_columns_valid(fc_span(page.data, 20)));
    fc_buf_finish(&page);
}

static void test_sparse_facets(void **state)
{
    struct fc_buf page = {0};
    (void)state;
    check_packed(3, false);
    check_packed(4, true);
    check_packed(FC_FACET_COLUMNS_DOCS, true);
    assert_int_equal(fc_facet_columns_clear(&page, 0), FC_OK);
    fc_facet_columns_pack(&page);
    assert_int_equal(page.len, 0);
    fc_buf_finish(&page);
}

static void test_sparse_documents(void **state)
{
    uint8_t page[FC_DOC_PAGE_BYTES] = {0}, scratch[FC_DOC_PAGE_BYTES], again[FC_DOC_PAGE_BYTES];
    struct fc_index_doc doc;
    (void)state;
    assert_int_equal(fc_index_doc_page_row(page, scratch).len, 0);
    for (uint32_t count = 1; count <= FC_DOC_PAGE; count++) {
        const uint32_t number = count * 7 % FC_DOC_PAGE;
        assert_int_equal(count == 1 || fc_index_doc_parse(fc_index_doc_page_row(page, scratch), number, &doc) == FC_E_MISSING, true);
        fc_index_doc_write(page, number, &(struct fc_index_doc){.generation = count, .name = fc_span_str("abc")});
        const struct fc_span row = fc_index_doc_page_row(page, scratch);
        assert_int_equal(row.len < FC_DOC_PAGE_BYTES, count <= FC_DOC_PAGE / 4);
        assert_int_equal(fc_index_doc_parse(row, number, &doc), FC_OK);
        assert_int_equal(doc.generation, count);
        assert_int_equal(fc_index_doc_page_expand(row, again), FC_OK);
        assert_memory_equal(again, page, sizeof page);
    }
}

static void test_sparse_columns(void **state)
{
    uint8_t row[] = {0, 2, 0, 0, 0, 9, 1, 223, 0, 0, 1, 0}, scratch[FC_COLUMN_PAGE_BYTES];
    uint32_t value;
    (void)state;
    const uint8_t *values = fc_column_page_values(fc_span(row, sizeof row), scratch);
    for (uint32_t place = 0; place < FC_COLUMN_PAGE; place++) {
        assert_int_equal(fc_column_page_value(fc_span(row, sizeof row), FC_COLUMN_PAGE + place, &value), FC_OK);
        assert_int_equal(value, (place == 2) * 9 + (place == FC_COLUMN_PAGE - 1) * 256);
        assert_int_equal(fc_get_be32(values + ((size_t)4 * place)), value);
    }
    assert_null(fc_column_page_values(fc_span(row, sizeof row - 1), scratch));
    row[7]++; /* beyond the page */
    assert_null(fc_column_page_values(fc_span(row, sizeof row), scratch));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_full),
        cmocka_unit_test(test_edges),
        cmocka_unit_test(test_damaged),
        cmocka_unit_test(test_documents),
        cmocka_unit_test(test_sparse_facets),
        cmocka_unit_test(test_sparse_documents),
        cmocka_unit_test(test_sparse_columns),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
