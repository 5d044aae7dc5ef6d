/* Writes the index rows that identify documents. A document is an indexed entry, and has a number.
 *
 * - An ENTRY row maps an entry to its document number.
 * - A DOCS row maps a page of consecutive numbers back to their entries, and holds their names in
 *   folded form (lower case, without accents).
 * - A WRITTEN_NAME row holds a name as it is written, if folding loses detail.
 *
 * Documents mostly arrive in number order, so the page that they share stays open in memory and is
 * written once. */
#include "store/index/postings/internal.h"

#include <string.h>

/* An empty page is deleted. */
enum fc_err fc_doc_pages_close(struct fc_doc_pages *pages, struct fc_index *index)
{
    uint8_t scratch[FC_DOC_PAGE_BYTES];
    if (!pages->open)
        return FC_OK;
    struct fc_index_key key = fc_index_key_doc(FC_INDEX_DOCS, pages->number);
    pages->open = false;
    const struct fc_span row = fc_index_doc_page_row(pages->page, scratch);
    if (row.len > 0)
        return fc_index_row_put(index, &key, row);
    if (!pages->is_stored)
        return FC_OK;
    return fc_index_row_del(index, &key);
}

static enum fc_err open_page_of(struct fc_doc_pages *pages, struct fc_index *index, uint32_t doc)
{
    if (pages->open && pages->number == doc / FC_DOC_PAGE)
        return FC_OK;

    struct fc_index_key key = fc_index_key_page(doc);
    struct fc_span row;
    enum fc_err err = fc_doc_pages_close(pages, index);
    if (err != FC_OK)
        return err;
    err = fc_index_row_get(index->txn, &key, &row);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;

    pages->is_stored = err == FC_OK;
    if (!pages->is_stored)
        memset(pages->page, 0, sizeof pages->page);
    else if (fc_index_doc_page_expand(row, pages->page) != FC_OK)
        return FC_E_CORRUPT;
    pages->number = doc / FC_DOC_PAGE;
    pages->open = true;
    return FC_OK;
}

enum fc_err fc_doc_pages_add(struct fc_doc_pages *pages, struct fc_index *index,
                             uint32_t generation, uint32_t doc, const struct fc_hash *key_hash,
                             struct fc_span terms)
{
    struct fc_index_key entry_key = fc_index_key_entry(generation, key_hash);
    struct fc_index_key name_key = fc_index_key_doc(FC_INDEX_WRITTEN_NAME, doc);
    struct fc_index_doc row = {.generation = generation, .key_hash = *key_hash};
    struct fc_span bytes, written = {};
    uint8_t tag, doc_number[4];
    fc_put_be32(doc_number, doc);

    struct fc_span items = fc_span(terms.data + FC_TERMS_HEAD, terms.len - FC_TERMS_HEAD);
    while (fc_terms_next(&items, &tag, &bytes)) {
        if (tag == FC_TAG_NAME && bytes.len <= FC_INDEX_NAME_BYTES)
            row.name = bytes;
        if (tag == FC_TAG_WRITTEN_NAME)
            written = bytes;
    }
    /* `written` records in the page that the document has a WRITTEN_NAME row. */
    row.written = written.len > 0;

    enum fc_err err = fc_index_row_put(index, &entry_key, fc_span(doc_number, sizeof doc_number));
    if (err == FC_OK && row.written)
        err = fc_index_row_put(index, &name_key, written);
    if (err == FC_OK)
        err = open_page_of(pages, index, doc);
    if (err == FC_OK)
        fc_index_doc_write(pages->page, doc, &row);
    return err;
}

enum fc_err fc_doc_pages_remove(struct fc_doc_pages *pages, struct fc_index *index, uint32_t doc)
{
    struct fc_index_key name = fc_index_key_doc(FC_INDEX_WRITTEN_NAME, doc);
    enum fc_err err = fc_index_row_del(index, &name);
    if (err == FC_OK)
        err = open_page_of(pages, index, doc);
    if (err == FC_OK)
        fc_index_doc_write(pages->page, doc, nullptr);
    return err;
}
