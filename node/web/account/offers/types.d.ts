/* Types of "My offers"; the server's side is in node/http/offers. */

export interface Participant { participant: string; name: string }
export interface Page {
  place: HTMLElement; signal: AbortSignal; go: (path: string) => void;
  participant: Participant; participants: Participant[];
  standing?: import("../../types.js").Participant; /* unless the user may not read it */
  halted: boolean; /* the node refuses every change */
}

export interface Decided { key: string; key_hash: string; decision: string; withheld?: { by: string; reason: string } | null }

export interface LabelAlert { reason: string; text: string; issuer_name: string; valid_until: string | null; offers: number; key?: string; key_hash?: string }
export interface LabelLosses { offers: number; at_least: boolean; labels: { offer: string; text: string; issuer_name: string }[] }

/* `value` is the cell's text, and `published` the value in the catalogue. `more_rows` counts further rows with the same problem. */
export interface CellProblem {
  code: string; warning: boolean; worksheet: string; row: number; column: string; heading: string;
  value: string; published: string; message: string; more_rows: number; property?: string; hazard?: string;
}
/* A finding of the node's review, which holds its change unless it is a warning. `sizes` would lose their service. */
export interface Hazard extends CellProblem { hazard: string; sizes?: number }

/* The choice of who can read; `group` is empty for everyone. */
export interface Audience { element: HTMLElement; group: () => string; query: () => string[][] }

export interface Choice { value: string; label?: string; code?: string; literal?: boolean; datatype?: string; language?: string; path?: string[] }
export type Input = "text" | "literal" | "iri" | "choice" | "node" | "place" | "word" | "kept";
export interface Field {
  property: string; level: "required" | "recommended" | "optional"; input: Input;
  name?: string | null; description?: string | null; max?: number; datatype?: string; tagged?: boolean;
  class?: string; shape?: number; needs_id?: boolean;
  choices?: Choice[]; closed?: boolean; list?: string; label_property?: string; countries?: Record<string, string>;
  path?: string[]; /* the value is in a node of its own, at the end of these properties; a choice may have its own */
  fixed?: Record<string, string>; /* what else that node states */
  takes_town?: boolean; /* the value is a site's country, and may have a town (site.js) */
  instead?: string; /* a word that may stand in place of all values, such as "none" */
  label?: string; section?: string; open?: boolean; /* from service.js; an open group is shown without "Add" */
}
export interface Form { class?: string | null; built_in: boolean; fields: Field[] }
export type LoadForm = (of: { class?: string; shape?: number }) => Promise<Form>;

export interface OutlineValue { property: string; at?: number; node?: number; text?: string; text_at?: number; language?: string; datatype?: string }
export interface OutlineNode { at?: number; id?: string; types: string[]; values: OutlineValue[] }
export interface Entry {
  key: string; text: string; outline: OutlineNode[]; subject?: string | null; kind?: string; name?: string | null;
  restores?: string; /* the tag of the entry without a document that this one replaces */
  etag?: string; media_type?: string; locked?: string | null; source?: string | null; has_parts?: boolean; group?: string;
}

/* A JSON value with its byte position; `raw` is the text of a scalar, `name` that of its key. */
export interface Json { at: number; kind: "object" | "array" | "scalar"; raw: string; children: Json[]; name?: string; parent?: Json }
/* All occurrences of one node in a document. */
export interface Subject { id?: string; types: string[]; values: OutlineValue[]; places: OutlineNode[] }

export interface Value {
  input: Input; text: string; language: string; group?: Group; removed?: boolean;
  town?: string;
  before?: { text: string; language: string; town?: string; stored: OutlineValue };
  term?: { text: string; datatype?: string }; /* the literal to write, if the node has read the text (typed.js) */
}
export interface Slot { field: Field; values: Value[]; read?: Value[] /* replaces `values` in the document (typed.js) */ }
export interface TypedRow { entry?: Entry; problems: { code: string; message: string; warning: boolean }[] }
export interface Group { signer?: { name: string; id: string }; id: string; class?: string; builtIn: boolean; slots: Slot[]; subject?: Subject; fallbackId?: string }
export interface Draft { entry: Entry; root: Group; subjects: Subject[]; renamed: Map<string, string>; loadForm: LoadForm }

export type { Violation } from "../../types.js";
export interface Finding { slot?: Slot; text: string; blocks?: boolean; warning?: boolean }
