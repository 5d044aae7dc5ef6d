// The example of api.md with fetch, as its reader writes it; it follows changes as a stream.
//   client.mjs ADDRESS TOKEN
import { deepEqual, equal, ok } from "node:assert/strict";

const [node, token] = process.argv.slice(2);
const id = "https://example.org/data/ferries";
const document = {
  "@context": { dcat: "http://www.w3.org/ns/dcat#", dct: "http://purl.org/dc/terms/" },
  "@id": id, "@type": "dcat:Dataset", "dct:title": "Ferries on their way",
};

async function ask(path, method = "GET", body) {
  const answer = await fetch(new URL(path, node), {
    method, body: body && JSON.stringify(body), headers: { Authorization: `Bearer ${token}` },
  });
  const said = await answer.json();
  if (!answer.ok) throw new Error(`${method} ${path}: ${said.detail}`);
  return said;
}

/** The events of a stream, one after another. */
async function* events(path) {
  const stop = new AbortController();
  const answer = await fetch(new URL(path, node), { headers: { Accept: "text/event-stream" }, signal: stop.signal });
  let text = "";
  try {
    for await (const part of answer.body.pipeThrough(new TextDecoderStream())) {
      const whole = (text + part).split("\n\n");
      text = whole.pop();
      for (const event of whole) {
        const data = event.split("\n").find((line) => line.startsWith("data: "));
        if (data) yield JSON.parse(data.slice(6));
      }
    }
  } finally {
    stop.abort();
  }
}

const { operator } = await ask("/v1/status");
const { cursor } = await ask("/v1/changes?after=now");
const published = await ask(`/v1/participants/${operator}/entries`, "POST", document);
ok(published.changed);

const { hits } = await ask("/v1/search", "POST", { q: "ferries", chosen: { participant: ["Nimbus Cloud"] } });
equal(hits[0].name.text, "Ferries on their way");
deepEqual(await ask(hits[0].href), document);

for await (const change of events(`/v1/changes?after=${cursor}`)) {
  if (!change.feed?.ops?.some((op) => op.key === id)) continue;
  equal(change.participant, operator);
  break;
}

ok((await ask(published.href, "DELETE")).changed);
equal((await ask("/v1/search?q=ferries")).total, 0);
