// fails
import { ClusterApp, Findings } from 'kvorum';

Findings.of(new ClusterApp()).acknowledge('KV31O1', 'a typing mistake');
