/// <reference path="data.js" />
"use strict";

/* global Report */
/* The table of periods.csv: latency with a row for each country, and a column for each fault period. */
(function () {
  /** @typedef {{from_us: number, to_us: number, faults: string, country: string, latency_p50_us: number, latency_p99_us: number}} Row */
  const COLUMNS = 8;
  /** @type {any} what the scripts before this one define */
  const report = Report;
  const { say, clock } = report;

  /** @type {(period: Row, faults: {what: string}[]) => string} */
  function headingOf(period, faults) {
    const numbers = period.faults.split(" ").filter((number) => number !== "");
    const kinds = [...new Set(numbers.map((number) => faults[Number(number)]?.what ?? "fault"))];
    return `${clock(period.from_us)} to ${clock(period.to_us)}, ${kinds.join(" and ") || "no fault"}`;
  }

  /** @type {(row: Row | undefined) => string} */
  function cellOf(row) {
    if (!row) return "none";
    return `${say(row.latency_p50_us, "us")} / ${say(row.latency_p99_us, "us")}`;
  }

  /** @returns {HTMLElement | null} the table, unless it would only repeat the summary */
  report.periodTable = function () {
    /** @type {Row[]} */
    const rows = report.table("periods.csv", ["faults"]);
    if (rows.length < 2) return null;
    const faults = report.table("faults.csv");
    const periods = rows.filter((row) => row.country === "all");
    const shown = periods.slice(0, COLUMNS);
    const countries = [...new Set(rows.map((row) => row.country))].filter((country) => country !== "all").sort();
    const byPlace = new Map(rows.map((row) => [`${row.from_us} ${row.country}`, row]));

    let caption = "Median / 99th percentile, by the receiver's country and the period in which the delta was published";
    if (shown.length < periods.length) caption += `. These are the first ${COLUMNS} periods; periods.csv has all`;
    return report.tableOf(
      caption,
      ["country", ...shown.map((period) => headingOf(period, faults))],
      ["all", ...countries].map((country) => [
        country,
        ...shown.map((period) => cellOf(byPlace.get(`${period.from_us} ${country}`))),
      ]),
    );
  };
})();
