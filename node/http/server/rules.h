/* The rule set in force, for handlers. */
#ifndef FC_NODE_HTTP_SERVER_RULES_H
#define FC_NODE_HTTP_SERVER_RULES_H

#include "node/http/server/http.h"
#include "store/derived/rules/validate_document.h"

/* Gives a reference to release, or NULL if the federation has no rule set. False: it has not
 * arrived or cannot be loaded, and the call has been answered 503. */
bool fc_http_ruleset(struct fc_http_call *call, struct fc_ruleset **rules);

/* Answers 200 with one of its files. */
void fc_http_reply_ruleset_file(struct fc_http_call *call, const struct fc_ruleset *rules,
                                const struct fc_ruleset_file *file);

struct fc_http_judged {     /* all zero is empty */
    struct fc_judge *judge; /* owns the judgement; NULL: there is no rule set */
    struct fc_hash rules;
    struct fc_judgement judgement;
};
/* Judges a document on this thread. `out` is empty, or was filled earlier in the same handler.
 * False: the call has been answered. */
bool fc_http_judge(struct fc_http_call *call, const struct fc_judge_input *input,
                   struct fc_http_judged *out);
void fc_http_judged_finish(struct fc_http_judged *judged);
/* One sentence with the first violations, or with the reason why it cannot be checked. */
enum { FC_HTTP_JUDGED_TEXT_BYTES = 500 };
char *fc_http_judged_text(const struct fc_judgement *judgement,
                          char out[FC_HTTP_JUDGED_TEXT_BYTES]);

/* Checks the document if the query has strict=true. False: it violates the rules or cannot be
 * checked, and the call has been answered 422 with the judgement; or it was answered otherwise. */
bool fc_http_conforms_if_strict(struct fc_http_call *call, struct fc_span document);

#endif
