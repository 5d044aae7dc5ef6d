/* Import this in a test that both fetches and runs commands synchronously. While a command blocks
 * the event loop, the node may close an idle connection, and Node's next request then fails on it.
 * This repeats such a request once, as browsers do. */
const fetchOnce = globalThis.fetch;
const CLOSED = ["UND_ERR_SOCKET", "ECONNRESET", "EPIPE"];

globalThis.fetch = async (...request) => {
  try {
    return await fetchOnce(...request);
  } catch (error) {
    if (!CLOSED.includes(error.cause?.code)) throw error;
    return fetchOnce(...request);
  }
};
