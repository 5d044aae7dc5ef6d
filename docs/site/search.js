/* Makes the site's search take options, filters and settings literally.
 *
 * The theme searches with lunr, for which "--max-delete" and "attested:c5" are syntax errors. The
 * theme's version 9 has no hook for queries, so they are rewritten on their way to its worker. */
{
  const QUERY_MESSAGE = 2;

  /**
   * Turns what the reader typed into a lunr query without operators.
   * @param {string} typed
   * @returns {string}
   */
  const literalQuery = (typed) => {
    const words = [...(typed.match(/[\p{L}\d]+([-._][\p{L}\d]+)*/gu) ?? [])];
    // Words match as prefixes, so "a" or "in" would outweigh the others.
    const significant = words.filter((word) => word.length > 2 || /\d/.test(word));
    return (significant.length > 0 ? significant : words)
      .map((word) => word.replaceAll("-", "*")) // lunr would split the word at a hyphen
      .map((word) => (word.includes("_") ? `*${word}` : word)) // "public_url" finds "http.public_url"
      .join(" ");
  };

  const postMessage = Worker.prototype.postMessage;
  /** @param {{type: number, data: unknown}} message */
  Worker.prototype.postMessage = function (message) {
    const data = message.type === QUERY_MESSAGE ? literalQuery(String(message.data)) : message.data;
    postMessage.call(this, { ...message, data });
  };
}
