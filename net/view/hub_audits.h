/* When a dial-only node audits, and which hub.
 *
 * If all its hubs withhold a record, a dial-only node gets that record only by auditing an honest
 * hub. It therefore walks through the hubs' operators in a fixed, secret order: with d dishonest
 * operators to pass, an honest one comes within d + 1 audits. An audit is due by the clock alone,
 * so a hub that stalls one does not delay the next.
 *
 * A hub whose audit makes a finding (net/exchange/findings.h) becomes an additional link for a day,
 * so that later records come at once. Colluders can stage findings, so such a link never replaces a
 * ranked one, and there are at most two. These functions only decide; registry.c acts. */
#ifndef FC_NET_VIEW_HUB_AUDITS_H
#define FC_NET_VIEW_HUB_AUDITS_H

#include "net/view/pick.h"

#define FC_FOUND_LINK_US (UINT64_C(86400) * 1000000)

struct fc_registry_place;
struct fc_hub_audits { /* all zero at first */
    /* Keys the order. It is not the ranking's secret, because hubs can observe the order. */
    uint64_t secret;
    uint64_t position;   /* of the operator that was audited last */
    uint64_t at_us;      /* when the next audit is due; 0: none is planned */
    uint64_t near_at_us; /* when an audited hub may next compete for the near link */
};

/* Picks the hub to audit now. Returns false if no audit is due, or there is no hub for it. */
bool fc_hub_audits_pick(struct fc_view *view, struct fc_key *out);
uint64_t fc_hub_audits_deadline_us(const struct fc_view *view);

/* Whether the hub whose audit has just ended may compete for the near link. Colluders can place
 * hubs near their victim, so they get one such try in AUDIT_US, however often the node audits. */
bool fc_hub_audits_take_near_try(struct fc_view *view);

/* The oldest link that is due to a finding, if there are too many; or NULL. */
struct fc_registry_place *fc_hub_audits_surplus(struct fc_view *view);

/* For struct fc_view_ops. After a finding, the place has the purpose FOUND and is due. */
bool fc_hub_audits_includes(struct fc_view *view, const struct fc_key *key);
void fc_hub_audits_on_finding(struct fc_view *view, const struct fc_key *key, uint64_t now_us);

#endif
