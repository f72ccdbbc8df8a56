import { AuditPolicy } from 'kvorum/audit';

AuditPolicy.builder({ omitStages: ['RequestReceived'] })
  .none({ users: ['system:serviceaccount:shop:cache'] })
  .add(...AuditPolicy.recommended().rules)
  .build();
