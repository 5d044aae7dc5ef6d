/* Entry point of the package; index.d.ts has the types. */
export { Fault } from "./js/proof/bytes.js";
export { check, checkSteps } from "./js/proof/check.js";
export { Follower, reasons, unknowable } from "./js/proof/follow.js";
