// A second implementation of "Restricted offers" in docs/reference/protocol.md, on npm's jose.
import assert from "node:assert/strict";
import { createCipheriv, createDecipheriv, createHash, createPrivateKey } from "node:crypto";

import { decodeMulti, encode } from "@msgpack/msgpack";
import { blake2b } from "@noble/hashes/blake2.js";
import { FlattenedEncrypt, generalDecrypt, importJWK } from "jose";

const ECDH = "ECDH-ES+A256KW";
const base64url = (bytes) => Buffer.from(bytes).toString("base64url");
const join = (...parts) => Buffer.concat(parts.map((part) => Buffer.from(part)));
const sha256 = (bytes) => createHash("sha256").update(bytes).digest();
const pad = (bytes, size) => Buffer.concat([bytes], size);

function hash(personal, ...parts) {
  return blake2b(join(...parts), { dkLen: 32, personalization: pad(Buffer.from(personal), 16) });
}

/** SipHash-2-4 with a result of 128 bits, for a message of whole words. */
function sipHash(key, message) {
  const [k0, k1] = [key.readBigUInt64LE(0), key.readBigUInt64LE(8)];
  const v = BigUint64Array.of(
    k0 ^ 0x736f6d6570736575n,
    k1 ^ 0x646f72616e646f6dn ^ 0xeen,
    k0 ^ 0x6c7967656e657261n,
    k1 ^ 0x7465646279746573n,
  );
  const rotate = (i, bits) => (v[i] << bits) | (v[i] >> (64n - bits));
  const mix = (a, b, bits) => {
    v[a] += v[b];
    v[b] = rotate(b, bits) ^ v[a];
  };
  const rounds = (count) => {
    for (let i = 0; i < count; i++) {
      mix(0, 1, 13n);
      v[0] = rotate(0, 32n);
      mix(2, 3, 16n);
      mix(0, 3, 21n);
      mix(2, 1, 17n);
      v[2] = rotate(2, 32n);
    }
  };
  const padded = join(message, [0, 0, 0, 0, 0, 0, 0, message.length]);
  for (let at = 0; at < padded.length; at += 8) {
    v[3] ^= padded.readBigUInt64LE(at);
    rounds(2);
    v[0] ^= padded.readBigUInt64LE(at);
  }
  const out = Buffer.alloc(16);
  for (const [index, constant, at] of [[2, 0xeen, 0], [1, 0xddn, 8]]) {
    v[index] ^= constant;
    rounds(4);
    out.writeBigUInt64LE(v[0] ^ v[1] ^ v[2] ^ v[3], at);
  }
  return out;
}

export function entryKey(kind, namingSecret, name) {
  const prefix = { offer: "urn:fedcat:restricted:", group: "urn:fedcat:group:" }[kind];
  const input = kind === "offer" ? hash("fedcat.key.1", name) : name;
  return prefix + base64url(hash(`fedcat.r-${kind}.1`, namingSecret, input).subarray(0, 16));
}

function secretJwk(secret) {
  const key = join(Buffer.from("302e020100300506032b656e04220420", "hex"), secret);
  return createPrivateKey({ key, format: "der", type: "pkcs8" }).export({ format: "jwk" });
}

export function publicJwk(secret) {
  const { crv, kty, x } = secretJwk(secret);
  return { crv, kty, x };
}

/** The first value of a plaintext, whose rest must be zeros. */
function unpack(plaintext) {
  const [value, ...padding] = decodeMulti(plaintext);
  assert.ok(padding.every((zero) => zero === 0));
  return value.map((field) => (field instanceof Uint8Array ? Buffer.from(field) : field));
}

async function decrypt(place, entry, key) {
  const jwe = JSON.parse(entry);
  const { plaintext, protectedHeader } = await generalDecrypt(jwe, key);
  const [version, participant, id, ...fields] = unpack(plaintext);
  assert.deepEqual([version, participant, id, jwe.id], [1, place.participant, place.key, place.key]);
  return { fields, header: protectedHeader, size: plaintext.length, jwe };
}

/** The content key and the IV follow from the inputs, so that the output can be frozen. */
async function encrypt(place, fields, size, header, keys, parameters) {
  const plaintext = pad(encode([1, place.participant, place.key, ...fields]), size);
  const contentKey = sha256(join("content key", plaintext));
  const ckh = sha256(contentKey);
  const parts = [];
  for (const key of keys) {
    const jwe = new FlattenedEncrypt(plaintext)
      .setProtectedHeader({ enc: "A256GCM", ckh: base64url(ckh), ...header(ckh) })
      .setContentEncryptionKey(contentKey)
      .setInitializationVector(sha256(plaintext).subarray(0, 12));
    parts.push(await (parameters ? jwe.setKeyManagementParameters(parameters) : jwe).encrypt(key));
  }
  const { ciphertext, iv, tag } = parts[0];
  const recipients = parts.map((part) => ({ encrypted_key: part.encrypted_key }));
  return JSON.stringify({ ciphertext, iv, tag, recipients, protected: parts[0].protected, id: place.key });
}

const kidOf = (groupKey, ckh) => base64url(sipHash(groupKey.subarray(32), ckh));

export async function openOffer(place, entry, groupKey) {
  const opened = await decrypt(place, entry, groupKey.subarray(0, 32));
  const unwrap = createDecipheriv("id-aes256-wrap", groupKey.subarray(0, 32), Buffer.alloc(8, 0xa6));
  const ckh = sha256(unwrap.update(opened.jwe.recipients[0].encrypted_key, "base64url"));
  assert.equal(opened.header.ckh, base64url(ckh));
  assert.equal(opened.header.kid, kidOf(groupKey, ckh));
  return opened;
}

/** `change` returns header parameters that replace or add to the right ones. */
export function sealOffer(place, fields, groupKey, change = () => ({})) {
  const kid = (ckh) => kidOf(groupKey, ckh);
  const header = (ckh) => ({ alg: "A256KW", kid: kid(ckh), ...change(kid) });
  return encrypt(place, fields, 1024, header, [groupKey.subarray(0, 32)]);
}

export async function openGroup(place, entry, secret) {
  return decrypt(place, entry, await importJWK(secretJwk(secret), ECDH));
}

function ownerKey(place, secret, salt, keys) {
  return hash("fedcat.r-owner.1", secret, salt, place.participant, place.key, keys);
}

export function openOwnerPart(place, secret, keys, part) {
  const key = ownerKey(place, secret, part.subarray(0, 32), keys);
  const cipher = createDecipheriv("aes-256-gcm", key, Buffer.alloc(12));
  cipher.setAuthTag(part.subarray(32, 48));
  return unpack(join(cipher.update(part.subarray(48)), cipher.final()));
}

/** For at most 16 members and keys, and without the recipients that stand for nobody. */
export async function sealGroup(place, keys, ownerFields, secret, readerJwks) {
  const owned = pad(encode(ownerFields), 256 + 64 * 16);
  const salt = sha256(owned);
  const cipher = createCipheriv("aes-256-gcm", ownerKey(place, secret, salt, keys), Buffer.alloc(12));
  const ciphertext = join(cipher.update(owned), cipher.final());
  const fields = [keys, join(salt, cipher.getAuthTag(), ciphertext)];
  const readers = await Promise.all([publicJwk(secret), ...readerJwks].map((jwk) => importJWK(jwk, ECDH)));
  const epk = await importJWK(secretJwk(sha256(salt)), ECDH, { extractable: true });
  return encrypt(place, fields, 512 + (48 + 64) * 16, () => ({ alg: ECDH }), readers, { epk });
}
