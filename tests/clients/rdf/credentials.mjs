// Writes tests/vectors/credentials.json: credentials signed by other implementations than the one
// under test (noble-curves for Ed25519 and ECDSA, forge for RSA), right ones and wrong ones.
//   node credentials.mjs >../../vectors/credentials.json
// End-to-end tests use some of them with the real clock, so keep future dates far ahead.
import { ed25519 } from '@noble/curves/ed25519.js';
import { p256, p384, p521 } from '@noble/curves/nist.js';
import { SdJwtInstance } from '@sd-jwt/core';
import forge from 'node-forge';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';

const seed = (n) => new Uint8Array(32).fill(n);
const b64u = (bytes) => Buffer.from(bytes).toString('base64url');
const text = (value) => (typeof value === 'string' ? value : JSON.stringify(value));
const big = (n) => Buffer.from(n.toByteArray()[0] === 0 ? n.toByteArray().slice(1) : n.toByteArray());

function rsaKey(bits, n) {
  const prng = forge.random.createInstance();
  prng.seedFileSync = (needed) => String.fromCharCode(n).repeat(needed);
  return forge.pki.rsa.generateKeyPair({ bits, e: 65537, prng, algorithm: 'PRIMEINC' });
}
const rsa = rsaKey(2048, 7), small = rsaKey(1024, 8);
const ed = ed25519.getPublicKey(seed(1)), edOther = ed25519.getPublicKey(seed(9));
const ec = p256.getPublicKey(seed(2), false), ecShort = p256.getPublicKey(seed(2), true);

const curves = { 384: [p384, new Uint8Array(48).fill(3), 48], 521: [p521, new Uint8Array(66).fill(4, 2), 66] };
const ecKey = (bits, short) => curves[bits][0].getPublicKey(curves[bits][1], short);
const ecKeyJwk = (bits) => ({ kty: 'EC', crv: `P-${bits}`,
  x: b64u(ecKey(bits, false).slice(1, 1 + curves[bits][2])),
  y: b64u(ecKey(bits, false).slice(1 + curves[bits][2])) });
const edJwk = { kty: 'OKP', crv: 'Ed25519', x: b64u(ed) };
const ecJwk = { kty: 'EC', crv: 'P-256', x: b64u(ec.slice(1, 33)), y: b64u(ec.slice(33)) };
const rsaJwk = { kty: 'RSA', n: b64u(big(rsa.publicKey.n)), e: 'AQAB' };
const smallJwk = { kty: 'RSA', n: b64u(big(small.publicKey.n)), e: 'AQAB' };

function certificate(pair, name) {
  const made = forge.pki.createCertificate();
  made.publicKey = pair.publicKey;
  made.serialNumber = '01';
  made.validity.notBefore = new Date('2025-01-01T00:00:00Z');
  made.validity.notAfter = new Date('2035-01-01T00:00:00Z');
  const subject = [{ name: 'commonName', value: name }, { name: 'countryName', value: 'FR' }];
  made.setSubject(subject);
  made.setIssuer(subject);
  made.sign(pair.privateKey, forge.md.sha256.create());
  return forge.util.encode64(forge.asn1.toDer(forge.pki.certificateToAsn1(made)).getBytes());
}

const ecdsa = (input, bits) => curves[bits][0].sign(Buffer.from(input), curves[bits][1],
  { prehash: true });
const pkcs1 = (input, md) =>
  Buffer.from(rsa.privateKey.sign(md.create().update(input, 'utf8')), 'binary');
function pss(input, md, salt, pair = rsa) {
  const how = forge.pss.create({
    md: md.create(), mgf: forge.mgf.mgf1.create(md.create()), salt: 's'.repeat(salt) });
  return Buffer.from(pair.privateKey.sign(md.create().update(input, 'utf8'), how), 'binary');
}
// Signers: the bytes that are signed in, the signature out.
const sign = {
  EdDSA: (input) => ed25519.sign(Buffer.from(input), seed(1)),
  ES256: (input) => p256.sign(Buffer.from(input), seed(2), { prehash: true }),
  PS256: (input, pair = rsa, salt = 32) => pss(input, forge.md.sha256, salt, pair),
  PS384: (input) => pss(input, forge.md.sha384, 48),
  PS512: (input) => pss(input, forge.md.sha512, 64),
  RS256: (input) => pkcs1(input, forge.md.sha256),
  RS384: (input) => pkcs1(input, forge.md.sha384),
  RS512: (input) => pkcs1(input, forge.md.sha512),
  ES384: (input) => ecdsa(input, 384),
  ES512: (input) => ecdsa(input, 521),
};
function jwt(header, payload, signer = sign[header.alg]) {
  const input = `${b64u(text(header))}.${b64u(text(payload))}`;
  return `${input}.${b64u(signer(input))}`;
}

const alphabet = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz';
function base58(bytes) {
  let n = BigInt(`0x${Buffer.from(bytes).toString('hex')}`), out = '';
  for (; n > 0n; n /= 58n) out = alphabet[Number(n % 58n)] + out;
  return out;
}
const multikey = (prefix, key) => `z${base58([...prefix, ...key])}`;
const edMulti = multikey([0xed, 1], ed), ecMulti = multikey([0x80, 0x24], ecShort);

const web = 'did:web:alpha.example';
const method = (name, rest) => ({
  id: `${web}#${name}`, type: 'JsonWebKey', controller: web, ...rest });
const document = {
  '@context': ['https://www.w3.org/ns/did/v1'],
  id: web,
  verificationMethod: [
    method('ed', { publicKeyJwk: { ...edJwk, alg: 'EdDSA', use: 'sig' } }),
    method('ec', { publicKeyJwk: { ...ecJwk, kid: 'the-ec-key', key_ops: ['verify'] } }),
    method('rsa', { publicKeyJwk: { ...rsaJwk, x5c: [certificate(rsa, 'alpha.example')] } }),
    method('rsa-other-cert', { publicKeyJwk: { ...rsaJwk, x5c: [certificate(small, 'x')] } }),
    method('small', { publicKeyJwk: smallJwk }),
    method('login', { publicKeyJwk: edJwk }),
    method('for-es', { publicKeyJwk: { ...edJwk, alg: 'ES256' } }),
    method('enc', { publicKeyJwk: { ...edJwk, use: 'enc' } }),
    method('secret', { publicKeyJwk: { ...edJwk, d: b64u(seed(1)) } }),
    method('curve', { publicKeyJwk: { kty: 'EC', crv: 'secp256k1', x: 'AA', y: 'AA' } }),
    method('ec384', { publicKeyJwk: ecKeyJwk(384) }),
    method('ec521', { publicKeyJwk: { ...ecKeyJwk(521), alg: 'ES512' } }),
    method('ed-by-name', { publicKeyJwk: { ...edJwk, alg: 'Ed25519' } }),
    method('multi384', { publicKeyMultibase: multikey([0x81, 0x24], ecKey(384, true)) }),
    method('multi521', { publicKeyMultibase: multikey([0x82, 0x24], ecKey(521, true)) }),
    { id: '#relative', type: 'Multikey', controller: web, publicKeyMultibase: edMulti },
  ],
  authentication: [`${web}#login`],
  assertionMethod: [
    `${web}#ed`, '#ec', `${web}#rsa`, `${web}#rsa-other-cert`, `${web}#small`, `${web}#for-es`,
    `${web}#enc`, `${web}#secret`, `${web}#curve`, '#relative',
    '#ec384', '#ec521', '#ed-by-name', '#multi384', '#multi521',
    method('inside', { publicKeyJwk: edJwk }),
  ],
};
const one = { id: 'did:web:one.example', verificationMethod: [
  { id: '#k', controller: 'did:web:one.example', publicKeyJwk: edJwk }], assertionMethod: ['#k'] };
const documents = {
  [web]: document, 'did:web:one.example': one,
  'did:web:not-its-own.example': document, 'did:web:broken.example': '{"id":',
};

const vc = {
  '@context': ['https://www.w3.org/ns/credentials/v2'], id: 'https://alpha.example/vc/1',
  type: ['VerifiableCredential'], issuer: web, validFrom: '2026-01-01T00:00:00Z',
  validUntil: '2099-01-01T02:00:00+02:00',
  credentialSubject: { id: 'https://alpha.example/s', type: 'gx:ServiceOffering' },
};
const vp = (list, rest = {}) => ({
  '@context': ['https://www.w3.org/ns/credentials/v2'], type: ['VerifiablePresentation'],
  ...rest, verifiableCredential: list });
const head = (alg, kid, rest = {}) => ({ alg, typ: 'vc+jwt', cty: 'vc', iss: web, kid, ...rest });
const from = (issuer, rest = {}) => ({ ...vc, issuer, ...rest });
const good = jwt(head('EdDSA', `${web}#ed`), vc);
const envelope = (token, mark = ',') => ({
  '@context': 'https://www.w3.org/ns/credentials/v2', type: 'EnvelopedVerifiableCredential',
  id: `data:application/vc+jwt${mark}${token}` });

const didKeyEd = `did:key:${edMulti}`, didKeyEc = `did:key:${ecMulti}`;
const didJwk = `did:jwk:${b64u(text(rsaJwk))}`;
const bare = (alg, kid) => ({ alg, typ: 'vc+jwt', kid });
const other = (input) => ed25519.sign(Buffer.from(input), seed(9));
const parts = good.split('.');
const flip = (s, at) => s.slice(0, at) + (s[at] === 'A' ? 'B' : 'A') + s.slice(at + 1);
const tail = (s) => { // the same bytes to a lenient decoder: the unused bits of the last letter
  const set = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';
  return s.slice(0, -1) + set[set.indexOf(s.at(-1)) ^ 1];
};

const cases = [];
const add = (name, state, doc, why = '', more = {}) =>
  cases.push({ name, state, document: text(doc), why, ...more });

add('EdDSA, did:web', 'verified', good, '', { issuer: web, algorithm: 'EdDSA', key_id: `${web}#ed` });
add('ES256, did:web, a relative reference', 'verified', jwt(head('ES256', `${web}#ec`), vc), '',
  { algorithm: 'ES256' });
add('PS256, did:web, with a certificate', 'verified', jwt(head('PS256', `${web}#rsa`), vc), '',
  { certificate: 'C=FR,CN=alpha.example' });
add('a certificate of another key says nothing', 'verified',
  jwt(head('PS256', `${web}#rsa-other-cert`), vc), '', { certificate: '' });
add('Multikey', 'verified', jwt(head('EdDSA', `${web}#relative`), vc));
add('key inside assertionMethod', 'verified', jwt(head('EdDSA', `${web}#inside`), vc));
add('kid is a fragment', 'verified', jwt(head('EdDSA', '#ed'), vc));
add('kid is a bare name', 'verified', jwt(head('EdDSA', 'ed'), vc));
add('kid of the JWK', 'verified', jwt(head('ES256', 'the-ec-key'), vc));
add('no kid, one key', 'verified', jwt({ alg: 'EdDSA' }, from('did:web:one.example')));
add('no kid, several keys', 'not verifiable here', jwt({ alg: 'EdDSA' }, vc), 'has no key');
add('white space around it', 'verified', `\n ${good}\n`);
add('in jwtCredential', 'verified', { jwtCredential: good });
add('enveloped', 'verified', envelope(good), '', { tokens: 1 });
add('enveloped with a semicolon', 'verified', envelope(good, ';'));
add('VC 1.1 claims', 'verified', jwt({ alg: 'EdDSA', typ: 'JWT', kid: `${web}#ed` }, {
  iss: web, nbf: 1767225600, exp: 4070908800, vc: { ...vc, validFrom: undefined } }), '',
  { valid_from_ms: 1767225600000, valid_until_ms: 4070908800000 });
add('typ vc+ld+json+jwt', 'verified', jwt(head('EdDSA', `${web}#ed`, { typ: 'vc+ld+json+jwt' }), vc));
add('issuer as an object', 'verified', jwt(head('EdDSA', `${web}#ed`), from({ id: web, name: 'A' })));
add('did:key, Ed25519', 'verified',
  jwt(bare('EdDSA', `${didKeyEd}#${edMulti}`), from(didKeyEd)), '', { offline: true });
add('did:key, P-256', 'verified',
  jwt(bare('ES256', `${didKeyEc}#${ecMulti}`), from(didKeyEc)), '', { offline: true });
add('did:key, kid is the DID', 'verified', jwt(bare('EdDSA', didKeyEd), from(didKeyEd)), '',
  { offline: true });
add('did:key, another fragment', 'not verifiable here',
  jwt(bare('EdDSA', `${didKeyEd}#${ecMulti}`), from(didKeyEd)), 'has no key');
add('did:jwk, RSA', 'verified', jwt(bare('PS256', `${didJwk}#0`), from(didJwk)), '',
  { offline: true });
add('did:jwk, another fragment', 'not verifiable here',
  jwt(bare('PS256', `${didJwk}#1`), from(didJwk)), 'has no key');
add('did:jwk with the secret half', 'wrong', jwt(bare('EdDSA', '#0'),
  from(`did:jwk:${b64u(text({ ...edJwk, d: b64u(seed(1)) }))}`)), 'secret half');
add('did:jwk that is no JSON', 'not verifiable here',
  jwt(bare('EdDSA', '#0'), from(`did:jwk:${b64u('{"kty"')}`)), 'not known here');
add('did:key of another curve', 'not verifiable here',
  jwt(bare('EdDSA', null), from(`did:key:${multikey([0xe7, 1], ecShort)}`)), 'not known here');
add('did:key that is too long', 'not verifiable here',
  jwt(bare('EdDSA', null), from(`did:key:z${'1'.repeat(5000)}`)), 'not known here');

add('presentation with two', 'verified',
  jwt(head('EdDSA', `${web}#ed`, { typ: 'vp+jwt' }), vp([envelope(good), good], { holder: web })),
  '', { tokens: 3 });
add('presentation signed with a login key', 'verified',
  jwt(head('EdDSA', `${web}#login`, { typ: 'vp+jwt' }), vp([good])));
add('presentation, plain, of enveloped ones', 'verified', vp([envelope(good)]));
add('presentation with a changed one', 'wrong', jwt(head('EdDSA', `${web}#ed`),
  vp([good, envelope(`${parts[0]}.${parts[1]}.${flip(parts[2], 3)}`)])), 'not that key');
add('presentation with an unsigned one', 'not verifiable here',
  jwt(head('EdDSA', `${web}#ed`), vp([vc])), 'no signature of its own');
add('presentation with one of an unknown issuer', 'not verifiable here', vp([good,
  envelope(jwt({ alg: 'EdDSA', kid: 'did:web:gone.example#1' }, from('did:web:gone.example')))]),
  'no DID document of did:web:gone.example', { issuer: 'did:web:gone.example' });
add('a credential signed with a login key', 'wrong',
  jwt(head('EdDSA', `${web}#login`), vc), 'does not let this key');
add('holder that is not the signer', 'wrong',
  jwt(head('EdDSA', `${web}#ed`, { iss: undefined }), vp([good], { holder: 'did:web:x.example' })),
  'not its issuer');

add('unsigned', 'unsigned', vc);
add('no credential at all', 'unsigned', { id: 'https://alpha.example/x' });
add('no JSON', 'unsigned', 'hello');
add('JSON-LD proof', 'not verifiable here', { ...vc, proof: {
  type: 'JsonWebSignature2020', verificationMethod: `${web}#rsa`, jws: 'a..b' } },
  'JsonWebSignature2020');
add('nothing in the replica', 'not verifiable here', good, 'no DID document', { offline: true });
add('document under another DID', 'not verifiable here', jwt(bare('EdDSA', 'ed'),
  from('did:web:not-its-own.example')), 'no DID document of it');
add('document that is no JSON', 'not verifiable here', jwt(bare('EdDSA', 'ed'),
  from('did:web:broken.example')), 'no DID document of it');
add('issuer is no DID', 'not verifiable here', jwt({ alg: 'EdDSA' },
  from('https://alpha.example')), 'no DID');
add('a key that is not there', 'not verifiable here',
  jwt(head('EdDSA', `${web}#gone`), vc), 'has no key');
add('expired', 'verified', jwt(head('EdDSA', `${web}#ed`),
  from(web, { validUntil: '2026-02-01T00:00:00Z' })), '', { period: 2 });
add('not yet', 'verified', jwt(head('EdDSA', `${web}#ed`),
  from(web, { validFrom: '2098-12-01T00:00:00Z' })), '', { period: 1 });
add('expired by exp', 'verified', jwt(head('EdDSA', `${web}#ed`),
  from(web, { exp: 1769904000.5 })), '', { period: 2 });

add('payload changed', 'wrong', `${parts[0]}.${b64u(text({ ...vc, id: 'urn:x' }))}.${parts[2]}`,
  'not that key');
add('header changed', 'wrong',
  `${b64u(text(head('EdDSA', `${web}#ed`, { typ: 'JWT' })))}.${parts[1]}.${parts[2]}`,
  'not that key');
add('signature changed', 'wrong', `${parts[0]}.${parts[1]}.${flip(parts[2], 10)}`, 'not that key');
add('signature cut', 'wrong', `${parts[0]}.${parts[1]}.${parts[2].slice(0, 80)}`, 'not that key');
add('signature longer', 'wrong', `${good}AA`, 'not that key');
add('another text for the same signature', 'wrong', `${parts[0]}.${parts[1]}.${tail(parts[2])}`,
  'not that key');
add('signed by another key', 'wrong', jwt(head('EdDSA', `${web}#ed`), vc, other), 'not that key');
add('signed by another key, which the header brings', 'wrong', jwt(head('EdDSA', `${web}#ed`, {
  jwk: { kty: 'OKP', crv: 'Ed25519', x: b64u(edOther) } }), vc, other), 'not that key');
add('signed by another DID', 'wrong', jwt({ alg: 'EdDSA', kid: `${didKeyEd}#${edMulti}` }, vc),
  'not its issuer');
add('two issuers', 'wrong', jwt(head('EdDSA', `${web}#ed`, { iss: 'did:web:x.example' }), vc),
  'more than one issuer');
add('no issuer', 'wrong', jwt({ alg: 'EdDSA', kid: `${didKeyEd}#${edMulti}` },
  { ...vc, issuer: undefined }), 'names no issuer');
add('alg none', 'wrong', `${b64u(text(head('none', `${web}#ed`)))}.${parts[1]}.`,
  'without a signature');
add('alg None with a signature', 'wrong', jwt(head('nOnE', `${web}#ed`), vc, sign.EdDSA),
  'without a signature');
add('no alg', 'wrong', jwt({ kid: `${web}#ed` }, vc, sign.EdDSA), 'without a signature');
add('signature left out', 'wrong', `${parts[0]}.${parts[1]}.`, 'without a signature');
add('HMAC with the public key', 'not verifiable here', jwt(head('HS256', `${web}#rsa`), vc,
  (input) => {
    const mac = forge.hmac.create();
    mac.start('sha256', forge.pki.publicKeyToPem(rsa.publicKey));
    mac.update(input);
    return Buffer.from(mac.digest().getBytes(), 'binary');
  }), 'HS256');
for (const [alg, key] of Object.entries({ ES384: 'ec384', ES512: 'ec521', PS384: 'rsa',
  PS512: 'rsa', RS256: 'rsa', RS384: 'rsa', RS512: 'rsa' }))
  add(alg, 'verified', jwt(head(alg, `${web}#${key}`), vc), '', { algorithm: alg });
add('Multikey, P-384', 'verified', jwt(head('ES384', `${web}#multi384`), vc));
add('Multikey, P-521', 'verified', jwt(head('ES512', `${web}#multi521`), vc));
add('Ed25519 by its name', 'verified', jwt(head('Ed25519', `${web}#ed`), vc, sign.EdDSA), '',
  { algorithm: 'Ed25519' });
add('EdDSA for a key that says Ed25519', 'verified', jwt(head('EdDSA', `${web}#ed-by-name`), vc));
add('did:key, P-521', 'verified', jwt(bare('ES512', null),
  from(`did:key:${multikey([0x82, 0x24], ecKey(521, true))}`)), '', { offline: true });
add('ES384 for a P-256 key', 'wrong', jwt(head('ES384', `${web}#ec`), vc), 'does not go with');
add('PS384 that says PS512', 'wrong', jwt(head('PS512', `${web}#rsa`), vc, sign.PS384),
  'not that key');
add('ES256K', 'not verifiable here', jwt(head('ES256K', `${web}#ec`), vc, sign.ES256), 'ES256K');
for (const typ of ['application/vc+jwt', 'VC+JWT', 'vc+ld+jwt', 'JWT', 'jwt', undefined])
  add(`typ ${typ}`, 'verified', jwt(head('EdDSA', `${web}#ed`, { typ }), vc));
for (const typ of ['at+jwt', 'dpop+jwt', 'application/secevent+jwt', 'vcard', '', 5, null])
  add(`typ ${JSON.stringify(typ)}`, 'wrong', jwt(head('EdDSA', `${web}#ed`, { typ }), vc),
    'no credential');
for (const cty of ['application/vc', 'vc+ld+json', 'application/vnd.gaia-x.label+json', undefined])
  add(`cty ${cty}`, 'verified', jwt(head('EdDSA', `${web}#ed`, { cty }), vc));
add('cty JWT', 'wrong', jwt(head('EdDSA', `${web}#ed`, { cty: 'JWT' }), vc), 'no credential');
add('RS256 that says PS256', 'wrong', jwt(head('PS256', `${web}#rsa`), vc, sign.RS256),
  'not that key');
add('PS256 with a short salt', 'wrong',
  jwt(head('PS256', `${web}#rsa`), vc, (input) => sign.PS256(input, rsa, 16)), 'not that key');
add('EdDSA for an EC key', 'wrong', jwt(head('EdDSA', `${web}#ec`), vc), 'does not go with');
add('ES256 for an RSA key', 'wrong', jwt(head('ES256', `${web}#rsa`), vc), 'does not go with');
add('an algorithm that the key is not for', 'wrong', jwt(head('EdDSA', `${web}#for-es`), vc),
  'for ES256 only');
add('a key that is for encryption', 'wrong', jwt(head('EdDSA', `${web}#enc`), vc),
  'does not let this key');
add('a key whose secret is published', 'wrong', jwt(head('EdDSA', `${web}#secret`), vc),
  'secret half');
add('a small RSA key', 'not verifiable here', jwt(head('PS256', `${web}#small`), vc,
  (input) => sign.PS256(input, small)), 'size is not taken');
add('an unknown curve', 'not verifiable here', jwt(head('ES256', `${web}#curve`), vc),
  'not known here');
add('ES256 as DER', 'wrong', jwt(head('ES256', `${web}#ec`), vc,
  (input) => p256.sign(Buffer.from(input), seed(2), { prehash: true, format: 'der' })),
  'not that key');
add('ES256 with r and s zero', 'wrong', jwt(head('ES256', `${web}#ec`), vc,
  () => new Uint8Array(64)), 'not that key');
add('b64 false', 'not verifiable here', jwt(head('EdDSA', `${web}#ed`,
  { b64: false, crit: ['b64'] }), vc), 'extensions');
add('b64 false without crit', 'not verifiable here',
  jwt(head('EdDSA', `${web}#ed`, { b64: false }), vc), 'extensions');
add('crit of its own', 'not verifiable here',
  jwt(head('EdDSA', `${web}#ed`, { crit: ['exp'] }), vc), 'extensions');
add('alg twice', 'wrong', jwt(
  `{"alg":"none","alg":"EdDSA","kid":"${web}#ed"}`, vc, sign.EdDSA), 'cannot be read');
add('header that is no object', 'wrong', jwt('["EdDSA"]', vc, sign.EdDSA), 'cannot be read');
add('wrapped too often', 'not verifiable here', [...Array(7)].reduce(
  (inner) => jwt(head('EdDSA', `${web}#ed`, { typ: 'vp+jwt' }), vp([inner])), good), 'wrapped');

add('domain and challenge', 'verified', jwt(head('EdDSA', `${web}#ed`), { ...vp([good]), holder: web,
  aud: ['x', 'https://me.example'], nonce: 'n1' }), '', { domain: 'https://me.example', challenge: 'n1' });
add('another domain', 'wrong', jwt(head('EdDSA', `${web}#ed`), { ...vp([good]), aud: 'x', nonce: 'n1' }),
  '"aud" is not what', { domain: 'https://me.example', challenge: 'n1' });
add('no challenge', 'wrong', good, '"nonce" is not what', { challenge: 'n1' });
add('a presentation that nobody signed, though asked', 'wrong', vp([good]), 'as was asked for',
  { challenge: 'n1' });
add('an end that is no date', 'wrong', jwt(head('EdDSA', `${web}#ed`), from(web, {
  validUntil: 'for ever' })), '"validUntil" is no date');
add('exp that is no number', 'wrong', jwt(head('EdDSA', `${web}#ed`), from(web, { exp: 'never' })),
  '"exp" is no date');
add('no dates', 'verified', jwt(head('EdDSA', `${web}#ed`), from(web, {
  validFrom: undefined, validUntil: undefined })), '', { valid_from_ms: 0, valid_until_ms: 0, period: 0 });
add('a presentation without id', 'verified', jwt(head('EdDSA', `${web}#ed`, { typ: 'vp+jwt', cty: 'vp' }),
  { ...vp([envelope(good)]), holder: web }));
add('an enveloped presentation', 'verified', { '@context': 'https://www.w3.org/ns/credentials/v2',
  type: 'EnvelopedVerifiablePresentation', id: `data:application/vp+jwt,${jwt(head('EdDSA',
    `${web}#ed`, { typ: 'vp+jwt' }), vp([envelope(good)], { holder: web }))}` }, '', { tokens: 2 });
add('a data URL with a parameter', 'verified', { ...envelope(good),
  id: `data:application/vc+jwt;charset=utf-8,${good}` });
add('an envelope of another kind', 'not verifiable here', { ...envelope(good),
  id: 'data:application/vc+cose;base64,0oRE' }, 'application/vc+cose');

// SD-JWTs
let salt = 0;
const selective = new SdJwtInstance({
  signer: async (data) => b64u(sign.EdDSA(data)), signAlg: 'EdDSA', hashAlg: 'sha-256',
  hasher: async (data, alg) => new Uint8Array(createHash(alg.replace('-', '')).update(data).digest()),
  saltGenerator: async () => `salt${(salt += 1)}`,
});
const sdHead = { header: { typ: 'vc+sd-jwt', kid: `${web}#ed`, iss: web } };
const chosen = { ...vc, credentialSubject: { ...vc.credentialSubject, name: 'Storage', keywords: ['a', 'b'],
  provider: { id: 'did:web:p.example', name: 'P' } } };
const sd = await selective.issue(chosen, { credentialSubject: { _sd: ['name', 'provider'],
  provider: { _sd: ['name'] }, keywords: { _sd: [0, 1] } } }, sdHead);
const pieces = sd.split('~');
add('SD-JWT, all disclosed', 'verified', sd, '', { tokens: 1 });
add('SD-JWT, nothing disclosed', 'verified', `${pieces[0]}~`);
const named = pieces.find((piece) => Buffer.from(piece, 'base64url').includes('Storage'));
add('SD-JWT, some disclosed', 'verified', `${pieces[0]}~${named}~`);
add('SD-JWT in an envelope', 'verified', { ...envelope(good), id: `data:application/vc+sd-jwt,${sd}` });
add('SD-JWT with a claim of somebody else', 'wrong',
  `${sd}${b64u(text(['salt', 'price', 0]))}~`, 'not part of what was signed');
add('SD-JWT with a changed claim', 'wrong', sd.replace(pieces[1], b64u(text(['salt1', 'name', 'X']))),
  'not part of what was signed');
add('SD-JWT with a claim twice', 'wrong', `${sd}${pieces[1]}~`, 'not part of what was signed');
add('SD-JWT with a claim that is none', 'wrong', `${sd}AAAA~`, 'not part of what was signed');
const taken = b64u(text(['s', 'type', 'gx:Other']));
add('SD-JWT with a name that is taken', 'wrong', `${jwt(head('EdDSA', `${web}#ed`), { ...vc, _sd: [
  createHash('sha256').update(taken).digest('base64url')] })}~${taken}~`, 'not part of what was signed');
add('SD-JWT hashed in another way', 'not verifiable here', `${jwt(head('EdDSA', `${web}#ed`), {
  ...vc, _sd_alg: 'sha-512', _sd: ['x'] })}~${taken}~`, 'SHA-256');

const jws = [ // RFC 8037 A.4, RFC 7515 A.3: the compact form and the key
  { name: 'RFC 8037 A.4', key: { kty: 'OKP', crv: 'Ed25519',
    x: '11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo' }, compact:
    'eyJhbGciOiJFZERTQSJ9.RXhhbXBsZSBvZiBFZDI1NTE5IHNpZ25pbmc.hgyY0il_MGCjP0JzlnLWG1PPOt7-09PGcv' +
    'Mg3AIbQR6dWbhijcNR4ki4iylGjg5BhVsPt9g7sVvpAr_MuM0KAg' },
  { name: 'RFC 7515 A.3', key: { kty: 'EC', crv: 'P-256',
    x: 'f83OJ3D2xF1Bg8vub9tLe1gHMzV76e8Tus9uPHvRVEU',
    y: 'x_FEzRu9m36HLN_tue659LNpXW6pCyStikYjKIWI5a0' }, compact:
    'eyJhbGciOiJFUzI1NiJ9.eyJpc3MiOiJqb2UiLA0KICJleHAiOjEzMDA4MTkzODAsDQogImh0dHA6Ly9leGFtcGxlLm' +
    'NvbS9pc19yb290Ijp0cnVlfQ.DtEhU3ljbEg8L38VWAfUAqOyKAM6-Xx-F4GawxaepmXFCgfTjDxw5djxLa8ISlSAp' +
    'mWQxfKTUJqPP3-Kg6NU1Q' },
];
// Chains of certificates beside a signature: of an authority, one below it, and the signer.
function authority(pair, name, by, days = 3650, ca = true) {
  const made = forge.pki.createCertificate();
  made.publicKey = pair.publicKey;
  made.serialNumber = '0' + name.length;
  made.validity.notBefore = new Date('2025-01-01T00:00:00Z');
  made.validity.notAfter = new Date(made.validity.notBefore.getTime() + days * 86400000);
  made.setSubject([{ name: 'commonName', value: name }]);
  made.setIssuer([{ name: 'commonName', value: by ? by.name : name }]);
  made.setExtensions([{ name: 'basicConstraints', cA: ca, critical: true }]);
  made.sign((by ? by.pair : pair).privateKey, forge.md.sha256.create());
  return { name, pair, der: forge.util.encode64(forge.asn1.toDer(forge.pki.certificateToAsn1(made)).getBytes()),
    pem: forge.pki.certificateToPem(made) };
}
const top = authority(rsaKey(2048, 11), 'Top'), below = authority(rsaKey(2048, 12), 'Below', top);
const stranger = authority(rsaKey(2048, 13), 'Stranger');
const leaf = authority(rsa, 'alpha.example', below, 3650, false);
const past = authority(rsa, 'past.example', below, 30, false);
const chains = [];
const chain = (name, state, header, subjects = [], roots = [top.pem], more = {}) => chains.push({ name, state,
  subjects, roots, ...more, document: jwt(head('PS256', `${web}#rsa`, header), vc) });
const whole = { x5c: [leaf.der, below.der, top.der] }, names = ['CN=alpha.example', 'CN=Below', 'CN=Top'];
chain('a whole chain', 'trusted', whole, names);
chain('without its root', 'trusted', { x5c: whole.x5c.slice(0, 2) }, names.slice(0, 2));
chain('the authority between is trusted', 'trusted', { x5c: [leaf.der] }, ['CN=alpha.example'], [below.pem]);
chain('several roots in a file', 'trusted', whole, names, [stranger.pem + top.pem]);
chain('with a gap', 'not trusted', { x5c: [leaf.der] }, ['CN=alpha.example']);
chain('another root', 'not trusted', whole, names, [stranger.pem]);
chain('no roots', 'not checked', whole, names, []);
chain('expired', 'expired', { x5c: [past.der, below.der] }, ['CN=past.example', 'CN=Below']);
chain('of another key', 'another key', { x5c: [below.der, top.der] });
chain('no certificate', 'unreadable', { x5c: ['AAAA'] });
chain('no Base64', 'unreadable', { x5c: [5] });
chain('too many', 'unreadable', { x5c: Array(7).fill(leaf.der) });
chain('an address', 'not checked', { x5u: 'https://alpha.example/chain.pem' }, ['C=FR,CN=alpha.example'], [],
  { address: 'https://alpha.example/chain.pem' });

// Status lists, the entries under an address each, and what they say of credentials.
const marked = (places, bytes = 16384) => {
  const bits = Buffer.alloc(bytes);
  for (const place of places) bits[place >> 3] |= 0x80 >> (place & 7);
  return gzipSync(bits);
};
const statusList = (name, places, rest = {}, subject = {}) => ({
  ...vc, id: `https://alpha.example/status/${name}`, validUntil: undefined,
  type: ['VerifiableCredential', 'BitstringStatusListCredential'], ...rest,
  credentialSubject: { id: `https://alpha.example/status/${name}#list`, type: 'BitstringStatusList',
    statusPurpose: 'revocation', encodedList: `u${marked(places).toString('base64url')}`, ...subject } });
const asJwt = (doc, kid = `${web}#ed`, signer = sign.EdDSA) =>
  jwt({ alg: 'EdDSA', typ: 'vc+jwt', kid }, doc, signer);
const sorted = (value) => (Array.isArray(value) ? value.map(sorted)
  : value && typeof value === 'object'
    ? Object.fromEntries(Object.keys(value).sort().map((key) => [key, sorted(value[key])])) : value);
const hash = (value) => createHash('sha256').update(text(sorted(value))).digest();
const withProof = (doc) => { // eddsa-jcs-2022
  const plain = JSON.parse(text(doc));
  const options = { type: 'DataIntegrityProof', cryptosuite: 'eddsa-jcs-2022',
    created: '2026-01-01T00:00:00Z', verificationMethod: `${web}#ed`,
    proofPurpose: 'assertionMethod', '@context': plain['@context'] };
  const value = ed25519.sign(Buffer.concat([hash(options), hash(plain)]), seed(1));
  return { ...plain, proof: { ...options, proofValue: `z${base58(value)}` } };
};
const older = { type: ['VerifiableCredential', 'StatusList2021Credential'] };
const lists = {
  1: [asJwt(statusList(1, [94567]))],
  2021: [withProof(statusList(2021, [3], older, { type: 'StatusList2021',
    statusPurpose: 'suspension', encodedList: marked([3]).toString('base64') }))],
  both: [envelope(asJwt(statusList('both', [7], {}, { statusPurpose: ['revocation', 'suspension'] })))],
  renewed: [asJwt(statusList('renewed', [5], { validFrom: '2026-02-01T00:00:00Z' })),
    asJwt(statusList('renewed', [6], { validFrom: '2026-03-01T00:00:00Z' })),
    asJwt(statusList('renewed', [5], { validFrom: '2026-01-01T00:00:00Z' }))],
  stolen: [asJwt(statusList('stolen', [1], { issuer: didKeyEd }), didKeyEd)],
  forged: [asJwt(statusList('forged', [1]), `${web}#ed`, other), statusList('forged', [1])],
  past: [asJwt(statusList('past', [1], { validUntil: '2026-02-01T00:00:00Z' }))],
  future: [asJwt(statusList('future', [1], { validFrom: '2098-02-01T00:00:00Z' }))],
  short: [asJwt(statusList('short', [1], {},
    { encodedList: `u${marked([1], 100).toString('base64url')}` }))],
  none: [good, 'hello', { a: 1 }],
  torn: [asJwt(statusList('torn', [1], {}, { encodedList: 'uH4sIAAAA' }))],
  'not-vouched': [jwt({ alg: 'EdDSA', kid: 'did:web:one.example#k' },
    statusList('not-vouched', [1], { issuer: 'did:web:one.example' }))],
};
const place = (name, index, rest = {}) => ({ type: 'BitstringStatusListEntry',
  statusPurpose: 'revocation', statusListIndex: String(index),
  statusListCredential: `https://alpha.example/status/${name}`, ...rest });
const suspension = { statusPurpose: 'suspension' };
const revocations = [];
const may = (name, state, credentialStatus, gap = null, rest = {}) => revocations.push({ name, state,
  gap, document: asJwt({ ...vc, credentialStatus, ...rest }, rest.issuer && `${rest.issuer}#k`) });
may('no list', null, undefined);
may('another place', 'valid', place(1, 94566));
may('revoked', 'revoked', place(1, 94567));
may('the place as a number', 'revoked', place(1, 0, { statusListIndex: 94567 }));
may('the last place', 'valid', place(1, 131071));
may('behind the last place', 'unknown', place(1, 131072), 'PLACE');
may('no place', 'unknown', place(1, 'x'), 'PLACE');
may('a place of two bits', 'unknown', place(1, 94567, { statusSize: 2 }), 'PLACE');
may('a list for something else', 'unknown', place(1, 94567, suspension), 'PLACE');
may('something else', null, place(1, 94567, { statusPurpose: 'message' }));
may('another type', null, place(1, 94567, { type: 'SomeEntry' }));
may('suspended by a list of 2021', 'suspended', place(2021, 3, { type: 'StatusList2021Entry',
  ...suspension }));
may('the worst counts', 'revoked', [place(2021, 3, suspension), place('both', 7), place(1, 1)]);
may('the newest list counts', 'valid', place('renewed', 5));
may('the newest list says so', 'revoked', place('renewed', 6));
may('a list of another issuer', 'unknown', place('stolen', 1), 'SIGNER');
may('a list that nobody signed', 'unknown', place('forged', 1), 'SIGNER');
may('a list that has expired', 'unknown', place('past', 1), 'PERIOD');
may('a list that is not yet valid', 'unknown', place('future', 1), 'PERIOD');
may('a list shorter than the standard asks', 'revoked', place('short', 1));
may('a list that is none', 'unknown', place('none', 1), 'FORM');
may('a list that is torn', 'unknown', place('torn', 1), 'FORM');
may('a list that is not here', 'unknown', place('gone', 1), 'MISSING');
may('a list by the key of the credential', 'revoked', place('not-vouched', 1), null,
  { issuer: 'did:web:one.example' });

// SD-JWTs with key binding, which are already signed.
cases.push(...JSON.parse(readFileSync(new URL('key_binding_cases.json', import.meta.url))));

process.stdout.write(`${JSON.stringify({ now_ms: 1790000000000, documents:
  Object.fromEntries(Object.entries(documents).map(([did, doc]) => [did, text(doc)])),
  cases, jws, chains, revocations, lists: Object.fromEntries(Object.entries(lists).map(([name, docs]) =>
    [`https://alpha.example/status/${name}`, docs.map(text)])) }, null, 1)}\n`);
