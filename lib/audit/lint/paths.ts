import { show } from '../../core/errors/format';
import { asResources, resourcePath } from '../resource-path';
import { ruleLint } from './lint';

export const NEVER_A_PATH = ruleLint(
  {
    code: 'KV4214',
    level: 'warning',
    title: 'a path in nonResourceURLs never matches a request',
    explanation:
      'Paths below /api/VERSION/ and /apis/GROUP/VERSION/ belong to resources: only `resources` and `namespaces` ' +
      'of a rule match them. The server compares paths without their query, so a path with a question mark never ' +
      'matches.',
    fix: 'name resources in place of their paths, and leave queries out',
    source: 'kube-apiserver, request info',
  },
  (rule, report) => {
    (rule.nonResourceURLs ?? []).forEach((url, i) => {
      const path = ['nonResourceURLs', i];
      const given = show(url);
      const resources = resourcePath(url);
      if (resources !== undefined) {
        report(path, {
          message: `${given} is a resource path, which nonResourceURLs never matches`,
          given,
          fix: asResources(resources),
        });
      } else if (url.includes('?')) {
        const fix = `write ${show(`${url.split('?', 1)[0]!}${url.endsWith('*') ? '*' : ''}`)}`;
        report(path, { message: `${given} never matches, because paths are compared without their query`, given, fix });
      }
    });
  },
);
