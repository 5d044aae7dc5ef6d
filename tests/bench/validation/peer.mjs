// Validates a Turtle file with shacl-engine, as its README shows, and prints the results as JSON.
//   node peer.mjs DATA SHAPES
import { createReadStream } from "node:fs";

import factory from "@rdfjs/data-model";
import datasets from "@rdfjs/dataset";
import { StreamParser } from "n3";
import { Validator } from "shacl-engine";

/**
 * @param {string} path
 * @returns {Promise<import("@rdfjs/types").DatasetCore>}
 */
function read(path) {
  const dataset = datasets.dataset();
  return new Promise((resolve, reject) => {
    createReadStream(path)
      .on("error", reject)
      .pipe(new StreamParser({ factory }))
      .on("data", (quad) => dataset.add(quad))
      .on("error", reject)
      .on("end", () => resolve(dataset));
  });
}

/**
 * A term as fedcat's JSON report gives it.
 * @param {import("@rdfjs/types").Term | undefined} term
 */
function text(term) {
  return !term || term.termType === "BlankNode" ? null : term.value;
}

const [dataPath, shapesPath] = process.argv.slice(2);
const validator = new Validator(await read(shapesPath), { factory });
const dataset = await read(dataPath);
const start = performance.now();
const report = await validator.validate({ dataset });
const seconds = (performance.now() - start) / 1000;
const results = report.results.map((result) => ({
  focus: text(result.focusNode.term),
  path: text(result.path?.[0].predicates[0]),
  component: result.constraintComponent.value,
  value: text(result.value?.term),
}));
console.log(JSON.stringify({ seconds, results }));
