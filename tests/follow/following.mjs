/* Follows a whole federation through one of its nodes, as api.md shows it: the same in a browser
 * and in Node. */

const json = async (url) => (await fetch(url)).json();

export async function proofOf(node, participant) {
  return new Uint8Array(await (await fetch(`${node}/v1/participants/${participant}/proof?key=x`)).arrayBuffer());
}

/* One change, with a proof where one is due. */
export async function take(follower, node, change) {
  const told = follower.take(change);
  return told.verdict === "unproven" ? follower.take(change, await proofOf(node, told.participant)) : told;
}

/* Everything up to now; calls `each` with every verdict. */
export async function catchUp(follower, node, each) {
  for (let more = true; more;) {
    const after = follower.cursor ? `&after=${follower.cursor}` : "";
    const page = await json(`${node}/v1/changes?signed=1&limit=1000${after}`);
    for (const change of page.changes) each(await take(follower, node, change));
    more = page.more;
  }
}

/* Follows until so many changes of feeds have come, then closes the stream. */
export function listen(follower, node, count, each) {
  return new Promise((done, fail) => {
    const stream = new EventSource(`${node}/v1/changes?signed=1&after=${follower.cursor}`);
    let queue = Promise.resolve(); /* one after the other, also where a proof has to be fetched */
    stream.addEventListener("change", (event) => {
      queue = queue.then(async () => {
        const told = await take(follower, node, JSON.parse(event.data));
        each(told);
        if (told.ops && --count === 0) {
          stream.close();
          done();
        }
      }).catch(fail);
    });
  });
}
