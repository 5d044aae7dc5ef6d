/* Context-wide settings: @base, @vocab, @language, @direction. */
#include "store/rdf/graph/iri.h"
#include "store/rdf/jsonld/internal.h"

static bool is_null(const struct fc_json_view *value)
{
    return value && value->kind == FC_JSON_NULL;
}

static enum fc_err set_base(struct fc_ld *ld, struct fc_ld_context *context,
                            const struct fc_json_view *base)
{
    if (base->kind == FC_JSON_NULL) {
        context->base = fc_span(NULL, 0);
        return FC_OK;
    }
    bool text = base->kind == FC_JSON_TEXT;
    if (!text || (!fc_iri_is_absolute(base->text) && !context->base.data))
        return fc_ld_odd(ld, FC_LD_BASE_IRI, base->name, base->at,
                         text ? "relative, and there is no base IRI: ignored"
                              : "expected an IRI or null: ignored");
    fc_buf_clear(&ld->buf);
    fc_iri_resolve(context->base, base->text, &ld->buf);
    enum fc_err err = fc_buf_check(&ld->buf);
    return err == FC_OK ? fc_ld_join(ld, fc_buf_span(&ld->buf), fc_span("", 0), &context->base)
                        : err;
}

static enum fc_err set_vocab(struct fc_ld *ld, struct fc_ld_context *context,
                             const struct fc_json_view *vocab)
{
    struct fc_ld_iri iri = {0};
    if (vocab->kind == FC_JSON_NULL) {
        context->vocab = fc_span(NULL, 0);
        return FC_OK;
    }
    bool text = vocab->kind == FC_JSON_TEXT, relative = false;
    if (text && ld->options.mode_1_0 && !fc_ld_is_iri(vocab->text) && !fc_ld_is_blank(vocab->text))
        text = false;
    enum fc_err err = text ? fc_ld_expand_name(ld, context, vocab->text,
                                               fc_json_view_hash(vocab->text), &iri, &relative)
                           : FC_OK;
    if (err == FC_OK && relative)
        err = fc_ld_resolve(ld, context->base, vocab->text, vocab->at, &iri.text);
    if (err != FC_OK)
        return err;
    if (!iri.text.data)
        return fc_ld_odd(ld, FC_LD_VOCAB_MAPPING, vocab->name, vocab->at,
                         "expected an IRI or null: ignored");
    if (iri.text.len > FC_LD_TERM_BYTES_MAX)
        return fc_ld_refuse(ld, FC_LD_NO_FAULT, vocab->name, vocab->at,
                            "expands to more than 4,096 bytes");
    context->vocab = iri.text;
    return FC_OK;
}

static enum fc_err set_language(struct fc_ld *ld, struct fc_ld_context *context,
                                const struct fc_json_view *language,
                                const struct fc_json_view *direction)
{
    enum fc_err err = FC_OK;
    if (language && language->kind == FC_JSON_TEXT)
        context->language = language->text;
    else if (is_null(language))
        context->language = fc_span(NULL, 0);
    else if (language)
        err = fc_ld_odd(ld, FC_LD_DEFAULT_LANGUAGE, language->name, language->at,
                        "expected a language tag or null: ignored");
    if (err != FC_OK || !direction)
        return err;
    if (is_null(direction))
        context->direction = FC_LD_UNSAID;
    else if (fc_json_view_is(direction, "ltr") || fc_json_view_is(direction, "rtl"))
        context->direction = fc_json_view_is(direction, "ltr") ? FC_LD_LTR : FC_LD_RTL;
    else
        err = fc_ld_odd(ld, FC_LD_BASE_DIRECTION, direction->name, direction->at,
                        "expected \"ltr\", \"rtl\" or null: ignored");
    return err;
}

/* The entries that only control how the context is processed. */
static enum fc_err check_entries(struct fc_ld *ld, const struct fc_ld_entries *entries)
{
    static const enum fc_ld_keyword modern[] = {FC_LD_AT_IMPORT, FC_LD_AT_DIRECTION,
                                                FC_LD_AT_PROPAGATE};
    const struct fc_json_view *version = entries->is[FC_LD_AT_VERSION];
    const struct fc_json_view *propagate = entries->is[FC_LD_AT_PROPAGATE];
    const struct fc_json_view *protect = entries->is[FC_LD_AT_PROTECTED];
    bool number = version && (version->kind == FC_JSON_REAL || version->kind == FC_JSON_INT);
    enum fc_err err = FC_OK;
    if (version && !(number && fc_json_view_real(version) == 1.1))
        err = fc_ld_odd(ld, FC_LD_VERSION_VALUE, version->name, version->at,
                        "expected 1.1: read as 1.1");
    else if (version && ld->options.mode_1_0)
        err = fc_ld_refuse(ld, FC_LD_PROCESSING_MODE, version->name, version->at,
                           "not allowed in JSON-LD 1.0 processing mode");
    for (size_t i = 0; ld->options.mode_1_0 && i < 3 && err == FC_OK; i++)
        if (entries->is[modern[i]])
            err = fc_ld_odd(ld, FC_LD_CONTEXT_ENTRY, entries->is[modern[i]]->name,
                            entries->is[modern[i]]->at, "requires JSON-LD 1.1: ignored");
    if (err == FC_OK && propagate && propagate->kind != FC_JSON_BOOL)
        err = fc_ld_odd(ld, FC_LD_PROPAGATE_VALUE, propagate->name, propagate->at,
                        "expected true or false: ignored");
    if (err == FC_OK && protect && protect->kind != FC_JSON_BOOL)
        err = fc_ld_odd(ld, FC_LD_PROTECTED_VALUE, protect->name, protect->at,
                        "expected true or false: ignored");
    return err;
}

enum fc_err fc_ld_set(struct fc_ld *ld, struct fc_ld_context *context,
                      const struct fc_ld_entries *entries)
{
    enum fc_err err = check_entries(ld, entries);
    if (err == FC_OK && entries->is[FC_LD_AT_BASE])
        err = set_base(ld, context, entries->is[FC_LD_AT_BASE]);
    if (err == FC_OK && entries->is[FC_LD_AT_VOCAB])
        err = set_vocab(ld, context, entries->is[FC_LD_AT_VOCAB]);
    if (err == FC_OK)
        err = set_language(ld, context, entries->is[FC_LD_AT_LANGUAGE],
                           entries->is[FC_LD_AT_DIRECTION]);
    return err;
}
