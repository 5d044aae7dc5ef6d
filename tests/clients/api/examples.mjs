// Examples in the description: every operation has one of what it takes and of what it answers. Each fits its
// schema, and has nothing that the node did not answer in the same place and of the same type.

const TEXT = /^text\/|json$|xml$|^application\/trig$|^\*\/\*$/;
const LINES = 12;

const typeOf = (value) => (value === null ? "null" : Array.isArray(value) ? "array" : typeof value);

/** Notes under each path ("hits.[].name") the types that were seen there. */
function note(shape, value, path = "") {
  if (!shape.has(path)) shape.set(path, new Set());
  shape.get(path).add(typeOf(value));
  if (value && typeof value === "object")
    for (const [key, part] of Object.entries(value)) note(shape, part, `${path}.${Array.isArray(value) ? "[]" : key}`);
}

/** The first place of an example that no answer has; undefined: all of it was seen. Where answers had nothing, as
 * a node without peers does, nothing speaks against the example. */
function unseen(shape, value, path = "") {
  const types = shape.get(path);
  if (value === null || (types?.has("null") && !types.has(typeOf(value)))) return;
  if (!types?.has(typeOf(value))) return path || "the whole";
  if (Array.isArray(value) && !shape.has(`${path}.[]`)) return;
  if (value && typeof value === "object")
    for (const [key, part] of Object.entries(value)) {
      const found = unseen(shape, part, `${path}.${Array.isArray(value) ? "[]" : key}`);
      if (found) return found;
    }
}

/** A line without what differs from run to run. */
const plain = (line) => line.replace(/[0-9a-f]{8,}|\d+/g, "#").trim();

/** As much of an answer as shows what it is. */
function cut(value) {
  if (typeof value === "string") return value.split("\n").slice(0, LINES).join("\n");
  if (Array.isArray(value)) return value.slice(0, typeof value[0] === "object" ? 1 : 3).map(cut);
  if (value && typeof value === "object")
    return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, typeof part === "string" ? part : cut(part)]));
  return value;
}

const isJson = (type) => type.endsWith("json");
const read = (type, bytes) => (isJson(type) ? JSON.parse(bytes) : bytes.toString());

/** What is to have an example: parameters of the path, and those that a query must have; bodies and answers that
 * are text; of an operation without any of these, the header that it answers. */
function places(operation) {
  const named = (operation.parameters ?? []).filter((one) => one.in === "path" || (one.in === "query" && one.required));
  const answers = Object.entries(operation.responses).filter(([status]) => /^[23]/.test(status));
  const found = named.map((holder) => ({ holder, what: `the parameter ${holder.name}`, name: holder.name, in: holder.in }));
  for (const [type, holder] of Object.entries(operation.requestBody?.content ?? {}))
    if (TEXT.test(type)) found.push({ holder, type, what: "what is sent", sent: true });
  for (const [status, answer] of answers)
    for (const [type, holder] of Object.entries(answer.content ?? {}))
      if (TEXT.test(type)) found.push({ holder, type, status, what: `the answer ${status}, ${type}` });
  if (!found.length)
    for (const [status, { headers }] of answers)
      if (headers?.Location) found.push({ holder: headers.Location, status, what: `Location of ${status}`, header: "location" });
  return found;
}

export class Examples {
  constructor(description) {
    this.description = description;
    this.seen = new Map(); // of an operation: what it was asked and what it answered, when that went well
  }

  saw(id, what, answer, bytes) {
    if (answer.status >= 400) return;
    if (!this.seen.has(id)) this.seen.set(id, []);
    const type = (answer.headers.get("content-type") ?? "").split(";")[0];
    this.seen.get(id).push({ what, answer, type, status: String(answer.status), bytes });
  }

  /** Those of an operation's answers that stand for a place of its description. */
  answers(id, place) {
    const all = this.seen.get(id) ?? [];
    if (!place.status) return all;
    return all.filter((one) => one.status === place.status && (!place.type || place.type === "*/*" || one.type === place.type));
  }

  /** Why a place's example does not hold; undefined: it does. `fits` says what is wrong with a value by its schema. */
  fault(id, place, fits) {
    const { example } = place.holder;
    if (example === undefined) return "there is none";
    const wrong = fits(place.holder.schema, example);
    if (wrong || !place.status || place.header) return wrong;
    const answers = this.answers(id, place);
    if (!answers.length) return;
    if (isJson(place.type)) {
      const shape = new Map();
      for (const one of answers) note(shape, JSON.parse(one.bytes));
      const path = unseen(shape, example);
      return path && `no answer has ${path}`;
    }
    const lines = new Set(answers.flatMap((one) => one.bytes.toString().split("\n").map(plain)));
    const line = example.split("\n").find((one) => !lines.has(plain(one)));
    return line && `no answer has the line "${line}"`;
  }

  /** One made of the first answer; undefined: there was none. */
  made(id, place) {
    const [first] = this.answers(id, place);
    if (!first) return;
    if (place.header) return first.answer.headers.get(place.header).replace(/^https?:\/\/[^/]+/, "");
    if (place.status) return cut(read(place.type, first.bytes));
    if (place.sent) return first.what.body && read(place.type, Buffer.from(first.what.body));
  return String(first.what[place.in === "path" ? "path" : "query"][place.name]);
  }

  /** What does not hold, in words; with `mend` it is made anew where an answer shows how. */
  faults(fits, mend) {
    const found = [];
    for (const [path, item] of Object.entries(this.description.paths))
      for (const [method, operation] of Object.entries(item)) {
        for (const place of places(operation)) {
          const id = operation.operationId;
          if (mend && this.fault(id, place, fits)) place.holder.example = this.made(id, place);
          const fault = this.fault(id, place, fits);
          if (fault) found.push(`${method} ${path}: example of ${place.what}: ${fault}`);
        }
      }
    return found;
  }
}
