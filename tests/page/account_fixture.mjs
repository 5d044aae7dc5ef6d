/* Fixture for the signed-in pages: a federation of running nodes, and a headless browser.
 * Node i holds the sealed key of governor i, if there is one; the governors' nodes forward to each
 * other. Each node's operator is a participant called "Operator 1", "Operator 2" and so on.
 *   FEDCAT: the program    PORTS: two free ones for each node
 *   SHOTS: a folder for the screenshots that axe() takes, if wanted */
import assert from "node:assert/strict";
import { execFile, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import net from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { chromium } from "playwright-core";
import "../support/stale_connections.mjs";
import { violationsOf } from "./axe.mjs";

const program = process.env.FEDCAT, ports = process.env.PORTS.split("\n");
const browsers = ["/usr/bin/chromium-headless-shell", "/usr/bin/chromium", "/usr/bin/chromium-browser", "/usr/bin/google-chrome"];
export const passphrase = "correct horse battery";
export const phone = { width: 360, height: 740 };

/** Waits until `condition` returns something truthy, and returns that. */
export async function eventually(condition, what = String(condition)) {
  const deadline = Date.now() + 90_000;
  for (let failure; ; await sleep(100)) {
    try {
      const result = await condition();
      if (result) return result;
    } catch (error) {
      failure = error;
    }
    assert.ok(Date.now() < deadline, `timed out: ${what} ${failure ?? ""}`);
  }
}

class Node {
  constructor(scratch, index, httpPort, peerPort) {
    this.name = `Operator ${index + 1}`;
    this.home = path.join(scratch, `node${index + 1}`);
    this.url = `http://127.0.0.1:${httpPort}`;
    this.env = { ...process.env, XDG_RUNTIME_DIR: scratch };
    delete this.env.FEDCAT_PASSPHRASE_FILE;
    this.settings = { listen: [`tcp://127.0.0.1:${peerPort}`], http: { listen: `127.0.0.1:${httpPort}` } };
    this.tokens = 0;
  }

  /** Runs a command on this node's home and returns its output. */
  run(...args) {
    return execFileSync(program, [...args, "--home", this.home], { encoding: "utf8", env: this.env, stdio: "pipe" });
  }

  /** The same, for a command that needs a server of this process. */
  runInBackground(...args) {
    return promisify(execFile)(program, [...args, "--home", this.home], { env: this.env });
  }

  /** A new token: token("--role", "governor"), token("--participant", "Operator 1"). */
  token(...args) {
    const named = args[0] && !args[0].startsWith("-") ? args : [`token${++this.tokens}`, ...args];
    return this.run("token", "new", ...named).trim();
  }

  log() {
    return readFileSync(`${this.home}.log`, "utf8");
  }

  async start() {
    writeFileSync(path.join(this.home, "fedcat.yaml"), JSON.stringify(this.settings));
    this.process = spawn(program, ["run", "--home", this.home], { env: this.env, stdio: ["ignore", "ignore", openSync(`${this.home}.log`, "a")] });
    await eventually(async () => this.process.exitCode !== null || (await fetch(`${this.url}/healthz`)).ok, "the node starts");
    assert.equal(this.process.exitCode, null, this.log());
    await eventually(() => this.run("bootstrap").includes('"endpoint"'));
  }

  /** A connection that the running HTTP server has accepted. */
  async connect() {
    const { hostname, port, host } = new URL(this.url), socket = net.connect(Number(port), hostname);
    socket.write(`GET /healthz HTTP/1.1\r\nHost: ${host}\r\n\r\n`);
    await once(socket, "data");
    return socket.resume();
  }

  /** Applies changes to `settings` without a restart. Open connections keep the old ones until the node closes them. */
  async reload() {
    const old = await this.connect();
    const reloads = () => this.log().split("configuration reloaded").length, before = reloads();
    writeFileSync(path.join(this.home, "fedcat.yaml"), JSON.stringify(this.settings));
    this.process.kill("SIGHUP");
    await eventually(() => reloads() > before, "the configuration is reloaded");
    await eventually(() => old.destroyed, "the previous HTTP server ends");
  }

  async stop() {
    if (this.process?.exitCode !== null || this.process.signalCode) return;
    const exited = once(this.process, "exit");
    this.process.kill("SIGTERM");
    assert.equal((await exited)[0], 0, this.log());
  }
}

/* The keys are sealed last, because each use of a sealed key costs a passphrase hash. */
async function found(scratch, nodes, governors, quorum, quotas) {
  const file = (name) => path.join(scratch, name), [first] = nodes, charter = file("charter.fcr");
  const keys = Array.from({ length: governors }, (_, i) => path.join(nodes[i].home, "keys", `governor-${i + 1}.key`));
  for (const node of nodes) node.run("init", "--listen", node.settings.listen[0]);
  keys.forEach((key, i) => nodes[i].run("key", "new", "governor", String(i + 1)));
  first.run("federation", "new", "--name", "Test Federation", "--quorum", String(Math.max(quorum, Math.floor(governors / 2) + 1)), "--admit", String(quorum),
    ...keys.flatMap((key, i) => ["--governor", `Governor ${i + 1},DE,${key}`]), "--key", keys[0], "--out", charter);
  for (const key of keys.slice(1)) first.run("charter", "sign", charter, "--key", key);
  for (const [i, node] of nodes.entries()) {
    node.run("apply", "--name", node.name, "--country", "DE", "--url", `https://node${i + 1}.example`, "--federation", charter, "--out", file(`${i}.app`));
    first.run("admit", file(`${i}.app`), "--records", charter, ...quotas, ...keys.slice(0, quorum).flatMap((key) => ["--key", key]), "--out", file(`${i}.cert`));
  }
  writeFileSync(file("passphrase"), `${passphrase}\n`, { mode: 0o600 });
  for (const [i, node] of nodes.entries()) {
    if (i < governors) {
      node.governorKey = keys[i];
      node.unsealedGovernorKey = file(`governor-${i + 1}.key`); /* for tests/e2e/hand_signed.py */
      copyFileSync(keys[i], node.unsealedGovernorKey);
      node.run("key", "seal", keys[i], "--passphrase-file", file("passphrase"));
      if (governors > 1) node.settings.governance = { forward_to: nodes.slice(0, governors).filter((it) => it !== node).map((it) => it.url) };
    }
    node.run("join", i ? file("bootstrap.json") : charter);
    node.run("submit", file(`${i}.cert`));
    if (i) first.run("submit", file(`${i}.cert`));
    await node.start();
    if (!i) node.run("bootstrap", "--out", file("bootstrap.json"));
    /* A new node refuses anonymous readers until it has been in sync. */
    const { participants } = await eventually(async () => {
      const response = await fetch(`${node.url}/v1/participants`), body = await response.json();
      return response.ok && body;
    }, `${node.name} serves readers`);
    node.participant = participants.find((it) => it.name === node.name).participant;
  }
}

/** Fails on accessibility findings, and if the page is wider than the window. */
async function axe(page, name) {
  await page.locator("[aria-busy]").first().waitFor({ state: "detached" });
  await page.evaluate(() => Promise.all(document.getAnimations().map((it) => it.finished.catch(() => {}))));
  if (name && process.env.SHOTS) await page.screenshot({ path: path.join(process.env.SHOTS, `${name}.png`), fullPage: true });
  assert.deepEqual(await violationsOf(page), [], name);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= document.documentElement.clientWidth), `${name ?? page.url()} is too wide`);
}

/**
 * @param {object} options `quorum` signatures admit, with the options in `quotas`; `signIn` is merged into each node's http.sign_in
 */
export async function fixture({ nodes: count = 1, governors = 1, quorum = 1, quotas = [], signIn: settings = {} } = {}) {
  const scratch = mkdtempSync(path.join(tmpdir(), "fedcat-account.")), nodes = [], errors = [];
  const launching = chromium.launch({ executablePath: browsers.find(existsSync), args: ["--no-sandbox", "--disable-gpu"] });
  async function close() {
    await (await launching).close();
    await Promise.all(nodes.map((node) => node.stop())).finally(() => rmSync(scratch, { recursive: true, force: true }));
    assert.deepEqual(errors, [], "uncaught errors in a page");
  }
  try {
    for (let i = 0; i < count; i++) {
      nodes.push(new Node(scratch, i, ports[2 * i], ports[2 * i + 1]));
      nodes[i].settings.http.sign_in = { offers: true, apply: true, review: true, ...settings };
    }
    await found(scratch, nodes, governors, quorum, quotas);
  } catch (error) {
    await close();
    throw error;
  }
  const browser = await launching;

  /** A page in a browser profile of its own. */
  async function newPage({ locale = "en-GB", viewport = { width: 1280, height: 900 }, ...more } = {}) {
    const context = await browser.newContext({ locale, viewport, reducedMotion: "reduce", ...more });
    context.setDefaultTimeout(60_000);
    context.on("weberror", (event) => errors.push(String(event.error().stack)));
    return context.newPage();
  }

  /** A new page at /account, signed in with a token. */
  async function signIn(node, token, options) {
    const page = await newPage(options);
    await page.goto(`${node.url}/account`);
    await page.locator("input[name=token]").waitFor({ state: "attached" });
    if (await page.locator("main summary").count()) await page.locator("main summary").click();
    await page.locator("input[name=token]").fill(token);
    await page.keyboard.press("Enter");
    await page.locator(".account-bar nav").waitFor();
    return page;
  }

  return { nodes, scratch, browser, passphrase, passphraseFile: path.join(scratch, "passphrase"), newPage, signIn, axe, eventually, close };
}
