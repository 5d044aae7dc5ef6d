"""Operations on tokens, by the operator and by a participant's administrator."""

import json

from federation import Skip
from machines import Violation


def revoke_token(federation, step):
    node = step.pick(federation.usable())
    held = {f"{role} {who}": (role, who) for role, who in node.tokens if who}
    name, token = node.tokens.pop(held[step.pick(held)])
    node.must("token", "revoke", name)
    del node.callers[token]
    node.revoked_tokens.append(token)
    return "done"


def as_administrator(federation, step):
    """A node, a participant, a role, and a function that sends a request that concerns this role.

    Readers are only added where the feed is not signed: there, a reader's grant makes the node
    replace a lost reading key at a time that the model does not know.
    """
    node = step.pick(it for it in federation.usable() if it.process and it.is_under_test())
    participant = step.pick(it for it in federation.providers()
                            if not federation.feed(it).expired_at)
    role = "publisher" if node in (participant.signer, *participant.former_signers) else "reader"
    admin = step.pick(["owner", "owner", "publisher"])
    token = node.token(admin, participant)
    if admin == role:
        raise Skip
    node.must("grant", "add", node.tokens[admin, participant][0], "--participant", participant.id,
              "--role", "admin")

    def send(method, path, body=None):
        federation.hand_over_kill(node)
        answer = node.request(method, f"/v1/account/participants/{participant.id}/colleagues{path}",
                              body, token)
        if answer.status == 201:
            if admin == "publisher":
                raise Violation("4 administrator granted a role that she lacks", f"at {node}")
            made = json.loads(answer.text)
            node.callers[made["token"]] = participant.name if role == "reader" else None
            node.tokens[role, participant] = next(
                it["subject"] for it in node.must("grant", "list", "--json", quiet=True).objects()
                if it["user"] == made["colleague"]["user"]), made["token"]
        return answer.outcome
    return node, participant, role, send


def add_colleague(federation, step):
    """Later operations and checks use the new token."""
    _, _, role, send = as_administrator(federation, step)
    return send("POST", "", {"name": "Colleague", role: True})


def change_colleague(federation, step, replaces):
    """The old token is tried again later, and must be refused."""
    node, participant, role, send = as_administrator(federation, step)
    token = node.token(role, participant)
    user = json.loads(node.request("GET", "/v1/session", token=token, quiet=True).text)["user"]
    held = node.tokens.pop((role, participant))
    outcome = send("POST", f"/{user}/token") if replaces else send("DELETE", f"/{user}")
    if outcome == "done":
        del node.callers[token]
        node.revoked_tokens.append(token)
    elif outcome == "refused":
        node.tokens[role, participant] = held
    return outcome
