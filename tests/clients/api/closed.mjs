// The published response schemas allow new fields. The test closes them, so that a field which the
// node sends and the description does not name is still an error.

const isObject = (value) => Boolean(value) && typeof value === "object";

/**
 * A copy in which objects with named fields have no others. A schema that says `additionalProperties`
 * itself keeps it. The parts of an `allOf` stay open, because each names only some of the fields.
 * @param {any} value a description, or a part of one
 * @returns {any}
 */
export function closed(value, isPart = false) {
  if (Array.isArray(value)) return value.map((item) => closed(item, isPart));
  if (!isObject(value)) return value;
  const copy = Object.fromEntries(Object.entries(value).map(([key, member]) =>
    [key, key === "example" ? member : closed(member, key === "allOf")]));
  if (!isPart && isObject(value.properties) && [value.type].flat().includes("object")) copy.additionalProperties ??= false;
  return copy;
}

/**
 * The places where a response's schema forbids new fields.
 * @param {any} description
 * @returns {string[]}
 */
export function closedResponses(description) {
  const found = [], seen = new Set();
  function walk(value, place) {
    if (!isObject(value)) return;
    if (value.additionalProperties === false || value.unevaluatedProperties === false) found.push(place);
    const name = typeof value.$ref === "string" && value.$ref.split("/").pop();
    if (name && !seen.has(name)) {
      seen.add(name);
      walk(description.components.schemas[name], name);
    }
    for (const [key, member] of Object.entries(value))
      if (key !== "example") walk(member, `${place}/${key}`);
  }
  for (const [path, item] of Object.entries(description.paths))
    for (const [method, operation] of Object.entries(item)) walk(operation.responses, `${method} ${path}`);
  return found;
}
