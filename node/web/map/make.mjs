/* Writes world.json: for each country, the box around its largest part and its outline as an SVG path.
 * Both are in twentieths of a degree, with y pointing south.
 * Run it in a temporary folder:
 *   npm install world-atlas@2.0.2 mapshaper@0.6.102 && node PATH/make.mjs */
import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import process from "node:process";

/** @typedef {number[][]} Ring */

const load = createRequire(`${process.cwd()}/`);

const UNITS = 20;
const topology = load("world-atlas/countries-50m.json");

/* The source has Antarctica's coast as a hole in an empty ring around the pole, which mapshaper would drop. */
for (const polygon of topology.objects.countries.geometries.find((/** @type {{ id?: string }} */ it) => it.id === "010")
  .arcs)
  polygon.splice(0, polygon.length - 1);

const metres =
  "Math.abs(this.centroidX - 10) < 32 && this.centroidY > 34 && this.centroidY < 66 ? 7000 : 16000"; /* finer in Europe */

const output = await load("mapshaper").applyCommands(
  `-i in.json -target countries -each number=FID -simplify variable 'interval=${metres}' keep-shapes -o out.json format=geojson id-field=number`,
  { "in.json": topology },
);

/** @type {{ features: { properties: { name: string }, id?: string, geometry: { type: string, coordinates: any } | null }[] }} */
const { features } = JSON.parse(output["out.json"]);

/** @type {Record<string, string>} */
const countries = JSON.parse(readFileSync(new URL("../names/en.json", import.meta.url), "utf8")).countries;

const codes = Object.keys(countries);

const partOf = new Map([
  ["N. Cyprus", "CY"],
  ["Somaliland", "SO"],
]);

/**
 * ICU replaces a country's numeric code with its two letters.
 * @type {(number: string | undefined, name: string) => string}
 */
const codeOf = (number, name) =>
  codes.find((it) => (number ? it === new Intl.Locale(`und-${number}`).region : countries[it] === name)) ??
  partOf.get(name) ??
  name;

/**
 * Longitudes go on beyond 180°, so that a ring across the antimeridian stays in one piece.
 * @type {(ring: Ring) => Ring}
 */
function toMapUnits(ring) {
  let longitude = ring[0][0];
  const points = ring.map(([x, y]) => {
    longitude = x + 360 * Math.round((longitude - x) / 360);
    return [Math.round(longitude * UNITS), Math.round(-y * UNITS)];
  });
  const start = points[0][0];
  const end = points[points.length - 1][0];
  if (start === end) return points.slice(0, -1);
  /* around the South Pole, from 180° to 180° */
  return [...points, [end, 90 * UNITS], [start, 90 * UNITS]].map(([x, y]) => [
    x - (start + end) / 2,
    y,
  ]);
}

/** @type {(ring: Ring) => number[]} */
const boxOf = (ring) =>
  [Math.min, Math.max].flatMap((pick) => [0, 1].map((axis) => pick(...ring.map((it) => it[axis]))));

/**
 * A ring's area, by the shoelace formula.
 * @type {(ring: Ring) => number}
 */
const areaOf = (ring) =>
  Math.abs(
    ring.reduce((sum, [x, y], i) => sum + x * ring[(i + 1) % ring.length][1] - y * ring[(i + 1) % ring.length][0], 0),
  ) / 2;

/** @type {(ring: Ring) => string} */
const pathOf = (ring) =>
  `M${ring[0].join(" ")}l${ring
    .slice(1)
    .map(([x, y], i) => `${x - ring[i][0]} ${y - ring[i][1]}`)
    .join(" ")}z`.replaceAll(" -", "-");

/** @type {(ring: Ring) => boolean} */
const isCrimea = (ring) => boxOf(ring).every((it, i) => Math.abs(it / UNITS - [32.5, -46.2, 36.6, -44.4][i]) < 0.5);

/** @type {Record<string, Ring[]>} */
const rings = {};

for (const { id, properties, geometry } of features) {
  if (!geometry) continue;
  /** @type {Ring[]} */
  const parts = geometry.type === "Polygon" ? geometry.coordinates : geometry.coordinates.flat();
  /* Natural Earth draws de facto control. The EU and the UN count Crimea as part of Ukraine. */
  for (const ring of parts.map(toMapUnits)) {
    const code = isCrimea(ring) ? "UA" : codeOf(id, properties.name);
    rings[code] ??= [];
    rings[code].push(ring);
  }
}

const lines = Object.entries(rings)
  .sort()
  .map(([code, all]) => {
    const kept = all.sort((a, b) => areaOf(b) - areaOf(a)).filter((ring, i) => i === 0 || areaOf(ring) > 8);
    return `${JSON.stringify(code)}: ${JSON.stringify([boxOf(kept[0]), kept.map(pathOf).join("")])}`;
  });

writeFileSync(new URL("world.json", import.meta.url), `{\n${lines.join(",\n")}\n}\n`);
