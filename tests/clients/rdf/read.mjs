// Reads a file's statements with parsers of others: N3.js, jsonld.js, rdfxml-streaming-parser.
import fs from 'node:fs';
import jsonld from 'jsonld';
import { Parser } from 'n3';
import { RdfXmlParser } from 'rdfxml-streaming-parser';

// Only public examples name a context. It is read from the public test data, and never fetched.
const known = [[/DCAT-AP\/releases\/.*context\.jsonld$/, 'dcat-ap-3.0.1/dcat-ap.jsonld'],
  [/^https:\/\/w3id\.org\/dspace\/2025\/1\/context\.jsonld$/, 'dsp-2025-1/context/dspace.jsonld']];
const load = async (url) => {
  const file = known.find(([pattern]) => pattern.test(url))?.[1];
  if (!file) throw new Error(`a context would be fetched: ${url}`);
  return { documentUrl: url, document: JSON.parse(fs.readFileSync(`${process.env.DATA}/${file}`, 'utf8')) };
};

function xml(text, base) {
  return new Promise((done, failed) => {
    const list = [];
    const parser = new RdfXmlParser({ baseIRI: base });
    parser.on('data', (quad) => list.push(quad)).on('error', failed).on('end', () => done(list));
    parser.end(text);
  });
}

export async function quads(file, base) {
  const text = fs.readFileSync(file, 'utf8');
  if (/\.(jsonld|json)$/.test(file)) {
    const nquads = await jsonld.toRDF(JSON.parse(text),
      { base, format: 'application/n-quads', documentLoader: load, safe: !base });
    return new Parser({ format: 'N-Quads' }).parse(nquads);
  }
  if (/\.(rdf|xml)$/.test(file)) return xml(text, base);
  const format = { nt: 'N-Triples', trig: 'TriG' }[file.replace(/^.*\./, '')] ?? 'Turtle';
  return new Parser({ baseIRI: base, format }).parse(text);
}
