/* Small federations to follow, signed here: what protocol.md says, written a second time. */
import { createPrivateKey, createPublicKey, sign } from "node:crypto";
import { compare } from "../../node/web/js/proof/bytes.js";
import { hash } from "../../node/web/js/proof/crypto.js";

/* -- MessagePack --------------------------------------------------------------------------------- */

const join = (...runs) => Uint8Array.from(runs.flatMap((it) => [...it]));

/* Up to `few` a value is one byte with its tag; then it takes the narrowest of [width, tag]. */
const forms = {
  uint: { few: 128n, tag: 0, wide: [[1, 0xcc], [2, 0xcd], [4, 0xce], [8, 0xcf]] },
  array: { few: 16n, tag: 0x90, wide: [[2, 0xdc]] },
  str: { few: 32n, tag: 0xa0, wide: [[1, 0xd9], [2, 0xda]] },
  bin: { few: 0n, tag: 0, wide: [[1, 0xc4], [2, 0xc5], [4, 0xc6]] },
};

function lead(kind, number) {
  const { few, tag, wide } = forms[kind], value = BigInt(number);
  if (value < few) return [tag + Number(value)];
  const [width, first] = wide.find(([bytes]) => value < 1n << BigInt(8 * bytes));
  return [first, ...Array.from({ length: width }, (_, i) => Number((value >> BigInt(8 * (width - 1 - i))) & 255n))];
}

export function pack(value) {
  if (value === null) return Uint8Array.of(0xc0);
  if (Array.isArray(value)) return join(lead("array", value.length), ...value.map(pack));
  if (value instanceof Uint8Array) return join(lead("bin", value.length), value);
  if (typeof value === "string") {
    const text = new TextEncoder().encode(value);
    return join(lead("str", text.length), text);
  }
  return Uint8Array.from(lead("uint", value));
}

/* -- keys and records ---------------------------------------------------------------------------- */

const PKCS8 = Buffer.from("302e020100300506032b657004220420", "hex");
const SPKI_LEAD = 12;

export function key(seed) {
  const secret = createPrivateKey({ key: Buffer.concat([PKCS8, Buffer.alloc(32, seed)]), format: "der", type: "pkcs8" });
  return { secret, id: new Uint8Array(createPublicKey(secret).export({ format: "der", type: "spki" }).subarray(SPKI_LEAD)) };
}

export const none = new Uint8Array(32);
const types = { charter: 1, cert: 3, revoke: 4, head: 9 };

/* { bytes, hash } of a record of ours: its fields, signed by each of `signers`. */
export function record(type, fields, signers) {
  const body = pack([1, ...fields]), id = hash(`fedcat.${type}.1`, body);
  const signatures = [...signers].sort((a, b) => compare(a.id, b.id)).map((it) => [it.id, new Uint8Array(sign(null, id, it.secret))]);
  return { bytes: pack([types[type], body, signatures]), hash: id };
}

/* -- a federation of two governors, who both sign ------------------------------------------------- */

export class Federation {
  constructor(seed) {
    this.governors = [key(seed), key(seed + 1)].sort((a, b) => compare(a.id, b.id));
    this.charters = [this.charter(1, none, none)];
    this.id = this.charters[0].hash;
  }

  charter(version, federation, previous, signers = this.governors) {
    return record("charter", [federation, version, `Federation ${version}`, this.governors.map(({ id }, i) => [`Governor ${i}`, "EU", id]), 2, 2, 1,
      1000, 100, 100000, 10, 1, previous, 0, none], signers);
  }

  admit(party, { g = 1, incarnation = 1, floor = 0, feed = party.feed } = {}) {
    return { feed, incarnation, ...record("cert", [this.id, party.id, g, 0, this.charters.at(-1).hash, party.name, "FR", "https://x.example", feed.id, party.recovery.id,
      incarnation, floor, 100, 100000, 10, 1, 1000, none, [], 0, 2 ** 50], this.governors) };
  }

  revoke(party, { g = 1, mode = 2, lastValid = 0, lastHead = none, signers = this.governors } = {}) {
    return record("revoke", [this.id, this.charters.at(-1).hash, party.id, g, lastValid, lastHead, mode, "a test"], signers);
  }

  /* A proof that nothing is in a feed without entries. */
  prove(certificate, head, party) {
    return pack([1, this.charters.map((it) => it.bytes), [certificate.bytes], [], head.bytes, pack([0, [], null, []]), party.id, "x", null, null, []]);
  }
}

export function party(seed, name = `Party ${seed}`) {
  const feed = key(seed), recovery = key(seed + 1);
  return { feed, recovery, name, id: hash("fedcat.party.1", feed.id, recovery.id) };
}

export const heartbeat = pack([]);
export const deletes = (...keys) => pack(keys.map((it) => [3, it]));

/* The head after `before`, or a feed's first; of no entries, so that a proof of it is short. */
export function head(federation, certificate, owner, before, { ops = heartbeat, seq = (before?.seq ?? 0) + 1, time = 1000 + seq, previous = before?.hash ?? none, signer = certificate.feed } = {}) {
  const version = (BigInt(certificate.incarnation) << 48n) | BigInt(seq);
  return { seq, ops, ...record("head", [federation.id, certificate.hash, owner.id, version, time, previous, hash("fedcat.ops.1", ops), none, 0, 0], [signer]) };
}

/* As a node tells it. */
let arrivals = 0;
export const told = (type, { bytes, ops }) => ({ type, cursor: `00000000000000ff.${++arrivals}`,
  as_signed: { record: Buffer.from(bytes).toString("base64"), ...(type === "head" && { ops: ops ? Buffer.from(ops).toString("base64") : null }) } });
