/* What arrives at this node, as it arrives. */
import { Changes } from "./change_list.js";
import { h, replace } from "./dom.js";
import { t } from "./i18n.js";

function routineSwitch(changes) {
  const box = h("input", { type: "checkbox", on: { change: () => changes.list.classList.toggle("all", box.checked) } });
  return h("label", { class: "row small end switch" }, box, t("changes.routine"));
}

function earlierButton(changes) {
  const button = h("button", { class: "button", type: "button", hidden: !changes.hasEarlier, on: { click: async () => {
    const last = changes.list.lastChild;
    await changes.showEarlier().catch(() => changes.tell("cut", "bad"));
    if (changes.hasEarlier) return;
    button.hidden = true;
    last?.setAttribute("tabindex", "-1");
    last?.focus();
  } } }, t("changes.earlier"));
  return h("div", {}, button);
}

export async function mount(place) {
  const changes = new Changes();
  await changes.start();
  replace(place, h("div", { class: "row" }, changes.pause, changes.state, routineSwitch(changes)), changes.list, changes.nothing, earlierButton(changes));
}
