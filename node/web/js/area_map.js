/* A small SVG map of the area that an offer covers. It shows its bounding boxes and sites or, if there are none,
 * its countries. s() creates an SVG element. */
import { s } from "./dom.js";
import { base } from "./i18n.js";

/** @typedef {number[]} Box left, top, right and bottom, in the units of map/world.json */
/**
 * The content of map/world.json: for each country code, its bounding box and its outline as an SVG path.
 * @typedef {Record<string, [Box, string]>} World
 */

const UNITS_PER_DEGREE = 20;

const FULL_TURN = 360 * UNITS_PER_DEGREE;
const WIDTH = 320;
const HEIGHT = 200;

const VIEW_HEIGHT_MIN =
  9 * UNITS_PER_DEGREE; /* the least height of the view, so that a town is shown with some coast or border */

const DOT_PIXELS = 8; /* an area of fewer pixels is marked with a dot */
const EU = "AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IT LT LU LV MT NL PL PT RO SE SI SK".split(" ");

/** @type {Promise<World> | undefined} */
let world;

/**
 * Converts an area in degrees to map units, in which y points south. If east is less than west, the area crosses
 * the 180th meridian.
 * @type {(area: number[]) => Box}
 */
const boxOf = ([west, south, east, north]) =>
  [west, -north, east < west ? east + 360 : east, -south].map((it) => it * UNITS_PER_DEGREE);

/**
 * Moves boxes east by a full turn, so that the map is cut at the widest gap between them. For example, boxes at
 * 170°E and 170°W end up side by side, at 170° and 190°.
 * @param {Box[]} boxes
 * @returns {Box[]}
 */
function cutAtWidestGap(boxes) {
  const sorted = [...boxes].sort((a, b) => a[0] - b[0]);
  /* Sweep from west to east. `right` is the easternmost edge so far. It starts one turn west of the last edge, so
   * that the first gap measured is the one across the 180th meridian. `cut` is the box after the widest gap. */
  let right = sorted.reduce((max, it) => Math.max(max, it[2]), -Infinity) - FULL_TURN;
  let gap = 0;
  let cut = 0;
  for (const [i, box] of sorted.entries()) {
    if (box[0] - right > gap) [gap, cut] = [box[0] - right, i];
    right = Math.max(right, box[2]);
  }
  return sorted.map((box, i) => (i < cut ? [box[0] + FULL_TURN, box[1], box[2] + FULL_TURN, box[3]] : box));
}

/**
 * An equirectangular view around the boxes: a point is drawn at (x * scaleX + left, y * scaleY + top).
 * @param {Box[]} boxes
 */
function viewOf(boxes) {
  const [west, north, east, south] = boxes.reduce((a, b) => [
    Math.min(a[0], b[0]),
    Math.min(a[1], b[1]),
    Math.max(a[2], b[2]),
    Math.max(a[3], b[3]),
  ]);
  /* Degrees of longitude get shorter towards the poles. `squeeze` is their length relative to degrees of latitude. */
  const middle = (north + south) / 2;
  const squeeze = Math.max(Math.cos(((middle / UNITS_PER_DEGREE) * Math.PI) / 180), 0.4);
  /* Leave a margin around the boxes, but show no more than one turn of the globe. */
  const height = Math.min(
    Math.max(VIEW_HEIGHT_MIN, 1.5 * (south - north), (1.3 * (east - west) * squeeze * HEIGHT) / WIDTH),
    (FULL_TURN * squeeze * HEIGHT) / WIDTH,
  );
  const scaleY = HEIGHT / Math.max(height, south - north);
  const scaleX = scaleY * squeeze;
  /* how far the view can move before it passes a pole */
  const panLimit = Math.max(
    FULL_TURN / 4 - HEIGHT / scaleY / 2,
    0,
  );
  return {
    scaleX,
    scaleY,
    left: WIDTH / 2 - ((west + east) / 2) * scaleX,
    top: HEIGHT / 2 - Math.max(-panLimit, Math.min(panLimit, middle)) * scaleY,
  };
}

/**
 * Draws the outlines of all countries, and marks the covered area. Each of `areas` is [west, south, east, north] in
 * degrees. If there are no areas, the view is fitted to `countries`, which are two-letter codes.
 * @param {World} land
 * @param {number[][]} areas
 * @param {string[]} countries
 * @returns {Element[]}
 */
function draw(land, areas, countries) {
  const boxes = cutAtWidestGap(areas.length > 0 ? areas.map(boxOf) : countries.map((code) => land[code][0]));
  const { scaleX, scaleY, left, top } = viewOf(boxes);
  const outlines = Object.entries(land).map(([code, [, d]]) =>
    s("path", { d, class: countries.includes(code) && "covered" }),
  );
  const marks = boxes.map(([west, north, east, south]) => {
    const x = west * scaleX + left;
    const y = north * scaleY + top;
    const width = (east - west) * scaleX;
    const height = (south - north) * scaleY;
    if (Math.max(width, height) < DOT_PIXELS)
      return s("circle", { class: "area", cx: x + width / 2, cy: y + height / 2, r: DOT_PIXELS / 2 });
    return (
      areas.length > 0 && s("rect", { class: "area", x, y, width: Math.max(width, 1), height: Math.max(height, 1) })
    );
  });
  /* The world repeats sideways: draw each copy that is in view. Outlines reach a little beyond half a turn. */
  const copies = [-FULL_TURN, 0, FULL_TURN, 2 * FULL_TURN].filter(
    (shift) => (shift - 0.55 * FULL_TURN) * scaleX + left < WIDTH && (shift + 0.55 * FULL_TURN) * scaleX + left > 0,
  );

  return [
    ...copies.map((shift) =>
      s("g", { class: "land", transform: `matrix(${scaleX} 0 0 ${scaleY} ${left + shift * scaleX} ${top})` },
        outlines.map((it) => it.cloneNode()),
      ),
    ),
    s("g", {}, marks),
  ];
}

/**
 * Draws into the figure that the node has sent. If there turns out to be nothing to draw, the figure goes.
 * @param {HTMLElement} figure
 */
export async function mount(figure) {
  const { areas: boxes = "[]", countries: codes = "" } = figure.dataset;
  world ??= fetch(new URL("map/world.json", base)).then((answer) => answer.json());
  const land = await world;
  const areas = JSON.parse(boxes);
  const countries = codes.split(" ").flatMap((it) => (it === "EU" ? EU : it)).filter((it) => it in land);
  if (areas.length + countries.length === 0) figure.remove();
  else figure.querySelector("svg")?.append(...draw(land, areas, countries));
}
