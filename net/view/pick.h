/* For views: choosing nodes from the signed registry, and remembering a few for a while. */
#ifndef FC_NET_VIEW_PICK_H
#define FC_NET_VIEW_PICK_H

#include "net/view/view.h"

/* A node with an endpoint that `usable` takes: an operator first, then one of its nodes, so that an
 * operator with many nodes gets no more weight; a bootstrap peer when the registry has none. False:
 * none was found with a bounded number of tries. */
bool fc_view_pick(const struct fc_view_host *host, bool (*usable)(void *ctx, const struct fc_key *),
                  void *ctx, struct fc_key *out);

/* The same among the bootstrap peers only. */
bool fc_view_pick_bootstrap(const struct fc_view_host *host,
                            bool (*usable)(void *ctx, const struct fc_key *), void *ctx,
                            struct fc_key *out);

/* Iterator over the nodes with an endpoint, in an order that makes the first ones a fair sample. */
struct fc_view_walk {
    const struct fc_view_host *host;
    const uint32_t *index; /* the host's, or NULL */
    size_t count, step, at, visited;
};
struct fc_view_walk fc_view_walk_begin(const struct fc_view_host *host, uint64_t start);
bool fc_view_walk_next(struct fc_view_walk *walk, struct fc_view_node *out);
/* The number of nodes with an endpoint: exact below 64, and an estimate from there on. */
uint64_t fc_view_count_reachable(const struct fc_view_host *host);

/* Keys with an end to each; of too many the oldest gives way. All zero is empty. */
enum { FC_VIEW_NOTES_MAX = 64 };
struct fc_view_note {
    struct fc_key key;
    uint64_t until_us;
};
struct fc_view_notes {
    uint32_t count, cap, next;
    struct fc_view_note *list;
};
void fc_view_notes_finish(struct fc_view_notes *notes);
/* Notes it, or moves its end. Without the memory for one more the oldest gives way; to the first
 * there is none, and it is not noted. */
void fc_view_note(struct fc_view_notes *notes, const struct fc_key *key, uint64_t until_us);
bool fc_view_noted(const struct fc_view_notes *notes, const struct fc_key *key, uint64_t now_us);
/* Takes it out; false when it was not there. */
bool fc_view_unnote(struct fc_view_notes *notes, const struct fc_key *key);

/* Whether the node is a bootstrap node or has announced an endpoint. */
bool fc_view_can_dial(const struct fc_view_host *host, const struct fc_key *key);

#endif
