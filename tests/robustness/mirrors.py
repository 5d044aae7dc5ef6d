"""Operations on a mirror of a public register, and on the identities that find its holders."""

import json

from attestations import pick_writer
from cloud import MIRROR_SOURCE, MIRRORED_SCHEME, rules_list
from federation import Skip
from governance import decide, governing
from sources import configure, when_idle

PATH = "/register.json"
MAPPING = f"""def kind: "register";
def records: .[][];
def row: {{Holder: "Holder", "Company number": .siren, Scheme: "{MIRRORED_SCHEME}", Status: "valid",
  Service: "Storage offer", Number: .siren}};
"""


def change_mirror(federation, step):
    governing(federation, step)
    keeper = federation.participants[federation.north.operator].id
    if rules_list(federation.north, "mirror", "mirrors") and step.one_in(2):
        return decide(federation, step, "rules", "mirror", "remove", keeper)
    return decide(federation, step, "rules", "mirror", "add", keeper, "--name", "Register",
                  "--url", federation.portal_url + PATH, "--scheme", MIRRORED_SCHEME)


def change_identity(federation, step):
    """Now and then a provider gets another's number, which may then count for neither."""
    governing(federation, step)
    others = set(federation.clouds) - {federation.north.operator}
    if not others:
        raise Skip
    cloud = federation.clouds[pick_writer(federation, step, among=others).participant.name]
    owner = step.pick(federation.clouds.values()) if step.one_in(4) else cloud
    return decide(federation, step, "rules", "identity", "set", cloud.participant.id,
                  "--number", owner.company_number)


def harvest_register(federation, step):
    """The register lists a stranger and most providers. The governors' decisions come first."""
    governing(federation, step)
    kill_after, federation.kill_after = federation.kill_after, None
    if not rules_list(federation.north, "mirror", "mirrors"):
        change_mirror(federation, step)
    if not rules_list(federation.north, "identity", "identities"):
        change_identity(federation, step)
    federation.kill_after = kill_after

    writer = pick_writer(federation, step, among={federation.north.operator})
    numbers = [it.company_number for it in federation.clouds.values() if not step.one_in(4)]
    federation.serve(PATH, json.dumps([{"siren": it} for it in ["siren:999", *numbers]]))
    configure(writer, "add", federation.portal_url + PATH, "--name", MIRROR_SOURCE, "--any-address",
              "--as", writer.participant.key_name,
              "--map", federation.site.write("register.jq", MAPPING))
    outcome = when_idle(writer, "run", MIRROR_SOURCE, "--max-delete", "100%").outcome
    writer.end()
    return outcome
