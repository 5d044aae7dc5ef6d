// The source of the description, in which operations refer to shared parameters, request bodies and responses.

const mapValues = (object, change) =>
  Object.fromEntries(Object.entries(object).map(([key, value]) => [key, change(value)]));

/** The description that a node built from `source` must serve. It shares its parameters, request bodies and responses
 * with `source`, so an example that is changed here is changed there too. */
export function served(source) {
  const { parameters, requestBodies, responses, ...components } = source.components;
  const resolve = (section, part) => (part.$ref ? section[part.$ref.split("/").at(-1)] : part);
  const expand = (operation) => {
    const copy = { ...operation, responses: mapValues(operation.responses, (part) => resolve(responses, part)) };
    if (operation.parameters) copy.parameters = operation.parameters.map((part) => resolve(parameters, part));
    if (operation.requestBody) copy.requestBody = resolve(requestBodies, operation.requestBody);
    return copy;
  };
  return { ...source, paths: mapValues(source.paths, (item) => mapValues(item, expand)), components };
}
