/* The types of js/facets.js, which the node writes (node/http/page/page_tables.c). Only tsc reads this file. */
export const facets: string[];
/** The groups of filters in their order, and the results that each applies to. */
export const filterGroups: Map<string, { scope: "any" | "service" | "data"; isRare: boolean }>;
export const certificateFacets: string[];
export const machineColumns: { name: string; label: string; sort: string; isOptional: boolean }[];
/** `bound` is the end of a quantity's range that buyers ask for. */
export const attributes: { name: string; isQuantity: boolean; unit: string; bound: "min" | "max" }[];
