import * as exported from 'kvorum/audit';
export type { ApiServerArgument, ApiServerAudit, ApiServerAuditOptions, ApiServerVolume, AuditFinding, SourcePosition, AuditLevel, AuditPolicySpec, AuditResources, AuditRuleProps, AuditRuleSpec, AuditStage, AuditPolicy, AuditPolicyBuilder, AuditDecision, AuditPolicyOptions, AuditReadOptions, AuditRequest, AuditRule } from 'kvorum/audit';

console.log(["AuditFinding","AuditPolicy","AuditPolicyBuilder","AuditRule"].filter((name) => !(name in exported)));
