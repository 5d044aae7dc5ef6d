/* The pages that create, edit and copy an offer.
 *
 * The form edits a draft (draft.js), which documentOf() turns into the text to publish. Shortly after each change,
 * the node validates and previews that text. A finding is an error or, with `warning` set, a recommendation. Losses
 * are the issuers' labels that would no longer apply after publishing. `page.halted` means that the participant
 * cannot publish at all, for example because it is revoked. */
import { entryLink, entryPath } from "../../js/api.js";
import { h, replace } from "../../js/dom.js";
import { current, t } from "../../js/i18n.js";
import { classLabel } from "../../js/labels.js";
import { notice } from "../../js/states.js";
import { recommendations } from "../../js/verdict_view.js";
import { send } from "../session.js";
import { previewOf } from "./preview.js";
import { chooseAudience } from "./audience.js";
import { emptyEntry, makeCopy, newValue, readDraft } from "./draft.js";
import { findingsOf } from "./findings.js";
import { FormView } from "./form_view.js";
import { sendReviewed } from "./holds.js";
import { lossNotice } from "./labels.js";
import {
  accountPath,
  loadTakedown,
  decisionNotice,
  errorText,
  drawPage,
  guardAction,
  HOME,
  showOutcome,
  setFlashMessage,
} from "./parts.js";
import { documentOf } from "./patch.js";
import { arrangeForm, SERVICE } from "./service.js";
import { readTyped } from "./typed.js";
import { isFilled, localName } from "./values.js";
/** @import { Audience, Draft, Entry, Finding, LabelLosses, LoadForm, Page, TypedRow } from "./types.js" */

const DEBOUNCE_MS = 400;

const JSON_LD = "application/ld+json";

/**
 * Returns a function that fetches the form for a class or shape, and caches it.
 * @type {(page: Page, kind: string) => LoadForm}
 */
function formLoader({ signal }, kind) {
  const forms = new Map();
  return async ({ class: type = "", shape }) => {
    const query = [
      ["kind", kind],
      ["class", type],
      ["language", current()],
      ...(shape === undefined ? [] : [["shape", String(shape)]]),
    ];
    const key = `${shape} ${type}`;
    if (!forms.has(key)) {
      const form = await send("GET", "/v1/account/form", { query, signal });
      forms.set(key, kind === "service" ? arrangeForm(form) : form);
    }
    return forms.get(key);
  };
}

/**
 * Returns a function that has the node read a row of CSV, and caches the results.
 * @type {(page: Page) => (csv: string) => Promise<TypedRow>}
 */
function rowReader({ signal }) {
  const rows = new Map();
  return async (body) => {
    if (!rows.has(body)) rows.set(body, await send("POST", "/v1/account/row", { body, type: "text/csv", signal }));
    return rows.get(body);
  };
}

/**
 * Asks before a link or the browser leaves a page with unsaved changes.
 * @type {(signal: AbortSignal, isDirty: () => boolean) => void}
 */
function confirmBeforeLeaving(signal, isDirty) {
  addEventListener(
    "beforeunload",
    (event) => {
      if (isDirty()) event.preventDefault();
    },
    { signal },
  );
  addEventListener(
    "click",
    (/** @type {any} */ event) => {
      const link = event.target.closest?.("a[href]:not([href^='#'], [target])");
      if (!link || event.ctrlKey || event.metaKey || !isDirty() || confirm(t("offers.leave"))) return;
      event.preventDefault();
      event.stopPropagation();
    },
    { signal, capture: true },
  );
}

class Editor {
  /** @type {Finding[]} */
  findings = [];
  timer = 0;
  /** Counts the checks, so that the response to an outdated one can be ignored. */
  checkNumber = 0;
  saved = false;
  /* Shows why publishing failed. */
  summary = h("div", { class: "summary" });
  /* Shows the number of errors beside the buttons. */
  state = h("p", { class: "small muted state" });
  advice = h("div", { class: "folded" });
  preview = h("div", { class: "stack" });
  losses = h("div", { class: "losses" });
  /** @type {Promise<LabelLosses | undefined> | undefined} */
  latestLosses;

  /**
   * @param {Page} page
   * @param {Draft} draft
   * @param {Audience} audience
   * @param {string} [keyHash] of the entry to replace
   */
  constructor(page, draft, audience, keyHash) {
    this.page = page;
    this.draft = draft;
    this.audience = audience;
    this.initialGroup = audience.group();
    this.keyHash = keyHash;
    /* Whether untouched fields show their errors too. For a new offer they do so only after the first submit. */
    this.showAll = Boolean(keyHash);
    this.initial = documentOf(draft);
    this.readRow = rowReader(page);
    this.view = new FormView(draft, () => this.scheduleCheck());
    this.publish = guardAction(this.summary, (_, anyway) => this.submit(anyway));
  }

  scheduleCheck() {
    this.view.showLicences();
    clearTimeout(this.timer);
    this.timer = window.setTimeout(() => this.check(), DEBOUNCE_MS);
  }

  /**
   * @param {string} body
   * @returns {Promise<LabelLosses | undefined>} the labels that publishing it would end
   */
  async showPreview(body) {
    const { checkNumber, page } = this;
    const described = await send("POST", accountPath(page, "preview"), {
      body,
      type: JSON_LD,
      signal: page.signal,
    }).catch(() => undefined);
    if (checkNumber === this.checkNumber && described?.description)
      replace(this.preview, previewOf(described));
    const warning = lossNotice(described?.ends_labels);
    if (checkNumber === this.checkNumber && (warning?.textContent ?? "") !== this.losses.textContent)
      replace(this.losses, warning);
    return described?.ends_labels;
  }

  /* Validates the draft and updates the preview. Returns the findings, and shows them unless a later check has
   * started in the meantime. */
  async check() {
    clearTimeout(this.timer);
    const checkNumber = ++this.checkNumber;
    const typed = await readTyped(this.draft, this.readRow);
    if (checkNumber === this.checkNumber) typed.store();
    const body = documentOf(this.draft);
    const { signal } = this.page;
    this.latestLosses = this.showPreview(body);
    const verdict = await send("POST", "/v1/validate", { body, type: JSON_LD, signal }).catch(() => ({
      verdict: "unchecked",
    }));
    const findings = [...typed.findings, ...findingsOf(this.draft, verdict.results ?? [])];
    if (verdict.verdict === "unchecked") findings.push({ text: t("offers.unchecked") });
    if (checkNumber !== this.checkNumber) return findings;
    const count = findings.filter((it) => !it.warning).length;
    this.view.showErrors(
      findings.filter((it) => !it.warning),
      this.showAll,
    );
    const advice = recommendations(
      findings.filter((it) => it.warning).map((it) => this.view.renderFinding(it)),
      this.advice.querySelector("details")?.open,
    );
    if (advice?.textContent !== this.advice.textContent) replace(this.advice, advice);
    this.state.textContent = count > 0 ? t("offers.problems", { count }) : t("offers.fine");
    if (count === 0 && this.summary.querySelector("ul")) replace(this.summary);
    return findings;
  }

  /**
   * Publishes the draft, or lists its errors. An error with `blocks` set cannot be overridden.
   * @param {boolean} [anyway] publish although the rules are not met
   */
  async submit(anyway) {
    (await readTyped(this.draft, this.readRow)).store();
    const body = documentOf(this.draft);
    if (this.keyHash && body === this.draft.entry.text && this.audience.group() === this.initialGroup)
      return this.leave(t("offers.unchanged"));
    this.showAll = true;
    const errors = (await this.check()).filter((it) => !it.warning);
    const blocked = errors.some((it) => it.blocks);
    if (errors.length === 0 || (anyway && !blocked)) return this.write(body);
    const force = h(
      "button",
      { class: "button", type: "button", on: { click: (/** @type {Event} */ event) => this.publish(event, true) } },
      t("offers.anyway"),
    );

    return showOutcome(
      this.summary,
      "bad",
      h("strong", {}, t("offers.summary")),
      h("ul", {}, errors.map((it) => this.view.renderFinding(it))),
      !blocked && h("p", {}, force),
    );
  }

  /**
   * Sends the document to the node. The request is conditional, so that it fails with 412 rather than overwrite
   * someone else's change. `entry.restores` is the ETag of a taken-down entry that the new offer replaces.
   * @param {string} body
   */
  async write(body) {
    const { entry } = this.draft;
    const id = this.page.participant.participant;
    const { keyHash } = this;
    const review = { labelNotice: lossNotice(await this.latestLosses) };
    const becomesPublic = keyHash && entry.group && !this.audience.group();
    const query = becomesPublic ? [["public", "true"]] : this.audience.query();

    try {
      let written;
      if (keyHash) {
        const headers = { "If-Match": `"${entry.etag}"` };
        const options = { body, query, type: entry.media_type, headers };
        written = await sendReviewed("PUT", entryPath(id, keyHash), options, review);
      } else {
        /** @type {Record<string, string>} */
        const headers = entry.restores ? { "If-Match": `"${entry.restores}"` } : { "If-None-Match": "*" };
        const options = { body, query, type: JSON_LD, headers };
        written = await sendReviewed("POST", `/v1/participants/${id}/entries`, options, review);
      }
      if (!written) return;
      this.leave(t("offers.published"), " ", h("a", { href: entryLink(id, written.key_hash) }, t("files.open")));
    } catch (problem) {
      if (!keyHash || /** @type {any} */ (problem).status !== 412) throw problem;
      showOutcome(
        this.summary,
        "bad",
        h("p", {}, errorText(problem)),
        h("p", {}, h("a", { href: `${HOME}/edit/${id}/${keyHash}`, target: "_blank" }, t("offers.reopen"))),
      );
    }
  }

  /** @param {unknown[]} message */
  leave(...message) {
    this.saved = true;
    setFlashMessage(...message);
    this.page.go(HOME);
  }

  /** @param {string} title */
  async open(title) {
    const { page } = this;
    const fields = await this.view.renderGroup(this.draft.root, []);
    const form = h(
      "form",
      { class: "stack loose", novalidate: true, on: { input: () => this.scheduleCheck(), submit: this.publish } },
      this.summary,
      fields,
      this.advice,
      this.draft.entry.etag && h("p", { class: "small muted" }, t("offers.kept")),
      this.audience.element,
      this.losses,
      h("div", { class: "row" },
        h("button", { class: "button main", type: "submit" }, t("offers.publish")),
        h("a", { class: "button", href: HOME }, t("account.cancel")),
        this.state,
      ),
    );
    confirmBeforeLeaving(
      page.signal,
      () => !this.saved && (documentOf(this.draft) !== this.initial || this.audience.group() !== this.initialGroup),
    );
    page.signal.addEventListener("abort", () => clearTimeout(this.timer));
    this.view.showLicences();
    this.check();

    return drawPage(page, undefined, title,
      h("div", { class: "editor" },
        form,
        h("section", { class: "preview stack", "aria-labelledby": "preview" },
          h("h2", { id: "preview", class: "muted" }, t("offers.preview")),
          this.preview,
        ),
      ),
    );
  }
}

/**
 * Opens an existing offer for editing or, with `copy`, as the starting point of a new offer.
 * @type {(page: Page, keyHash: string, copy: boolean) => Promise<{ title: string }>}
 */
export async function openEntry(page, keyHash, copy) {
  /** @type {Entry} */
  const entry = await send("GET", accountPath(page, `entries/${encodeURIComponent(keyHash)}`), { signal: page.signal });
  const title = `${t(copy ? "copy" : "offers.edit")}: ${entry.name ?? entry.key}`;
  /* `locked` is the reason why the form cannot edit the entry, if there is one. The form also cannot handle a
   * document without RDF nodes (an empty outline), or copy a large dataset that is split into parts. */
  let locked = entry.locked;
  if (entry.outline?.length === 0 || (copy && entry.has_parts)) locked = "unreadable";
  else if (copy && locked === "source") locked = undefined; /* a harvested entry may be copied */
  /* The document may be unreadable because it was taken down. If so, show that decision. */
  const decision = entry.locked === "unreadable" && (await loadTakedown(page, keyHash));
  if (decision || page.halted)
    return drawPage(page, undefined, title, decision ? decisionNotice(page, decision) : undefined);

  if (locked) {
    return drawPage(page, undefined, title,
      notice("info",
        h("p", {}, t(`offers.locked.${locked}`, { name: entry.source })),
        h("p", {}, h("a", { href: entryLink(page.participant.participant, keyHash) }, t("files.open"))),
      ),
    );
  }
  const draft = await readDraft(entry, formLoader(page, entry.kind ?? ""));
  if (copy) makeCopy(draft);
  return new Editor(page, draft, await chooseAudience(page, entry.group), copy ? undefined : keyHash).open(title);
}

/** @type {(draft: Draft, name: string, id: string) => Promise<void>} */
async function prefillPublisher(draft, name, id) {
  const slot = draft.root.slots.find(
    ({ field }) => field.input === "node" && /^(publisher|provider)$/.test(localName(field.property)),
  );
  if (!slot) return;
  const value = await newValue(draft, slot.field, "");
  if (value.group && draft.root.class === SERVICE) value.group.signer = { name, id };
  const nameSlot = value.group?.slots.find(({ field }) => localName(field.property) === "name");
  nameSlot?.values.push({
    input: nameSlot.field.input,
    text: name,
    language: nameSlot.field.tagged && draft.root.class !== SERVICE ? current() : "",
  });
  if (isFilled(value)) slot.values.push(value);
}

/** @typedef {{ kind: string, class: string, built_in: boolean }} Kind */
/** @type {(form: Kind) => string} */
function nameOf(form) {
  if (!form.built_in) return classLabel(form.class);
  const kindName = t(`kind.${form.kind.replace(" ", "_")}`);
  return form.kind === "data service" ? `${kindName} (API)` : kindName;
}

/**
 * Opens an empty form for an offer of `kind`. If no form matches, shows the kinds to choose from. `query` may name
 * the "class", and the hash of a key to "restore" after a takedown.
 * @type {(page: Page, kind: string | undefined, query: URLSearchParams) => Promise<{ title: string }>}
 */
export async function openNew(page, kind, query) {
  if (page.halted) return drawPage(page, "/new", t("offers.new"));
  const type = query.get("class");
  const restore = query.get("restore");
  const heading = t(restore ? "offers.restore" : "offers.new");
  /** @type {Entry | undefined} */
  const old = restore
    ? await send("GET", accountPath(page, `entries/${encodeURIComponent(restore)}`), { signal: page.signal })
    : undefined;
  if (restore && !(await loadTakedown(page, encodeURIComponent(restore))))
    return openEntry(page, restore, false); /* someone has restored it */

  if (old?.source)
    return drawPage(page, undefined, heading,
      notice("info", h("p", {}, t("offers.locked.source", { name: old.source }))),
    );
  /** @type {{ forms: Kind[] }} */
  const { forms } = await send("GET", "/v1/account/forms", { signal: page.signal });
  const slug = (/** @type {Kind} */ it) => it.kind.replace(" ", "-");
  forms.sort((a, b) => Number(b.built_in) - Number(a.built_in));
  const form = forms.find((it) => slug(it) === kind && (!type || it.class === type));

  if (!form) {
    const queryString = (/** @type {Kind} */ it) => {
      const parameters = new URLSearchParams();
      if (!it.built_in) parameters.set("class", it.class);
      if (restore) parameters.set("restore", restore);
      const text = String(parameters);
      return text ? `?${text}` : "";
    };

    const link = (/** @type {Kind} */ it) =>
      h("li", {}, h("a", { class: "card", href: `${HOME}/new/${slug(it)}${queryString(it)}` }, nameOf(it)));
    const credential = h("li", {}, h("a", { class: "card", href: `${HOME}/credential` }, t("offers.credential")));
    return drawPage(page, restore ? undefined : "/new", heading,
      h("h2", {}, t("offers.choose")),
      h("ul", { class: "kinds" }, forms.map(link), credential),
    );
  }
  const draft = await readDraft(
    { ...emptyEntry(form.class, old?.key, form.built_in), restores: old?.etag },
    formLoader(page, form.kind),
  );
  await prefillPublisher(draft, page.participant.name, page.participant.participant);
  return new Editor(page, draft, await chooseAudience(page)).open(`${heading}: ${nameOf(form)}`);
}
