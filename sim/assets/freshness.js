/// <reference path="data.js" />
"use strict";

/* global Report */
/* The plots of freshness.csv: how many copies of feeds are up to date, and how old the others are. */
(function () {
  /** @typedef {{time_us: number, origin: string, receiver: string, copies: number, freshness: number, age_mean_us: number, age_max_us: number, domestic_age_max_us: number | null}} Sample */
  const LINES = 5;
  /** @type {any} what the scripts before this one define */
  const report = Report;
  const { say, share, clock } = report;
  /** @type {Sample[]} */
  const samples = report.table("freshness.csv");
  const end = report.runs[0].measures.run_us;

  /** @type {(rows: Sample[]) => number} */
  const meanFreshness = (rows) => rows.reduce((sum, row) => sum + row.freshness, 0) / rows.length;

  /** @returns {{name: string, rows: Sample[]}[]} each pair of classes, the least fresh first */
  function pairs() {
    /** @type {Map<string, Sample[]>} */
    const byName = new Map();
    for (const row of samples) {
      const name = row.origin === "all" && row.receiver === "all" ? "all copies" : `${row.origin} → ${row.receiver}`;
      const rows = byName.get(name) ?? [];
      rows.push(row);
      byName.set(name, rows);
    }
    return [...byName]
      .map(([name, rows]) => ({ name, rows, mean: meanFreshness(rows) }))
      .sort((a, b) => a.mean - b.mean);
  }

  /**
   * @param {{name: string, points: (number | null)[][]}[]} lines
   * @param {(value: number) => string} format
   * @param {object} axis
   * @returns {(colours: any) => object} the chart's options, with the faults shaded
   */
  function chart(lines, format, axis) {
    const faults = report
      .table("faults.csv")
      .map((/** @type {any} */ it) => [{ xAxis: it.time_us }, { xAxis: it.end_us ?? end }]);
    return (colours) =>
      report.base(colours, {
        xAxis: report.timeAxis(end),
        yAxis: { type: "value", nameGap: 54, axisLabel: { formatter: format, color: colours.muted }, ...axis },
        grid: { ...report.base(colours, {}).grid, left: 74, top: 60 },
        tooltip: {
          ...report.base(colours, {}).tooltip,
          formatter: (/** @type {any[]} */ at) =>
            report.tip(
              `at ${clock(at[0].value[0])}`,
              at.map((it) => ({ marker: it.marker, text: `${it.seriesName}: ${format(it.value[1])}` })),
            ),
        },
        series: lines.map((line, i) =>
          report.line(line.name, line.points, {
            lineStyle: { width: 2, type: report.styles[i] },
            markArea: { silent: true, itemStyle: { color: colours.muted, opacity: 0.16 }, data: i === 0 ? faults : [] },
          }),
        ),
      });
  }

  /** @returns {object} */
  function freshness() {
    const all = pairs();
    const shown = all.slice(0, LINES);
    const lines = shown.map(({ name, rows }) => ({ name, points: rows.map((row) => [row.time_us, row.freshness]) }));
    const selection =
      all.length > LINES ? ` These are the ${LINES} least fresh of ${all.length} pairs; freshness.csv has all.` : "";

    return {
      title: "Freshness",
      note: `Share of the copies of feeds that are up to date, by class of origin → class of receiver; fault periods are shaded.${selection}`,
      label: `Freshness over time, ${share(report.runs[0].measures.freshness)} on average`,
      columns: ["time_us", "freshness"],
      head: ["virtual time (min:s)", "origin", "receiver", "copies", "up to date", "mean age"],
      rows: () =>
        shown
          .flatMap((it) => it.rows)
          .map((row) => [
            clock(row.time_us),
            row.origin,
            row.receiver,
            row.copies,
            share(row.freshness),
            say(row.age_mean_us, "us"),
          ]),
      option: chart(lines, (value) => `${report.digits(100 * value, 4)} %`, {
        name: "copies that are up to date",
        scale: true,
        max: 1,
      }),
    };
  }

  /** @returns {object | null} */
  function age() {
    /**
     * For each time: that time, the greatest age anywhere, and the greatest age in a feed's own country.
     * @type {Map<number, [number, number, number | null]>}
     */
    const oldest = new Map();
    for (const row of samples) {
      const [, any, domestic] = oldest.get(row.time_us) ?? [0, 0, null];
      const isAbroad = row.domestic_age_max_us === null;
      oldest.set(row.time_us, [
        row.time_us,
        Math.max(any, row.age_max_us),
        isAbroad ? domestic : Math.max(domestic ?? 0, row.domestic_age_max_us ?? 0),
      ]);
    }
    const rows = [...oldest.values()];
    if (!rows.some((row) => row[1] > 0)) return null;
    const lines = [{ name: "anywhere", points: rows.map((row) => [row[0], row[1]]) }];
    if (rows.some((row) => row[2] !== null))
      lines.push({ name: "in the feed's own country", points: rows.map((row) => [row[0], row[2] ?? 0]) });

    return {
      title: "Age of the oldest copy",
      note: "The longest time that a node has lacked a delta; fault periods are shaded.",
      label: `Age of the oldest copy over time, at most ${say(report.runs[0].measures.age_max_us, "us")}`,
      columns: ["time_us", "age_us"],
      head: ["virtual time (min:s)", "anywhere", "in the feed's own country"],
      rows: () => rows.map((row) => [clock(row[0]), say(row[1], "us"), say(row[2], "us")]),
      option: chart(lines, (value) => say(value, "us"), { name: "age", min: 0 }),
    };
  }

  report.timeChart = chart;
  report.freshnessPlots = () => (samples.length > 0 ? [freshness(), age()] : []);
})();
