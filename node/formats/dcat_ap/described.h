/* Set of the RDF nodes that an export has described, that is, made statements about.
 *
 * An export merges the entries of all participants into one graph, where anyone's statements about
 * an IRI would mix with its owner's. So only one participant may describe each node:
 * - If the IRI is an entry's key, that is its "holder". Of several participants with an entry under
 *   that key, the holder is the one with precedence (precedence.h).
 * - If the IRI is a participant's URL, it is that participant.
 * - If the IRI is in the domain of a participant's certificate, it is that participant.
 * - For any other IRI, it is the first participant to describe it, or to link it as a file.
 *
 * What others say about the node is left out. But an entry must not show another participant's
 * file in place of its own, so such details become blank nodes (details.h).
 *
 * Statements about one node in several entries of the same feed are merged. */
#ifndef FC_NODE_FORMATS_DCAT_AP_DESCRIBED_H
#define FC_NODE_FORMATS_DCAT_AP_DESCRIBED_H

#include "node/formats/dcat_ap/precedence.h"
#include "store/rdf/graph/rdf.h"

/* Visits an entry, which is given by its participant and key. */
typedef enum fc_err fc_dcat_entry_visitor(void *ctx, const struct fc_hash *participant,
                                          struct fc_span key);

/* Access to participants and other entries. */
struct fc_dcat_others {
    struct fc_dcat_members *members; /* NULL if no participants are known */
    /* Finds the participant whose entry takes precedence under a key (see fc_dcat_members_before),
     * or returns FC_E_MISSING. It is NULL if other entries are not available. */
    enum fc_err (*holder)(void *ctx, const char *key, struct fc_hash *participant);
    void *ctx;
    /* Calls `each` with the entries whose subject has this IRI although their key differs, such as
     * credentials. A result other than FC_OK stops it and is returned. May be NULL. */
    enum fc_err (*about)(void *ctx, const char *iri, fc_dcat_entry_visitor *each, void *each_ctx);
};

struct fc_dcat_described;

/* Creates an empty set. `others` must outlive it. With `once`, only one entry may describe each
 * node, even within a feed. Fails only with FC_E_NOMEM. */
enum fc_err fc_dcat_described_create(const struct fc_dcat_others *others, bool once,
                                     struct fc_dcat_described **described);
void fc_dcat_described_destroy(struct fc_dcat_described *described); /* NULL is fine */

/* Prevents any later description of the node. Fails only with FC_E_NOMEM. */
enum fc_err fc_dcat_described_reserve(struct fc_dcat_described *described, const char *iri);

/* Lets the caller do something only once per IRI in an export. Adds `iri` to an auxiliary set, for
 * which the caller chooses any non-empty name, `list`. Sets `*first` if the IRI was not in that set
 * yet. The described nodes are not affected. Fails only with FC_E_NOMEM. */
enum fc_err fc_dcat_described_first(struct fc_dcat_described *described, const char *list,
                                    const char *iri, bool *first);

/* Whether the node has been described. */
bool fc_dcat_described_has(const struct fc_dcat_described *described, const char *iri);

/* Filters a participant's sorted graph, whose main node is `key`: removes the statements that it
 * has no authority over or that were already exported, and records the remaining nodes as
 * described. If the main node is another participant's, nothing remains. Returns the store's
 * errors, or FC_E_NOMEM. */
enum fc_err fc_dcat_described_take(struct fc_dcat_described *described, struct fc_rdf *rdf,
                                   struct fc_span key, const struct fc_hash *participant);

#endif
