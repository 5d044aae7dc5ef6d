// Opens tests/vectors/restricted.json with npm's jose, and prints restricted_jose.json: the same
// inputs, encrypted by jose, for test_restricted_vectors to open.
//   node vectors.mjs >../../vectors/restricted_jose.json
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

import * as format from "./format.mjs";

const vectors = JSON.parse(readFileSync(new URL("../../vectors/restricted.json", import.meta.url)));
const bytes = (...hex) => Buffer.from(hex.join(""), "hex");
const { group, offer } = vectors;
const participant = bytes(vectors.participant);
const provider = bytes(vectors.provider_secret_key);
const readers = vectors.reader_secret_keys.map((key) => bytes(key));
const namingSecret = bytes(vectors.naming_secret);
const keys = bytes(...group.keys);
const members = bytes(...group.members.flatMap((member) => [member.participant, member.reading_key]));
const ownerFields = [group.name, namingSecret, members];
const offerFields = [offer.key, offer.media_type, offer.status, Buffer.from(offer.document)];
const groupPlace = { participant, key: format.entryKey("group", namingSecret, group.name) };
const offerPlace = { participant, key: format.entryKey("offer", namingSecret, offer.key) };
const readingKey = { ...format.publicJwk(readers[0]), id: "urn:fedcat:reading-key" };

assert.deepEqual(JSON.parse(vectors.reading_key_entry), readingKey);
assert.deepEqual([group.entry_key, offer.entry_key], [groupPlace.key, offerPlace.key]);
for (const secret of [provider, ...readers]) {
  const { fields, size, jwe } = await format.openGroup(groupPlace, group.entry, secret);
  assert.deepEqual([fields[0], size, jwe.recipients.length], [keys, 512 + (48 + 64) * 16, 16]);
  const openPart = () => format.openOwnerPart(groupPlace, secret, ...fields);
  if (secret === provider) assert.deepEqual(openPart(), ownerFields);
  else assert.throws(openPart, /unable to authenticate/);
}
const failure = { code: "ERR_JWE_DECRYPTION_FAILED" };
await assert.rejects(format.openGroup(groupPlace, group.entry, bytes(vectors.outsider_secret_key)), failure);
const [current, older] = group.keys.map((key) => bytes(key));
const opened = await format.openOffer(offerPlace, offer.entry, current);
assert.deepEqual([opened.fields, opened.size], [offerFields, 1024]);
await assert.rejects(format.openOffer(offerPlace, offer.entry, older), failure);

const seal = (change) => format.sealOffer(offerPlace, offerFields, older, change);
const otherHash = Buffer.alloc(32, 1);
const written = {
  reading_key_entry: JSON.stringify(readingKey),
  group: await format.sealGroup(groupPlace, keys, ownerFields, provider, readers.map(format.publicJwk)),
  offer: await seal(),
  refused_offers: {
    "the hash of another content key": await seal((kid) => ({
      ckh: otherHash.toString("base64url"),
      kid: kid(otherHash),
    })),
    "no hash of the content key": await seal(() => ({ ckh: undefined })),
    "a further header parameter": await seal(() => ({ cty: "json" })),
    "another participant": await format.sealOffer({ ...offerPlace, participant: otherHash }, offerFields, older),
    "a reserved real key": await format.sealOffer(offerPlace, [groupPlace.key, ...offerFields.slice(1)], older),
  },
};
console.log(JSON.stringify(written, null, 1));
