// Walks the query parameters of the description: invalid values for all, every spelling for booleans.

const isBoolean = ({ schema }) => (schema.anyOf ?? [schema]).some((one) => one.type === "boolean");
const looksBoolean = ({ schema }) =>
  schema.maximum === 1 || schema.enum?.every((value) => ["true", "false", "1", "0"].includes(value));
/** An answer's status and member names, which do not depend on when it was made. */
const outline = ([answer, bytes]) =>
  `${answer.status} ${[...new Set(String(bytes).match(/"\w+":/g))].sort()}`;

export class Parameters {
  constructor(description, ask, check, faults) {
    Object.assign(this, { description, ask, check, faults });
  }

  of(path, method) {
    return (this.description.paths[path][method].parameters ?? []).filter((one) => one.in === "query");
  }

  async send(path, method, request, name, value) {
    const query = { ...request.query, [name]: value };
    const [answer, bytes] = await this.ask(method.toUpperCase(), path, { ...request, query });
    this.check(path, method, answer, bytes);
    return [answer, bytes];
  }

  /** Changes nothing. `request` is one that the operation accepts now. */
  async invalid(path, method, request) {
    for (const parameter of this.of(path, method)) {
      const { name } = parameter, place = `${method} ${path}, ${name}`;
      if (looksBoolean(parameter)) this.faults.push(`${place}: is not described as a boolean`);
      for (const value of isBoolean(parameter) ? ["maybe", "2", ""] : []) {
        const [answer, bytes] = await this.send(path, method, request, name, value);
        if (answer.status !== 400 || !String(bytes).includes(name))
          this.faults.push(`${place}=${value}: ${answer.status} instead of a 400 that names it`);
      }
      if (method !== "get" && name !== "participant") continue;
      const [answer] = await this.send(path, method, request, name, "a".repeat(3000));
      if (answer.status === 413 || answer.status >= 500)
        this.faults.push(`${place}: ${answer.status} for a long value`);
    }
  }

  /** The errors that the server gives on any route. */
  async oversized(path, method, request) {
    const many = Object.fromEntries(Array.from({ length: 33 }, (_, i) => [`p${i}`, 1]));
    for (const [query, status] of [[many, 400], [{ p: "a".repeat(8192) }, 414]]) {
      const [answer, bytes] = await this.ask(method.toUpperCase(), path, { path: request.path, query });
      if (answer.status !== status) this.faults.push(`${method} ${path}: ${answer.status} instead of ${status}`);
      this.check(path, method, answer, bytes);
    }
    /* Only the liveness check is never refused for lack of memory, or because the node stops. */
    for (const status of path === "/healthz" ? [431] : [431, 503])
      if (!this.description.paths[path][method].responses[status])
        this.faults.push(`${method} ${path} ${status}: not in the description`);
  }

  /** May change the catalogue. */
  async booleans(path, method, request) {
    for (const { name } of this.of(path, method).filter(isBoolean))
      for (const spellings of [["true", "1", "True"], ["false", "0", "False"]]) {
        const send = (value) => this.send(path, method, request, name, value);
        await send(spellings[0]); // the first write differs from its repetitions
        const outlines = new Set();
        for (const value of spellings) {
          const answer = await send(value);
          outlines.add(outline(answer));
          if (String(answer[1]).includes("must be true"))
            this.faults.push(`${method} ${path}, ${name}=${value}: is refused`);
        }
        if (outlines.size > 1)
          this.faults.push(`${method} ${path}, ${name}: ${spellings.join(", ")} are answered differently`);
      }
  }
}
