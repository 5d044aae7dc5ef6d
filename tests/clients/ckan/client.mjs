// The client side of tests/e2e/http/test_ckan.sh: node client.mjs SITE STEP [ARGUMENT]
import assert from "node:assert/strict";
import portal from "@portaljs/ckan-api-client-js";

const [site, step, argument] = process.argv.slice(2);
const client = portal.default;
const SETS = 1010;

/** @type {(action: string, json?: object) => Promise<any>} */
const call = async (action, json = {}) =>
  (await client.post(action, { ckanUrl: site, json })).result;
/** @type {(json: object) => Promise<any>} */
const search = (json) => call("package_search", json);
/** @type {(json: object, field: string) => Promise<string[]>} */
const column = async (json, field) =>
  (await search({ rows: 1000, fl: field, ...json })).results.map(
    (/** @type {any} */ one) => one[field],
  );

/** Two sets are described in full; the others make the lists longer than any page. */
function catalogue() {
  console.log(`@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> .
    @prefix xsd: <http://www.w3.org/2001/XMLSchema#> . @base <https://data.example/set/> .
    <1> dcat:keyword "air quality"; dct:issued "2019-05-01"^^xsd:date; dct:modified "2020-01-01"^^xsd:date;
      dct:license <https://creativecommons.org/licenses/by/4.0/>;
      dcat:theme <http://publications.europa.eu/resource/authority/data-theme/ENVI>;
      dcat:distribution [ a dcat:Distribution; dct:title "Readings"; dct:format "csv";
        dcat:downloadURL <https://data.example/1.csv>; dcat:byteSize 120 ] .
    <4> dcat:keyword "air", "secret"; dct:issued "2018-01-01"^^xsd:date .`);
  for (let i = 1; i <= SETS; i++) {
    const parity = i % 2 ? "odd" : "even";
    console.log(`<${i}> a dcat:Dataset; dct:title "Set ${String(i).padStart(4, "0")}"@en;
      dct:description "An ${parity} number"@en; dcat:keyword "${parity}" .`);
  }
}

async function packages() {
  const [found] = (await search({ fq: 'tags:"air quality"' })).results;
  const shown = (await client.get(`package_show?id=${found.name}`, { ckanUrl: site })).result;
  assert.deepEqual(shown, found);
  assert.match(shown.id, /^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/);
  const [file] = shown.resources;
  assert.deepEqual(
    [shown.title, shown.license_id, shown.isopen, shown.metadata_created, shown.num_tags],
    ["Set 0001", "CC-BY-4.0", true, "2019-05-01T00:00:00.000000", 2],
  );
  assert.deepEqual([file.url, file.format, file.size], ["https://data.example/1.csv", "CSV", 120]);
  const link = shown.extras.find((/** @type {any} */ one) => one.key === "fedcat_document");
  assert.equal((await fetch(link.value)).status, 200);
  const owner = await call("organization_show", { id: shown.owner_org, include_datasets: false });
  assert.deepEqual([owner.title, owner.package_count], ["Operator of solo", SETS]);
  assert.equal(owner.packages, undefined);
  const listed = await call("organization_show", { id: owner.name, include_datasets: true });
  assert.equal(listed.package_count, SETS);
  assert.deepEqual(listed.packages, (await search({ fq: `owner_org:${owner.id}` })).results);
  assert.equal(listed.packages.length, 10);
  const group = await call("group_show", { id: shown.groups[0].id, include_datasets: true });
  assert.deepEqual([group.package_count, group.packages], [1, [shown]]);
  assert.equal((await call("tag_show", { id: "odd", include_datasets: true })).packages.length, 505);
  assert.deepEqual(await call("resource_show", { id: file.id }), file);
  assert.equal((await call("organization_list", { sort: "package_count" }))[0], owner.name);
  assert.deepEqual(await call("group_list"), [shown.groups[0].name]);
  assert.deepEqual(await call("tag_list", { query: "AIR" }), ["air", "air quality"]);
  const licenses = await call("license_list");
  assert.ok(licenses.some((/** @type {any} */ one) => one.id === shown.license_id));
  assert.equal((await call("status_show")).site_url, site);
  assert.equal(await call("site_read"), true);
  return shown;
}

/** @param {any} first */
async function filters(first) {
  const owner = `organization:${first.organization.name}`;
  for (const [json, count] of /** @type {[object, number][]} */ ([
    [{ q: "*:*", fq: "+dataset_type:dataset -type:harvest" }, SETS + 1],
    [{ q: "odd number" }, SETS / 2],
    [{ q: "title:0001 OR notes:even" }, SETS / 2 + 1],
    [{ fq: "tags:air" }, 1],
    [{ fq: "tags:air*" }, 2],
    [{ fq: "tags:(odd OR air) -res_format:CSV" }, SETS / 2],
    [{ fq: `-${owner}` }, 1],
    [{ fq: `${owner} OR organization:nobody`, fq_list: ["tags:odd", "-license_id:*"] }, 504],
    [{ fq: `groups:${first.groups[0].name} id:${first.id}` }, 1],
    [{ fq: "metadata_modified:[NOW-1DAY TO *]" }, SETS + 1],
    [{ fq: "metadata_modified:[* TO NOW-1DAY]" }, 0],
    [{ fq: "groups:* res_format:C* license_id:CC-BY-4.0" }, 1],
  ])) {
    assert.equal((await search({ ...json, rows: 0 })).count, count, JSON.stringify(json));
  }
  const body = new URLSearchParams({ "facet.field": '["tags","res_format"]', "facet.limit": "2" });
  const url = `${site}/api/action/package_search`;
  const { result } = await (await fetch(url, { method: "POST", body })).json();
  assert.deepEqual(result.facets, { tags: { even: 505, odd: 505 }, res_format: { CSV: 1 } });
  assert.deepEqual(result.search_facets.res_format.items, [
    { name: "CSV", display_name: "CSV", count: 1 },
  ]);
}

async function paging() {
  // As ckanapi's dump and CKAN's harvester ask.
  const flags = { include_private: false, include_drafts: false, include_deleted: false };
  const names = await call("package_list", flags);
  assert.deepEqual(names, [...new Set(names)].sort());
  assert.equal(names.length, SETS + 1);
  await call("package_show", { id: names[0], include_datasets: false, include_password_hash: true });
  assert.deepEqual(await column({ sort: "id asc", start: 1000 }, "id"), names.slice(1000));
  assert.deepEqual(await call("package_list", { offset: 500, limit: 2 }), names.slice(500, 502));
  assert.deepEqual(await column({ sort: "name desc", rows: 1 }, "name"), names.slice(-1));
  const after = { fq: `id:{"${names[7]}" TO ${names[9]}]`, sort: "id asc" };
  assert.deepEqual(await column(after, "id"), names.slice(8, 10));
  assert.equal(new Set(await column({ q: "odd", start: 5 }, "id")).size, 500);
  const titles = await column({ fq: "tags:odd", sort: "title_string desc" }, "title");
  assert.deepEqual([titles.length, titles], [505, [...titles].sort().reverse()]);
  const times = await column({ sort: "metadata_modified desc" }, "metadata_modified");
  assert.deepEqual(times, [...times].sort().reverse());
}

async function errors() {
  for (const [path, status, type] of [
    ["package_search?fq=author:me", 400, "Search Query Error"],
    ["package_search?fq=type:harvest+author:me", 400, "Search Query Error"],
    ["package_search?q=water~2", 400, "Search Query Error"],
    ["package_search?fq=metadata_modified:[yesterday+TO+*]", 400, "Search Query Error"],
    ["package_search?sort=views_recent+desc", 400, "Search Query Error"],
    ["package_search?sort=metadata_created+asc", 400, "Search Query Error"],
    ["package_search?fq=id:ab*", 400, "Search Query Error"],
    ["package_search?facet.field=author", 400, "Search Query Error"],
    ["package_search?rows=-1", 409, "Validation Error"],
    ["package_search?q=a&q=b", 409, "Validation Error"],
    ["package_search?include_private=perhaps", 409, "Validation Error"],
    ["package_search?defType=edismax", 409, "Validation Error"],
    ["package_show", 409, "Validation Error"],
    ["package_show?id=nothing", 404, "Not Found Error"],
    ["resource_show", 409, "Validation Error"],
    ["resource_show?id=nothing", 404, "Not Found Error"],
    ["resource_show?id=00000000-0000-4000-8000-000000000000", 404, "Not Found Error"],
    ["package_create", 400, "Bad Request"],
  ]) {
    const response = await fetch(`${site}/api/action/${path}`);
    const { success, error } = await response.json();
    assert.deepEqual([path, response.status, success, error?.__type], [path, status, false, type]);
  }
}

if (step === "catalogue") {
  catalogue();
} else if (step === "read") {
  await filters(await packages());
  await paging();
  await errors();
} else if (step === "latest") {
  console.log((await column({ rows: 1 }, "metadata_modified"))[0]);
} else {
  assert.deepEqual(await column({ fq: `metadata_modified:{${argument}Z TO *]` }, "title"), [
    "Set 0001",
  ]);
  assert.deepEqual(await call("tag_list"), ["air quality", "even", "odd"]);
}
