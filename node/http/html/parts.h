/* The small parts that many pages are made of: icons, badges, notices, buttons and links. */
#ifndef FC_NODE_HTTP_HTML_PARTS_H
#define FC_NODE_HTTP_HTML_PARTS_H

#include "node/http/html/text.h"

enum { FC_COMPARED_MAX = 4 };

/* The markup of one of the symbols in node/web/index.html. */
#define FC_ICON(name)                                                                              \
    "<svg class=\"icon\" aria-hidden=\"true\"><use href=\"#icon-" name "\"/></svg>"

/* The attributes of a link to an address that a publisher has chosen. */
#define FC_ELSEWHERE " rel=\"nofollow ugc noreferrer noopener\" target=\"_blank\""

/* -- badges ------------------------------------------------------------------------------------ */

/* `state` is that of an entry, its content or a participant, such as "frozen". */
void fc_page_state_badge(struct fc_html_page *page, const char *state);
/* A badge for each bit of `warnings` (node/control/rpc/entry_warnings.h). */
void fc_page_warning_badges(struct fc_html_page *page, uint32_t warnings);
/* The same badges as text, such as "Active, Restricted". */
const char *fc_page_states_text(struct fc_html_page *page, uint32_t warnings, bool is_restricted);
void fc_page_kind_badge(struct fc_html_page *page, const char *kind); /* NULL appends nothing */
/* Also keeps the page's head from revealing anything. */
void fc_page_restricted_badge(struct fc_html_page *page);
/* `sync` is as fc_node_sync_in_full returns it. */
void fc_page_sync_badge(struct fc_buf *out, const struct fc_html_page *page, const char *sync);

/* -- notices ----------------------------------------------------------------------------------- */

enum fc_tone { FC_TONE_INFO, FC_TONE_WARN, FC_TONE_BAD };

/* `title` and `text` may be NULL. More can be appended before the end. */
void fc_page_notice_begin(struct fc_html_page *page, enum fc_tone tone, const char *title,
                          const char *text);
void fc_page_notice_end(struct fc_html_page *page);
void fc_page_notice(struct fc_html_page *page, enum fc_tone tone, const char *title,
                    const char *text);

/* Opens the <div> that stands in place of missing content. `title` and `text` are message keys, and
 * `text` may be NULL. */
void fc_page_empty_begin(struct fc_html_page *page, const char *icon, const char *title,
                         const char *text);

/* Opens a <section> with a heading; `title` is text. */
struct fc_page_block fc_page_card_begin(struct fc_html_page *page, const char *id,
                                        const char *title);

/* Opens a table that becomes cards on a phone, up to its first heading. */
void fc_page_table_begin(struct fc_html_page *page, const char *caption);

/* -- controls and links ------------------------------------------------------------------------ */

/* The checkbox that adds an offer to the comparison. */
void fc_page_compare_box(struct fc_html_page *page, const struct fc_hash *participant,
                         const struct fc_hash *key_hash, const char *name, bool is_restricted);

/* A value with a button that copies it. */
void fc_page_copied(struct fc_html_page *page, const char *text, bool is_link);

/* The links with which a governor proposes a decision; nothing for anyone else. `actions` ends with
 * NULL. `subject` is a participant's id, and perhaps "/" and the hash of an entry's key. */
void fc_page_governor_card(struct fc_html_page *page, const char *const *actions,
                           const char *subject);

/* Addresses that begin with the server's root, and keep the page's currency. */
const char *fc_page_entry_href(struct fc_html_page *page, const struct fc_hash *participant,
                               const struct fc_hash *key_hash);
const char *fc_page_provider_href(struct fc_html_page *page, const char *id);

/* The number of entries that a search can find or, without an index, that the replica holds. */
uint64_t fc_page_public_entries(struct fc_replica *replica);

#endif
