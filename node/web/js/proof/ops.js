/* The operations of a delta (protocol.md, section 5), as the API's JSON names them. */
import { compare, Fault, refuse, toHex } from "./bytes.js";
import { hash } from "./crypto.js";
import { Reader } from "./pack.js";
import { textValid } from "./record.js";
/** @import { Operation } from "../../../packaging/npm/index.js" */

const OPS_MAX = 8192;

const OPS_BYTES_MAX = 1024 * 1024;
const KEY_BYTES_MAX = 1024;
const MEDIA_TYPE_BYTES_MAX = 128;
const CONTENT_BYTES_MAX = 1024 * 1024;

/**
 * The operations by their code on the wire. `width` is the length of the array that encodes one.
 * @type {({ op: Operation["op"], width: number } | undefined)[]}
 */
const kinds = [undefined, { op: "put", width: 6 }, { op: "status", width: 3 }, { op: "delete", width: 2 }];

/** @type {Operation["status"][]} */
export const statuses = [undefined, "active", "deprecated", "ended", "revoked"];

/** @type {(bytes: Uint8Array) => Uint8Array} */
export const opsHash = (bytes) => hash("fedcat.ops.1", bytes);

/**
 * @param {Reader} reader
 * @param {number} bytesMax
 * @returns {string}
 */
function readText(reader, bytesMax) {
  const text = reader.str(bytesMax);
  if (!text || !textValid(text, 1, bytesMax)) throw new Fault("FORMAT", "a text breaks its rule");
  return text;
}

/**
 * Reads one operation, which is a MessagePack array in one of these forms:
 * - put: [1, key, media type, size, status, commitment]
 * - status: [2, key, status]
 * - delete: [3, key]
 * The commitment is a salted hash of the document. The arguments of array() and uint() are the allowed bounds.
 * @param {Reader} reader
 * @returns {Omit<Operation, "key_hash">}
 */
function readOp(reader) {
  const width = reader.array(2, 6);
  const { op, width: expectedWidth } = kinds[reader.uint(3)] ?? {};
  if (!op || width !== expectedWidth) throw new Fault("FORMAT", "no operation looks so");
  /** @type {Omit<Operation, "key_hash">} */
  const operation = { op, key: readText(reader, KEY_BYTES_MAX) };
  if (op === "put") {
    operation.media_type = readText(reader, MEDIA_TYPE_BYTES_MAX);
    operation.size = reader.uint(CONTENT_BYTES_MAX);
  }
  if (op !== "delete") {
    operation.status = statuses[reader.uint(4)];
    if (!operation.status) refuse("FORMAT", "no such status");
  }
  if (op === "put") operation.commitment = toHex(reader.fixed(32));
  return operation;
}

/**
 * Decodes a delta's operations, and gives each the `key_hash` by which the API finds its entry. Throws a Fault if
 * they are malformed, or not in strictly ascending order of that hash.
 * @param {Uint8Array} bytes
 * @returns {Operation[]}
 */
export function readOps(bytes) {
  const reader = new Reader(bytes);
  const list = [];
  if (bytes.length > OPS_BYTES_MAX) refuse("FORMAT", "larger than a delta may be");
  const count = reader.array(0, OPS_MAX);

  for (let previousHash, i = 0; i < count; i++) {
    const op = readOp(reader);
    const keyHash = hash("fedcat.key.1", new TextEncoder().encode(op.key));
    if (previousHash && compare(previousHash, keyHash) >= 0) refuse("FORMAT", "operations are not in order");
    list.push({ ...op, key_hash: toHex(keyHash) });
    previousHash = keyHash;
  }
  reader.end();
  return list;
}
