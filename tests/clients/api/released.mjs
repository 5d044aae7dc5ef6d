// What a release promised: its description against today's, and today's answers against its description. Every
// route, parameter, field and status of then is there now, with the same type. New ones may stand beside.

const METHODS = ["get", "head", "post", "put", "patch", "delete"];
const list = (value) => (value === undefined ? [] : [value].flat());

/** A schema with its reference followed and the parts of allOf put together. */
function whole(description, schema) {
  while (schema?.$ref) schema = schema.$ref.slice(2).split("/").reduce((part, key) => part?.[key], description);
  if (!schema?.allOf) return schema;
  const parts = schema.allOf.map((part) => whole(description, part));
  return {
    ...Object.assign({}, ...parts), ...schema, allOf: undefined,
    properties: Object.assign({}, ...parts.map((part) => part.properties), schema.properties),
    required: [...parts, schema].flatMap((part) => part.required ?? []),
  };
}

/** What a value may be: of anyOf and oneOf all of them. */
function kinds(description, schema) {
  const one = whole(description, schema) ?? {};
  return (one.anyOf ?? one.oneOf ?? [one]).map((part) => whole(description, part));
}

const typesOf = (schemas) => new Set(schemas.flatMap((one) => list(one.type)));

export class Released {
  constructor(then, now, commit) {
    this.commit = commit;
    this.then = then;
    this.now = now;
    this.faults = [];
    this.compared = new Set();
  }

  miss(place, what) {
    this.faults.push(`${place}: ${what}, as release ${this.commit} had it`);
  }

  /** `sent`: what clients send, which may be more by now; else what they get, which may not be less. */
  schema(place, before, after, sent) {
    const pair = `${sent} ${before?.$ref ?? place} ${after?.$ref ?? place}`;
    if (!before || this.compared.has(pair)) return;
    this.compared.add(pair);
    const olds = kinds(this.then, before), news = kinds(this.now, after);
    const were = typesOf(olds), are = typesOf(news);
    const within = (some, all) =>
      !all.size || [...some].every((type) => all.has(type) || (type === "integer" && all.has("number")));
    const kept = within([...were].filter((type) => sent || type !== "null"), are);
    if (!kept || !(sent || within(are, were)))
      this.miss(place, `is ${[...are].join(" or ")} and no longer ${[...were].join(" or ")}`);
    const allowed = new Set(news.flatMap((one) => one.enum ?? []));
    for (const value of sent && allowed.size ? olds.flatMap((one) => one.enum ?? []) : [])
      if (!allowed.has(value)) this.miss(place, `no longer takes "${value}"`);
    for (const old of olds) this.fields(place, old, news, sent);
  }

  fields(place, old, news, sent) {
    const find = (name) => news.find((one) => one.properties?.[name]);
    for (const [name, field] of Object.entries(old.properties ?? {})) {
      const holder = find(name);
      if (!holder) this.miss(place, `has no field "${name}"`);
      else this.schema(`${place}.${name}`, field, holder.properties[name], sent);
    }
    const lacking = (wanted, there) => (wanted.required ?? []).filter((name) => !there.required?.includes(name));
    const [least] = news.map((one) => (sent ? lacking(one, old) : lacking(old, one))).sort((a, b) => a.length - b.length);
    for (const name of least ?? []) this.miss(place, sent ? `does not do without "${name}"` : `need not have "${name}"`);
    if (old.items) this.schema(`${place}[]`, old.items, news.find((one) => one.items)?.items, sent);
    if (typeof old.additionalProperties === "object")
      this.schema(`${place}{}`, old.additionalProperties, news.find((one) => one.additionalProperties)?.additionalProperties, sent);
  }

  content(place, before, after, sent) {
    for (const [type, { schema }] of Object.entries(before ?? {})) {
      const found = after?.[type] ?? after?.["*/*"];
      if (found) this.schema(`${place}, ${type}`, schema, found.schema, sent);
      else this.miss(place, `has no ${type}`);
    }
  }

  operation(place, before, after) {
    const same = (a) => (b) => a.name === b.name && a.in === b.in;
    for (const old of before.parameters ?? []) {
      const found = (after.parameters ?? []).find(same(old));
      if (!found) this.miss(place, `has no parameter "${old.name}"`);
      else this.schema(`${place}, parameter ${old.name}`, old.schema, found.schema, true);
    }
    for (const now of after.parameters ?? [])
      if (now.required && !(before.parameters ?? []).find(same(now))?.required)
        this.miss(place, `does not do without the parameter "${now.name}"`);
    this.content(`${place}, body`, before.requestBody?.content, after.requestBody?.content, true);
    for (const [status, old] of Object.entries(before.responses)) {
      const found = after.responses[status];
      if (!found) this.miss(place, `has no status ${status}`);
      else this.content(`${place}, ${status}`, old.content, found.content, false);
      for (const name of Object.keys(found ? (old.headers ?? {}) : {}))
        if (!found.headers?.[name]) this.miss(`${place}, ${status}`, `has no header ${name}`);
    }
  }

  /** All that is missing from today's description. */
  descriptions() {
    for (const [path, item] of Object.entries(this.then.paths))
      for (const method of METHODS.filter((one) => item[one])) {
        const found = this.now.paths[path]?.[method];
        if (!found) this.miss(`${method} ${path}`, "is not there");
        else this.operation(`${method} ${path}`, item[method], found);
      }
    return this.faults;
  }
}

/** The description of then, for answers of today: they may have more fields, and more values than it lists. */
export function lenient(schema) {
  if (Array.isArray(schema)) return schema.map(lenient);
  if (!schema || typeof schema !== "object") return schema;
  return Object.fromEntries(Object.entries(schema)
    .filter(([key, value]) => !(key === "additionalProperties" && value === false) && !(key === "enum" && Array.isArray(value)))
    .map(([key, value]) => [key === "oneOf" ? "anyOf" : key, lenient(value)]));
}
