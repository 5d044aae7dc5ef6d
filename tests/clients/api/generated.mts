// A client with types that openapi-typescript generates from a node's description. It continues
// the example of docs/use/api.md, and has no casts, `any` or non-null assertions.
import createClient from "openapi-fetch";
import type { paths } from "./fedcat.js";

function need<T>(result: { data?: T; response: Response }): T {
  if (result.data === undefined) throw new Error(`${result.response.url}: ${result.response.status}`);
  return result.data;
}

function expect<T>(what: string, actual: T, wanted: T): void {
  if (actual !== wanted) throw new Error(`${what} is ${actual} instead of ${wanted}`);
}

export async function run(baseUrl: string, token: string): Promise<void> {
  const api = createClient<paths>({ baseUrl, headers: { Authorization: `Bearer ${token}` } });
  const { participants } = need(await api.GET("/v1/participants", { params: { query: { limit: 10 } } }));
  const path = { participant: participants[0].participant };
  const { cursor } = need(await api.GET("/v1/changes", { params: { query: { after: "now" } } }));

  const body = { id: "urn:example:trams", type: "gx:ServiceOffering", "gx:name": "Trams of Ghent" };
  const written = need(await api.POST("/v1/participants/{participant}/entries", { params: { path }, body }));
  expect("changed", written.changed, true);
  const text = '{ "id": "urn:example:buses", "type": "gx:ServiceOffering", "gx:name": "Buses" }\n';
  const verbatim = need(await api.POST("/v1/participants/{participant}/entries",
    { params: { path }, body: text, bodySerializer: (it) => it }));
  const read = await api.GET("/v1/participants/{participant}/entries/{key}",
    { params: { path: { ...path, key: verbatim.key_hash } }, parseAs: "text" });
  expect("the document", need(read), text);
  const refused = await api.POST("/v1/participants/{participant}/entries", { params: { path }, body: {} });
  expect("the status of a document without an id", refused.error?.status, 400);

  const names: (string | null | undefined)[] = [];
  for (let after: string | undefined, more = true; more; more = after !== undefined) {
    const { data, error } = await api.GET("/v1/participants/{participant}/entries",
      { params: { path, query: { limit: 1, about: true, after } } });
    if (error) throw new Error(error.detail);
    names.push(...data.entries.map((entry) => entry.about?.name));
    after = data.next ?? undefined;
  }
  expect("both are listed", names.includes("Buses") && names.includes("Trams of Ghent"), true);

  const found = need(await api.GET("/v1/search",
    { params: { query: { q: "trams", kind: ["service", "dataset"], exact: true, facets: "kind" } } }));
  expect("the hit", found.hits[0].key_hash, written.key_hash);
  expect("the count", found.facets.kind.values[0].count, 1);
  const chosen = need(await api.POST("/v1/search",
    { body: { q: "trams", chosen: { kind: ["service"], price: ["paid"] }, sort: "newest" } }));
  expect("the number of paid offers", chosen.total, 0);

  const news = need(await api.GET("/v1/changes", { params: { query: { after: cursor, wait: 30, signed: true } } }));
  const keys = news.changes.flatMap((change) => change.feed?.ops ?? []).map((op) => op.key);
  expect("the changes", keys.join(), "urn:example:trams,urn:example:buses");
  const stream = need(await api.GET("/v1/changes/stream",
    { params: { query: { after: cursor } }, headers: { Accept: "text/event-stream" }, parseAs: "stream" }));
  const reader = stream?.pipeThrough(new TextDecoderStream()).getReader();
  for (let events = ""; !events.includes("urn:example:buses");) {
    const part = await reader?.read();
    if (!part || part.done) throw new Error("the stream ended early");
    events += part.value;
  }
  await reader?.cancel();

  const entry = { params: { path: { ...path, key: written.key_hash } } };
  need(await api.PUT("/v1/participants/{participant}/entries/{key}", { ...entry, body: { ...body, "gx:name": "Trams" } }));
  need(await api.PUT("/v1/participants/{participant}/entries/{key}/status", { ...entry, body: { status: "ended" } }));
  expect("the status", need(await api.GET("/v1/participants/{participant}/entries/{key}/meta", entry)).status, "ended");
  expect("deleted", need(await api.DELETE("/v1/participants/{participant}/entries/{key}", entry)).changed, true);
}
