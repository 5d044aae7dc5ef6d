/* Reads a price list through a mapping, a jq program that turns its records into the rows of a
 * sheet (docs/publish/mappings.md). */
#ifndef FC_NODE_FORMATS_LISTS_MAPPED_LIST_H
#define FC_NODE_FORMATS_LISTS_MAPPED_LIST_H

#include "node/formats/lists/price_list.h"

/* Receives a URL that is to be requested. `may_leave_host` is set for the fixed hosts of a shipped
 * mapping. */
typedef enum fc_err fc_list_request_each(void *ctx, const char *url, bool may_leave_host);

/* Checks that the mapping recognises a normalised response from `url`, and passes on what it
 * requests next. Errors are those of `each` and of fc_jq_run. */
enum fc_err fc_mapped_list_requests(const struct fc_list_settings *settings, const char *url,
                                    struct fc_span json, fc_list_request_each *each, void *ctx,
                                    struct fc_error *error);

/* Appends what the mapping states of its provider's law before it has seen a response, in the words
 * of law_summary.h. Errors are those of fc_jq_run. */
enum fc_err fc_mapped_list_law(const struct fc_list_settings *settings, struct fc_buf *summary);

/* Turns the list's responses into documents, or into the sheet of a register, and sets its results.
 * A record that fails is noted there. Returns FC_E_FORMAT with a message if the list as a whole is
 * unusable: a response is not recognised, the mapping fails, or no row results. Also returns the
 * errors of the sink and of fc_jq_run. `is_saved` says that the responses are from files. Without a
 * sink, it must be a register. */
enum fc_err fc_mapped_list_read(struct fc_price_list *list, bool is_saved,
                                const struct fc_list_sink *sink, struct fc_error *error);

#endif
