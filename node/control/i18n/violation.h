/* Describes a violation of a rule in the reader's language, from its code and parameters.
 * node/web/js/violation_text.js does the same in the browser. */
#ifndef FC_NODE_CONTROL_I18N_VIOLATION_H
#define FC_NODE_CONTROL_I18N_VIOLATION_H

#include "node/control/i18n/messages.h"
#include "store/util/json/json.h"

/* The description of one violation, as plain text. */
struct fc_violation_words {
    /* `subject` names the class and property concerned, `problem` says what is wrong, and `fix`
     * says how to correct it. */
    struct fc_buf subject, problem, fix;
    /* English text to show after `fix`, or NULL. It is borrowed from the violation. */
    const char *detail;
};

/* Describes `violation`, a JSON object as fc_violation_json writes it, in the language of `words`.
 * Free `out` with fc_violation_words_finish. */
void fc_violation_words(const struct fc_words *words, const struct fc_json_value *violation,
                        struct fc_violation_words *out);
/* The same, with the class and the property named as the offer editor names them. */
void fc_violation_words_labelled(const struct fc_words *words,
                                 const struct fc_json_value *violation,
                                 struct fc_violation_words *out);
void fc_violation_words_finish(struct fc_violation_words *text);

#endif
