/* Verdicts on server-rendered pages; node/web/js/verdict_view.js shows the same. Without rules in
 * force, these append nothing. */
#ifndef FC_NODE_HTTP_HTML_VERDICTS_H
#define FC_NODE_HTTP_HTML_VERDICTS_H

#include "node/http/html/layout.h"
#include "node/state/sources/source.h"
#include "store/search/read/result.h"

/* A badge, unless no rule applies. */
void fc_page_verdict_badge(struct fc_page *page, enum fc_verdict verdict);
/* Says so if a search by verdict is incomplete, or has no rules to go by. */
void fc_page_verdict_note(struct fc_page *page, const struct fc_query_result *result);
/* A section with the entry's violations. */
void fc_page_entry_verdict(struct fc_page *page, struct fc_replica *replica,
                           const struct fc_hash *participant, const struct fc_hash *key_hash);
/* A section with the report. */
void fc_page_participant_violations(struct fc_page *page, struct fc_replica *replica,
                                    const struct fc_hash *participant);
void fc_page_source_violations(struct fc_page *page, struct fc_replica *replica,
                               const struct fc_source *source);

#endif
