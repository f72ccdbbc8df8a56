// fails
import { AuditPolicy } from 'kvorum/audit';

AuditPolicy.fromYaml(`apiVersion: audit.k8s.io/v1
kind: Policy
rules:
  - level: metadata
  - level: None
    usergroups: [system:nodes]
`);
