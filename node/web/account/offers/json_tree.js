/* JSON as a tree that keeps the order of members and the spelling of numbers and strings. In each tree node, `raw`
 * is the value's first token, which is all of a scalar. `name` is its member name, still in quotes, and `at` is its
 * position, or -1 if it has none. */
/** @import { Json } from "./types.js" */

/** After white space: a string, a bare word (a number, true, false or null), or one punctuation mark. */
const TOKEN = /\s*("[^"\\]*(?:\\.[^"\\]*)*"|[^\s"{}[\],:]+|\S)/gy;

const encoder = new TextEncoder();

/** @type {(token: string) => Json["kind"]} */
function kindOf(token) {
  if (token === "{") return "object";
  return token === "[" ? "array" : "scalar";
}

/**
 * Parses valid JSON. Positions count bytes of UTF-8 from the first token, as the server's do. The returned `at`
 * maps each position to the value that starts there.
 * @param {string} text
 * @returns {{ root: Json, at: Map<number | undefined, Json> }}
 */
export function parse(text) {
  /**
   * An artificial parent for the root value.
   * @type {Json}
   */
  const top = { at: -1, kind: "array", raw: "", children: [] };
  const at = new Map();
  let container = top;
  let end = 0;
  let name;

  for (const [match, token] of text.trimStart().matchAll(TOKEN)) {
    const start = end + match.length - token.length;
    end = start + (token[0] === '"' ? encoder.encode(token).length : token.length);
    if (token === "}" || token === "]") container = container.parent ?? top;
    else if (token === "," || token === ":") continue;
    else if (container.kind === "object" && name === undefined) name = token;
    else {
      /** @type {Json} */
      const value = { at: start, kind: kindOf(token), raw: token, children: [], name, parent: container };
      container.children.push(value);
      at.set(start, value);
      name = undefined;
      if (value.kind !== "scalar") container = value;
    }
  }
  return { root: top.children[0], at };
}

/** @type {(json: Json) => string} */
export function stringify(json) {
  if (json.kind === "scalar") return json.raw;
  const inside = json.children.map((it) => (json.kind === "object" ? `${it.name}:` : "") + stringify(it)).join(",");
  return json.kind === "object" ? `{${inside}}` : `[${inside}]`;
}

/** @type {(json?: Json) => string | undefined} */
export const stringOf = (json) => (json?.raw[0] === '"' ? JSON.parse(json.raw) : undefined);

/** @type {(object: Json, name: string) => Json | undefined} */
export const member = (object, name) => object.children.find((it) => JSON.parse(it.name ?? "null") === name);

/**
 * Overwrites the content of `json` with that of the second argument. `json` keeps its name and its parent.
 * @type {(json: Json, other: Json) => void}
 */
export function assign(json, { kind, raw, children }) {
  Object.assign(json, { kind, raw, children });
  for (const child of children) child.parent = json;
}

/**
 * Adds a value to the member `name` of an object. A missing member is created. A member with a single value becomes
 * an array.
 * @type {(object: Json, name: string, value: unknown) => void}
 */
export function append(object, name, value) {
  const added = parse(JSON.stringify(value)).root;
  const existing = member(object, name);
  let parent = existing ?? object;
  if (existing && existing.kind !== "array") {
    parent = { at: -1, kind: "array", raw: "[", children: [existing], name: existing.name, parent: object };
    existing.parent = parent;
    object.children[object.children.indexOf(existing)] = parent;
  }
  parent.children.push(Object.assign(added, { name: JSON.stringify(name), parent }));
}

/**
 * Removes a value, and then the containers that it leaves empty, except those to `keep`.
 * @type {(json: Json, keep: Set<Json | undefined>) => void}
 */
export function remove(json, keep) {
  const { parent } = json;
  /* The root is never removed. Its parent is the artificial one from parse(). */
  if (!parent?.parent) return;
  parent.children = parent.children.filter((it) => it !== json);
  if (parent.children.length === 0 && !keep.has(parent)) remove(parent, keep);
}
