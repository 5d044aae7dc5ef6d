/* What governors and owners do to feeds, as a node tells it: the follower ends with the same catalogue.
 *   node governed.mjs NODE      FEDCAT, SCRATCH: the program and where the node lives */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import path from "node:path";
import { Follower } from "../../node/web/js/proof/follow.js";
import { catchUp } from "./following.mjs";
import "../support/stale_connections.mjs";

const [node] = process.argv.slice(2), { FEDCAT: fedcat, SCRATCH: scratch } = process.env;
const fc = (...words) => execFileSync(fedcat, [...words, "--home", path.join(scratch, "solo")], { encoding: "utf8", stdio: ["ignore", "pipe", "pipe"] });
const key = (name) => ["--key", path.join(scratch, `${name}.key`)];
const governed = (...words) => fc(...words, ...key("alice"), ...key("carla"), "--submit", "--out", path.join(scratch, "governed.fcr"));
const { federation } = await (await fetch(`${node}/v1/status`)).json();
const follower = new Follower(federation);

/* Verdicts until the node and the follower hold the same. */
async function heard(wanted) {
  const verdicts = [];
  for (let left = 100; left > 0; left--) {
    await catchUp(follower, node, ({ verdict }) => verdicts.push(verdict));
    if (follower.digest() === JSON.parse(fc("digest", "--json")).digest && verdicts.includes(wanted)) return verdicts;
    await new Promise((done) => setTimeout(done, 100));
  }
  return assert.fail(`${wanted} did not come, or the digests differ: ${verdicts}`);
}

await heard("checked");
governed("revoke", "Participant p01", "--freeze", "--reason", "a lost key");
await heard("revoked");
governed("revoke", "Participant p02", "--remove", "--reason", "it left");
await heard("revoked");
fc("recover", "Operator of solo");
assert.ok(!(await heard("missing")).includes("checked"), "a new incarnation stands on what its owner held");
fc("charter", "rotate", "--name", "Renamed", ...key("alice"), ...key("carla"), "--out", path.join(scratch, "next.fcr"));
fc("submit", path.join(scratch, "next.fcr"));
await heard("checked");
governed("revoke", "Operator of solo", "--remove", "--reason", "under the new charter");
await heard("revoked");
console.log("a freeze, two removals, a recovery and a new charter: the same catalogue");
