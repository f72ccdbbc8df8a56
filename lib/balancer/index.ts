// haproxy.
export { ApiServerBalancer } from './api-server-balancer';
export type { ApiServer, ApiServerBalancerProps } from './api-server-balancer';
export type { HaproxyFacility, HaproxyGlobal, HaproxyLog } from './haproxy/global';
export { Haproxy } from './haproxy/haproxy';
export type {
  HaproxyBackendOptions,
  HaproxyClientTimeouts,
  HaproxyForwardFor,
  HaproxyFrontendOptions,
  HaproxyOptions,
  HaproxyServerTimeouts,
  HaproxyTimeouts,
} from './haproxy/options';
export type {
  HaproxyBackend,
  HaproxyClientSide,
  HaproxyDefaults,
  HaproxyFrontend,
  HaproxyMonitorFail,
  HaproxyProps,
  HaproxyProxy,
  HaproxyServerSide,
  HaproxyStats,
} from './haproxy/sections';
export type { HaproxyCheckRequest, HaproxyServer, HaproxyServerOptions } from './haproxy/server';

// keepalived.
export { Keepalived } from './keepalived/keepalived';
export type { KeepalivedGlobal, KeepalivedProps, VrrpScript } from './keepalived/keepalived';
export { VirtualAddress } from './keepalived/virtual-address';
export type { VirtualAddressHost, VirtualAddressProps } from './keepalived/virtual-address';
export { VrrpInstance } from './keepalived/vrrp-instance';
export type {
  PreemptingInstanceProps,
  StayingInstanceProps,
  VrrpInstanceBase,
  WeightedScript,
} from './keepalived/vrrp-instance';

// Parts of machines.
export { HaproxyService } from './services/haproxy-service';
export type { HaproxyServiceProps } from './services/haproxy-service';
export { KeepalivedService } from './services/keepalived-service';
export type { KeepalivedServiceProps } from './services/keepalived-service';
export { BalancerPrograms } from './programs';
export type { BalancerExtensions, BalancerImages } from './programs';

// Endpoints.
export { BalancerHosts } from './balancer-hosts';
export type { BalancerHost } from './balancer-hosts';
export type { BalancerEndpointProps, BalancerOptions, EndpointProps } from './endpoint-props';
export { ExternalEndpoint } from './external-endpoint';
export type { ExternalEndpointProps } from './external-endpoint';
export { KeepalivedEndpoint } from './keepalived-endpoint';
export type { KeepalivedEndpointProps, VirtualIpOptions } from './keepalived-endpoint';
export { NodeLocalEndpoint } from './node-local-endpoint';
export type { NodeLocalEndpointProps } from './node-local-endpoint';

// Configurations that are in use.
export { ExistingHaproxy } from './existing/existing-haproxy';
export { ExistingKeepalived } from './existing/existing-keepalived';
export type {
  ExistingKeepalivedProps,
  ExistingVrrpInstance,
  ExistingVrrpScript,
  VrrpAuthentication,
} from './existing/keepalived-props';
