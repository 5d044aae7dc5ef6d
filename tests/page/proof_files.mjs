/* The page "Check a proof" shows no result that has stopped being true. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { api, fc, participants, proofFile, reader, scratch, sound, until } from "./reader.mjs";

/** @import { Page } from "playwright-core" */

/**
 * Chooses a file as the browser's dialog does, which fires no event for the file that the input has already.
 * @param {Page} page
 * @param {string} file
 */
async function choose(page, file) {
  const input = page.locator("#proof-file");
  if (!(await input.inputValue()).endsWith(path.basename(file))) await input.setInputFiles(file);
}

/** @type {(page: Page) => Promise<void>} */
const nothingIsGreen = async (page) => assert.equal(await page.locator(".notice.good, #shown").count(), 0);

export async function editedProof() {
  const { page, open, close } = await reader();
  const file = path.join(scratch, "edited.proof");
  const good = readFileSync(proofFile);
  const altered = good.map((byte, i) => (i === good.length - 300 ? byte ^ 1 : byte));
  const again = page.getByRole("button", { name: "Check again" });
  const passes = () => page.locator("#shown").waitFor();
  await open("/check");

  writeFileSync(file, good);
  await choose(page, file);
  await passes();
  writeFileSync(file, altered);
  await choose(page, file);
  await page.locator(".notice.bad", { hasText: "The proof is not valid" }).waitFor();
  await nothingIsGreen(page);

  writeFileSync(file, good);
  await choose(page, file);
  await passes();
  await again.click();
  await passes();
  writeFileSync(file, altered);
  await again.click();
  await page.locator(".notice.bad", { hasText: /The file has changed|The proof is not valid/ }).waitFor();
  await nothingIsGreen(page);
  await sound(page, "check-edited");

  // A result holds only for the federation that it was checked against.
  await choose(page, proofFile);
  await passes();
  await page.getByLabel("Id of the federation you trust").fill("7".repeat(64));
  await nothingIsGreen(page);
  await close();
}

export async function removedSigner() {
  const { page, open, close } = await reader();
  const { participant: id, name } = participants.find((it) => it.name === "Knoten Rhein GmbH");
  const file = path.join(scratch, "removed.proof");
  const governors = ["fr", "de"].flatMap((hub) => ["--key", path.join(scratch, `${hub}.key`)]);
  const [{ key }] = (await api(`/v1/participants/${id}/entries?limit=1`)).entries;
  const again = page.getByRole("button", { name: "Check again" });
  const headings = () => page.locator("[role=status] h2").allInnerTexts();
  fc("fr", "prove", key, "--participant", id, "--out", file, "--quiet");
  await open("/check");
  await choose(page, file);
  await page.locator(".notice.good", { hasText: `${name} was admitted to` }).waitFor();
  await page.locator("main").getByText(`${name} is still a member.`).waitFor();
  assert.deepEqual(await headings(), ["What the proof shows", "What this node knows now"]);
  await sound(page, "check-member");

  await page.route(`**/v1/participants/${id}`, (route) => route.abort(), { times: 1 });
  await again.click();
  await page.locator("main").getByText(`This node cannot say whether ${name} is still a member.`).waitFor();
  assert.equal(await page.locator(".notice.good").count(), 0);

  fc("fr", "revoke", id, "--remove", "--reason", "Unpaid fees", ...governors, "--out", path.join(scratch, "removal"), "--submit");
  await until(async () => (await api(`/v1/participants/${id}`)).revoked, "the member was not removed");
  await again.click();
  await page.locator(".notice.bad", { hasText: `governors have removed ${name}` }).waitFor();
  assert.deepEqual(await headings(), ["What this node knows now", "What the proof shows"]);
  assert.equal(await page.locator(".notice.good").count(), 0);
  assert.doesNotMatch(await page.locator("main").innerText(), /is (still )?a member/);
  await sound(page, "check-removed");
  await close([/ERR_FAILED/]);
}
