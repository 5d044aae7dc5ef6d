// What catalogues say of their entries, and an export of them does not.
//   node lost.mjs EXPORT CATALOGUE... [-- EXPORT CATALOGUE...]...
// Prints each statement that is lost; ends with 1 if there is one. A value may be written in another
// form that says the same.
import { quads } from './read.mjs';

const TYPE = 'http://www.w3.org/1999/02/22-rdf-syntax-ns#type';
const DCAT = 'http://www.w3.org/ns/dcat#';
const ENTRIES = ['Dataset', 'DataService', 'DatasetSeries'].map((name) => DCAT + name);
const FRAME = ['Catalog', 'CatalogRecord'].map((name) => DCAT + name);
const LISTS = ['dataset', 'service', 'resource'].map((name) => DCAT + name);
// Names of one file type or language.
const NAMES = [['de', 'deu'], ['en', 'eng'], ['csv', 'text/csv'], ['json', 'application/json'], ['geojson', 'application/geo+json'],
  ['wms', 'wms_srvc'], ['rdf_turtle', 'text/turtle'], ['xml', 'application/xml']];

class Graph {
  constructor(list) {
    this.of = new Map();
    for (const quad of list) {
      const key = this.id(quad.subject);
      if (!this.of.has(key)) this.of.set(key, []);
      this.of.get(key).push(quad);
    }
  }
  id(term) { return `${term.termType[0]}${term.value}`; }
  about(term) { return term.termType === 'Literal' ? [] : this.of.get(this.id(term)) ?? []; }
  is(term, classes) {
    return this.about(term).some((q) => q.predicate.value === TYPE && classes.includes(q.object.value));
  }
}

// Entries, and what they lead to.
function described(graph) {
  const queue = [], seen = new Set();
  const visit = (term) => {
    if (seen.has(graph.id(term)) || graph.is(term, FRAME)) return;
    seen.add(graph.id(term));
    queue.push(term);
  };
  for (const list of graph.of.values()) {
    if (graph.is(list[0].subject, ENTRIES)) visit(list[0].subject);
    for (const quad of list) if (LISTS.includes(quad.predicate.value)) visit(quad.object);
  }
  for (const term of queue) {
    for (const quad of graph.about(term)) {
      if (graph.about(quad.object).length > 0 && quad.predicate.value !== TYPE) visit(quad.object);
    }
  }
  return queue;
}

function moment(text) {
  const [, day, time, zone] = /^(\d{4}(?:-\d\d){0,2})(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?)(.*))?$/i.exec(text) ?? [];
  if (!day) return null;
  const hours = /^([+-]\d\d):?(\d\d)?$/.exec(zone ?? '');
  return [day, time && (time.length === 5 ? `${time}:00` : time),
    hours ? `${hours[1]}:${hours[2] ?? '00'}` : zone?.toUpperCase()].join(' ');
}
function namesOf(text) {
  const name = text.toLowerCase().replace(/^.*\/(file-type|media-types|language)\//, '').replace(/^\./, '');
  return NAMES.find((names) => names.includes(name)) ?? [name];
}
function sameValue(a, b) {
  if (a.value === b.value) return (a.language ?? '').toLowerCase() === (b.language ?? '').toLowerCase();
  if (b.termType === 'NamedNode') {
    return encodeURI(a.value) === b.value || namesOf(a.value).some((name) => namesOf(b.value).includes(name));
  }
  if (a.termType !== 'Literal' || b.termType !== 'Literal') return false;
  if (a.value.trim() && Number(a.value) === Number(b.value)) return true;
  return moment(a.value) !== null && moment(a.value) === moment(b.value);
}

// Whether a node of the export says all that one of the catalogue's does; blank nodes by what they say.
function says(from, to, quad, subject, depth) {
  return to.about(subject).some((other) => other.predicate.value === quad.predicate.value &&
    (quad.object.termType !== 'BlankNode' ? sameValue(quad.object, other.object)
      : other.object.termType === 'BlankNode' && (depth === 0 ||
        from.about(quad.object).every((q) => says(from, to, q, other.object, depth - 1)))));
}

const base = 'https://base.example/'; // of catalogues that have none of their own
let looked = 0, lost = 0;
async function compare(out, catalogues) {
  const to = new Graph(await quads(out));
  for (const file of catalogues) {
    const from = new Graph(await quads(file, base));
    for (const quad of described(from).flatMap((term) => from.about(term))) {
      if (quad.subject.termType === 'BlankNode') continue; // looked at where something leads to it
      looked++;
      if (says(from, to, quad, quad.subject, 8)) continue;
      lost++;
      console.log(`${out}, ${file}: <${quad.subject.value}> ${quad.predicate.value} ${quad.object.value}`);
    }
  }
}

const groups = [[]];
for (const arg of process.argv.slice(2)) {
  if (arg === '--') groups.push([]);
  else groups.at(-1).push(arg);
}
for (const [out, ...catalogues] of groups) await compare(out, catalogues);
console.log(`${looked} statements, ${lost} lost`);
process.exit(lost > 0 || looked === 0 ? 1 : 0);
