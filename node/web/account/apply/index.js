/* "Take part": the form to apply to be hosted by this node, and the state of the application. */
import { h, replace, say } from "../../js/dom.js";
import { base, country, current, date, rich, t } from "../../js/i18n.js";
import { notice, typed } from "../../js/states.js";
import { field, problemText, spokenKey, tokenNotice } from "../form.js";
import { currentSession, refresh, send, signInWithToken } from "../session.js";

/**
 * @typedef {object} Application The "application" of /v1/account/application.
 * @property {"waiting" | "admitted" | "declined" | "expired"} state
 * @property {string} participant
 * @property {string} name
 * @property {string} country
 * @property {string} url
 * @property {string} feed_key
 * @property {string} recovery_key
 * @property {string} applied
 * @property {number} signatures
 * @property {number} needed
 * @property {{governor: string, reason: string}[]} declines
 */

const PATH = "/v1/account/application";

/** Length limits in UTF-16 units, each of which takes at most 3 bytes of UTF-8. A record's text may have 512 bytes. */
const TEXT_LENGTH = 170;
/** A line of the contact details may have 255 bytes. */
const LINE_LENGTH = 85;
/** The contact's message may have 1,500 bytes. */
const MESSAGE_LENGTH = 500;
const POLL_FIRST_MS = 1000;
const POLL_MAX_MS = 30_000;
const tones = { waiting: "warn", admitted: "good", declined: "bad", expired: "bad" };

/** @returns {Promise<[string, string][]>} codes and names, in the reader's alphabetical order */
async function countries() {
  const names = await (await fetch(new URL("names/en.json", base))).json();
  const { compare } = new Intl.Collator(current());
  return Object.keys(names.countries)
    .map((code) => /** @type {[string, string]} */ ([code, country(code)]))
    .sort((a, b) => compare(a[1], b[1]));
}

/**
 * Completes "example.org" to a URL.
 * @param {string} text
 * @returns {string} empty if it is neither a web address nor a DID
 */
function normaliseUrl(text) {
  if (/^did:\w+:\S+$/.test(text)) return text;
  const url = /^https?:\/\//i.test(text) ? text.replace(/^\w+/, (scheme) => scheme.toLowerCase()) : `https://${text}`;
  return /^https?:\/\/[^\s/@.:]+\.[^\s/@]+(\/\S*)?$/.test(url) ? url : "";
}

const oneLine = (/** @type {HTMLInputElement} */ control) => control.value.replace(/\s+/g, " ").trim();

/**
 * The fields for the contact person. Without an identity provider, the applicant can tick "is_me" to give the user
 * account that person's name.
 *
 * Each of the returned `checks` validates one control. `error` is the key of the message that is shown in `box`,
 * the labelled field, if `valid` fails.
 */
function contactFields() {
  const line = (/** @type {string} */ name, /** @type {object} */ more) =>
    h("input", { name, maxlength: LINE_LENGTH, ...more });
  const person = line("person", { required: true, autocomplete: "name" });
  const email = line("email", { required: true, type: "email", autocomplete: "email" });
  const register = line("register", { autocomplete: "off", spellcheck: "false" });
  const message = h("textarea", { name: "message", rows: 3, maxlength: MESSAGE_LENGTH });
  const isMe = h("input", { name: "is_me", type: "checkbox", checked: true });
  const mayName = !currentSession()?.oidc;

  const checks = [
    { control: person, label: "contact.person", valid: () => oneLine(person), error: "account.required" },
    {
      control: email,
      label: "contact.email",
      valid: () => /^[^\s@]+@[^\s@]+\.[^\s@]+$/.test(oneLine(email)),
      error: "apply.bad_email",
    },
  ].map((it) => ({ ...it, code: "", box: field({ label: t(it.label), control: it.control }) }));

  const element = h("fieldset", {},
    h("legend", {}, t("contact.title")),
    h("p", { class: "hint" }, t("apply.contact_use")),
    checks[0].box,
    mayName && field({ label: t("apply.is_me"), control: isMe }),
    checks[1].box,
    field({ label: t("contact.register"), hint: t("apply.register_hint"), control: register }),
    field({ label: t("contact.message"), hint: t("apply.message_hint"), control: message }),
  );

  /* In the message, control characters other than line breaks become spaces. */
  const values = () => ({
    user_name: mayName && isMe.checked ? oneLine(person) : undefined,
    contact: {
      person: oneLine(person),
      email: oneLine(email),
      register: oneLine(register),
      message: message.value.replace(/[^\P{Cc}\n]/gu, " ").trim(),
    },
  });

  return { element, checks, values };
}

/** The fields for the organisation and its consent, with their checks. */
async function organisationFields() {
  const name = h("input", { name: "name", required: true, maxlength: TEXT_LENGTH, autocomplete: "organization" });
  const countrySelect = h("select", { name: "country", required: true, autocomplete: "country" },
    h("option", { value: "" }),
    (await countries()).map(([code, text]) => h("option", { value: code }, text)),
  );
  const url = h("input", {
    name: "url",
    required: true,
    maxlength: TEXT_LENGTH,
    inputmode: "url",
    autocomplete: "url",
    autocapitalize: "none",
    spellcheck: "false",
  });
  const consent = h("input", { name: "consent", type: "checkbox", required: true });

  /* `code` is the error code with which the node rejects that field. */
  const mainChecks = [
    { code: "NAME", control: name, label: "apply.name", valid: () => name.value.trim(), error: "account.required" },
    {
      code: "COUNTRY",
      control: countrySelect,
      label: "apply.country",
      valid: () => countrySelect.value,
      error: "account.required",
    },
    {
      code: "URL",
      control: url,
      label: "apply.url",
      valid: () => normaliseUrl(url.value.trim()),
      error: "apply.bad_url",
    },
    { code: "", control: consent, label: "apply.consent", valid: () => consent.checked, error: "account.required" },
  ].map((it) => ({ ...it, box: field({ label: t(it.label), control: it.control }) }));
  const organisationChecks = mainChecks.slice(0, 3);
  const consentCheck = mainChecks[3];
  return { name, countrySelect, url, organisationChecks, consentCheck };
}

/** @param {(response: {application: Application, token?: string}) => Promise<void>} done */
async function applicationForm(done) {
  const { name, countrySelect, url, organisationChecks, consentCheck } = await organisationFields();
  const contact = contactFields();
  const checks = [...organisationChecks, ...contact.checks, consentCheck];
  const failure = h("p", { class: "error", role: "alert" });

  /**
   * Shows the errors of the failed checks, clears the others, and returns whether any failed.
   * @param {typeof checks} failed
   */
  const showErrors = (failed) => {
    for (const it of checks) it.box.setError(failed.includes(it) ? t(it.error) : "");
    failed[0]?.control.focus();
    return failed.length > 0;
  };

  let sending = false;

  /** @param {Event} event */
  async function submit(event) {
    event.preventDefault();
    if (sending || showErrors(checks.filter((it) => !it.valid()))) return;
    sending = true;
    replace(failure);

    try {
      const json = {
        name: oneLine(name),
        country: countrySelect.value,
        url: normaliseUrl(url.value.trim()),
        ...contact.values(),
      };
      await done(await send("POST", currentSession()?.signed_in ? PATH : "/v1/hosting/applications", { json }));
    } catch (/** @type {any} */ problem) {
      /* WAITING: an earlier application is still pending, so show that one. APPLICATIONS and SHARE: the node's
       * limit on applications, or on this client's requests, has been reached. */
      if (problem.code === "WAITING") await done(await send("GET", PATH));
      else if (!showErrors(checks.filter((it) => it.code && it.code === problem.code)))
        replace(failure, ["APPLICATIONS", "SHARE"].includes(problem.code) ? t("apply.busy") : problemText(problem));
    }
    sending = false;
  }

  return h("form", { class: "form card", novalidate: true, on: { submit } },
    h("h2", {}, t("part.apply")),
    notice("info", h("p", {}, t("part.hosted.text"))),
    organisationChecks.map((it) => it.box),
    contact.element,
    consentCheck.box,
    h("div", { class: "actions" }, h("button", { class: "button main" }, t("apply.send")), failure),
  );
}

/** @param {Application} it */
const stateText = (it) => t(`apply.${it.state}`);

/** @param {Application} it */
const signatureText = (it) => t("apply.signatures", { have: it.signatures, need: it.needed });

/**
 * @param {Application} application
 * @param {() => void} applyAgain
 */
function applicationCard(application, applyAgain) {
  const waiting = application.state === "waiting";
  const admitted = application.state === "admitted";

  const fact = (/** @type {string} */ label, /** @type {string | Node} */ value) => [
    h("dt", {}, t(label)),
    h("dd", {}, value),
  ];

  return [
    h("div", { class: "row" },
      h("h2", {}, t("apply.yours")),
      h("span", { class: `badge ${tones[application.state]}`, "data-state": application.state },
        stateText(application),
      ),
      h("span", { class: "hint" }, date(application.applied)),
    ),
    waiting &&
      h("p", { class: "row" },
        h("progress", { value: application.signatures, max: application.needed, "aria-hidden": "true" }),
        signatureText(application),
      ),
    application.declines.map(({ governor, reason }) =>
      notice(
        waiting ? "warn" : "bad",
        h("p", {}, rich("apply.declined_by", { name: governor, reason: typed(reason) })),
      ),
    ),
    h("dl", { class: "facts" },
      fact(
        "apply.name",
        admitted ? h("a", { href: `/participants/${application.participant}` }, application.name) : application.name,
      ),
      fact("apply.country", country(application.country)),
      fact("apply.url", application.url),
      waiting && [
        fact("apply.feed_key", spokenKey(application.feed_key)),
        fact("apply.recovery_key", spokenKey(application.recovery_key)),
      ],
    ),
    h("p", { class: "hint" }, t(waiting || admitted ? "part.hosted.text" : "apply.removed")),
    !waiting &&
      h("div", { class: "actions" },
        admitted &&
          currentSession()?.pages.offers &&
          h("a", { class: "button main", href: "/account/offers" }, t("part.publish.browser")),
        h("button", { class: "button", type: "button", on: { click: applyAgain } }, t("apply.again")),
      ),
  ];
}

/**
 * Shows the application, and keeps it up to date while it waits.
 * @param {Application} first
 * @param {AbortSignal} signal
 * @param {() => void} applyAgain
 */
function liveApplicationCard(first, signal, applyAgain) {
  const card = h("section", { class: "card stack" }, applicationCard(first, applyAgain));
  const started = Date.now();

  /** @param {Application} shown */
  function schedulePoll(shown) {
    if (shown.state !== "waiting" || signal.aborted) return;
    /* The longer the page is open, the less often it polls. */
    const delayMs = Math.min(POLL_FIRST_MS + (Date.now() - started) / 20, POLL_MAX_MS);
    setTimeout(async () => {
      const response = document.hidden ? undefined : await send("GET", PATH, { signal }).catch(() => undefined);
      const next = response?.application ?? shown;
      if (JSON.stringify(next) !== JSON.stringify(shown)) {
        /* Admission changes what the user may do, so read the session again. */
        if (next.state === "admitted") await refresh().catch(() => undefined);
        replace(card, applicationCard(next, applyAgain));
        say(next.state === "waiting" ? signatureText(next) : stateText(next));
      }
      schedulePoll(next);
    }, delayMs);
  }

  schedulePoll(first);
  return card;
}

/**
 * @param {{place: HTMLElement, signal: AbortSignal, session?: import("../request.js").Session}} context
 * @returns {Promise<{title: string}>}
 */
export async function open({ place, signal, session }) {
  const title = t("nav.part");
  const heading = h("h1", { tabindex: "-1" }, title);
  const token = h("div", { hidden: true });
  const content = h("div", { class: "stack" });

  /** @param {{application: Application, token?: string}} response */
  async function showApplication(response) {
    if (response.token) {
      /* Show the new token first, so that it is not lost if signing in fails. */
      replace(token, tokenNotice(t("apply.token"), response.token));
      token.hidden = false;
      await signInWithToken(response.token).catch(() => undefined);
    }
    if (response.application.state === "admitted") await refresh();
    replace(content,
      liveApplicationCard(response.application, signal, () =>
        showForm().then(() => content.querySelector("input")?.focus()),
      ),
    );
    heading.focus();
    if (response.token) say(t("apply.token"));
  }

  async function showForm() {
    replace(content,
      await applicationForm(showApplication),
      !currentSession()?.signed_in && h("p", {}, h("a", { href: "/account" }, t("account.sign_in"))),
    );
  }

  const response = session && (await send("GET", PATH, { signal }));
  if (response?.application) await showApplication(response);
  else await showForm();
  replace(place,
    h("div", { class: "stack apply" }, heading, h("p", { class: "lead" }, t("part.lead")), token, content),
  );
  return { title };
}
