/* Publishing a Verifiable Credential or presentation from a file. Its bytes are sent as they are, because its
 * signature covers them. */
import { entryLink } from "../../js/api.js";
import { h, replace } from "../../js/dom.js";
import { t } from "../../js/i18n.js";
import { busy, notice } from "../../js/states.js";
import { adviceOf, isError, subjectOf } from "../../js/verdict_view.js";
import { send } from "../session.js";
import { previewOf } from "./preview.js";
import { chooseAudience } from "./audience.js";
import { sendReviewed } from "./holds.js";
import { lossNotice } from "./labels.js";
import { accountPath, askToConfirm, drawPage, guardAction, HOME, showOutcome, setFlashMessage } from "./parts.js";
/** @import { Page, Violation } from "./types.js" */

const BYTES_MAX = 1024 * 1024; /* of any document */

const OCTET_STREAM = "application/octet-stream"; /* the node detects the media type */

/** The content of a signed file is its issuer's statement, so the user is asked only about readers and sizes. */
const REVIEW = { accepted: ["price", "loses", "unread", "duplicate"] };

/**
 * Whether JSON has the class of a credential or a presentation.
 * @type {(body: ArrayBuffer) => boolean}
 */
function hasCredentialType(body) {
  try {
    const json = JSON.parse(new TextDecoder().decode(body));
    return [json.type, json["@type"]].flat().some((it) => /Verifiable(Credential|Presentation)$/.test(it));
  } catch {
    return false;
  }
}

/**
 * Has the node preview and validate a file, without publishing it. If the file cannot be published here, `refusal`
 * is the key of the message. Otherwise `described` is the preview, and `checked` says whether the file could be
 * validated against the rules.
 * @type {(page: Page, body: ArrayBuffer) => Promise<{ refusal?: string, detail?: string, described?: any, violations: Violation[], checked?: boolean }>}
 */
async function examineFile(page, body) {
  const options = { body, type: OCTET_STREAM, signal: page.signal };
  const [described, verdict] = await Promise.all([
    send("POST", accountPath(page, "preview"), options),
    send("POST", "/v1/validate", options).catch((problem) => ({ verdict: "unchecked", detail: problem.body?.detail })),
  ]);
  if (!described.description)
    return { refusal: "offers.credential.unreadable", detail: verdict.detail, violations: [] };
  if (described.about.signed_as === "none" && !hasCredentialType(body))
    return { refusal: "offers.credential.other", violations: [] };
  return { described, violations: (verdict.results ?? []).filter(isError), checked: verdict.verdict !== "unchecked" };
}

/**
 * Publishes the file, asking first if it would replace an entry with the same key. Returns undefined if the user
 * declines. An error from the replacement has `replacing` set.
 * @type {(page: Page, body: ArrayBuffer, query: string[][]) => Promise<{ key_hash: string, changed: boolean } | undefined>}
 */
async function publishFile(page, body, query) {
  const path = `/v1/participants/${page.participant.participant}/entries`;
  /** @type {(headers?: Record<string, string>) => Promise<any>} */
  const post = (headers) => sendReviewed("POST", path, { body, query, type: OCTET_STREAM, headers }, REVIEW);

  try {
    return await post({ "If-None-Match": "*" });
  } catch (problem) {
    if (/** @type {any} */ (problem).status !== 412) throw problem;
  }
  if (!(await askToConfirm(t("offers.credential.replace"), t("offers.publish")))) return undefined;
  return post().catch((problem) => {
    throw Object.assign(problem, { replacing: true });
  });
}

/**
 * Says how the file is signed. `how` names the form of its signature, or is "none".
 * @type {(outcome: HTMLElement, how: string, violations: Violation[], checked?: boolean) => void}
 */
function reportSignature(outcome, how, violations, checked) {
  showOutcome(
    outcome,
    how === "none" || violations.length > 0 || !checked ? "warn" : "info",
    h("p", {}, how === "none" ? t("signature.none") : t("signature.carried", { how })),
    !checked && h("p", {}, t("offers.unchecked")),
  );
}

/** @param {Violation[]} violations */
function violationsNotice(violations) {
  return notice("warn",
    h("strong", {}, t("offers.problems", { count: violations.length })),
    h("ul", {}, violations.map((it) => h("li", {}, [subjectOf(it), adviceOf(it)].filter(Boolean).join(": ")))),
  );
}

/** @type {(page: Page, written: { key_hash: string, changed: boolean }) => void} */
function returnToList(page, written) {
  setFlashMessage(
    t(written.changed ? "offers.published" : "offers.unchanged"),
    " ",
    h("a", { href: entryLink(page.participant.participant, written.key_hash) }, t("files.open")),
  );
  page.go(HOME);
}

/** @type {(page: Page) => Promise<{ title: string }>} */
export async function openCredential(page) {
  const title = t("offers.credential");
  /* While the participant is halted, for example revoked, it cannot publish. drawPage() says why. */
  if (page.halted) return drawPage(page, undefined, title);
  const audience = await chooseAudience(page);
  const outcome = h("div");
  const details = h("div", { class: "stack" });
  const file = h("input", { type: "file" });
  let latestRequest = 0;

  /** @type {(key: string, detail?: string) => void} */
  const refuse = (key, detail) =>
    showOutcome(outcome, "bad", h("p", {}, t(key)), detail && h("p", { class: "small", lang: "en" }, detail));

  /** @type {(body: ArrayBuffer) => Promise<void>} */
  const publish = async (body) => {
    try {
      const written = await publishFile(page, body, audience.query());
      if (written) returnToList(page, written);
    } catch (/** @type {any} */ problem) {
      /* A denied replacement without a group is taken to mean that the existing entry is restricted. */
      if (problem.code === "DENIED" && problem.replacing && !audience.group()) refuse("offers.credential.restricted");
      else if (problem.status === 400) refuse("offers.credential.unreadable", problem.body?.detail);
      else throw problem;
    }
  };

  const preview = async () => {
    const thisRequest = ++latestRequest;
    const chosen = file.files?.[0];
    replace(details);
    replace(outcome, chosen && busy());
    if (!chosen) return;
    if (chosen.size > BYTES_MAX) throw Object.assign(new Error(), { status: 413 });
    const body = await chosen.arrayBuffer();
    const { refusal, detail, described, violations, checked } = await examineFile(page, body);
    if (thisRequest !== latestRequest) return;
    if (refusal) return refuse(refusal, detail);
    reportSignature(outcome, described.about.signed_as, violations, checked);
    replace(details,
      /* Warn of the issuers' labels that would no longer apply once this file is published. */
      lossNotice(described.ends_labels),
      violations.length > 0 && violationsNotice(violations),
      h("section", { class: "preview stack", "aria-labelledby": "preview" },
        h("h2", { id: "preview", class: "muted" }, t("offers.preview")),
        previewOf(described),
      ),
      h("p", {},
        h("button", { class: "button main", type: "button", on: { click: guardAction(outcome, () => publish(body)) } },
          t(violations.length > 0 ? "offers.anyway" : "offers.publish"),
        ),
      ),
    );
  };

  file.addEventListener("change", () => guardAction(outcome, preview)());

  return drawPage(page, undefined, title,
    h("p", { class: "lead" }, t("offers.credential.lead")),
    h("div", { class: "card stack" },
      h("div", { class: "filters" }, h("label", {}, t("check.choose"), file)),
      audience.element,
    ),
    outcome,
    details,
  );
}
