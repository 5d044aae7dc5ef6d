/* Shows whether entries conform to the rule set, and which rules they violate. */
#ifndef FC_NODE_HTTP_HTML_VERDICTS_H
#define FC_NODE_HTTP_HTML_VERDICTS_H

#include "node/http/html/parts.h"
#include "node/state/sources/source.h"
#include "store/derived/rules/verdict.h"

/* Appends a badge for the verdict, unless no rule applies. */
void fc_page_verdict_badge(struct fc_html_page *page, enum fc_verdict verdict);

/* Returns an entry's verdict with its violations, as the API has it, or NULL if no rules are in
 * force. The caller frees it. */
struct fc_json_value *fc_verdict_explanation(struct fc_replica *replica,
                                             const struct fc_hash *participant,
                                             const struct fc_hash *key_hash);

/* Appends a section with those violations, if there are any. Accepts NULL. */
void fc_page_entry_verdict(struct fc_html_page *page, const struct fc_json_value *explanation);

/* These append a section that summarises the violations of a participant's or a source's
 * entries. */
void fc_page_participant_violations(struct fc_html_page *page, struct fc_replica *replica,
                                    const struct fc_hash *participant);
void fc_page_source_violations(struct fc_html_page *page, struct fc_replica *replica,
                               const struct fc_source *source);

#endif
