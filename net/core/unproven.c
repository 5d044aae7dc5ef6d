/* Bootstrap peers that are not known to be members. Being listed entitles a peer to nothing: this
 * node reads from it for a while, since what it holds may show that it is a member, and serves it
 * nothing until then. See docs/reference/protocol.md, "Bootstrap peers". */
#include "net/core/internal.h"
#include "net/session/cursor.h"
#include "net/session/listed_peers.h"
#include "net/session/table.h"

/* Starts to serve a peer that has turned out to be a member. Tells the view about it, and answers
 * the request that it sent meanwhile. */
static void promote(struct fc_core *core, struct fc_session *session)
{
    session->unproven = false;
    fc_session_wake(session);
    fc_cursor_note_synced(core, session);
    fc_greet_member(core, session);
    if (session->state == FC_SESSION_OPEN)
        fc_dispatch_postponed(core, session);
}

/* Whether a session with a peer that is not a known member may continue. During the handshake, the
 * peer only has to be on the bootstrap list. After it, the peer must be unproven and still be
 * allowed to prove its membership. */
static bool may_stay(struct fc_core *core, const struct fc_session *session)
{
    if (session->state != FC_SESSION_OPEN)
        return fc_listed_find(core, &session->key) != nullptr;
    return session->unproven && fc_greet_may_prove(core, session);
}

void fc_proof_review(struct fc_core *core)
{
    fc_listed_review(core);
    for (uint32_t i = 0; i < core->session_count; i++) {
        struct fc_session *session = core->sessions[i];
        if (session->state == FC_SESSION_CLOSED)
            continue;
        bool member = fc_greet_is_member(core, &session->key);
        if (member && session->unproven)
            promote(core, session);
        else if (!member && !may_stay(core, session))
            fc_session_close(core, session, FC_GOODBYE_MEMBER, "not a node of a member any more");
    }
}
