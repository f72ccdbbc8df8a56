import { IngressNginxController } from '../../../lib/deckhouse';
import { chartFor } from '../objects';
import { refusals } from '../../support/errors';

const HOST_PORT = { inlet: 'HostPort', hostPort: { httpPort: 80, httpsPort: 443 } };

const make = (spec: unknown, release = '1.76'): IngressNginxController =>
  new IngressNginxController(chartFor(release), 'nginx', { metadata: { name: 'nginx' }, spec: spec as never });

describe('IngressNginxController', () => {
  it.each(['1.66', '1.78'])('for %s is written as given', (release) => {
    const spec = {
      ...HOST_PORT,
      nodeSelector: { 'node.deckhouse.io/group': 'frontend' },
      config: { 'use-gzip': 'true' },
    };
    expect(make(spec, release).toJson()).toEqual({
      apiVersion: 'deckhouse.io/v1',
      kind: 'IngressNginxController',
      metadata: { name: 'nginx' },
      spec,
    });
  });

  it.each([
    { inlet: 'LoadBalancer' },
    { inlet: 'HostWithFailover', enableHTTP3: true },
    { inlet: 'HostPortWithSSLPassthrough', hostPortWithSSLPassthrough: { httpsPort: 443 } },
  ])('accepts %j', (spec) => {
    expect(refusals(() => make(spec))).toEqual([]);
  });

  it.each<[string, unknown, string, string?]>([
    ['no inlet', {}, 'KV1202 spec.inlet'],
    ['another inlet', { inlet: 'NodePort' }, 'KV1204 spec.inlet'],
    ['HostPort without its block', { inlet: 'HostPort' }, 'KV1202 spec.hostPort'],
    ['HostPort without a port', { inlet: 'HostPort', hostPort: {} }, 'KV1202 spec.hostPort'],
    [
      'the port of the API server',
      { inlet: 'HostPort', hostPort: { httpsPort: 6443 } },
      'KV1205 spec.hostPort.httpsPort',
    ],
    ['options of another inlet without a port', { inlet: 'LoadBalancer', hostPort: {} }, 'KV1202 spec.hostPort'],
    ['HTTP/3 before 1.70', { ...HOST_PORT, enableHTTP3: true }, 'KV1202 spec.controllerVersion', '1.69'],
    ['profiling of any version', { ...HOST_PORT, nginxProfilingEnabled: true }, 'KV1202 spec.controllerVersion'],
    ['a port above 65535', { inlet: 'HostPort', hostPort: { httpPort: 80000 } }, 'KV1205 spec.hostPort.httpPort'],
    [
      'HTTP/3 with the proxy protocol',
      { inlet: 'LoadBalancerWithProxyProtocol', enableHTTP3: true },
      'KV1212 spec.enableHTTP3',
    ],
    [
      "Istio's sidecar with failover",
      { inlet: 'HostWithFailover', enableIstioSidecar: true },
      'KV1212 spec.enableIstioSidecar',
    ],
    ['a version that is gone', { ...HOST_PORT, controllerVersion: '1.9' }, 'KV1208 spec.controllerVersion'],
    [
      'a version that is not there yet',
      { ...HOST_PORT, controllerVersion: '1.12' },
      'KV1207 spec.controllerVersion',
      '1.69',
    ],
    ['a log level before 1.70', { ...HOST_PORT, controllerLogLevel: 'Warn' }, 'KV1207 spec.controllerLogLevel', '1.69'],
    [
      'a number in config',
      { ...HOST_PORT, config: { 'proxy-read-timeout': 60 } },
      'KV1203 spec.config.proxy-read-timeout',
    ],
    [
      'an address that is no network',
      { ...HOST_PORT, acceptRequestsFrom: ['10.0.0.1'] },
      'KV1206 spec.acceptRequestsFrom[0]',
    ],
    ['an unknown field', { ...HOST_PORT, replicas: 2 }, 'KV1201 spec.replicas'],
  ])('rejects %s', (_what, spec, expected, release = '1.76') => {
    expect(refusals(() => make(spec, release))).toEqual([expected]);
  });
});
