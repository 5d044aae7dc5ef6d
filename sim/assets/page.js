"use strict";
/* The page around the plots. */
(function () {
  const { make, say, share, parts, digits, clock } = Report;
  const main = document.getElementById("main"), first = Report.runs[0];
  const section = (title, ...children) => {
    const id = title.toLowerCase().replace(/[^a-z]+/g, "-");
    return make("section", { "aria-labelledby": id }, make("h2", { id }, title), ...children);
  };

  /* -- colours ------------------------------------------------------------------------------ */

  function theme(name) {
    if (name === "auto") document.documentElement.removeAttribute("data-theme");
    else document.documentElement.dataset.theme = name;
    document.querySelectorAll("[data-theme][aria-pressed]").forEach((it) => it.setAttribute("aria-pressed", String(it.dataset.theme === name)));
    Report.redraw();
  }
  document.querySelectorAll(".themes button").forEach((it) => it.addEventListener("click", () => theme(it.dataset.theme)));
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", Report.redraw);

  /* -- parts of the page -------------------------------------------------------------------- */

  function tile(what, [value, unit], more) {
    return make("li", { class: "tile" }, make("span", { class: "what" }, what),
      make("span", { class: "value" }, value, unit ? make("small", {}, ` ${unit}`) : null),
      more ? make("span", { class: "more" }, more) : null);
  }
  function tiles() {
    const m = first.measures, has = (name) => m[name] !== null && m[name] !== undefined;
    const nodes = Report.table("nodes.csv"), dishonest = nodes.filter((it) => !it.honest).length;
    const receivers = dishonest === 0 ? `${m.nodes.toLocaleString("en")} nodes`
      : nodes.length < m.nodes ? "the honest nodes"
        : `${(nodes.length - dishonest).toLocaleString("en")} honest nodes`;
    const list = [
      has("delivery") && tile("Delivered", [share(m.delivery), ""], `of ${m.deltas.toLocaleString("en")} deltas to ${receivers}`),
      has("latency_p50_us") && tile("To each node", parts(m.latency_p50_us, "us"), `median; 99 % within ${say(m.latency_p99_us, "us")}`),
      has("last_p50_us") && tile("To the last node", parts(m.last_p50_us, "us"), `median; 99 % within ${say(m.last_p99_us, "us")}`),
      has("last_ratio_p99") && tile("Last / direct latency", [`${digits(m.last_ratio_p99)} ×`, ""], "99th percentile; direct to the farthest node"),
      has("rmr") && tile("Redundancy", [digits(m.rmr), ""], "extra payloads per node"),
      has("bytes_ratio") && tile("Bytes / minimum possible", [`${digits(m.bytes_ratio, 4)} ×`, ""], `${say(m.bytes, "B")} on all links`),
      has("cross_border") && tile("Across borders", [share(m.cross_border), ""], `of all bytes; ${say(m.cross_border_bytes, "B")}`),
      has("edge_utilization_peak") && tile("Busiest cable, at its peak", [digits(100 * m.edge_utilization_peak), "%"], `of its speed; the highest mean is ${digits(100 * m.edge_utilization_max)} %`),
      has("eclipsed_share") && tile("Eclipsed", [share(m.eclipsed_share), ""], `${m.eclipsed} of ${m.newcomers_judged} newcomers`),
      has("ldh_mean") && tile("Last delivery hop", [digits(m.ldh_mean), ""], `mean; at most ${m.ldh_max}`),
      m.faults > 0 && tile("Converged after a fault", has("converge_max_us") ? parts(m.converge_max_us, "us") : ["not in this run", ""], m.faults > 1 ? `slowest of ${m.faults} faults` : "from the end of the fault"),
      has("heal_ratio") && has("converge_max_us") && tile("Bytes to recover / missing", [`${digits(m.heal_ratio)} ×`, ""], `${say(m.heal_bytes, "B")} for ${say(m.heal_missing, "B")}${m.faults > 1 ? `, in ${m.faults} faults` : ""}`),
      has("catch_up_mean_us") && tile("Catch-up of a node", parts(m.catch_up_mean_us, "us"), `mean of ${m.catch_ups}; ${say(m.catch_up_bytes, "B")} received`),
      m.startup_deltas > 0 && m.startup_deltas < m.deltas && tile("Start-up", parts(m.startup_us, "us"), `deltas left out of latencies: ${m.startup_deltas}`),
      has("degree_mean") && tile("Links per node", [digits(m.degree_mean), ""], `mean; at most ${m.degree_max}${has("path_mean") ? `; path ${digits(m.path_mean)}` : ""}`),
      m.events > 0 && tile("Speed", [Number(m.events_per_s.toPrecision(3)).toLocaleString("en"), "events/s"], `${say(m.run_us, "us")} simulated in ${say(m.wall_us, "us")}; ${say(m.rss_bytes, "B")} of memory`),
    ];
    return make("ul", { class: "tiles" }, ...list.filter((it) => it));
  }

  /* With their units; runs of older programs have none. */
  function asked(it, number) {
    return it.unit === "share" ? share(number) : it.unit === "s" ? say(number * 1e6, "us") : it.unit === "B" ? say(number, "B") : digits(number, 4);
  }
  function expectations() {
    if (!first.expect?.length) return null;
    const bounds = { min: "at least ", max: "at most " }, limit = (it) => (bounds[it.bound] ?? "") + asked(it, it.limit ?? NaN);
    const value = (it) => it.value !== null ? asked(it, it.value)
      : ["converge", "heal_bytes"].includes(it.name) ? (first.measures.faults > 0 ? "not in this run" : "no fault ended")
        : first.measures.deltas === 0 ? "nothing was published" : "none";
    return section("Expectations", make("div", { class: "scroll", tabindex: "0", role: "region", "aria-label": "Expectations" }, make("table", {},
      make("thead", {}, make("tr", {}, ...["measure", "limit", "value", "result"].map((it) => make("th", { scope: "col" }, it)))),
      make("tbody", {}, ...first.expect.map((it) => make("tr", {}, make("th", { scope: "row" }, it.name), make("td", {}, limit(it)), make("td", {}, value(it)), make("td", { class: it.met ? "met" : "missed" }, !it.met ? "missed" : it.value === null ? "not checked" : "met")))))));
  }

  function copied(text, label = "Command") {
    const button = make("button", { type: "button", class: "button" }, "Copy");
    button.addEventListener("click", async () => {
      try {
        await navigator.clipboard.writeText(text);
        button.textContent = "Copied";
      } catch {
        getSelection().selectAllChildren(button.previousElementSibling);
        button.textContent = "Selected";
      }
      setTimeout(() => { button.textContent = "Copy"; }, 2000);
    });
    return make("div", { class: "command" }, make("pre", { tabindex: "0", role: "region", "aria-label": label }, text), button);
  }
  /* What `fedcat-sim run` prints of a broken promise, too. */
  function replay(run) {
    const words = /^fedcat-sim run (.*)$/s.exec(run.command ?? ""), until = parseFloat(run.failure);
    return words && Number.isFinite(until) ? `fedcat-sim replay ${words[1]} --until ${until.toFixed(6)}` : null;
  }
  function broken(run, where) {
    const command = replay(run);
    return make("div", { class: "failure", role: "alert" }, make("strong", {}, where), run.failure, command ? copied(command, "Command to replay it") : null);
  }
  /**
   * The warnings of one run or of all runs of a sweep, one item per code.
   * @param {{warnings?: {code: string, text: string, count: number}[]}[]} runs
   * @returns {HTMLElement[]} one section, or none
   */
  function warnings(runs) {
    const byCode = new Map();
    for (const it of runs.flatMap((run) => run.warnings ?? [])) {
      if (!byCode.has(it.code)) byCode.set(it.code, { ...it, runs: 0 });
      byCode.get(it.code).runs++;
    }
    const often = (it) => runs.length > 1 ? `, in ${it.runs} of ${runs.length} runs`
      : it.count > 1 ? `, ${it.count.toLocaleString("en")} times` : "";
    const items = [...byCode.values()].map((it) =>
      make("li", {}, `${it.text} (`, make("code", {}, it.code), `${often(it)})`));
    return items.length ? [section("Warnings", make("ul", { class: "failure warnings" }, ...items))] : [];
  }
  function scenario(yaml) {
    return yaml ? make("details", {}, make("summary", {}, "Scenario"), make("pre", { tabindex: "0", role: "region", "aria-label": "Scenario" }, yaml)) : null;
  }
  function repeat() {
    const yaml = Report.data.files["scenario.yaml"]?.text;
    return section("How to repeat it",
      first.command ? copied(first.command) : null,
      make("p", { class: "count" }, "Seed ", make("b", {}, String(first.seed)), "; the same program and input give the trace hash ", make("code", {}, (first.trace || "none").slice(0, 16)), "."),
      scenario(yaml));
  }

  /** @returns {?HTMLElement} the results per class of nodes, if the run has classes */
  function classes() {
    const list = Object.entries(first.classes ?? {});
    if (list.length === 0) return null;
    const cell = (value, unit) => value === null ? "none" : unit ? say(value, unit) : share(value);
    return section("Classes", Report.tableOf("Delivery, latency and traffic by class of nodes",
      ["class", "nodes", "delivered", "latency, median", "latency, 99 %", "sent per node",
        "received per node"],
      list.map(([name, it]) => [name, it.nodes, cell(it.delivery), cell(it.latency_p50_us, "us"),
        cell(it.latency_p99_us, "us"), cell(it.bytes_up_per_node, "B"),
        cell(it.bytes_down_per_node, "B")])));
  }

  function faults() {
    const rows = Report.table("faults.csv");
    if (rows.length === 0) return null;
    return section("Faults", Report.tableOf("Faults in the run, and the cost of recovery",
      ["fault", "nodes", "began (min:s)", "ended (min:s)", "converged after", "bytes missing", "bytes to recover"],
      rows.map((it) => [it.what, it.nodes, clock(it.time_us), it.end_us === null ? "never" : clock(it.end_us), it.converge_us === null ? (it.end_us === null ? "" : "not in this run") : say(it.converge_us, "us"), say(it.missing_bytes, "B"), it.converge_us === null ? "" : say(it.heal_bytes, "B")])));
  }

  function periods() {
    const table = Report.periodTable();
    return table && section("Latency by country and fault period", table);
  }

  /* -- nodes -------------------------------------------------------------------------------- */

  function nodeTable() {
    const nodes = Report.table("nodes.csv"), page = 50;
    if (nodes.length === 0) return null;
    const sum = (it, way) => ["payload", "control", "membership", "sync", "other"].reduce((all, name) => all + (it[`${way}_${name}`] ?? 0), 0);
    for (const it of nodes) { it.received = sum(it, "in"); it.sent = sum(it, "out"); it.state = (it.up ? "up" : "down") + (it.honest ? "" : ", dishonest"); }
    const columns = [["name", "node"], ["country", "country"], ["state", "at the end"], ["degree", "links"], ["delivered", "deltas"], ["duplicates", "duplicates"], ["received", "received"], ["sent", "sent"]];
    const view = { sort: "sent", down: true, find: "", most: page };
    const body = make("tbody"), heads = new Map(), count = make("p", { class: "count", "aria-live": "polite" });
    const more = make("button", { type: "button", class: "button", onclick: () => { view.most += page; show(); } }, "More rows");
    function show() {
      const wanted = nodes.filter((it) => `${it.name} ${it.country} ${it.state}`.toLowerCase().includes(view.find));
      const order = (a, b) => typeof a === "string" ? a.localeCompare(b, "en", { numeric: true }) : a - b;
      wanted.sort((a, b) => order(a[view.sort], b[view.sort]) * (view.down ? -1 : 1));
      body.replaceChildren(...wanted.slice(0, view.most).map((it) => make("tr", {}, make("th", { scope: "row" }, it.name), make("td", { class: "text" }, it.country), make("td", { class: "text" }, it.state),
        ...[it.degree, it.delivered.toLocaleString("en"), it.duplicates.toLocaleString("en"), say(it.received, "B"), say(it.sent, "B")].map((cell) => make("td", {}, String(cell))))));
      heads.forEach((head, key) => head.setAttribute("aria-sort", key === view.sort ? (view.down ? "descending" : "ascending") : "none"));
      const step = Report.step("nodes.csv");
      count.textContent = `${Math.min(view.most, wanted.length)} of ${wanted.length} nodes` + (step > 1 ? `; this page includes every ${step}th node` : "");
      more.hidden = view.most >= wanted.length;
    }
    const head = make("tr", {}, ...columns.map(([key, text], i) => {
      const cell = make("th", { scope: "col", class: i < 3 ? "text" : null }, make("button", { type: "button", onclick: () => { view.down = view.sort === key ? !view.down : i >= 3; view.sort = key; show(); } }, text));
      heads.set(key, cell);
      return cell;
    }));
    const find = make("input", { type: "search", placeholder: "a name or country", oninput: () => { view.find = find.value.toLowerCase(); view.most = page; show(); } });
    show();
    return section("Nodes", make("div", { class: "controls" }, make("label", {}, "Find", find)), count,
      make("div", { class: "scroll", tabindex: "0", role: "region", "aria-label": "Nodes" }, make("table", {}, make("thead", {}, head), body)), more);
  }

  function measures() {
    const value = (it) => { const v = first.measures[it.name]; return v === null || v === undefined ? "none" : Report.shares.has(it.name) ? share(v) : it.unit ? `${say(v, it.unit)}` : it.unit === "1" ? digits(v, 6) : digits(v, 12); };
    const exact = (it) => first.measures[it.name] === null || first.measures[it.name] === undefined ? "" : String(first.measures[it.name]);
    return section("All measures", make("details", {}, make("summary", {}, `${Report.data.measures.length} measures, as in summary.json`),
      make("div", { class: "scroll", tabindex: "0", role: "region", "aria-label": "All measures" }, make("table", {},
        make("thead", {}, make("tr", {}, ...["measure", "description", "value", "exact value"].map((it, i) => make("th", { scope: "col", class: i < 2 ? "text" : null }, it)))),
        make("tbody", {}, ...Report.data.measures.map((it) => make("tr", {}, make("th", { scope: "row" }, it.name), make("td", { class: "text long" }, it.text), make("td", {}, value(it)), make("td", {}, exact(it)))))))));
  }

  /* -- the two kinds of page ---------------------------------------------------------------- */

  function facts(list) {
    return make("ul", { class: "facts" }, ...list.filter((it) => it[1] !== "" && it[1] !== undefined).map(([name, value]) => make("li", {}, `${name} `, make("b", {}, String(value)))));
  }
  /** @type {(key: string) => string} "classes.hub.count" for "classes.0.count" */
  const keyText = (key) => key.replace(/^classes\.[0-9]+/, () => `classes.${Report.keyName(key).split(" ").at(-1)}`);
  const trafficNote = () => Report.trafficNote ? make("p", { class: "count" }, Report.data.traffic_note) : null;
  /**
   * A table of a sweep, whose first column has the settings. Settings and columns that are the same
   * in all of several rows are given once, below it.
   * @param {string} caption
   * @param {string[]} head
   * @param {[Object<string, string>, ...unknown[]][]} rows
   */
  function sweepTable(caption, head, rows) {
    const same = (of) => rows.length > 1 && rows.every((row) => of(row) === of(rows[0]));
    const fixed = Object.keys(rows[0][0]).filter((key) => same((row) => row[0][key]));
    const say = (sets, wanted) => Object.entries(sets).filter(([key]) => fixed.includes(key) === wanted).map(([key, it]) => `${keyText(key)} ${it}`).join(", ");
    const cells = rows.map(([sets, ...rest]) => [say(sets, false), ...rest]);
    const constant = head.map((_, i) => cells.length > 1 && cells.every((row) => row[i] === cells[0][i]));
    const once = [say(rows[0][0], true), ...head.map((name, i) => i > 0 && constant[i] ? `${name}: ${cells[0][i] === "" ? "none" : cells[0][i]}` : "")].filter((it) => it);
    const shown = (row) => row.filter((_, i) => !constant[i]);
    return make("div", {}, Report.tableOf(caption, shown(head), cells.map(shown), 500),
      once.length > 0 ? make("p", { class: "count" }, `In every row: ${once.join("; ")}.`) : null);
  }
  function runPage() {
    const m = first.measures;
    document.title = `${first.name}, seed ${first.seed}: fedcat-sim report`;
    main.append(make("h1", {}, first.name), make("p", { class: "about" }, first.about || ""),
      facts([["Nodes", m.nodes.toLocaleString("en")], ["Deltas", m.deltas.toLocaleString("en")], ["Virtual time", say(m.run_us, "us")], ["Seed", first.seed], ...Object.entries(first.set ?? {}).map(([key, it]) => [keyText(key), it])]));
    if (first.failure) main.append(broken(first, "A protocol invariant was violated at "));
    main.append(...warnings([first]));
    const map = Report.mapPlot();
    main.append(section("Summary", tiles(), trafficNote()), ...[expectations(), repeat()].filter((it) => it),
      section("What happened", make("div", { class: "plots" }, ...[map, ...Report.runPlots()].filter((it) => it).map(Report.figure))),
      ...[classes(), faults(), periods(), nodeTable(), measures()].filter((it) => it));
  }
  function sweepPage() {
    const all = Report.groups(), failed = Report.runs.filter((it) => it.failure), names = [...new Set(Report.runs.map((it) => it.name))];
    document.title = `${names.join(", ")}: fedcat-sim sweep`;
    main.append(make("h1", {}, names.join(", ")), make("p", { class: "about" }, names.length === 1 ? first.about || "" : ""),
      facts([["Runs", Report.runs.length], ["Settings", all.length], ["Runs that violated an invariant", failed.length]]));
    const settings = (it) => Object.entries(it.set ?? {}).map(([key, value]) => `${keyText(key)} ${value}`).join(", ");
    if (failed.length > 0) {
      main.append(broken(failed[0], `Seed ${failed[0].seed}${settings(failed[0]) ? `, ${settings(failed[0])}` : ""}: an invariant was violated at `));
      if (failed.length > 1) main.append(section("Failed runs", Report.tableOf("Every run that violated an invariant, with the command to replay it", ["seed", "settings", "violation", "command"],
        failed.map((it) => [it.seed, settings(it), it.failure, replay(it) ?? it.command ?? ""]), 500)));
    }
    main.append(...warnings(Report.runs));
    const plot = Report.sweepPlot();
    plot.element = Report.figure(plot);
    const names2 = ["delivery", "latency_p50_us", "last_p99_us", "rmr", "bytes_ratio", "events_per_s"];
    main.append(section("Results by setting", make("div", { class: "plots" }, plot.element)),
      section("Settings", sweepTable("Means, with half the width of their 95 % confidence interval", ["setting", "runs", ...names2.map(Report.named)],
        all.map((group) => [group.sets, Math.max(...Object.values(group.measures).map((it) => it.runs)),
          ...names2.map((name) => { const it = group.measures[name], said = (number) => Report.figureOf(name, number); return !it ? "" : `${said(it.mean)}${it.ci95_low === null ? "" : ` ± ${said(it.mean - it.ci95_low)}`}`; })])), trafficNote()),
      section("Runs", sweepTable("Every run, with the command to repeat it", ["settings", "seed", "delivery", "to the last node, 99 %", "redundancy", "command"],
        Report.runs.map((it) => [{ scenario: it.name, ...it.set }, it.seed, share(it.measures.delivery), say(it.measures.last_p99_us, "us"), it.measures.rmr === null ? "" : digits(it.measures.rmr), it.command]))),
      Report.data.scenario ? section("How to repeat it", make("p", { class: "count" }, "The scenario shared by all runs. Each run's command applies its settings and repeats it."), scenario(Report.data.scenario)) : "");
  }

  (Report.data.kind === "run" ? runPage : sweepPage)();
  document.getElementById("made").textContent = `Generated by fedcat-sim ${Report.data.version}` + (first.version && first.version !== Report.data.version ? ` from a run by ${first.version}` : "") + ".";

  /* Plots are drawn when they come near the screen, and follow its size. */
  const seen = new IntersectionObserver((entries) => entries.filter((it) => it.isIntersecting).forEach((it) => {
    seen.unobserve(it.target);
    const plot = Report.plots.find((one) => one.holder === it.target);
    plot.start();
    new ResizeObserver(() => plot.chart.resize()).observe(it.target);
  }), { rootMargin: "600px" });
  const holders = document.querySelectorAll(".canvas");
  Report.plots.forEach((plot, i) => { plot.holder = holders[i]; seen.observe(holders[i]); });
  addEventListener("beforeprint", () => Report.plots.forEach((plot) => { if (!plot.chart) plot.start(); }));
})();
