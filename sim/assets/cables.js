/// <reference path="data.js" />
"use strict";

/* global Report */
/* The edges of the topology, which are its cables: their peak load for the map (edges.csv), and a
 * plot of the busiest ones over time (edge_loads.csv). */
(function () {
  /**
   * @typedef {object} Cable
   * @property {string} a
   * @property {string} b
   * @property {number | null} bandwidth_bps
   * @property {number | null} utilization
   * @property {number | null} [peak_bps] earlier releases wrote neither this nor the columns below
   * @property {number | null} [peak_utilization]
   * @property {number | null} [peak_us]
   * @property {number | null} [latitude_a]
   * @property {number | null} [longitude_a]
   * @property {number | null} [latitude_b]
   * @property {number | null} [longitude_b]
   */
  /** @typedef {{time_us: number, a: string, b: string, load_bps: number, utilization: number | null}} Load */
  const LINES = 5;
  const CABLES_DRAWN = 2000;
  const CABLES_LABELLED = 40;
  /** @type {any} what the scripts before this one define */
  const report = Report;
  const { clock, digits } = report;
  const SITES = ["a", "b"];

  /** @type {(cable: {a: string, b: string}) => string} */
  const nameOf = (cable) => `${cable.a} – ${cable.b}`;

  /** @type {(share: number) => string} */
  const percent = (share) => `${digits(100 * share, 2)} %`;

  /** @type {(bps: number) => string} */
  function speed(bps) {
    if (bps >= 1e9) return `${digits(bps / 1e9)} Gbit/s`;
    if (bps >= 1e6) return `${digits(bps / 1e6)} Mbit/s`;
    return `${digits(bps / 1e3)} kbit/s`;
  }

  /** @type {(cable: Cable) => string} a share of the cable's speed if that is known */
  function peakOf(cable) {
    if (typeof cable.peak_utilization === "number") return percent(cable.peak_utilization);
    return speed(cable.peak_bps ?? 0);
  }

  /** @type {Cable[]} the fullest first, and among those without a speed, the one with most traffic */
  const cables = report
    .table("edges.csv", SITES)
    .filter((/** @type {Cable} */ cable) => typeof cable.peak_bps === "number")
    .sort(
      (/** @type {Cable} */ one, /** @type {Cable} */ other) =>
        (other.peak_utilization ?? 0) - (one.peak_utilization ?? 0) || (other.peak_bps ?? 0) - (one.peak_bps ?? 0),
    );

  /* -- the map -------------------------------------------------------------------------------- */

  /** @type {(cable: Cable) => string} */
  function levelOf(cable) {
    if (typeof cable.peak_utilization !== "number") return "speed unknown";
    if (cable.peak_utilization > 1) return "overloaded";
    if (cable.peak_utilization > 0.5) return "over half full";
    return "at most half full";
  }

  /** @type {(cable: Cable) => string[]} */
  function describe(cable) {
    const peak = `peak: ${speed(cable.peak_bps ?? 0)} at ${clock(cable.peak_us ?? 0)}`;
    if (cable.bandwidth_bps === null) return [peak];
    return [peak, `${peakOf(cable)} of ${speed(cable.bandwidth_bps)}; mean ${percent(cable.utilization ?? 0)}`];
  }

  /** @type {(cable: Cable) => string[]} */
  function rowOf(cable) {
    const peak = [speed(cable.peak_bps ?? 0), clock(cable.peak_us ?? 0)];
    if (cable.bandwidth_bps === null) return [nameOf(cable), ...peak, "", "", ""];
    return [nameOf(cable), ...peak, speed(cable.bandwidth_bps), peakOf(cable), percent(cable.utilization ?? 0)];
  }

  /**
   * A point in the middle of each cable, which has its peak load as a label.
   * @param {Cable[]} drawn
   * @param {any} colours
   * @returns {object}
   */
  function labels(drawn, colours) {
    return {
      type: "scatter",
      symbolSize: 14,
      z: 6,
      itemStyle: { color: "transparent" },
      labelLayout: { hideOverlap: true },
      data: drawn.map((cable, rank) => ({
        value: [
          ((cable.longitude_a ?? 0) + (cable.longitude_b ?? 0)) / 2,
          ((cable.latitude_a ?? 0) + (cable.latitude_b ?? 0)) / 2,
        ],
        tip: report.tip(
          nameOf(cable),
          describe(cable).map((text) => ({ text })),
        ),
        label: {
          show: rank < CABLES_LABELLED,
          formatter: () => peakOf(cable),
          color: colours.text,
          backgroundColor: colours.card,
          borderRadius: 3,
          padding: [1, 3],
          fontSize: 11,
        },
      })),
    };
  }

  /**
   * What the map needs to show the cables, or null if none has coordinates at both ends.
   * @returns {object | null}
   */
  report.cableView = function () {
    const located = cables.filter((cable) => cable.latitude_a !== null && cable.latitude_b !== null);
    const drawn = located.slice(0, CABLES_DRAWN);
    if (drawn.length === 0) return null;
    const sites = new Map();
    for (const cable of drawn) {
      sites.set(`site ${cable.a}`, [cable.longitude_a, cable.latitude_a]);
      sites.set(`site ${cable.b}`, [cable.longitude_b, cable.latitude_b]);
    }

    return {
      sites,
      label: `${drawn.length} of ${cables.length} cables; the busiest, ${nameOf(cables[0])}, peaked at ${peakOf(cables[0])}`,
      head: ["cable", "peak load", "at (min:s)", "speed", "peak / speed", "mean / speed"],
      rows: () => cables.map(rowOf),
      labels: (/** @type {any} */ colours) => labels(drawn, colours),
      /* The width differs as well as the colour, for readers who cannot tell colours apart. */
      levels: (/** @type {any} */ colours) =>
        [
          { name: "speed unknown", colour: colours.muted, width: 1.5 },
          { name: "at most half full", colour: colours.series[0], width: 1.5 },
          { name: "over half full", colour: colours.series[1], width: 3 },
          { name: "overloaded", colour: colours.bad, width: 5 },
        ]
          .map((level) => ({
            ...level,
            pairs: drawn
              .filter((cable) => levelOf(cable) === level.name)
              .map((cable) => [`site ${cable.a}`, `site ${cable.b}`]),
          }))
          .filter((level) => level.pairs.length > 0),
    };
  };

  /* -- the plot ------------------------------------------------------------------------------- */

  /** @returns {object[]} the plot of the busiest cables over time, or none */
  report.cablePlots = function () {
    /** @type {Load[]} */
    const loads = report.table("edge_loads.csv", SITES);
    if (loads.length === 0 || cables.length === 0) return [];
    const hasSpeeds = cables[0].bandwidth_bps !== null;
    const shown = cables.filter((cable) => !hasSpeeds || cable.bandwidth_bps !== null).slice(0, LINES);
    const times = [...new Set(loads.map((load) => load.time_us))];
    const unit = hasSpeeds ? { column: "utilization", format: percent } : { column: "load_bps", format: speed };

    /* The file has no row for an interval in which a cable was idle. */
    const lines = shown.map((cable) => {
      const own = loads.filter((load) => load.a === cable.a && load.b === cable.b);
      const byTime = new Map(own.map((load) => [load.time_us, load.utilization ?? load.load_bps]));
      return { name: nameOf(cable), points: times.map((time) => [time, byTime.get(time) ?? 0]) };
    });
    return [
      {
        title: "Load of the busiest cables",
        full: true,
        note: "The traffic offered to each cable in its busier direction; fault periods are shaded.",
        label: `Load over time; ${nameOf(shown[0])} peaked at ${peakOf(shown[0])}`,
        columns: ["time_us", unit.column],
        head: ["virtual time (min:s)", ...lines.map((line) => line.name)],
        rows: () => times.map((time, i) => [clock(time), ...lines.map((line) => unit.format(line.points[i][1]))]),
        option: report.timeChart(lines, unit.format, { name: "load", nameGap: 62, min: 0 }),
      },
    ];
  };
})();
