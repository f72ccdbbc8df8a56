// Passes connections to port 12379 on to the etcd of this host, and holds back whatever it answers.
const { writeFileSync } = require('node:fs');
const { connect, createServer } = require('node:net');
const { setTimeout } = require('node:timers');

const [address, milliseconds, ready] = process.argv.slice(2);

createServer((client) => {
  const member = connect(2379, address);
  client.pipe(member);
  member.on('data', (bytes) => setTimeout(() => client.write(bytes), Number(milliseconds)));
  for (const socket of [client, member]) socket.on('error', () => socket.destroy());
}).listen(12379, '127.0.0.1', () => writeFileSync(ready, ''));
