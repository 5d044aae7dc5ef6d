// The catalogue as ldes-client takes it, out of the box: a line of JSON for each member.
//   node follow.mjs ADDRESS [follow]    with "follow" it stays, and looks every second
import { replicateLDES } from 'ldes-client';

const [url, mode] = process.argv.slice(2);
const client = replicateLDES({ url, polling: mode === 'follow', pollInterval: 1000 });
client.on('error', (error) => {
  console.error(error);
  process.exit(1);
});
const reader = client.stream({ highWaterMark: 10 }).getReader();
for (;;) {
  const { value: member, done } = await reader.read();
  if (done) break;
  const inside = member.quads.filter((quad) => quad.graph.equals(member.id));
  console.log(JSON.stringify({
    member: member.id.value,
    kind: member.type?.value.replace(/^.*#/, ''),
    object: member.isVersionOf,
    published: member.timestamp,
    says: inside.filter((quad) => quad.subject.value === member.isVersionOf).length,
  }));
}
