import { NodeLocalEndpoint } from 'kvorum/balancer';

export const endpoint = new NodeLocalEndpoint({ port: 7445, public: { virtualIp: '10.0.0.100', subnet: '10.0.0.0/24' } });
