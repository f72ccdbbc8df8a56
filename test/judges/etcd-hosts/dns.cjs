// A DNS server that answers every query with one record: dns.cjs ADDRESS PORT
const { createSocket } = require('node:dgram');

const [address, port] = process.argv.slice(2);
// A pointer to the name in the query, type A, class IN, a TTL of 30 s, and the address 10.222.0.1.
const RECORD = Buffer.from([0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 30, 0, 4, 10, 222, 0, 1]);

const socket = createSocket('udp4', (query, client) => {
  const response = Buffer.concat([query, RECORD]);
  response.writeUInt16BE(0x8180, 2);
  response.writeUInt16BE(1, 6);
  socket.send(response, client.port, client.address);
}).bind(Number(port), address);
