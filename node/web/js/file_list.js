/* The files and services of a dataset, a few at a time. */
import { get, WITH_ROWS } from "./api.js";
import { h, icon, replace } from "./dom.js";
import { decodeSegment, isLink, textFor } from "./facts_text.js";
import { bytes, number, t } from "./i18n.js";
import { inlineRows, rowNamed } from "./rows.js";
import { fault } from "./states.js";
/** @import { Content, DataFile, Description, Entry, FilePage, Problem } from "../types.js" */

const FILES_AT_FIRST = 10;

const FILES_PER_CLICK = 100;
const DOCUMENT_FORMAT = /^(?:PDF|DOCX?|ODT|RTF|PPTX?|ODP|EPUB|JPEG|PNG|GIF|SVG|MP3|MPEG4|WMV|AVI|MOV|WEBM)$/;

/**
 * The last segment of the URL's path, else its host.
 * @type {(url: string) => string}
 */
const fileName = (url) =>
  decodeSegment(
    url
      .replace(/[?#].*/, "")
      .split("/")
      .filter(Boolean)
      .at(-1) ?? url,
  );

/** @type {(url: string, className: string, ...words: Content[]) => HTMLElement} */
const button = (url, className, ...words) =>
  h("a", { class: className, href: url, rel: "noreferrer noopener", target: "_blank", "data-elsewhere": true }, words);

/**
 * A dataset's main button. It opens the first current file (the node lists data files first), or a service if that
 * file is only a document. Without any file, it opens the dataset's web page.
 * @param {Description} description
 * @returns {Content}
 */
export function mainAction({ files, files_next: next, homepages, language }) {
  /* A file has a `lifecycle`, such as "withdrawn", only if it is no longer current. */
  const linkable = files.filter((it) => isLink(it.url ?? "") && !it.lifecycle);
  const page = homepages?.find(isLink);
  const firstIsDocument = DOCUMENT_FORMAT.test(linkable[0]?.formats?.[0].code ?? "");
  const file = (firstIsDocument && linkable.find((it) => it.service)) || linkable[0];
  if (!file?.url)
    return page && h("div", { class: "row actions" }, button(page, "button main", icon("away"), t("field.homepage")));
  const title = textFor(file.titles, language);
  const about = [rowNamed(file.rows, "formats")?.items[0].text, file.bytes && bytes(file.bytes)]
    .filter(Boolean)
    .join(", ");
  const several = files.length > 1 || Boolean(next);

  return h("div", { class: "row actions" },
    button(
      file.url,
      "button main",
      icon(file.download ? "down" : "away"),
      `${t(file.download ? "document.download" : "files.open")}${about && ` (${about})`}`,
    ),
    several && h("bdi", { class: "small muted snippet", lang: title.language }, title.text ?? fileName(file.url)),
    several &&
      h("button",
        {
          class: "button quiet unfold",
          type: "button",
          on: { click: () => document.getElementById("files")?.focus() },
        },
        `${t("files.all")} (${number(files.length)}${next ? "+" : ""})`,
      ),
  );
}

/**
 * @param {DataFile} file
 * @param {string} [documentLanguage] the document's language
 * @returns {HTMLElement}
 */
function fileItem(file, documentLanguage) {
  const title = textFor(file.titles, documentLanguage);
  const text = textFor(file.descriptions, documentLanguage);
  const name = title.text ?? (file.url ? fileName(file.url) : t("files.file"));
  const facts = [file.service && t("kind.data_service"), file.bytes && bytes(file.bytes)].filter(Boolean);
  /* Rows are the file's facts as the node words them. Those laid out as tags come first. */
  const tags = file.rows?.filter(({ layout }) => layout === "tags");
  const others = file.rows?.filter(({ layout }) => layout !== "tags");
  const unlinkedUrl =
    !file.url && (file.download_urls ?? file.access_urls)?.[0]; /* in a scheme that is not linked, such as s3: */

  return h("li", {},
    h("div", {},
      h("h3", { lang: title.language }, h("bdi", {}, name)),
      text.text && text.text !== name && h("p", { class: "small muted snippet", lang: text.language }, text.text),
      unlinkedUrl && h("p", { class: "hash" }, unlinkedUrl),
      h("p", { class: "file-facts" },
        inlineRows(tags),
        facts.map((it) => h("span", {}, it)),
        inlineRows(others),
      ),
    ),
    file.url &&
      isLink(file.url) &&
      button(
        file.url,
        "button",
        icon(file.download ? "down" : "away"),
        t(file.download ? "document.download" : "files.open"),
        h("span", { class: "unseen" }, `: ${name}`),
      ),
  );
}

/**
 * Returns the section that lists the files, or undefined if there are none. The description may hold only the first
 * files. `files_next` is then the cursor with which the "More" button fetches the rest.
 * @param {Entry} entry
 * @param {Description} description
 * @param {AbortSignal} signal
 * @returns {Content}
 */
export function fileList(entry, description, signal) {
  const unshown = [...description.files];
  const list = h("ul", { class: "files" });
  const note = h("div", { role: "status" });
  const count = h("span", { class: "muted" });
  let next = description.files_next;
  if (unshown.length === 0 && !next) return undefined;
  const more = h("button", { class: "button", type: "button" }, t("participant.more"));

  /** @type {(n: number) => void} */
  const show = (n) => {
    list.append(...unshown.splice(0, n).map((it) => fileItem(it, description.language)));
    more.hidden = unshown.length === 0 && !next;
    count.textContent = `${number(list.children.length + unshown.length)}${next ? "+" : ""}`;
  };

  const load = async () => {
    /** @type {FilePage} */
    const page = await get("/v1/files", {
      signal,
      query: [["key", entry.key], ["participant", entry.participant], ["after", next], ["limit", "1000"], WITH_ROWS],
    });
    unshown.push(...page.files);
    next = page.files_next;
    if (page.missing_parts) replace(note, h("p", {}, t("files.incomplete")));
  };

  let loading = false;

  more.addEventListener("click", async () => {
    if (loading) return;
    loading = true;
    const before = list.children.length;
    try {
      if (unshown.length < FILES_PER_CLICK && next) await load();
      show(FILES_PER_CLICK);
      list.children[before]?.querySelector("a")?.focus({ preventScroll: true });
    } catch (problem) {
      if (!signal.aborted) replace(note, fault(/** @type {Problem} */ (problem)));
    }
    loading = false;
  });
  /* One or two more files are not worth a click. */
  show(unshown.length <= FILES_AT_FIRST + 2 ? unshown.length : FILES_AT_FIRST);

  return h("section", { class: "card stack", "aria-labelledby": "files" },
    h("h2", { id: "files", tabindex: "-1" }, t("files.title"), " ", count),
    list,
    note,
    more,
  );
}
