import { defineFinding } from './finding-type';

/** Core codes: problems with values and with the library's own mechanisms. */
export const CORE = {
  unknownCode: defineFinding('core', {
    code: 'KV1001',
    level: 'error',
    title: 'an acknowledgement names a code that does not exist',
    explanation: 'Take the code from the printed finding. `kvorum explain CODE` and docs/errors.md list all of them.',
    fix:
      'take the code from the printed finding; `kvorum explain` without a code, and docs/errors.md, list ' +
      'all of them',
    source: 'kvorum',
  }),
  notAcknowledgeable: defineFinding('core', {
    code: 'KV1002',
    level: 'error',
    title: 'an acknowledgement names an error that the platform itself raises',
    explanation:
      'Only warnings and errors that are advice from kvorum can be acknowledged. What the platform rejects would ' +
      'fail at apply time, so the program has to change.',
    fix: 'change the program: what the platform rejects would fail at apply time',
    source: 'kvorum',
  }),
  emptyReason: defineFinding('core', {
    code: 'KV1003',
    level: 'error',
    title: 'an acknowledgement has no reason',
    explanation: 'The report shows the reason, so that the next reader can judge it.',
    fix: 'write down why the finding is accepted',
    source: 'kvorum',
  }),
  unusedAcknowledgement: defineFinding('core', {
    code: 'KV1004',
    level: 'warning',
    title: 'an acknowledgement matches no finding',
    explanation:
      'It may have outlived its reason: the finding is gone, or is now at another construct, and the ' +
      'acknowledgement would hide the next one.',
    fix: 'remove it, or move it to the construct that the finding names',
    source: 'kvorum',
  }),
  foreignValidation: defineFinding('core', {
    code: 'KV1005',
    level: 'error',
    title: 'a validation of a construct outside this library failed',
    explanation: 'The message comes from the construct. See its documentation.',
    fix: 'correct what the message names; see the documentation of that construct',
    source: 'constructs, node.addValidation',
  }),
  checkFailed: defineFinding('core', {
    code: 'KV1006',
    level: 'error',
    title: 'a check could not be run',
    explanation: 'A value has a structure that the check did not expect. The message says what it found.',
    fix: 'correct the value that the message names, or the check itself when it is yours',
    source: 'kvorum',
  }),
  badScope: defineFinding('core', {
    code: 'KV1007',
    level: 'error',
    title: 'a construct is created below something that is not a construct',
    explanation: 'The first argument of a construct is its scope: an app, a chart, or another construct.',
    fix: 'pass an app, a chart or another construct as the first argument',
    source: 'constructs',
  }),
  badId: defineFinding('core', {
    code: 'KV1008',
    level: 'error',
    title: 'the id of a construct is not a string, or is already used',
    explanation:
      'The second argument of a construct is its id: a string that is unique among the children of the ' + 'scope.',
    fix: 'pass a string that is unique among the children of the scope as the second argument',
    source: 'constructs',
  }),
  lateCheck: defineFinding('core', {
    code: 'KV1009',
    level: 'error',
    title: 'a check is added while the checks run',
    explanation: 'It would run too late: the checks have already been collected.',
    fix: 'add it when the construct is created, or return its findings at once',
    source: 'kvorum',
  }),
  forgedKind: defineFinding('core', {
    code: 'KV1010',
    level: 'error',
    title: 'a finding defined outside this library has one of its codes',
    explanation:
      'Codes of KV and four digits are explained by `kvorum explain` and docs/errors.md, and a program ' +
      'cannot decide whether they can be acknowledged.',
    fix: "give the finding type a code that does not start with KV, for example 'SHOP-1'",
    source: 'kvorum',
  }),

  secretMissing: defineFinding('core', {
    code: 'KV1101',
    level: 'error',
    title: 'a secret has no value',
    explanation: 'Nothing is written without it.',
    fix: 'set the environment variable, or create the file, before the synth',
    source: 'kvorum',
  }),
  secretUnreadable: defineFinding('core', {
    code: 'KV1102',
    level: 'error',
    title: 'the file of a secret cannot be read',
    explanation: 'All secrets are read before the first file is written. If one cannot be read, nothing is written.',
    fix: 'check the path, that it is a regular file, and that the user of the synth may read it',
    source: 'kvorum',
  }),
  secretInvalid: defineFinding('core', {
    code: 'KV1103',
    level: 'error',
    title: 'the value of a secret does not have the required format',
    explanation: 'The value itself is never printed. The message says which format is required.',
    fix: 'put a value with the required format into the environment variable or file that holds the secret',
    source: 'kvorum',
  }),
  secretNeedsClusterApp: defineFinding('core', {
    code: 'KV1104',
    level: 'error',
    title: 'a secret is in an app that cannot write secrets',
    explanation:
      'Only ClusterApp writes secrets (mode 0600, in a separate file). Use it as the root of the program, or ' +
      'ClusterApp.forTesting() in tests.',
    fix: 'use ClusterApp as the root of the program, or ClusterApp.forTesting() in tests',
    source: 'kvorum',
  }),
  secretPlace: defineFinding('core', {
    code: 'KV1105',
    level: 'error',
    title: 'a secret is where it would be published',
    explanation: 'Names, labels, annotations and paths can be read by everyone.',
    fix: 'move the secret to a field meant for it',
    source: 'kvorum',
  }),
  secretName: defineFinding('core', {
    code: 'KV1106',
    level: 'error',
    title: 'the source of a secret has no usable name',
    explanation: 'A secret is named by where it comes from, and is read from there at synth.',
    fix: 'name the environment variable (letters, digits, underscore) or the path of the file',
    source: 'kvorum',
  }),
  plainSecret: defineFinding('core', {
    code: 'KV1110',
    level: 'error',
    title: 'a value looks like a secret, and no secret file can hide it',
    explanation:
      'kvorum recognizes a secret by its field, its name or its form, and writes the object to a secret file. A ' +
      'plain cdk8s.App has no such file, metadata is public, and the lock records node objects and the settings ' +
      'of kubeadm. A false alarm is acknowledged ' +
      'by its object and field, so that the next secret is still found. The value then is an ordinary one, in the ' +
      'manifests and in the lock.',
    fix: 'move the value to a Secret, and use ClusterApp; or acknowledge the false alarm, as the message shows',
    source: 'kvorum',
    _hasSubjects: true,
  }),
  movesToSecretFile: defineFinding('core', {
    code: 'KV1111',
    level: 'error',
    advice: true,
    title: 'an object would move from an ordinary manifest to a secret file',
    explanation:
      'Git ignores secret files, so a GitOps controller would prune the object. The synth does not ask if the lock ' +
      'shows that the object is new, or in a secret file already; nor if you pass the secret as a SecretValue. Once ' +
      'the lock has recorded the move, delete the acknowledgement.',
    fix: 'make sure that the secret file is applied, and acknowledge the move; or acknowledge KV1110 for a false alarm',
    source: 'kvorum',
    _hasSubjects: true,
  }),
  leakedSecret: defineFinding('core', {
    code: 'KV1112',
    level: 'warning',
    title: 'an earlier release wrote a secret to the lock',
    explanation:
      'The secret is removed when the lock is next written. The history of the repository keeps it, and so do ' +
      'manifests that were committed.',
    fix: 'rotate the secret, because the history of the repository keeps it; `kvorum apply` or `kvorum accept` removes it from the lock',
    source: 'kvorum',
  }),
  personalKey: defineFinding('core', {
    code: 'KV1113',
    level: 'error',
    advice: true,
    title: 'the cluster would get your personal SSH key',
    explanation:
      'Deckhouse stores the key of its hosts, so it is in etcd and in every backup. A key named ~/.ssh/id_* usually ' +
      'opens other servers, too. In a running cluster, authorize the new key on all hosts before you apply it, and ' +
      'then replace the old key wherever it is authorized.',
    fix: "create a key for this cluster only, with `ssh-keygen -t ed25519 -N '' -f ~/.ssh/kvorum-prod`, and copy it to each host with ssh-copy-id",
    source: 'kvorum',
  }),
  droppedMark: defineFinding('core', {
    code: 'KV1114',
    level: 'warning',
    title: 'a secret file starts with a byte order mark',
    explanation:
      'kvorum drops the mark. kvorum 0.4.0 and programs such as kubectl keep it, so it may be part of a password that ' +
      'is in use. Without it, that password no longer opens its backup repository or disk.',
    fix: "save the file without the mark. If the mark is part of a password in use, also add `.transformed('bom', (text) => '\\ufeff' + text)` to the secret",
    source: 'kvorum',
  }),

  unknownField: defineFinding('core', {
    code: 'KV1201',
    level: 'error',
    title: 'a field is unknown',
    explanation:
      'The platform rejects unknown fields, or silently drops them. Check the spelling. A Deckhouse field that is newer than kvorum can be acknowledged by the name that the error gives, such as KV1201:cni-cilium.newField. In TypeScript, write it as `...({ newField: true } as object)`.',
    _hasSubjects: true,
    fix: 'check the spelling, or leave the field out',
    source: 'the schema of the kind',
  }),
  mayBeNew: defineFinding('core', {
    code: 'KV1214',
    level: 'warning',
    title: 'a field or value is unknown, and the release is newer than the library',
    explanation: 'It may be new in that release, so it is written as it is. It may also be a typo.',
    fix: "compare it with the release's documentation, or update kvorum",
    source: 'kvorum',
  }),
  requiredField: defineFinding('core', {
    code: 'KV1202',
    level: 'error',
    title: 'a required field is missing',
    explanation: 'The platform rejects the object without it, or fills it in with a default that you did not choose.',
    fix: 'add the field',
    source: 'the schema of the kind',
  }),
  wrongType: defineFinding('core', {
    code: 'KV1203',
    level: 'error',
    title: 'a value has the wrong type',
    explanation: "The platform rejects it. In YAML and JSON, 3 and '3' differ, and so do true and 'true'.",
    fix: 'give a value of the type that the field takes',
    source: 'the schema of the kind',
  }),
  notInSet: defineFinding('core', {
    code: 'KV1204',
    level: 'error',
    title: 'a value is not allowed',
    explanation: 'The platform knows only the listed values. Case matters.',
    fix: 'choose one of the listed values; case matters',
    source: 'the schema of the kind',
  }),
  outOfRange: defineFinding('core', {
    code: 'KV1205',
    level: 'error',
    title: 'a value is outside its range',
    explanation: 'The platform rejects it, or uses a different number.',
    fix: 'choose a value within the stated bounds',
    source: 'the schema of the kind',
  }),
  wrongFormat: defineFinding('core', {
    code: 'KV1206',
    level: 'error',
    title: 'a value does not have the required format',
    explanation: 'The program that reads it would reject or misread it.',
    fix: 'write it in the format shown',
    source: 'the schema of the kind',
  }),
  notYetKnown: defineFinding('core', {
    code: 'KV1207',
    level: 'error',
    title: 'the target release does not have a field or value yet',
    explanation: 'An older release silently drops the field, or rejects the object.',
    fix: 'raise the target release to the named one, or leave the field out',
    source: 'the schemas of the releases',
  }),
  noLongerKnown: defineFinding('core', {
    code: 'KV1208',
    level: 'error',
    title: 'the target release no longer has a field or value',
    explanation: 'The release silently drops the field, or rejects the object.',
    fix: 'leave the field out, or use what replaced it',
    source: 'the schemas of the releases',
  }),
  duplicateItem: defineFinding('core', {
    code: 'KV1209',
    level: 'error',
    title: 'a list holds the same item twice',
    explanation: 'The platform rejects the list, or one of the two has no effect.',
    fix: 'remove one of the two',
    source: 'the schema of the kind',
  }),
  moreProblems: defineFinding('core', {
    code: 'KV1210',
    level: 'error',
    title: 'a value has more errors than are listed',
    explanation: 'The first ones are listed. They usually share one cause.',
    fix: 'fix the listed ones first',
    source: 'kvorum',
  }),
  severalOfChoice: defineFinding('core', {
    code: 'KV1212',
    level: 'error',
    title: 'two fields are given that exclude each other',
    explanation: 'The platform rejects the object, or one of the two has no effect.',
    fix: 'keep one of them',
    source: 'the schema of the kind',
  }),
  noneOfChoice: defineFinding('core', {
    code: 'KV1213',
    level: 'error',
    title: 'none of several fields is given, and one is needed',
    explanation: 'The platform rejects the object, in some cases only when it is applied.',
    fix: 'add one of the fields that the message names',
    source: 'the schema of the kind',
  }),

  longInput: defineFinding('core', {
    code: 'KV1211',
    level: 'error',
    title: 'an input of a command is too long',
    explanation:
      'The commands read up to 32 MiB, more than any policy or machine config needs. Without a limit, endless ' +
      'input would use up all memory.',
    fix: 'check that it is the right file; put large contents of a machine next to its config (`local`, `source`)',
    source: 'kvorum',
  }),

  badIp: defineFinding('core', {
    code: 'KV1301',
    level: 'error',
    title: 'a value is not an IPv4 address',
    explanation: 'Four decimal numbers from 0 to 255. A leading zero is octal to some readers and decimal to others.',
    fix: 'write four decimal numbers from 0 to 255 without leading zeros, for example 10.0.0.10',
    source: 'kvorum',
  }),
  badCidr: defineFinding('core', {
    code: 'KV1302',
    level: 'error',
    title: 'a value is not a canonical IPv4 network',
    explanation: 'Write the network address and the prefix length, for example 10.0.0.0/16. No host bits.',
    fix: 'write the network address and the prefix length, without host bits, for example 10.0.0.0/16',
    source: 'kvorum',
  }),
  badName: defineFinding('core', {
    code: 'KV1303',
    level: 'error',
    title: 'a value is not a DNS-1123 name',
    explanation: 'Lower-case letters, digits and hyphens, starting and ending with a letter or digit.',
    fix: 'use lower-case letters, digits and hyphens, and start and end with a letter or digit',
    source: 'RFC 1123, Kubernetes',
  }),
  badQuantity: defineFinding('core', {
    code: 'KV1304',
    level: 'error',
    title: 'a value is not a Kubernetes quantity',
    explanation:
      'Kubernetes reads a number with one of these suffixes or none: m, k, M, G, T, P, E, Ki, Mi, Gi, Ti, Pi, Ei.',
    fix: 'write a number with an optional suffix: m, k, M, G, T, P, E, Ki, Mi, Gi, Ti, Pi or Ei',
    source: 'Kubernetes, resource.Quantity',
  }),
  badDuration: defineFinding('core', {
    code: 'KV1305',
    level: 'error',
    title: 'a value is not a duration',
    explanation: 'Durations are numbers with units, the larger unit first.',
    fix: 'write numbers with units, largest first, for example 1h30m or 45s',
    source: 'kvorum',
  }),
  badCron: defineFinding('core', {
    code: 'KV1306',
    level: 'error',
    title: 'a value is not a cron schedule',
    explanation: 'A schedule has five fields, read as minute, hour, day of the month, month and day of the week.',
    fix: 'write five fields: minute, hour, day of month, month, day of week',
    source: 'crontab(5)',
  }),
  badSplit: defineFinding('core', {
    code: 'KV1307',
    level: 'error',
    title: 'a network cannot be split like this',
    explanation: 'The new prefix must be longer than that of the network, and at most 32.',
    fix: 'choose a prefix longer than that of the network, and at most 32',
    source: 'kvorum',
  }),

  filePath: defineFinding('core', {
    code: 'KV1401',
    level: 'error',
    title: 'the path of an output file is not usable',
    explanation:
      'Paths are relative to the output folder and use forward slashes. No empty, `.` or `..` part, no ' +
      'absolute path, ' +
      'no control characters.',
    fix: 'write a path relative to the output folder, with forward slashes',
    source: 'kvorum',
  }),
  fileMode: defineFinding('core', {
    code: 'KV1402',
    level: 'error',
    title: 'the mode of an output file is not usable',
    explanation: 'A mode is a number from 0o400 to 0o777. A file that holds a secret is readable by its owner only.',
    fix: 'choose a number from 0o400 to 0o777; for a file that holds a secret 0o400 or 0o600',
    source: 'kvorum',
  }),
  fileContent: defineFinding('core', {
    code: 'KV1403',
    level: 'error',
    title: 'the content of an output file is not a string, bytes or a secret',
    explanation: 'Any other value would not have a well-defined form in a file.',
    fix: 'pass a string, a FileContent, or a SecretValue',
    source: 'kvorum',
  }),
  unwrittenFile: defineFinding('core', {
    code: 'KV1404',
    level: 'error',
    advice: true,
    title: 'an output file was not written',
    explanation:
      'A plain cdk8s.App writes only manifests, and a plain cdktf.App only stacks. Other files, such as Butane and ' +
      'Ignition configs, are missing from the output, so the program exits with 1.',
    fix:
      "use a ClusterApp, or call OutputFiles.write(app, 'kvorum.out') after app.synth(); files with secrets or with " +
      "place 'stack' need a ClusterApp",
    source: 'kvorum',
  }),
} as const;
