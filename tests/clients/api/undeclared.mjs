// Finds members of a response that its schema allows but does not name. A generated client cannot
// read them without a cast.

/**
 * A schema's alternatives and parts, with references followed.
 * @param {any} description
 * @param {any} schema
 * @returns {any[]}
 */
function parts(description, schema) {
  if (schema.$ref) return parts(description, description.components.schemas[schema.$ref.split("/").pop()]);
  const nested = [...schema.allOf ?? [], ...schema.anyOf ?? [], ...schema.oneOf ?? []];
  return [schema, ...nested.flatMap((part) => parts(description, part))];
}

/**
 * The paths of the members that no schema names. Objects without any named members are documents or
 * maps, and JSON-LD objects may have any further terms.
 * @param {any} description
 * @param {any[]} schemas those that may apply to the value
 * @param {unknown} value
 * @param {string} path
 * @returns {string[]}
 */
export function undeclared(description, schemas, value, path = "") {
  if (!value || typeof value !== "object") return [];
  const all = schemas.flatMap((schema) => parts(description, schema));
  if (Array.isArray(value))
    return value.flatMap((item) => undeclared(description, all.flatMap((it) => it.items ?? []), item, `${path}[]`));
  const open = !all.some((it) => it.properties) || "@type" in value || "@context" in value;
  const rest = all.map((it) => it.additionalProperties).filter((it) => typeof it === "object" && Object.keys(it).length);
  return Object.entries(value).flatMap(([name, member]) => {
    const named = all.flatMap((it) => it.properties?.[name] ?? []);
    if (!named.length && !rest.length) return open ? [] : [`${path}.${name}`];
    return undeclared(description, named.length ? named : rest, member, `${path}.${name}`);
  });
}
