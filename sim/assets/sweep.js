"use strict";
/* Runs taken together: any measure over what was varied, with confidence bands over seeds. */
(function () {
  const { make } = Report, untold = "as in the scenario";
  /* These alone can be below zero; a band of confidence of others ends there. */
  const signed = new Set(["rmr"]);

  /* A row has its setting as one text, which cannot be taken apart where values have ";" or "=" in
   * them; the runs have them one by one. Control characters are spaces in a row. */
  const plain = (text) => text.replace(/[^\u0020-\u007e\u0080-\u{10ffff}]/gu, " ");
  const settingOf = (run) => `${plain(run.name)}\n${plain(Object.entries(run.set ?? {}).map((it) => it.join("=")).join(";"))}`;

  function groups() {
    const found = new Map(), runs = new Map(Report.runs.map((it) => [settingOf(it), it]));
    for (const row of Report.rows(Report.data.joined)) {
      const key = `${row.name}\n${row.set}`;
      if (!found.has(key)) {
        const { name, set } = runs.get(key) ?? { name: row.name };
        found.set(key, { name, sets: { scenario: name, ...set }, measures: {} });
      }
      found.get(key).measures[row.measure] = row;
    }
    const all = [...found.values()], keys = new Set(all.flatMap((it) => Object.keys(it.sets)));
    for (const group of all) for (const key of keys) group.sets[key] ??= untold; /* runs of different commands */
    return all;
  }

  /** @type {Object<string, number>[]} units that convert into each other, smallest first */
  const families = [
    { "": 1 }, { "%": 0.01, "": 1 }, { us: 1, ms: 1e3, s: 1e6, m: 6e7, min: 6e7, h: 3.6e9, d: 8.64e10 },
    { "": 1, B: 1, KB: 1e3, kB: 1e3, KiB: 1024, MB: 1e6, MiB: 2 ** 20, GB: 1e9, GiB: 2 ** 30 },
    { "bit/s": 1, "kbit/s": 1e3, "Mbit/s": 1e6, "Gbit/s": 1e9 },
    { "/d": 1, "/h": 24, "/min": 1440, "/s": 86400 }, { "%/h": 1, "%/min": 60, "%/s": 3600 },
  ];
  /** @type {(values: number[]) => number} the lower median of those that are not zero */
  function median(values) {
    const sorted = values.filter((it) => it).sort((a, b) => a - b);
    return sorted[(sorted.length - 1) >> 1] ?? 0;
  }
  /**
   * Reads values such as "500 ms" and "2s" as numbers in the unit that suits their median.
   * @param {string[]} texts
   * @returns {?{unit: string, of: (text: string) => number}} null if they are not all numbers
   */
  function quantities(texts) {
    const split = (text) => /^(-?[0-9]*\.?[0-9]+) *([A-Za-z%/]*)$/.exec(text);
    if (!texts.every(split)) return null;
    const units = texts.map(split).filter((it) => it[2] || Number(it[1]) !== 0).map((it) => it[2]);
    const family = families.find((it) => units.every((unit) => Object.hasOwn(it, unit)));
    if (!family) return null;
    const size = (text) => Number(split(text)[1]) * (family[split(text)[2]] ?? 0), typical = median(texts.map((it) => Math.abs(size(it))));
    const used = Object.keys(family).filter((it) => it && units.includes(it));
    const unit = used.findLast((it) => family[it] <= typical) ?? used[0] ?? "";
    return { unit, of: (text) => size(text) / family[unit] };
  }

  Report.sweepPlot = function () {
    const all = groups(), keys = [...new Set(all.flatMap((it) => Object.keys(it.sets)))];
    const varied = keys.filter((key) => new Set(all.map((it) => it.sets[key])).size > 1);
    const measures = Report.data.measures.filter((it) => all.some((group) => group.measures[it.name]));
    const view = { measure: ["eclipsed_share", "last_p99_us", "latency_p50_us", "delivery", "events_per_s"].find((name) => measures.some((it) => it.name === name)) ?? measures[0]?.name, over: varied.find((key) => quantities(all.map((it) => it.sets[key]))) ?? varied[0] ?? "scenario", zero: true };
    const info = () => Report.measure[view.measure];
    /* The largest unit that the median point reaches, so that an outlier changes nothing. */
    const scale = () => {
      const typical = median(all.map((it) => Math.abs(it.measures[view.measure]?.mean ?? 0)));
      const units = { us: [[3.6e9, "h"], [1e6, "s"], [1e3, "ms"], [1, "µs"]], B: [[1e9, "GB"], [1e6, "MB"], [1e3, "kB"], [1, "bytes"]] }[info().unit] ?? [[1, ""]];
      return Report.shares.has(view.measure) ? [0.01, "%"] : units.find(([size]) => typical >= size) ?? units.at(-1);
    };
    const value = (it) => it / scale()[0], unit = () => scale()[1], said = (it) => Report.figureOf(view.measure, it);
    const low = (row) => signed.has(view.measure) ? row.ci95_low : Math.max(0, row.ci95_low), most = Report.shares.has(view.measure) ? 1 : Infinity;
    const high = (row) => Math.min(most, row.ci95_high);

    function curves() {
      const rest = varied.filter((key) => key !== view.over), found = new Map();
      for (const group of all) {
        const row = group.measures[view.measure];
        const name = rest.map((key) => `${Report.keyName(key)}: ${group.sets[key]}`).join(", ") || "mean";
        if (!row) continue;
        if (!found.has(name)) found.set(name, []);
        found.get(name).push({ x: group.sets[view.over], row });
      }
      const xs = [...new Set(all.map((it) => it.sets[view.over]))];
      const numeric = quantities(xs), number = numeric?.of;
      if (numeric) xs.sort((a, b) => number(a) - number(b));
      for (const list of found.values()) list.sort((a, b) => xs.indexOf(a.x) - xs.indexOf(b.x));
      return { xs, numeric, found };
    }

    const plot = {
      title: "", note: "", label: "", full: true, tall: true, tableTitle: "Data for this plot",
      head: ["setting", "runs", "mean", "95 % from", "to", "minimum", "maximum"],
      rows: () => [...curves().found].flatMap(([name, list]) => list.map(({ x, row }) => [
        `${Report.keyName(view.over)}: ${x}${name === "mean" ? "" : `, ${name}`}`, row.runs, ...[row.mean, row.ci95_low, row.ci95_high, row.min, row.max].map((it) => it === null ? "" : said(it)),
      ])),
      data() {
        const { numeric, found } = curves(), columns = ["mean", "ci95_low", "ci95_high", "min", "max"];
        return [["series", "x", "x_unit", "measure", "unit", "runs", ...columns],
          ...[...found].flatMap(([name, list]) => list.map(({ x, row }) => [
            name, numeric ? numeric.of(x) : x, numeric?.unit, view.measure, unit(), row.runs,
            ...[row.mean, row.ci95_low === null ? null : low(row), row.ci95_high === null ? null : high(row), row.min, row.max]
              .map((it) => it === null ? "" : Number(value(it).toPrecision(10)))]))];
      },
      option(colours) {
        const { xs, numeric, found } = curves(), number = numeric?.of;
        const xName = Report.keyName(view.over) + (numeric?.unit ? ` (${numeric.unit.replace(/^\//, "1/")})` : "");
        const at = (x) => numeric ? number(x) : xs.indexOf(x), wide = numeric && number(xs[0]) > 0 && number(xs.at(-1)) / number(xs[0]) >= 20;
        const series = [...found].flatMap(([name, list], i) => {
          const colour = colours.series[i % 5], band = list.filter((it) => it.row.ci95_low !== null);
          return [
            Report.line(name, list.map((it) => [at(it.x), value(it.row.mean), it.row]), { showSymbol: true, symbol: ["circle", "rect", "triangle", "diamond", "roundRect"][i % 5], symbolSize: 8, itemStyle: { color: colour }, lineStyle: { width: 2, color: colour, type: Report.styles[i % 5] } }),
            { name, type: "custom", silent: true, z: 1, itemStyle: { color: colour }, data: band.length > 0 ? [[at(band[0].x), value(band[0].row.mean)]] : [],
              renderItem: (parameters, api) => ({ type: "polygon", style: { fill: colour, opacity: 0.16 }, shape: { points: [
                ...band.map((it) => api.coord([at(it.x), value(high(it.row))])), ...[...band].reverse().map((it) => api.coord([at(it.x), value(low(it.row))]))] } }) },
          ];
        });
        const lows = [...found.values()].flat().map((it) => value(it.row.ci95_low === null ? it.row.mean : low(it.row))), highs = [...found.values()].flat().map((it) => value(it.row.ci95_high === null ? it.row.mean : high(it.row)));
        series.push({ name: [...found.keys()][0], type: "scatter", symbolSize: 0, silent: true, data: [...found.values()].flat().flatMap((it) => (it.row.ci95_low === null ? [] : [low(it.row), high(it.row)]).map((v) => [at(it.x), value(v)])) }); /* so that the axis holds the bands */
        return Report.base(colours, {
          xAxis: numeric ? { type: wide ? "log" : "value", name: xName, scale: true, min: wide ? number(xs[0]) * 0.9 : undefined, max: wide ? number(xs.at(-1)) * 1.1 : undefined, axisLabel: { color: colours.muted, formatter: (v) => Report.digits(v, 4) } }
            : { type: "category", name: xName, data: xs },
          yAxis: { type: "value", name: unit() ? `${Report.named(view.measure)} (${unit()})` : Report.named(view.measure), min: view.zero ? (Math.min(...lows) < 0 ? undefined : 0) : Math.min(...lows), max: view.zero ? undefined : Math.max(...highs), scale: !view.zero, axisLabel: { color: colours.muted, formatter: (v) => Report.digits(v, 4) }, nameGap: 58 },
          grid: { ...Report.base(colours, {}).grid, left: 80 },
          legend: { ...Report.base(colours, {}).legend, show: found.size > 1, type: "scroll" },
          tooltip: { ...Report.base(colours, {}).tooltip, trigger: "item", formatter: (it) => {
            const row = it.value[2];
            return Report.tip(`${xName}: ${numeric ? it.value[0] : xs[it.value[0]]}`, [{ text: `mean ${said(row.mean)} of ${row.runs} runs` }, { text: row.ci95_low === null ? "one run: no interval" : `95 %: ${said(low(row))} to ${said(high(row))}` }]);
          } },
          series,
        });
      },
    };
    const heading = () => {
      plot.title = Report.named(view.measure);
      plot.note = `${info().text.charAt(0).toUpperCase()}${info().text.slice(1)}. Means of the runs with 95 % confidence bands (Student's t)${signed.has(view.measure) ? "" : ", clipped to the possible range"}.${info().traffic ? Report.trafficNote : ""}`;
      plot.label = `${plot.title}, over ${Report.keyName(view.over)}: ${[...curves().found].map(([name, list]) => `${name}: ${list.map((it) => `${it.x}: ${said(it.row.mean)}`).join("; ")}`).join(". ")}`;
    };
    const update = () => {
      heading();
      plot.element?.querySelector("h3").replaceChildren(plot.title);
      plot.element?.querySelector("figcaption p").replaceChildren(plot.note);
      plot.refresh?.();
    };
    const pick = (label, list, value, set) => make("label", {}, label, make("select", { onchange: (event) => { set(event.target.value); update(); } },
      ...list.map(([key, text]) => make("option", { value: key, selected: key === value }, text))));
    plot.controls = make("div", { class: "controls" },
      pick("Measure", measures.map((it) => [it.name, `${Report.named(it.name)} (${it.name})`]), view.measure, (it) => { view.measure = it; }),
      pick("Over", (varied.length ? varied : ["scenario"]).map((it) => [it, Report.keyName(it)]), view.over, (it) => { view.over = it; }),
      pick("Scale", [["zero", "from zero"], ["fit", "fit to the values"]], "zero", (it) => { view.zero = it === "zero"; }));
    heading();
    return plot;
  };
  Report.groups = groups;
})();
