#include "node/control/i18n/control_sentence.h"

#include <stdio.h>

#include "store/util/append.h"

/* Appends a message, with the charter's numbers in place of {n}, {admit} and {quorum}. */
static void append_message(const struct fc_charter *charter, const char *message,
                           struct fc_buf *out)
{
    struct fc_span rest = fc_span_str(message);
    while (rest.len > 0) {
        fc_buf_put(out, fc_span_take(&rest, '{'));
        const struct fc_span name = fc_span_take(&rest, '}');
        if (fc_span_eq(name, fc_span_str("n")))
            fc_buf_format(out, "%u", charter->governor_count);
        else if (fc_span_eq(name, fc_span_str("admit")))
            fc_buf_format(out, "%u", charter->admit);
        else if (fc_span_eq(name, fc_span_str("quorum")))
            fc_buf_format(out, "%u", charter->quorum);
    }
}

/* These two return the messages for the sentence's clauses, if there are several governors. */
static const char *who_decides(const struct fc_charter *charter)
{
    if (charter->admit == 1)
        return "control.decide_any";
    if (charter->admit == charter->governor_count)
        return "control.decide_all";
    return "control.decide_some";
}

static const char *who_replaces(const struct fc_charter *charter)
{
    if (charter->quorum == charter->governor_count)
        return "control.replace_all";
    return "control.replace_some";
}

const char *fc_control_sentence(const struct fc_charter *charter, const struct fc_words *words,
                                char out[FC_CONTROL_SENTENCE_BYTES])
{
    struct fc_buf text = {};
    if (charter->governor_count == 1) {
        append_message(charter, fc_word(words, "control.one_key"), &text);
    } else {
        /* The first clause ends with its own punctuation, which differs between languages. */
        append_message(charter, fc_word(words, who_decides(charter)), &text);
        fc_buf_text(&text, " ");
        append_message(charter, fc_word(words, who_replaces(charter)), &text);
    }
    out[0] = 0;
    if (fc_buf_check(&text) == FC_OK)
        (void)snprintf(out, FC_CONTROL_SENTENCE_BYTES, "%.*s", (int)text.len,
                       (const char *)text.data);
    fc_buf_finish(&text);
    return out;
}
