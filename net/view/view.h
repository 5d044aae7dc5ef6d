/* Which peers to hold links with. The core asks; a module answers. fc_view_all keeps a link to
 * every node it knows an endpoint of, up to a bound; net/view/registry.h has the view that scales,
 * sim/network/view_hyparview.h the one that papers compare with. */
#ifndef FC_NET_VIEW_H
#define FC_NET_VIEW_H

#include "store/util/crypto.h"
#include "store/util/limits.h"

struct fc_view;

enum { FC_VIEW_NAMED_MAX = 16 };

/* A node of the registry. */
struct fc_view_node {
    struct fc_key key;
    struct fc_hash participant; /* its operator */
    bool can_dial;              /* has an endpoint */
};

/* A node that is known before any registry is: from the configuration. */
struct fc_bootstrap {
    struct fc_key key;
    struct fc_span endpoint;
};

/* What a view may ask of its host, the core or a lighter node of a simulator. drop() and punish()
 * of an open peer come back as on_closed(), before they return; so may a send() or activate() to a
 * peer that takes no messages. */
struct fc_view_host {
    void *ctx;
    /* The registry of nodes. */
    bool (*find_node)(void *ctx, const struct fc_key *key, struct fc_view_node *out);
    size_t (*node_count)(void *ctx);
    void (*node_at)(void *ctx, size_t index, struct fc_view_node *out);
    /* An index of the nodes with an endpoint, as arguments for node_at, valid during one call to
     * the view. It saves scanning a large registry. May be NULL, or return NULL: there is no index.
     */
    const uint32_t *(*reachable)(void *ctx, size_t *count);
    /* A random node with an endpoint. One whose operator has n nodes gets 1/n of the weight, so that
     * running many gains nothing. False, or a node without an endpoint: this draw failed. */
    bool (*draw_node)(void *ctx, struct fc_view_node *out);
    /* Wants a link to a node; the core dials with backoff and jitter and reports back. */
    void (*dial)(void *ctx, const struct fc_key *key);
    void (*drop)(void *ctx, const struct fc_key *key);
    /* Sends a view message to an open peer; it arrives at on_message there. */
    void (*send)(void *ctx, const struct fc_key *key, struct fc_span bytes);
    /* News goes over the link to an open peer from now on. Until then a link is only there to be
     * asked over: both ends catch up by cursor. A link that closes is active no more. */
    void (*activate)(void *ctx, const struct fc_key *key);
    /* An active link will be dropped before long: news still goes over it, but what rests on it
     * should come to rest on others. */
    void (*retire)(void *ctx, const struct fc_key *key);
    /* To an open peer, as its pings show; 0: not measured. */
    uint64_t (*round_trip_us)(void *ctx, const struct fc_key *key);
    /* It sent what no honest node sends: loses its link, and is avoided for a time. */
    void (*punish)(void *ctx, const struct fc_key *key, const char *why);
    /* Whether this node has caught up with an open bootstrap peer since the link opened. NULL: that
     * takes no time. */
    bool (*has_synced)(void *ctx, const struct fc_key *key);
    /* Whether an open peer's answer may be queued behind a long message on this node's line. NULL:
     * it never is. */
    bool (*may_be_queued)(void *ctx, const struct fc_key *key);
    /* Whether the node is catching up from an open peer, and would lose work with the link.
     * NULL: it never is. */
    bool (*is_catching_up)(void *ctx, const struct fc_key *key);
    uint64_t (*random)(void *ctx, uint64_t below);
    struct fc_key self;
    uint32_t active_max;
    uint32_t dial_only_max; /* dial-only nodes served in addition; 0: the view's default */
    const struct fc_bootstrap *bootstrap;
    uint32_t bootstrap_count;
    /* Reports that one of the view's limits changed what it does. May be NULL. */
    void (*limit)(void *ctx, const char *code, uint64_t value);
    /* Writes the keys of the hubs that the operator named, and returns their number. Called in
     * on_membership. May be NULL. */
    uint32_t (*named)(void *ctx, struct fc_key keys[FC_VIEW_NAMED_MAX]);
    /* Whether the operators of two nodes are certified in the same country. May be NULL. */
    bool (*same_country)(void *ctx, const struct fc_view_node *a, const struct fc_view_node *b);
};

struct fc_view_ops {
    const char *name;
    uint32_t active_default; /* active_max when the configuration has none */
    enum fc_err (*create)(const struct fc_view_host *host, struct fc_view **view);
    void (*destroy)(struct fc_view *view);
    void (*on_membership)(struct fc_view *view, uint64_t now_us); /* the registry changed */
    /* Replaces the host's bootstrap list, and must not call the host; on_membership follows. NULL:
     * the list cannot be replaced. */
    void (*on_bootstrap)(struct fc_view *view, const struct fc_bootstrap *list, uint32_t count);
    void (*on_open)(struct fc_view *view, const struct fc_key *key, bool inbound, uint64_t now_us);
    void (*on_closed)(struct fc_view *view, const struct fc_key *key, uint64_t now_us);
    /* In place of on_closed where another link with the same peer stays, which may still have to
     * open: both ends had dialled. NULL: it makes no difference. */
    void (*on_replaced)(struct fc_view *view, const struct fc_key *key, uint64_t now_us);
    /* A dial of a node that this view wants came to nothing; the core will try again. */
    void (*on_unreachable)(struct fc_view *view, const struct fc_key *key, uint64_t now_us);
    void (*on_message)(struct fc_view *view, const struct fc_key *key, struct fc_span bytes,
                       uint64_t now_us);
    /* News is about to go over the active links. NULL: of no interest. */
    void (*on_news)(struct fc_view *view, uint64_t now_us);
    /* Whether this is a dial-only node that has dialled the hub only to compare data; and that such
     * a hub had a record that the node's own hubs did not supply. Neither calls the host. Both
     * NULL: the view makes no use of that. */
    bool (*audits_hub)(struct fc_view *view, const struct fc_key *key);
    void (*on_finding)(struct fc_view *view, const struct fc_key *key, uint64_t now_us);
    void (*on_tick)(struct fc_view *view, uint64_t now_us);
    uint64_t (*deadline_us)(const struct fc_view *view);
};
extern const struct fc_view_ops fc_view_all;

#endif
