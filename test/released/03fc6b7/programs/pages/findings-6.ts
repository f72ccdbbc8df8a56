// fails
import { ClusterApp, Findings } from 'kvorum';

Findings.of(new ClusterApp()).acknowledge('KV2501', ' ');
