// Serves the discovery document and the keys of an issuer, and prints its port: oidc-server.cjs ADDRESS CERTIFICATE KEY JWKS
const { readFileSync } = require('node:fs');
const { createServer } = require('node:https');

const [address, cert, key, jwks] = process.argv.slice(2);
const server = createServer({ cert: readFileSync(cert), key: readFileSync(key) }, ({ url }, response) => {
  const issuer = `https://${address}:${server.address().port}`;
  const discovery = JSON.stringify({ issuer, jwks_uri: `${issuer}/keys` });
  const body = { '/.well-known/openid-configuration': discovery, '/keys': jwks }[url];
  response.writeHead(body === undefined ? 404 : 200, { 'content-type': 'application/json' }).end(body);
});
server.listen(0, address, () => process.stdout.write(`${server.address().port}\n`));
