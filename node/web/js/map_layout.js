/* Arranges the nodes of a map, and their labels, so that hundreds of them stay readable. Lengths are in pixels. */

/** @typedef {{ x: number, y: number }} Point */
/** @typedef {{ left: number, top: number, right: number, bottom: number }} Box */
/**
 * The nodes of one country. `names` are the texts that may label it, the most informative first.
 * @typedef {Point & { names: string[] }} Cluster
 */

export const FONT_SIZE = 13;
const GOLDEN_ANGLE = 2.39996, GAP = 4;

/**
 * The distance between a cluster's nodes. It shrinks so that the cluster stays within `radiusMax`.
 * @type {(count: number, radiusMax: number) => number}
 */
export const spacing = (count, radiusMax) => Math.min(12, radiusMax / Math.sqrt(Math.max(1, count - 1)));

/**
 * Where a cluster's node number `index` stands: the first in the middle, the others like seeds in a sunflower.
 * @type {(centre: Point, index: number, step: number) => Point}
 */
export const seat = ({ x, y }, index, step) => ({
  x: x + Math.cos(index * GOLDEN_ANGLE) * step * Math.sqrt(index),
  y: y + Math.sin(index * GOLDEN_ANGLE) * step * Math.sqrt(index),
});

/** @type {(a: Box, b: Box) => number} */
const overlap = (a, b) =>
  Math.max(0, Math.min(a.right, b.right) - Math.max(a.left, b.left)) * Math.max(0, Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top));

/**
 * The boxes in which a text of this width can stand around a circle.
 * @type {(centre: Point, radius: number, width: number) => Box[]}
 */
function boxesAround({ x, y }, radius, width) {
  const far = radius + GAP, near = radius * 0.7 + GAP;
  return [
    [x + far, y - FONT_SIZE / 2],
    [x - far - width, y - FONT_SIZE / 2],
    [x - width / 2, y + far],
    [x - width / 2, y - far - FONT_SIZE],
    [x + near, y + near],
    [x + near, y - near - FONT_SIZE],
    [x - near - width, y + near],
    [x - near - width, y - near - FONT_SIZE],
  ].map(([left, top]) => ({ left, top, right: left + width, bottom: top + FONT_SIZE }));
}

/**
 * Gives each cluster the longest label that covers nothing else. First, each gets its shortest label, so that a long
 * one cannot take its neighbour's only place. A cluster gets none if even that would cover another label.
 * @param {(Cluster & { radius: number })[]} clusters the most important first
 * @param {Box} frame
 * @param {Point[]} avoided points along the links
 * @param {(text: string) => number} widthOf
 * @returns {(Point & { text: string })[]} the middle of each label
 */
export function placeLabels(clusters, frame, avoided, widthOf) {
  const discs = [...clusters, ...avoided.map((it) => ({ ...it, radius: 2 }))].map(({ x, y, radius }) => ({ left: x - radius * 0.8, top: y - radius * 0.8, right: x + radius * 0.8, bottom: y + radius * 0.8 }));
  /** @type {Map<Cluster, Box & { text: string }>} */
  const labels = new Map();
  /** @type {(cluster: (typeof clusters)[0], text: string, mayCoverNodes?: boolean) => boolean} */
  const tryLabel = (cluster, text, mayCoverNodes = false) => {
    const taken = [...labels].filter(([other]) => other !== cluster).map(([, box]) => box);
    /** @type {(box: Box) => number} */
    const covered = (box) => discs.reduce((sum, disc) => sum + overlap(box, disc), 0);
    const [best] = boxesAround(cluster, cluster.radius, widthOf(text))
      .filter((box) => box.left >= frame.left && box.right <= frame.right && box.top >= frame.top && box.bottom <= frame.bottom)
      .filter((box) => taken.every((other) => overlap(box, other) === 0) && (mayCoverNodes || covered(box) === 0))
      .sort((a, b) => covered(a) - covered(b));
    if (best) labels.set(cluster, { ...best, text });
    return Boolean(best);
  };
  for (const cluster of clusters) tryLabel(cluster, cluster.names[cluster.names.length - 1], true);
  for (const cluster of clusters) cluster.names.slice(0, -1).some((text) => tryLabel(cluster, text));
  return [...labels.values()].map(({ left, top, right, bottom, text }) => ({ x: (left + right) / 2, y: (top + bottom) / 2, text }));
}
