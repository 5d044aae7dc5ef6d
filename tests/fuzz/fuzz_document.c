/* Any bytes as a document: an answer or an error, and every answer within its bounds. */
#include <stdlib.h>
#include <string.h>

#include "store/model/description/document.h"
#include "tests/support/require.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check(const struct fc_document *document)
{
    require(document->key && document->media_type && document->kind && document->format);
    require(document->proof && strchr(document->key, ':') != NULL);
    require(strlen(document->key) <= FC_KEY_BYTES_MAX);
    require(strlen(document->media_type) <= FC_MEDIA_TYPE_BYTES_MAX);
    require(document->subject_count <= FC_DOCUMENT_SUBJECTS_MAX);
    for (uint32_t i = 0; i < document->keyword_count; i++)
        require(document->keywords[i][0] != '\0');
    for (uint32_t i = 0; i < document->theme_count; i++)
        require(document->themes[i][0] != '\0');
    for (uint32_t i = 0; i < document->subject_count; i++)
        require(strchr(document->subjects[i], ':') != NULL);
}

static void check_text(void *ctx, const struct fc_document_text *text)
{
    size_t *left = ctx;
    require(text->text.len > 0 && text->text.len <= *left);
    *left -= text->text.len;
}

/* What is held is shown whatever it is, with facts that are told apart. */
static void check_shown(struct fc_span bytes)
{
    struct fc_document document;
    size_t left = FC_DOCUMENT_TEXT_BYTES_MAX;
    bool seen[256] = {false};
    if (fc_document_show(bytes, &document, check_text, &left) != FC_OK)
        return;
    for (uint32_t i = 0; i < document.fact_count; i++) {
        const struct fc_document_fact *fact = &document.facts[i];
        require(fact->text && fact->text[0] != '\0');
        /* those of a field lie together */
        bool begins = i == 0 || fact->field != fact[-1].field;
        require(fact->field < 256 &&
                (!begins || !seen[fact->field] || fact->field == FC_FIELD_LICENSE));
        seen[fact->field] = true;
    }
    fc_document_finish(&document);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fc_document document, again;
    struct fc_error fault;
    enum fc_err err = fc_document_read(fc_span(data, size), &document, &fault);
    if (err == FC_OK) {
        check(&document);
        require(fc_document_read(fc_span(data, size), &again, NULL) == FC_OK);
        require(strcmp(document.key, again.key) == 0 && strcmp(document.kind, again.kind) == 0);
        fc_document_finish(&again);
    } else {
        require(err == FC_E_JSON || err == FC_E_SUBJECT || err == FC_E_BOUND || err == FC_E_NOMEM);
        require(fault.text[0] != '\0' && document.key == NULL);
    }
    fc_document_finish(&document);
    check_shown(fc_span(data, size));
    return 0;
}
