/* Europe with the federation's nodes and this node's links. */
import { h, s } from "./dom.js";
import { base, country, t } from "./i18n.js";
import { FONT_SIZE, placeLabels, seat, spacing } from "./map_layout.js";
import { places } from "./places.js";

const WIDTH = 720, HEIGHT = 680, ZOOM_MAX = 2.2, NAME_LENGTH_MAX = 24, PULSE_MS = 2000, RING_RADIUS = 14;
const RADIAN = Math.PI / 180;
const centre = { longitude: 10 * RADIAN, latitude: 52 * RADIAN };

/* Lambert's azimuthal equal-area projection around 52 N 10 E, as Europe's statistics use it. */
function project([longitude, latitude]) {
  const l = longitude * RADIAN - centre.longitude, p = latitude * RADIAN;
  const cosine = Math.sin(centre.latitude) * Math.sin(p) + Math.cos(centre.latitude) * Math.cos(p) * Math.cos(l);
  const k = Math.sqrt(2 / (1 + cosine));
  return [k * Math.cos(p) * Math.sin(l), -k * (Math.cos(centre.latitude) * Math.sin(p) - Math.sin(centre.latitude) * Math.cos(p) * Math.cos(l))];
}
const scale = 1060;
const onMap = (place) => {
  const [x, y] = project(place);
  return [WIDTH / 2 - 30 + x * scale, HEIGHT / 2 + y * scale];
};

const round = (value) => Math.round(value * 10) / 10;
const ring = (points) => `M${points.map((it) => onMap(it).map(round).join(" ")).join("L")}Z`;
function outline({ type, coordinates }) {
  return (type === "Polygon" ? [coordinates] : coordinates).flat().map(ring).join("");
}

/* A country after the other, so that a reader can scroll meanwhile. */
async function draw({ features }) {
  const drawn = [];
  let since = performance.now();
  for (const { geometry } of features) {
    drawn.push(outline(geometry));
    if (performance.now() - since < 8) continue;
    await new Promise((resolve) => setTimeout(resolve));
    since = performance.now();
  }
  return drawn;
}

let land;
async function ground() {
  land ??= fetch(new URL("europe.json", base)).then((answer) => answer.json()).then(draw);
  return land;
}

/* Where a node stands: its region, if that is a country (or a part of one), else its operator's. */
function countryOf(node) {
  const region = /^([A-Za-z]{2})(?:$|[-_ ])/.exec(node.region ?? "")?.[1]?.toUpperCase();
  return [region, node.country].find((code) => places[code]) ?? "";
}

/* Shows the part of Europe that has nodes, in a picture that is `width` pixels wide. */
function frameFor(codes, width) {
  const points = codes.filter(Boolean).map((code) => onMap(places[code]));
  const [xs, ys] = [0, 1].map((axis) => points.length > 0 ? points.map((it) => it[axis]) : [0, [WIDTH, HEIGHT][axis]]);
  const [left, right, top, bottom] = [Math.min(...xs), Math.max(...xs), Math.min(...ys), Math.max(...ys)];
  const zoom = Math.min(ZOOM_MAX, WIDTH * 0.84 / (right - left), HEIGHT * 0.84 / (bottom - top)) * width / WIDTH, height = width * HEIGHT / WIDTH;
  const [dx, dy] = [width / 2 - zoom * (left + right) / 2, height / 2 - zoom * (top + bottom) / 2];
  const centreOf = (code) => { /* nodes without a location stand in a corner */
    const [x, y] = code ? onMap(places[code]) : [];
    return code ? { x: dx + zoom * x, y: dy + zoom * y } : { x: width * 0.07, y: height * 0.08 };
  };
  return { width, height, zoom, centreOf, transform: `translate(${round(dx)} ${round(dy)}) scale(${zoom})` };
}

function namesOf(code, [first, ...others]) {
  const name = [...first.name].length > NAME_LENGTH_MAX ? `${[...first.name].slice(0, NAME_LENGTH_MAX - 1).join("")}…` : first.name;
  if (!code) return [t("map.away", { n: others.length + 1 })];
  if (others.length === 0) return [name, country(code), code];
  return [...first.self || first.linked ? [`${name} +${others.length}`] : [], `${country(code)} ${others.length + 1}`, `${code} ${others.length + 1}`, code];
}

/* Groups the nodes by country, and seats this node, its neighbours and the hubs in the middle of their groups. */
function arrange(nodes, width) {
  const rank = (it) => it.self ? 0 : it.linked ? 1 : it.hub ? 2 : 3, groups = new Map();
  for (const node of [...nodes].sort((a, b) => rank(a) - rank(b))) groups.set(countryOf(node), [...groups.get(countryOf(node)) ?? [], node]);
  const frame = frameFor([...groups.keys()], width), size = Math.min(6, Math.max(3.5, 5 * frame.zoom)), seats = [];
  const clusters = [...groups].map(([code, members]) => {
    const centre = frame.centreOf(code), step = spacing(members.length, Math.min(26, 9 + Math.sqrt(members.length) * 2) * frame.zoom);
    const small = Math.max(1, Math.min(size * 0.6, step * 0.55));
    seats.push(...members.map((node, i) => ({ node, ...seat(centre, i === 0 ? 0 : i + 1, step), r: rank(node) < 2 || i === 0 || (rank(node) === 2 && step > 6) ? size : small })));
    let radius = members.length > 1 ? step * Math.sqrt(members.length) + small : size + 1;
    if (rank(members[0]) < 2) radius = Math.max(radius, RING_RADIUS); /* the name stays clear of a pulse */
    return { ...centre, names: namesOf(code, members), radius };
  });
  const self = seats.find((it) => it.node.self), linked = self ? seats.filter((it) => it.node.linked && it.node.hub) : [];
  const alongLinks = linked.slice(0, 12).flatMap((it) => [0.2, 0.35, 0.5, 0.65, 0.8].map((share) => pointOnCurve(self, it, share)));
  const ruler = document.createElement("canvas").getContext("2d");
  ruler.font = `${FONT_SIZE}px ${getComputedStyle(document.body).fontFamily}`;
  return { frame, seats, labels: placeLabels(clusters, { left: 2, top: 2, right: width - 2, bottom: frame.height - 2 }, alongLinks, (text) => ruler.measureText(text).width + 2) };
}

function mark({ node, x, y, r = 6 }) {
  const element = s("g", { class: `node ${node.tone} ${r < 3.5 ? "tiny" : ""}`, transform: `translate(${round(x)} ${round(y)}) scale(${round(r / 0.6) / 10})` }, s("title", {}, `${node.name}: ${node.words}`));
  if (node.self) element.append(s("circle", { r: 11, class: "halo" }));
  element.append(node.tone === "warn" ? s("path", { d: "M0-8 8 6H-8z" }) : node.tone === "bad" ? s("path", { d: "M-6-6H6V6H-6z" }) : s("circle", { r: node.self ? 7 : 6 }));
  return element;
}

const BEND = 0.14;
const bendOf = (from, to) => ({ x: (from.x + to.x) / 2 + (to.y - from.y) * BEND, y: (from.y + to.y) / 2 - (to.x - from.x) * BEND });

function curve(from, to) {
  const { x, y } = bendOf(from, to);
  return `M${round(from.x)} ${round(from.y)}Q${round(x)} ${round(y)} ${round(to.x)} ${round(to.y)}`;
}

function pointOnCurve(from, to, share) {
  const along = (axis) => (1 - share) ** 2 * from[axis] + 2 * share * (1 - share) * bendOf(from, to)[axis] + share ** 2 * to[axis];
  return { x: along("x"), y: along("y") };
}

/* Shows a change's last hop: from the peer that delivered it, if there was one, to this node. */
function pulse(layer, from, self) {
  const ring = ({ x, y }, name) => s("circle", { class: name, cx: round(x), cy: round(y), r: RING_RADIUS });
  const group = s("g", { class: "pulse" }, from && [ring(from, "sender"), s("path", { d: curve(self, from), pathLength: 1 })], ring(self, "receiver"));
  while (layer.children.length > 8) layer.firstChild.remove();
  layer.append(group);
  setTimeout(() => group.remove(), PULSE_MS);
}

function legend() {
  const sign = (tone) => s("svg", { class: "map sign", viewBox: "-12 -12 24 24", "aria-hidden": "true" }, mark({ node: { tone: tone === "self" ? "good" : tone, self: tone === "self", title: "" }, x: 0, y: 0 }));
  return h("figcaption", { class: "row small muted" }, ["self", "good", "warn", "bad", "quiet"].map((tone) => h("span", { class: "row key" }, sign(tone), t(`map.${tone}`))), h("p", {}, t("map.links")));
}

/* nodes: [{ key, name, words, tone, self, linked, region, country, hub }]. The figure has a method pulse(key). */
export async function map(nodes, label, width) {
  const { frame, seats, labels } = arrange(nodes, width), self = seats.find((it) => it.node.self), pulses = s("g", {});
  const links = self ? seats.filter((it) => it.node.linked).map((it) => s("path", { class: `link ${it.node.tone} ${it.node.hub || !self.node.hub ? "" : "served"}`, d: curve(self, it) })) : [];
  const picture = s("svg", { class: "map", viewBox: `0 0 ${round(width)} ${round(frame.height)}`, role: "img", "aria-label": label },
    s("defs", {}, s("radialGradient", { id: "fade", gradientUnits: "userSpaceOnUse", cx: WIDTH * 0.47, cy: HEIGHT / 2, r: WIDTH * 0.6 },
      s("stop", { offset: ".74", "stop-color": "#fff" }), s("stop", { offset: "1", "stop-color": "#000" })),
    s("mask", { id: "shore" }, s("rect", { x: -WIDTH / 2, y: -HEIGHT / 2, width: 2 * WIDTH, height: 2 * HEIGHT, fill: "url(#fade)" }))),
    s("g", { class: "land", transform: frame.transform, mask: "url(#shore)" }, (await ground()).map((d) => s("path", { d }))), s("g", {}, links),
    s("g", {}, seats.filter((it) => it !== self).reverse().map(mark), self && mark(self)),
    pulses, s("g", { class: "labels", "font-size": FONT_SIZE }, labels.map(({ x, y, text }) => s("text", { x: round(x), y: round(y) }, text))));
  const figure = h("figure", { class: "map card" }, picture, legend());
  figure.pulse = (key) => self && pulse(pulses, seats.find((it) => it.node.key === key), self);
  return figure;
}
