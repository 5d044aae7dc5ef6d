/* The site's search worker, which search_index.py puts in place of the theme's, after lunr.
 *
 * Readers type whole questions, so a section need not have every word. It scores for each word that
 * it has, or a synonym of it: more if the word is rare, if it is in the heading or in links to the
 * section, and if it is in one paragraph with the others. Options and settings, such as
 * "--max-delete", are words too. */

const { stemmer, Token } = /** @type {any} */ (globalThis).lunr;

/**
 * @typedef {object} Section A page's introduction or one of its sections, from search_index.py.
 * @property {string} location
 * @property {string} title
 * @property {string[]} parents The headings above it.
 * @property {string[]} linkTexts What other pages call it.
 * @property {string[]} passages
 * @property {number} weight
 *
 * @typedef {object} IndexedSection
 * @property {Section} section
 * @property {Set<string>} title
 * @property {Set<string>} parents
 * @property {Set<string>} linkTexts
 * @property {Set<string>[]} passages
 * @property {Map<string, number>} counts How often the text has each term.
 * @property {number} length
 *
 * @typedef {object} QueryWord
 * @property {Map<string, number>} terms The terms that match it, each with a strength up to 1.
 * @property {number} rarity
 *
 * @typedef {{section: Section, score: number, passage: string}} Hit
 */

// The types of the theme's messages, which are the same in its versions 8 and 9.
const SETUP = 0, READY = 1, QUERY = 2, RESULT = 3;

// What a word adds to a section's score, by where it is. In the text, it adds up to 1.
const IN_TITLE = 1.1, IN_PARENT_TITLE = 0.4, IN_LINK = 0.3, IN_BEST_PASSAGE = 0.7;
// A heading that has only the query's words names the reader's topic, so its words count double.
// A heading with further words is often about something else.
const WHOLE_TITLE_BONUS = 1;
const SYNONYM_STRENGTH = 0.7, PREFIX_STRENGTH = 0.6;
const SATURATION = 1.2, LENGTH_PENALTY = 0.6; // BM25's k1 and b
const SECTIONS_MAX = 100, SECTIONS_UNFOLDED = 4;
const TEASER_CHARACTERS = 220;

const WORD = /[\p{L}\d]+(?:[-._'’][\p{L}\d]+)*/gu;
// The stemmer would reduce these to common words with another meaning.
const STEM_EXCEPTIONS = new Map([
  ["container", "container"], ["containers", "container"],
  ["setting", "setting"], ["settings", "setting"],
  ["https", "https"],
  ["paste", "paste"], ["pasting", "paste"],
]);

/** @type {IndexedSection[]} */
let sections = [];
let averageLength = 0;
/** @type {Set<string>} */
let stopWords = new Set();
/** @type {Map<string, string[]>} */
const synonyms = new Map();
/** @type {Map<string, string>} Every word of the manual, with its stem. */
const stems = new Map();

/** @param {string} word */
function stem(word) {
  if (word.includes("-")) return word;
  const british = word.replace(/iz(e|es|ed|ing|ation|ations)$/, "is$1");
  return STEM_EXCEPTIONS.get(word) ?? stems.get(word) ?? stemmer(new Token(british, {})).toString();
}

/**
 * Returns the term for two words if the synonyms list them as a phrase, such as "log-in".
 * @param {string} first
 * @param {string | undefined} second
 */
function phrase(first, second) {
  const term = `${stem(first)}-${second}`;
  return synonyms.has(term) ? term : null;
}

/** @param {string} text */
function words(text) {
  const plain = text.toLowerCase().replace(/https?:\/\//g, ""); // or every example would be about HTTPS
  return [...plain.matchAll(WORD)].map(([word]) => word.replace("’", "'").replace(/'s$/, ""));
}

/**
 * Returns a name with its endings and parts, so that "public_url" and "url" find "http.public_url".
 * @param {string} word
 */
function withParts(word) {
  const endings = [...word.matchAll(/\./g)].map((dot) => word.slice(dot.index + 1));
  return [...new Set([word, ...endings, ...word.split(/[-._]/)])];
}

/**
 * Returns the terms under which a text is indexed, and remembers the stems of its words.
 * @param {string} text
 */
function indexTerms(text) {
  // An alert's name, such as FedcatDiskFull, is indexed by its words too.
  const all = words(text.replace(/Fedcat[A-Z]\w+/g, (name) => name + name.replace(/[A-Z]/g, " $&")));
  const significant = all.flatMap(withParts).filter((word) => !stopWords.has(word));
  for (const word of significant) stems.set(word, stem(word));
  const phrases = all.flatMap((word, i) => phrase(word, all[i + 1]) ?? []);
  return [...significant.map(stem), ...phrases];
}

/**
 * @param {Section} section
 * @returns {IndexedSection}
 */
function indexSection(section) {
  const passages = section.passages.map(indexTerms);
  const text = passages.flat();
  const counts = new Map();
  for (const term of text) counts.set(term, (counts.get(term) ?? 0) + 1);
  return {
    section,
    title: new Set(indexTerms(section.title)),
    parents: new Set(section.parents.flatMap(indexTerms)),
    linkTexts: new Set(section.linkTexts.flatMap(indexTerms)),
    passages: passages.map((terms) => new Set(terms)),
    counts,
    length: text.length,
  };
}

/** @param {{config: {stopWords: string[], synonyms: string[][]}, docs: Section[]}} index */
function setUp({ config, docs }) {
  stopWords = new Set(config.stopWords);
  for (const line of config.synonyms) {
    const terms = line.map(stem);
    for (const term of terms) synonyms.set(term, [...synonyms.get(term) ?? [], ...terms]);
  }
  for (const word of stopWords) stems.set(word, stem(word)); // only to save time
  sections = docs.map(indexSection);
  averageLength = sections.reduce((sum, { length }) => sum + length, 0) / sections.length;
}

/**
 * Splits a query into words and phrases. A name that the manual lacks is split into its parts.
 * @param {string} query
 */
function queryWords(query) {
  const isKnown = (/** @type {string} */ word) => stems.has(word) || synonyms.has(stem(word));
  const typed = words(query);
  const found = [];
  for (let i = 0; i < typed.length; i++) {
    const twoWords = phrase(typed[i], typed[i + 1]);
    if (twoWords) {
      found.push(twoWords);
      i++;
    } else if (isKnown(typed[i])) {
      found.push(typed[i]);
    } else {
      found.push(...typed[i].split(/[-._]/));
    }
  }
  return [...new Set(found)].filter((word) => !stopWords.has(word));
}

/**
 * @param {string} word
 * @returns {QueryWord}
 */
function expand(word) {
  const own = stem(word);
  const terms = new Map();
  for (const synonym of synonyms.get(own) ?? []) terms.set(synonym, SYNONYM_STRENGTH);
  const mayBeUnfinished = !stems.has(word) && terms.size === 0;
  if (mayBeUnfinished) {
    for (const [known, term] of stems) {
      if (known.startsWith(word)) terms.set(term, PREFIX_STRENGTH);
    }
  }
  terms.set(own, 1);

  let frequency = 0;
  for (const { title, counts } of sections) frequency += Math.max(strength(terms, title), strength(terms, counts));
  return { terms, rarity: frequency > 0 ? Math.log(1 + sections.length / frequency) : 0 };
}

/**
 * Returns the strength of the best of the terms that a text has, or 0.
 * @param {Map<string, number>} terms
 * @param {{has(term: string): boolean}} text
 */
function strength(terms, text) {
  let best = 0;
  for (const [term, value] of terms) {
    if (value > best && text.has(term)) best = value;
  }
  return best;
}

/**
 * Adds up a value for each of the query's words, weighted by the word's rarity.
 * @param {QueryWord[]} query
 * @param {(terms: Map<string, number>) => number} value
 */
function weightedSum(query, value) {
  return query.reduce((sum, { terms, rarity }) => sum + rarity * value(terms), 0);
}

/**
 * Returns BM25's factor for how often the section's text has the best of the terms, from 0 to 1.
 * @param {Map<string, number>} terms
 * @param {IndexedSection} indexed
 */
function textStrength(terms, { counts, length }) {
  const damping = SATURATION * (1 - LENGTH_PENALTY + LENGTH_PENALTY * length / averageLength);
  return Math.max(...[...terms].map(([term, value]) => {
    const count = counts.get(term) ?? 0;
    return value * count / (count + damping);
  }));
}

/**
 * Returns a section's score, and the passage that fits the query best.
 * @param {IndexedSection} indexed
 * @param {QueryWord[]} query
 */
function rate(indexed, query) {
  const { section, title, parents, linkTexts, passages } = indexed;
  const inTitle = weightedSum(query, (terms) => strength(terms, title));
  const inParents = weightedSum(query, (terms) => strength(terms, parents));
  const inLinks = weightedSum(query, (terms) => strength(terms, linkTexts));
  const inText = weightedSum(query, (terms) => textStrength(terms, indexed));
  if (inTitle + inText === 0) return { section, score: 0, passage: "" };

  // A passage is read below its heading, so it need not repeat the heading's words.
  const inPassages = passages.map((passage) =>
    weightedSum(query, (terms) => Math.max(strength(terms, passage), strength(terms, title))));
  const inBestPassage = Math.max(0, ...inPassages);

  const askedFor = [...title].filter((term) => query.some(({ terms }) => terms.has(term)));
  const shareOfTitle = askedFor.length / Math.max(title.size, 1);

  const sum = IN_TITLE * inTitle * (1 + WHOLE_TITLE_BONUS * shareOfTitle) + IN_PARENT_TITLE * inParents +
    IN_LINK * inLinks + IN_BEST_PASSAGE * inBestPassage + inText;
  return {
    section,
    score: sum * section.weight,
    passage: section.passages[inPassages.indexOf(inBestPassage)] ?? "",
  };
}

/**
 * Returns a text as HTML, with the query's words marked.
 * @param {string} text
 * @param {QueryWord[]} query
 */
function highlight(text, query) {
  const isAskedFor = (/** @type {string} */ word) => query.some(({ terms }) => terms.has(stem(word.toLowerCase())));
  // The separator is captured, so every second piece is a word.
  return text.split(new RegExp(`(${WORD.source})`, "u")).map((piece, i) => {
    if (i % 2 === 0) return piece.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
    return isAskedFor(piece) ? `<mark>${piece}</mark>` : piece;
  }).join("");
}

/**
 * Returns an item in the form that the theme displays.
 * @param {Hit} hit
 * @param {QueryWord[]} query
 */
function resultItem({ section, score, passage }, query) {
  let teaser = passage;
  if (passage.length > TEASER_CHARACTERS) teaser = `${passage.slice(0, passage.lastIndexOf(" ", TEASER_CHARACTERS))} …`;
  const { location, title } = section;
  return { location, title: highlight(title, query), text: highlight(teaser, query), score, terms: {} };
}

/**
 * The theme folds away a page's sections that score less than its first. This unfolds those that
 * are among the best of all, by giving them that score.
 * @param {Hit[]} hits
 * @param {Map<string, Hit[]>} pages
 */
function showBestSections(hits, pages) {
  const best = new Set(hits.slice(0, SECTIONS_UNFOLDED));
  for (const page of pages.values()) {
    for (const hit of page.filter((it) => best.has(it))) hit.score = page[0].score;
  }
}

/**
 * Returns a list of items for each page, best first. The theme needs the page's own item in each.
 * @param {string} typed
 */
function search(typed) {
  const query = queryWords(typed).map(expand);
  const hits = sections.map((indexed) => rate(indexed, query)).filter(({ score }) => score > 0);
  hits.sort((a, b) => b.score - a.score);

  /** @type {Map<string, Hit[]>} */
  const pages = new Map();
  for (const hit of hits.slice(0, SECTIONS_MAX)) {
    const [url] = hit.section.location.split("#");
    pages.set(url, [...pages.get(url) ?? [], hit]);
  }
  showBestSections(hits, pages);
  for (const { section } of sections) {
    const page = pages.get(section.location);
    if (page && !page.some((hit) => hit.section === section)) page.push({ section, score: 0, passage: "" });
  }
  return [...pages.values()].map((page) => page.map((hit) => resultItem(hit, query)));
}

addEventListener("message", ({ data: message }) => {
  if (message.type === SETUP) {
    setUp(message.data);
    postMessage({ type: READY });
  } else if (message.type === QUERY) {
    postMessage({ type: RESULT, data: { items: search(message.data) } });
  }
});
