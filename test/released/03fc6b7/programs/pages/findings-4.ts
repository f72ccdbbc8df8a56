// fails
import { ClusterApp, Findings } from 'kvorum';
import 'kvorum/deckhouse';

Findings.of(new ClusterApp()).acknowledge('KV3303', 'we know better');
