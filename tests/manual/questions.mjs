/* Asks the built site's search ordinary questions. The section that answers each must be shown
 * among the first three hits. This runs the search worker without a browser.
 *   argv: the site's folder */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { runInNewContext } from "node:vm";

const SETUP = 0, QUERY = 2; // the theme's message types
const site = process.argv[2];
const read = (...names) => readFileSync(path.join(site, ...names), "utf8");

let listener, reply;
const workers = "assets/javascripts/workers";
runInNewContext(read(workers, readdirSync(path.join(site, workers)).find((name) => name.endsWith(".js"))), {
  addEventListener: (type, callback) => listener = callback,
  postMessage: (message) => reply = message,
});
listener({ data: { type: SETUP, data: JSON.parse(read("search/search_index.json")) } });

/** Returns the best section of each of the three best pages. */
function firstHits(query) {
  listener({ data: { type: QUERY, data: query } });
  return reply.data.items.slice(0, 3).map(([best]) => best);
}

for (const [question, answer] of [
  ["How much RAM does a node need?", "operate/nodes.html#how-much-memory"],
  ["How do I rename our company?", "operate/federation.html#renaming"],
  ["my node is not syncing", "operate/troubleshooting.html#the-node-does-not-sync"],
  ["How do I kick out a member?", "govern/governing.html#removing-or-suspending"],
  ["I forgot my password", "operate/keys.html#a-lost-or-forgotten-passphrase"],
  ["Can I run it in Docker?", "operate/docker.html"],
  ["How do I upload an Excel file?", "publish/spreadsheets.html"],
  ["How do I make an offer visible to only some members?", "publish/restricted.html#making-an-offer-visible"],
  ["Why was my offer rejected?", "publish/publishing.html#when-an-offer-is-rejected"],
  ["How do I change the number of governors needed for a decision?", "govern/governing.html#changing-how-many"],
  ["How do I page through results in the API?", "use/api.html#paging"],
  ["How do I simulate a network partition?", "simulate/scenarios.html#simulating-a-network-partition"],
  ["rate limit", "operate/http.html#rate-limits"],
  ["upload my offers from an Excel file", "publish/spreadsheets.html#importing-offers"],
  ["How do I search for an exact phrase?", "use/searching.html#search-syntax"],
  ["Why do I see the same offer twice?", "use/searching.html#duplicates"],
  ["How often are sources refreshed?", "publish/harvesting.html#how-often"],
  ["How do I turn on debug logging?", "operate/monitoring.html#the-log"],
  ["Is there a health check endpoint?", "operate/monitoring.html#health-checks"],
  ["How do I create an API token?", "operate/http.html#creating-an-api-token"],
  ["Why is my credential shown as unverified?", "publish/verifying.html#when-a-credential-is-shown"],
  ["How do I simulate malicious nodes?", "simulate/scenarios.html#simulating-crashes"],
  ["My key was stolen, what now?", "start/questions.html#what-if-a-key-is-stolen"],
  ["I deleted an offer by mistake, can I undo it?", "start/questions.html#can-i-undo-a-deletion"],
  ["Can I see older versions of an offer?", "start/questions.html#can-i-see-old-versions"],
  ["What is a feed?", "start/index.html#glossary"],
  ["What do the exit codes mean?", "reference/commands-and-settings.html#exit-status"],
  ["kuberne", "operate/kubernetes.html"], // the reader is still typing
]) {
  const locations = firstHits(question).map(({ location }) => location);
  assert.ok(locations.some((location) => location.startsWith(answer)), `"${question}" finds ${locations.join(", ")}`);
}

// The protocol and the reference cover these topics too, but a guide comes first.
for (const topic of ["takedown", "restricted offers", "charter", "backup"]) {
  assert.doesNotMatch(firstHits(topic)[0].location, /^(reference|simulate|develop|source)\//, topic);
}

for (const query of ["", "how do I", "*:^~+(", "xyzzyx"]) {
  assert.equal(firstHits(query).length, 0, query);
}

// The theme inserts a hit's text as HTML.
assert.ok(firstHits("vcpu monthly 100EUR").every(({ text }) => !text.replace(/<\/?mark>/g, "").includes("<")));
