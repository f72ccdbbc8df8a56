#!/usr/bin/env node
// tfcheck: checks Terraform JSON (cdk.tf.json, *.tf.json) against `terraform providers schema -json` output,
// without terraform and without the provider. Plain node (>=18), no dependencies.
//
//   node tfcheck.mjs --schema schema.json [--schema more.json] [--constraints constraints.json] [--json] FILE|DIR...
//
// Files of one directory are one module (as in terraform). A directory without *.tf.json is searched for module
// directories below it (cdktf.out/stacks/*). Exit status: 0 no error, 1 errors, 2 bad usage.
// Severity "error": `terraform validate` (core, 1.11) fails too. "plan": `terraform init` or `plan` fails.
// "provider": only the provider's own code would reject it. "warning": legal, but almost always a mistake.
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const FUNCTIONS = new Set(
  `abs abspath alltrue anytrue base64decode base64encode base64gzip base64sha256 base64sha512 basename bcrypt can ceil chomp chunklist cidrhost cidrnetmask cidrsubnet cidrsubnets coalesce coalescelist compact concat contains csvdecode dirname distinct element endswith ephemeralasnull file filebase64 filebase64sha256 filebase64sha512 fileexists filemd5 fileset filesha1 filesha256 filesha512 flatten floor format formatdate formatlist indent index issensitive join jsondecode jsonencode keys length list log lookup lower map matchkeys max md5 merge min nonsensitive one parseint pathexpand plantimestamp pow range regex regexall replace reverse rsadecrypt sensitive setintersection setproduct setsubtract setunion sha1 sha256 sha512 signum slice sort split startswith strcontains strrev substr sum templatefile templatestring textdecodebase64 textencodebase64 timeadd timecmp timestamp title tobool tolist tomap tonumber toset tostring transpose trim trimprefix trimspace trimsuffix try type upper urlencode uuid uuidv5 values yamldecode yamlencode zipmap`.split(
    ' ',
  ),
);
const TOP = new Set([
  '//',
  'terraform',
  'provider',
  'resource',
  'data',
  'ephemeral',
  'variable',
  'output',
  'locals',
  'module',
  'moved',
  'import',
  'removed',
  'check',
]);
const META_RESOURCE = new Set([
  'count',
  'for_each',
  'depends_on',
  'provider',
  'lifecycle',
  'connection',
  'provisioner',
]);
const META_DATA = new Set(['count', 'for_each', 'depends_on', 'provider', 'lifecycle']);
const LIFECYCLE = new Set([
  'create_before_destroy',
  'prevent_destroy',
  'ignore_changes',
  'replace_triggered_by',
  'precondition',
  'postcondition',
]);
const IDENT = /^[\p{L}_][\p{L}\p{N}_-]*$/u;
const BUILTIN = {
  provider_schemas: {
    'terraform.io/builtin/terraform': {
      provider: { block: {} },
      resource_schemas: {
        terraform_data: {
          block: {
            attributes: {
              id: { type: 'string', computed: true },
              input: { type: 'dynamic', optional: true },
              output: { type: 'dynamic', computed: true },
              triggers_replace: { type: 'dynamic', optional: true },
            },
          },
        },
      },
      data_source_schemas: {
        terraform_remote_state: {
          block: {
            attributes: {
              backend: { type: 'string', required: true },
              config: { type: 'dynamic', optional: true },
              defaults: { type: 'dynamic', optional: true },
              outputs: { type: 'dynamic', computed: true },
              workspace: { type: 'string', optional: true },
            },
          },
        },
      },
    },
  },
};

const isObj = (v) => v !== null && typeof v === 'object' && !Array.isArray(v);
const arr = (v) => (Array.isArray(v) ? v : [v]);
const show = (t) =>
  typeof t === 'string'
    ? t
    : Array.isArray(t)
      ? t[0] === 'object'
        ? 'object'
        : `${t[0]} of ${show(t[1])}`
      : 'dynamic';
const kindOf = (t) => (typeof t === 'string' ? (t === 'dynamic' ? 'dynamic' : 'prim') : t[0]);

function near(name, names) {
  const dist = (a, b) => {
    const d = [...Array(b.length + 1).keys()];
    for (let i = 1; i <= a.length; i++) {
      let p = d[0];
      d[0] = i;
      for (let j = 1; j <= b.length; j++) {
        const t = d[j];
        d[j] = Math.min(d[j] + 1, d[j - 1] + 1, p + (a[i - 1] === b[j - 1] ? 0 : 1));
        p = t;
      }
    }
    return d[b.length];
  };
  let best = null,
    bd = 4;
  for (const n of names) {
    const d = dist(name, n);
    if (d < bd && d <= Math.ceil(name.length / 3)) {
      bd = d;
      best = n;
    }
  }
  return best ? ` (did you mean "${best}"?)` : '';
}

// ---------- expressions ----------
// Splits a template string into literal and expression parts. Returns {parts:[{lit}|{expr}], error}
function splitTemplate(s) {
  const parts = [];
  let lit = '',
    i = 0;
  while (i < s.length) {
    if ((s[i] === '$' || s[i] === '%') && s[i + 1] === s[i] && s[i + 2] === '{') {
      lit += s[i] + '{';
      i += 3;
      continue;
    }
    if ((s[i] === '$' || s[i] === '%') && s[i + 1] === '{') {
      const end = endOfExpr(s, i + 2);
      if (end < 0) return { parts, error: 'unterminated template sequence' };
      if (lit) {
        parts.push({ lit });
        lit = '';
      }
      parts.push({ expr: s.slice(i + 2, end), directive: s[i] === '%' });
      i = end + 1;
      continue;
    }
    lit += s[i++];
  }
  if (lit) parts.push({ lit });
  return { parts };
}
function endOfExpr(s, i) {
  // index of the closing brace
  let depth = 1;
  while (i < s.length) {
    const c = s[i];
    if (c === '"') {
      i = endOfString(s, i + 1);
      if (i < 0) return -1;
      continue;
    }
    if (c === '{') depth++;
    if (c === '}' && --depth === 0) return i;
    i++;
  }
  return -1;
}
function endOfString(s, i) {
  // after the closing quote
  while (i < s.length) {
    if (s[i] === '\\') {
      i += 2;
      continue;
    }
    if ((s[i] === '$' || s[i] === '%') && s[i + 1] === s[i] && s[i + 2] === '{') {
      i += 3;
      continue;
    }
    if ((s[i] === '$' || s[i] === '%') && s[i + 1] === '{') {
      const e = endOfExpr(s, i + 2);
      if (e < 0) return -1;
      i = e + 1;
      continue;
    }
    if (s[i] === '"') return i + 1;
    i++;
  }
  return -1;
}
// Scans one HCL expression: traversals (with their steps) and function calls. No full parser: enough for references.
function scanExpr(src, out = { refs: [], fns: [], errors: [] }) {
  let i = 0;
  const stack = [];
  let prev = '';
  const bound = new Set();
  const forRe = /\bfor\s+([\p{L}_][\p{L}\p{N}_-]*)(?:\s*,\s*([\p{L}_][\p{L}\p{N}_-]*))?\s+in\b/gu;
  for (const m of src.replace(/"(?:\\.|[^"\\])*"/g, (x) => ' '.repeat(x.length)).matchAll(forRe)) {
    bound.add(m[1]);
    if (m[2]) bound.add(m[2]);
  }
  while (i < src.length) {
    const c = src[i];
    if (/\s/.test(c)) {
      i++;
      continue;
    }
    if (c === '"') {
      const e = endOfString(src, i + 1);
      if (e < 0) {
        out.errors.push('unterminated string in expression');
        return out;
      }
      const inner = src.slice(i + 1, e - 1);
      const t = splitTemplate(inner);
      for (const p of t.parts) if (p.expr !== undefined) scanExpr(p.expr.replace(/\\"/g, '"'), out);
      i = e;
      prev = 'str';
      continue;
    }
    if (/[0-9]/.test(c)) {
      while (i < src.length && /[0-9eE.xX]/.test(src[i])) i++;
      prev = 'num';
      continue;
    }
    if (/[\p{L}_]/u.test(c)) {
      let j = i;
      while (j < src.length && /[\p{L}\p{N}_-]/u.test(src[j])) j++;
      let name = src.slice(i, j);
      i = j;
      while (src.startsWith('::', i)) {
        let k = i + 2;
        while (k < src.length && /[\p{L}\p{N}_-]/u.test(src[k])) k++;
        name += src.slice(i, k);
        i = k;
      }
      let k = i;
      while (/\s/.test(src[k] || '')) k++;
      if (src[k] === '(') {
        out.fns.push(name);
        prev = 'fn';
        continue;
      }
      if (['for', 'in', 'if', 'else', 'endif', 'endfor'].includes(name)) {
        prev = 'kw';
        continue;
      }
      const inBrace = stack[stack.length - 1] === '{';
      if (inBrace && (prev === '{' || prev === ',') && (src[k] === ':' || (src[k] === '=' && src[k + 1] !== '='))) {
        prev = 'key';
        continue;
      }
      const steps = [];
      for (;;) {
        // steps: .name .0 .* [..]
        let q = i;
        while (/\s/.test(src[q] || '')) q++;
        if (src[q] === '.' && src[q + 1] === '*') {
          steps.push({ splat: true });
          i = q + 2;
          continue;
        }
        if (src[q] === '.' && /[0-9]/.test(src[q + 1] || '')) {
          let e = q + 1;
          while (/[0-9]/.test(src[e] || '')) e++;
          steps.push({ index: src.slice(q + 1, e) });
          i = e;
          continue;
        }
        if (src[q] === '.' && /[\p{L}_]/u.test(src[q + 1] || '')) {
          let e = q + 1;
          while (e < src.length && /[\p{L}\p{N}_-]/u.test(src[e])) e++;
          steps.push({ attr: src.slice(q + 1, e) });
          i = e;
          continue;
        }
        if (src[q] === '[') {
          let d = 1,
            e = q + 1;
          while (e < src.length && d) {
            if (src[e] === '"') {
              e = endOfString(src, e + 1);
              if (e < 0) {
                out.errors.push('unterminated string in expression');
                return out;
              }
              continue;
            }
            if (src[e] === '[') d++;
            if (src[e] === ']') d--;
            e++;
          }
          if (d) {
            out.errors.push('unbalanced [');
            return out;
          }
          const body = src.slice(q + 1, e - 1).trim();
          if (body === '*') steps.push({ splat: true });
          else {
            steps.push({ index: body });
            if (!/^("[^"$%]*"|[0-9]+)$/.test(body)) scanExpr(body, out);
          }
          i = e;
          continue;
        }
        break;
      }
      if (!['true', 'false', 'null'].includes(name) && !bound.has(name)) out.refs.push({ root: name, steps });
      prev = 'ref';
      continue;
    }
    if ('([{'.includes(c)) {
      stack.push(c);
      prev = c;
      i++;
      continue;
    }
    if (')]}'.includes(c)) {
      const o = stack.pop();
      if (!o || '([{'.indexOf(o) !== ')]}'.indexOf(c)) {
        out.errors.push(`unbalanced ${c}`);
        return out;
      }
      prev = c;
      i++;
      continue;
    }
    prev = c;
    i++;
  }
  if (stack.length) out.errors.push(`unbalanced ${stack[stack.length - 1]}`);
  return out;
}

// ---------- the checker ----------
export class Checker {
  constructor(schemas, constraints = {}, platforms = {}) {
    this.providers = {};
    for (const s of [BUILTIN, ...schemas]) Object.assign(this.providers, s.provider_schemas);
    this.constraints = constraints;
    this.platforms = platforms;
    this.out = [];
  }
  say(severity, code, where, msg) {
    this.out.push({ severity, code, file: this.file, path: where, message: msg });
  }
  err(code, where, msg) {
    this.say('error', code, where, msg);
  }

  checkModule(files) {
    // files: [{file, doc}]
    const start = this.out.length;
    this.m = {
      resources: new Map(),
      data: new Map(),
      vars: new Set(),
      locals: new Set(),
      outputs: new Map(),
      modules: new Set(),
      providers: new Map(),
      required: {},
      edges: new Map(),
      localRefs: new Map(),
    };
    const items = [];
    for (const { file, doc } of files) {
      this.file = file;
      if (!isObj(doc)) {
        this.err('syntax', '', 'a Terraform JSON file must hold one JSON object');
        continue;
      }
      this.collect(doc, items);
    }
    this.requiredProviders();
    for (const it of items) {
      this.file = it.file;
      it.run();
    }
    this.cycles();
    return this.out.slice(start);
  }
  *bodies(v, where) {
    // body object or array of body objects
    for (const b of arr(v)) {
      if (b === null) continue;
      if (!isObj(b)) {
        this.err('syntax', where, `an object is required, not ${Array.isArray(b) ? 'array' : typeof b}`);
        continue;
      }
      yield b;
    }
  }
  *labelled(v, where, depth) {
    for (const o of this.bodies(v, where))
      for (const [k, x] of Object.entries(o)) {
        if (k === '//') continue;
        if (depth === 1) {
          for (const b of this.bodies(x, `${where}.${k}`)) yield [[k], b];
        } else for (const [ks, b] of this.labelled(x, `${where}.${k}`, depth - 1)) yield [[k, ...ks], b];
      }
  }
  collect(doc, items) {
    const file = this.file,
      add = (run) => items.push({ file, run });
    for (const k of Object.keys(doc))
      if (!TOP.has(k)) this.err('unknown-block', k, `unsupported block type "${k}"${near(k, TOP)}`);
    for (const b of this.bodies(doc.terraform ?? [], 'terraform')) {
      for (const rp of this.bodies(b.required_providers ?? [], 'terraform.required_providers'))
        Object.assign(this.m.required, rp);
      add(() => this.terraformBlock(b));
    }
    for (const [[name], b] of this.labelled(doc.provider ?? [], 'provider', 1)) {
      const alias = b.alias,
        key = alias ? `${name}.${alias}` : name;
      if (this.m.providers.has(key))
        this.err('duplicate', `provider.${name}`, `duplicate configuration for provider "${key}"`);
      this.m.providers.set(key, b);
      add(() => this.providerBlock(name, b));
    }
    for (const mode of ['resource', 'data'])
      for (const [[type, name], b] of this.labelled(doc[mode] ?? [], mode, 2)) {
        const map = mode === 'data' ? this.m.data : this.m.resources,
          addr = (mode === 'data' ? 'data.' : '') + `${type}.${name}`;
        if (map.has(`${type}.${name}`)) this.err('duplicate', addr, `duplicate ${mode} "${addr}"`);
        map.set(`${type}.${name}`, { type, name, body: b, mode, addr });
        if (!IDENT.test(name)) this.err('name', addr, `"${name}" is not a valid ${mode} name`);
        add(() => this.resource(mode, type, name, b));
      }
    for (const [[name], b] of this.labelled(doc.variable ?? [], 'variable', 1)) {
      if (this.m.vars.has(name)) this.err('duplicate', `variable.${name}`, 'duplicate variable');
      this.m.vars.add(name);
      add(() =>
        this.keys(b, `variable.${name}`, [
          'type',
          'default',
          'description',
          'sensitive',
          'nullable',
          'validation',
          'ephemeral',
        ]),
      );
    }
    for (const [[name], b] of this.labelled(doc.output ?? [], 'output', 1)) {
      if (this.m.outputs.has(name)) this.err('duplicate', `output.${name}`, 'duplicate output');
      this.m.outputs.set(name, b);
      add(() => this.output(name, b));
    }
    for (const b of this.bodies(doc.locals ?? [], 'locals'))
      for (const [k, v] of Object.entries(b)) {
        if (k === '//') continue;
        if (this.m.locals.has(k)) this.err('duplicate', `locals.${k}`, 'duplicate local value');
        this.m.locals.add(k);
        add(() => this.value(v, `locals.${k}`, `local.${k}`));
      }
    for (const [[name], b] of this.labelled(doc.module ?? [], 'module', 1)) {
      this.m.modules.add(name);
      add(() => {
        if (typeof b.source !== 'string') this.err('missing', `module.${name}`, 'missing required argument "source"');
        this.value(b, `module.${name}`, `module.${name}`);
      });
    }
  }
  keys(b, where, allowed) {
    for (const k of Object.keys(b))
      if (k !== '//' && !allowed.includes(k))
        this.err('unknown', `${where}.${k}`, `unsupported argument or block "${k}"${near(k, allowed)}`);
  }

  requiredProviders() {
    this.local = {}; // local provider name -> {address, schema}
    for (const [name, spec] of Object.entries(this.m.required)) {
      if (name === '//') continue;
      const source = isObj(spec) ? spec.source : undefined;
      if (source !== undefined && !/^([a-z0-9.-]+\/)?[a-z0-9_-]+\/[a-z0-9_-]+$/i.test(source)) {
        this.err('provider-source', `terraform.required_providers.${name}`, `invalid provider source "${source}"`);
        continue;
      }
      const version = isObj(spec) ? spec.version : spec;
      if (
        version !== undefined &&
        (typeof version !== 'string' ||
          !version.split(',').every((v) => /^\s*(=|!=|>=|<=|>|<|~>)?\s*\d+(\.\d+){0,2}(-[\w.]+)?\s*$/.test(v)))
      )
        this.err(
          'version',
          `terraform.required_providers.${name}`,
          `invalid version constraint ${JSON.stringify(version)}`,
        );
      this.local[name] = this.address(source ?? `hashicorp/${name}`);
    }
  }
  address(source) {
    const p = source.toLowerCase().split('/');
    return p.length === 2 ? `registry.terraform.io/${p.join('/')}` : p.join('/');
  }
  providerFor(localName) {
    if (localName === 'terraform') return this.providers['terraform.io/builtin/terraform'];
    const a = this.local[localName] ?? this.address(`hashicorp/${localName}`);
    return (
      this.providers[a] ??
      this.providers[a.replace('registry.terraform.io', 'registry.opentofu.org')] ??
      this.providers[a.replace('registry.opentofu.org', 'registry.terraform.io')]
    );
  }
  terraformBlock(b) {
    this.keys(b, 'terraform', [
      'required_providers',
      'required_version',
      'backend',
      'cloud',
      'experiments',
      'provider_meta',
      'language',
    ]);
    const backends = isObj(b.backend)
      ? Object.keys(b.backend)
      : arr(b.backend ?? []).flatMap((x) => Object.keys(x || {}));
    if (backends.length + arr(b.cloud ?? []).length > 1)
      this.err('backend', 'terraform.backend', 'only one backend or cloud block is allowed');
    const known = [
      'local',
      'remote',
      's3',
      'gcs',
      'azurerm',
      'http',
      'consul',
      'cos',
      'kubernetes',
      'oss',
      'pg',
      'inmem',
    ];
    for (const k of backends)
      if (!known.includes(k)) this.say('plan', 'backend', `terraform.backend.${k}`, `there is no backend type "${k}"`);
    if (b.backend !== undefined && /\$\{/.test(JSON.stringify(b.backend)))
      this.say(
        'warning',
        'backend',
        'terraform.backend',
        'a backend block cannot refer to named values: the text is taken as it stands',
      );
  }
  providerBlock(name, b) {
    const p = this.providerFor(name),
      where = `provider.${name}`;
    if (!p)
      return this.say(
        'warning',
        'no-schema',
        where,
        `no schema for provider "${name}" (${this.local[name] ?? 'not in terraform.required_providers, so hashicorp/' + name}); its blocks are not checked`,
      );
    const { alias, ...rest } = b;
    if (alias !== undefined && (typeof alias !== 'string' || !IDENT.test(alias)))
      this.err('name', where, 'alias must be a valid identifier');
    this.block(p.provider?.block ?? {}, rest, where, `provider.${name}`, ['version']);
  }
  schemaOf(mode, type, provider) {
    const local = provider ?? type.split('_')[0];
    const p = this.providerFor(local.split('.')[0]);
    return {
      p,
      schema: p && (mode === 'data' ? p.data_source_schemas : p.resource_schemas)?.[type],
      all: p && Object.keys((mode === 'data' ? p.data_source_schemas : p.resource_schemas) ?? {}),
      local,
    };
  }
  resource(mode, type, name, b) {
    const addr = (mode === 'data' ? 'data.' : '') + `${type}.${name}`;
    if (b.provider !== undefined && typeof b.provider === 'string') {
      const pr = b.provider.replace(/^\$\{(.*)\}$/, '$1');
      if (!/^[\w-]+(\.[\w-]+)?$/.test(pr))
        this.err('provider-ref', `${addr}.provider`, `invalid provider reference "${b.provider}"`);
      else if (pr.includes('.') && !this.m.providers.has(pr))
        this.err('provider-ref', `${addr}.provider`, `provider configuration "${pr}" is not declared`);
    }
    const { p, schema, all, local } = this.schemaOf(
      mode,
      type,
      typeof b.provider === 'string' ? b.provider.replace(/^\$\{(.*)\}$/, '$1') : undefined,
    );
    if (!p) {
      this.say(
        'warning',
        'no-schema',
        addr,
        `no schema for provider "${local}" (${this.local[local] ?? 'not in terraform.required_providers, so hashicorp/' + local}); not checked`,
      );
      this.value(b, addr, addr);
      return;
    }
    if (!schema)
      return this.err(
        'unknown-type',
        addr,
        `the provider has no ${mode === 'data' ? 'data source' : 'resource type'} "${type}"${near(type, all)}`,
      );
    const meta = mode === 'data' ? META_DATA : META_RESOURCE,
      rest = {};
    for (const [k, v] of Object.entries(b)) if (k !== '//' && !meta.has(k)) rest[k] = v;
    if (b.count != null && b.for_each != null)
      this.err('count-for-each', addr, '"count" and "for_each" exclude each other');
    if (b.count != null) {
      this.value(b.count, `${addr}.count`, addr);
      if (
        typeof b.count !== 'number' &&
        !(typeof b.count === 'string' && (b.count.includes('${') || /^\d+$/.test(b.count)))
      )
        this.err('type', `${addr}.count`, 'a number is required');
      else if (typeof b.count === 'number' && (b.count < 0 || !Number.isInteger(b.count)))
        this.err('type', `${addr}.count`, 'a whole number of at least 0 is required');
    }
    if (b.for_each != null) {
      this.value(b.for_each, `${addr}.for_each`, addr);
      if (Array.isArray(b.for_each))
        this.err('type', `${addr}.for_each`, 'a map or a set of strings is required, not a list');
    }
    this.dependsOn(b.depends_on, addr);
    this.lifecycle(b.lifecycle, addr, schema, mode);
    for (const k of ['connection', 'provisioner']) if (b[k] !== undefined) this.value(b[k], `${addr}.${k}`, addr, true);
    this.block(schema.block, rest, addr, addr, []);
    const rules = this.constraints[mode === 'data' ? `data.${type}` : type];
    if (rules) this.rules(rules, rest, addr);
  }
  dependsOn(v, addr) {
    if (v === undefined || v === null) return;
    if (!Array.isArray(v)) return this.err('depends-on', `${addr}.depends_on`, 'a list of references is required');
    v.forEach((x, i) => {
      const where = `${addr}.depends_on[${i}]`;
      if (typeof x !== 'string') return this.err('depends-on', where, 'a reference string is required');
      const e = scanExpr(x.replace(/^\$\{(.*)\}$/s, '$1'));
      if (e.refs.length !== 1 || e.fns.length) return this.err('depends-on', where, `"${x}" is not a static reference`);
      this.ref(e.refs[0], where, addr, true);
    });
  }
  lifecycle(v, addr, schema, mode) {
    for (const l of this.bodies(v ?? [], `${addr}.lifecycle`)) {
      this.keys(l, `${addr}.lifecycle`, [...LIFECYCLE]);
      for (const k of ['create_before_destroy', 'prevent_destroy'])
        if (l[k] !== undefined) {
          if (mode === 'data') this.err('lifecycle', `${addr}.lifecycle.${k}`, 'not allowed on a data source');
          else if (typeof l[k] !== 'boolean' && l[k] !== 'true' && l[k] !== 'false')
            this.err('lifecycle', `${addr}.lifecycle.${k}`, 'a literal true or false is required (no expression)');
        }
      if (l.ignore_changes !== undefined && l.ignore_changes !== 'all') {
        if (!Array.isArray(l.ignore_changes))
          this.err('lifecycle', `${addr}.lifecycle.ignore_changes`, 'a list of attribute names or "all" is required');
        else
          for (const a of l.ignore_changes) {
            if (a === 'all') {
              this.say(
                'warning',
                'lifecycle',
                `${addr}.lifecycle.ignore_changes`,
                '"all" inside a list is taken as an attribute name; give it as a plain string',
              );
              continue;
            }
            const e = typeof a === 'string' ? scanExpr(a) : { refs: [] };
            if (e.refs.length !== 1) {
              this.err('lifecycle', `${addr}.lifecycle.ignore_changes`, `"${a}" is not an attribute path`);
              continue;
            }
            const r = this.walk(schema.block, [{ attr: e.refs[0].root }, ...e.refs[0].steps], false);
            if (r.error) this.err('ignore-changes', `${addr}.lifecycle.ignore_changes`, `"${a}": ${r.error}`);
          }
      }
      if (l.replace_triggered_by !== undefined)
        arr(l.replace_triggered_by).forEach((x) => {
          const e = scanExpr(String(x).replace(/^\$\{(.*)\}$/s, '$1'));
          e.refs.forEach((r) => this.ref(r, `${addr}.lifecycle.replace_triggered_by`, addr));
        });
      for (const k of ['precondition', 'postcondition'])
        for (const c of this.bodies(l[k] ?? [], `${addr}.lifecycle.${k}`)) {
          this.keys(c, `${addr}.lifecycle.${k}`, ['condition', 'error_message']);
          for (const q of ['condition', 'error_message'])
            if (c[q] === undefined) this.err('missing', `${addr}.lifecycle.${k}`, `missing required argument "${q}"`);
            else this.value(c[q], `${addr}.lifecycle.${k}.${q}`, addr, true);
        }
    }
  }
  output(name, b) {
    const where = `output.${name}`;
    this.keys(b, where, ['value', 'description', 'sensitive', 'depends_on', 'precondition', 'ephemeral']);
    if (b.value === undefined) this.err('missing', where, 'missing required argument "value"');
    else this.value(b.value, `${where}.value`, where);
    this.dependsOn(b.depends_on, where);
    if (b.sensitive !== true && this.sens)
      this.say(
        'plan',
        'sensitive',
        where,
        `the value holds the sensitive attribute ${this.sens}, so the output needs sensitive = true`,
      );
    this.sens = null;
  }

  // A body against a block schema. skip: names already handled.
  block(schema, body, where, owner, skip) {
    const attrs = schema.attributes ?? {},
      blocks = schema.block_types ?? {},
      names = [...Object.keys(attrs), ...Object.keys(blocks)];
    const dyn = new Set();
    for (const [k, v] of Object.entries(body)) {
      if (k === '//' || skip.includes(k)) continue;
      const w = `${where}.${k}`;
      if (attrs[k]) {
        const a = attrs[k];
        if (a.computed && !a.optional && !a.required && v !== null) {
          this.say('provider', 'read-only', w, `"${k}" is decided by the provider and cannot be set`);
          continue;
        }
        if (v === null) continue;
        if (a.nested_type) this.nested(a.nested_type, v, w, owner);
        else this.typed(a.type, v, w, owner);
        if (a.deprecated) this.say('warning', 'deprecated', w, `"${k}" is deprecated`);
      } else if (blocks[k]) this.nestedBlock(blocks[k], k, v, w, owner);
      else if (k === 'dynamic') {
        for (const [[bn], db] of this.labelled(v, w, 1)) {
          if (!blocks[bn]) {
            this.err('unknown', `${w}.${bn}`, `there is no block type "${bn}" here${near(bn, Object.keys(blocks))}`);
            continue;
          }
          dyn.add(bn);
          this.keys(db, `${w}.${bn}`, ['for_each', 'iterator', 'labels', 'content']);
          if (db.for_each === undefined) this.err('missing', `${w}.${bn}`, 'missing required argument "for_each"');
          else this.value(db.for_each, `${w}.${bn}.for_each`, owner, true);
          const it = db.iterator ?? bn;
          (this.iter ??= []).push(it);
          for (const c of this.bodies(db.content ?? {}, `${w}.${bn}.content`))
            this.block(blocks[bn].block, c, `${w}.${bn}.content`, owner, []);
          this.iter.pop();
        }
      } else this.err('unknown', w, `unsupported argument "${k}"${near(k, names)}`);
    }
    for (const [k, a] of Object.entries(attrs))
      if (a.required && !skip.includes(k) && (body[k] === undefined || body[k] === null))
        this.say(body[k] === null ? 'provider' : 'error', 'missing', where, `missing required argument "${k}"`);
    for (const [k, t] of Object.entries(blocks)) {
      if (dyn.has(k)) continue;
      const n =
        body[k] === undefined || body[k] === null
          ? 0
          : t.nesting_mode === 'map'
            ? Object.keys(body[k]).length
            : Array.isArray(body[k])
              ? body[k].length
              : 1;
      if (t.min_items && n < t.min_items)
        this.err(
          'min-items',
          where,
          n === 0
            ? `missing required block "${k}" (at least ${t.min_items})`
            : `too few "${k}" blocks: ${n}, at least ${t.min_items}`,
        );
      if (t.max_items && n > t.max_items)
        this.err('max-items', where, `too many "${k}" blocks: ${n}, at most ${t.max_items}`);
    }
  }
  nestedBlock(t, k, v, w, owner) {
    if (v === null) return;
    if (typeof v === 'string')
      return this.err(
        'type',
        w,
        `a block is required here, not ${/\$\{/.test(v) ? 'an expression (use a "dynamic" block)' : 'a string'}`,
      );
    if (typeof v !== 'object') return this.err('type', w, `a block is required here, not a ${typeof v}`);
    if (t.nesting_mode === 'map') {
      for (const [[l], b] of this.labelled(v, w, 1)) this.block(t.block, b, `${w}.${l}`, owner, []);
      return;
    }
    if ((t.nesting_mode === 'single' || t.nesting_mode === 'group') && Array.isArray(v) && v.length > 1)
      this.err('max-items', w, `only one "${k}" block is allowed`);
    arr(v).forEach((b, i) => {
      const wi = Array.isArray(v) ? `${w}[${i}]` : w;
      if (!isObj(b)) return this.err('type', wi, `a block (object) is required, not ${b === null ? 'null' : typeof b}`);
      this.block(t.block, b, wi, owner, []);
    });
  }
  nested(n, v, w, owner) {
    // nested_type attribute (plugin framework)
    if (typeof v === 'string' && v.includes('${')) return void this.value(v, w, owner);
    const one = (o, wi) => {
      if (o === null) return;
      if (typeof o === 'string' && o.includes('${')) return void this.value(o, wi, owner);
      if (!isObj(o)) return this.err('type', wi, 'an object is required');
      this.block({ attributes: n.attributes }, o, wi, owner, []);
    };
    if (n.nesting_mode === 'single')
      return Array.isArray(v) ? this.err('type', w, 'an object is required, not a list') : one(v, w);
    if (n.nesting_mode === 'map') {
      if (!isObj(v)) return this.err('type', w, 'a map of objects is required');
      for (const [k, o] of Object.entries(v)) one(o, `${w}.${k}`);
      return;
    }
    if (!Array.isArray(v)) return this.err('type', w, `a ${n.nesting_mode} of objects is required`);
    v.forEach((o, i) => one(o, `${w}[${i}]`));
  }
  // A value against a type constraint, by Terraform's conversion rules.
  typed(t, v, w, owner) {
    if (v === null) return;
    const kind = kindOf(t);
    if (typeof v === 'string') {
      const got = this.value(v, w, owner); // type of a single reference, 'string' for mixed text, undefined when not known
      const whole = /^\$\{[\s\S]*\}$/.test(v) && splitTemplate(v).parts.length === 1;
      if (whole) {
        if (got && !this.convertible(got, t))
          this.say('plan', 'type', w, `${show(t)} is required, but the reference gives ${show(got)}`);
        return;
      }
      if (v.includes('${') || v.includes('%{')) {
        if (kind !== 'prim' && kind !== 'dynamic') this.err('type', w, `${show(t)} is required, not a string`);
        return;
      }
      if (t === 'number' && !/^-?\d+(\.\d+)?([eE][+-]?\d+)?$/.test(v))
        this.err('type', w, `a number is required, not "${v}"`);
      if (t === 'bool' && v !== 'true' && v !== 'false') this.err('type', w, `a bool is required, not "${v}"`);
      if (kind !== 'prim' && kind !== 'dynamic') this.err('type', w, `${show(t)} is required, not a string`);
      return;
    }
    if (kind === 'dynamic') return void this.value(v, w, owner);
    if (typeof v === 'number' || typeof v === 'boolean') {
      if (kind !== 'prim') return this.err('type', w, `${show(t)} is required, not a ${typeof v}`);
      if (t === 'number' && typeof v === 'boolean') this.err('type', w, 'a number is required, not a bool');
      if (t === 'bool' && typeof v === 'number') this.err('type', w, 'a bool is required, not a number');
      return;
    }
    if (Array.isArray(v)) {
      if (kind !== 'list' && kind !== 'set' && kind !== 'tuple')
        return this.err('type', w, `${show(t)} is required, not a list`);
      return v.forEach((x, i) => {
        if (x === null && kind === 'set') return;
        this.typed(kind === 'tuple' ? (t[1][i] ?? 'dynamic') : t[1], x, `${w}[${i}]`, owner);
      });
    }
    if (kind === 'map')
      return Object.entries(v).forEach(([k, x]) => {
        this.value(k, w, owner);
        this.typed(t[1], x, `${w}.${k}`, owner);
      });
    if (kind === 'object') {
      for (const [k, x] of Object.entries(v))
        if (t[1][k]) this.typed(t[1][k], x, `${w}.${k}`, owner);
        else
          this.say(
            'warning',
            'unknown',
            `${w}.${k}`,
            `"${k}" is not an attribute of this object and is dropped${near(k, Object.keys(t[1]))}`,
          );
      const miss = Object.keys(t[1]).filter((k) => v[k] === undefined);
      if (miss.length)
        this.err('missing', w, `this object needs all its attributes: missing ${miss.join(', ')} (null will do)`);
      return;
    }
    this.err('type', w, `${show(t)} is required, not an object`);
  }
  convertible(from, to) {
    const f = kindOf(from),
      t = kindOf(to);
    if (f === 'dynamic' || t === 'dynamic') return true;
    if (f === 'prim' && t === 'prim')
      return !((from === 'bool' && to === 'number') || (from === 'number' && to === 'bool'));
    const seq = (x) => x === 'list' || x === 'set' || x === 'tuple';
    if (seq(f) && seq(t)) return f === 'tuple' || t === 'tuple' || this.convertible(from[1], to[1]);
    if (f === 'map' && t === 'map') return this.convertible(from[1], to[1]);
    return f === t || (f === 'object' && t === 'map') || (f === 'map' && t === 'object');
  }
  // Any value: checks every reference in it; returns the type of a lone reference when it can be told.
  value(v, w, owner, selfOk = false) {
    if (typeof v === 'string') {
      const t = splitTemplate(v);
      if (t.error) {
        this.err('expression', w, t.error);
        return;
      }
      let type = t.parts.some((p) => p.expr !== undefined) ? 'string' : undefined;
      for (const p of t.parts)
        if (p.expr !== undefined) {
          const e = scanExpr(p.expr.replace(/^~|~$/g, ''));
          for (const m of e.errors) this.err('expression', w, m);
          for (const f of e.fns)
            if (!f.includes('::') && !FUNCTIONS.has(f))
              this.err('function', w, `there is no function "${f}"${near(f, FUNCTIONS)}`);
          const types = e.refs.map((r) => this.ref(r, w, owner, false, selfOk));
          if (t.parts.length === 1)
            type =
              e.refs.length === 1 && !e.fns.length && /^[\p{L}_][\p{L}\p{N}_.[\]*" -]*$/u.test(p.expr.trim())
                ? types[0]
                : undefined;
        }
      return type;
    }
    if (Array.isArray(v)) v.forEach((x, i) => this.value(x, `${w}[${i}]`, owner, selfOk));
    else if (isObj(v))
      for (const [k, x] of Object.entries(v)) {
        if (k.includes('${')) this.value(k, w, owner, selfOk);
        this.value(x, `${w}.${k}`, owner, selfOk);
      }
  }
  // One traversal. Returns its type when known.
  ref(r, w, owner, bare = false, selfOk = false) {
    const { root, steps } = r;
    const s0 = steps[0]?.attr;
    const edge = (to) => {
      if (!this.m.edges.has(owner)) this.m.edges.set(owner, new Set());
      this.m.edges.get(owner).add(to);
    };
    if (this.iter?.includes(root)) return;
    if (root === 'var') {
      if (!this.m.vars.has(s0)) this.err('reference', w, `an input variable "${s0}" has not been declared`);
      return;
    }
    if (root === 'local') {
      if (!this.m.locals.has(s0)) this.err('reference', w, `a local value "${s0}" has not been declared`);
      else edge(`local.${s0}`);
      return;
    }
    if (root === 'module') {
      if (!this.m.modules.has(s0)) this.err('reference', w, `no module call named "${s0}" is declared`);
      return;
    }
    if (root === 'each' || root === 'count') {
      const b = this.bodyOf(owner);
      if (b && (root === 'each' ? b.for_each == null : b.count == null))
        this.err('reference', w, `"${root}" is only there where "${root === 'each' ? 'for_each' : 'count'}" is set`);
      return;
    }
    if (root === 'self') {
      if (!selfOk) this.err('reference', w, '"self" is only there in provisioner, connection and postcondition blocks');
      return;
    }
    if (root === 'path' || root === 'terraform') {
      const ok = root === 'path' ? ['module', 'root', 'cwd'] : ['workspace', 'applying'];
      if (!ok.includes(s0)) this.err('reference', w, `there is no "${root}.${s0}"`);
      return 'string';
    }
    const data = root === 'data',
      type = data ? s0 : root,
      name = data ? steps[1]?.attr : s0,
      rest = steps.slice(data ? 2 : 1);
    if (!type || !name) {
      this.err('reference', w, `invalid reference "${root}": a resource reference needs a type and a name`);
      return;
    }
    const res = (data ? this.m.data : this.m.resources).get(`${type}.${name}`),
      addr = (data ? 'data.' : '') + `${type}.${name}`;
    if (!res) {
      this.err(
        'reference',
        w,
        `a ${data ? 'data source' : 'resource'} "${type}" "${name}" has not been declared${near(`${type}.${name}`, (data ? this.m.data : this.m.resources).keys())}`,
      );
      return;
    }
    edge(addr);
    const { schema } = this.schemaOf(
      res.mode,
      type,
      typeof res.body.provider === 'string' ? res.body.provider : undefined,
    );
    if (!schema) return;
    const multi = res.body.count != null || res.body.for_each != null;
    let st = rest,
      splat = false;
    if (multi) {
      if (st.length && st[0].attr !== undefined && !bare) {
        this.err(
          'reference',
          w,
          `"${addr}" has "${res.body.count != null ? 'count' : 'for_each'}" set: its attributes must be reached through an instance key`,
        );
        return;
      }
      if (st[0] && (st[0].index !== undefined || st[0].splat)) {
        splat = !!st[0].splat;
        st = st.slice(1);
      }
    } else if (st[0]?.index !== undefined && !bare) {
      this.err('reference', w, `"${addr}" has no "count" or "for_each": no instance key is allowed`);
      return;
    } else if (st[0]?.splat) {
      splat = true;
      st = st.slice(1);
    }
    if (!st.length) return;
    const g = this.walk(schema.block, st, true);
    if (g.error) {
      this.err('attribute', w, `"${addr}": ${g.error}`);
      return;
    }
    if (g.sensitive) this.sens = `${addr}.${g.name}`;
    return splat || g.splat ? (g.type === undefined ? undefined : ['list', g.type]) : g.type;
  }
  bodyOf(owner) {
    return (owner?.startsWith('data.') ? this.m.data.get(owner.slice(5)) : this.m.resources.get(owner))?.body;
  }
  walk(block, steps, reading) {
    // follows attribute steps through a block schema
    let cur = { block },
      splat = false,
      sensitive = false,
      name;
    for (const s of steps) {
      if (cur.block) {
        if (s.attr === undefined) return { error: 'an attribute name is required here, not an index' };
        const a = cur.block.attributes?.[s.attr],
          b = cur.block.block_types?.[s.attr];
        name = s.attr;
        if (a) {
          sensitive ||= !!a.sensitive;
          cur = a.nested_type ? { nested: a.nested_type } : { type: a.type };
          if (a.nested_type?.nesting_mode === 'single') cur = { block: { attributes: a.nested_type.attributes } };
        } else if (b)
          cur =
            b.nesting_mode === 'single' || b.nesting_mode === 'group'
              ? { block: b.block }
              : { coll: b.nesting_mode, block2: b.block };
        else
          return {
            error: `no attribute or block "${s.attr}"${near(s.attr, [...Object.keys(cur.block.attributes ?? {}), ...Object.keys(cur.block.block_types ?? {})])}`,
          };
        continue;
      }
      if (cur.coll) {
        // list, set or map of blocks
        if (s.attr !== undefined)
          return cur.coll === 'map'
            ? { error: undefined }
            : { error: `"${name}" is a ${cur.coll} of blocks: an index is required before ".${s.attr}"` };
        if (cur.coll === 'set' && s.index !== undefined && reading)
          return { error: `"${name}" is a set: its elements cannot be reached by index (use tolist())` };
        splat ||= !!s.splat;
        cur = { block: cur.block2 };
        continue;
      }
      if (cur.nested) {
        const m = cur.nested.nesting_mode;
        if (m === 'set' && s.index !== undefined && reading)
          return { error: `"${name}" is a set: its elements cannot be reached by index` };
        if (s.attr !== undefined && m !== 'map')
          return { error: `"${name}" is a ${m}: an index is required before ".${s.attr}"` };
        splat ||= !!s.splat;
        cur = { block: { attributes: cur.nested.attributes } };
        continue;
      }
      const t = cur.type,
        k = kindOf(t);
      if (k === 'dynamic') return { splat, sensitive, name };
      if (k === 'prim')
        return { error: `"${name}" is a ${t}: it has no ${s.attr !== undefined ? 'attributes' : 'elements'}` };
      if (k === 'object') {
        if (s.attr === undefined && !/^"/.test(s.index ?? ''))
          return { error: `"${name}" is an object: an attribute name is required` };
        const an = s.attr ?? s.index.slice(1, -1);
        if (!t[1][an]) return { error: `the object has no attribute "${an}"` };
        cur = { type: t[1][an] };
        name = an;
        continue;
      }
      if (k === 'map') {
        cur = { type: t[1] };
        continue;
      }
      if (s.attr !== undefined) return { error: `"${name}" is a ${k}: an index is required before ".${s.attr}"` };
      if (k === 'set' && s.index !== undefined && reading)
        return { error: `"${name}" is a set: its elements cannot be reached by index` };
      splat ||= !!s.splat;
      cur = { type: k === 'tuple' ? 'dynamic' : t[1] };
    }
    const objOf = (b) => [
      'object',
      Object.fromEntries([
        ...Object.entries(b.attributes ?? {}).map(([k, a]) => [k, a.type ?? 'dynamic']),
        ...Object.keys(b.block_types ?? {}).map((k) => [k, 'dynamic']),
      ]),
    ];
    const type = cur.type ?? (cur.block ? objOf(cur.block) : cur.coll ? [cur.coll, objOf(cur.block2)] : undefined);
    return { type, splat, sensitive, name };
  }
  cycles() {
    const state = new Map(),
      stack = [];
    const seen = new Set();
    const visit = (n) => {
      if (state.get(n) === 2) return;
      if (state.get(n) === 1) {
        const c = stack.slice(stack.indexOf(n));
        const key = [...c].sort().join();
        if (!seen.has(key)) {
          seen.add(key);
          this.file = '';
          this.say(
            c.length === 1 ? 'plan' : 'error',
            c.length === 1 ? 'self-reference' : 'cycle',
            n,
            c.length === 1
              ? 'the configuration of a resource may not refer to itself'
              : `cycle: ${[...c, n].join(' -> ')}`,
          );
        }
        return;
      }
      state.set(n, 1);
      stack.push(n);
      for (const x of this.m.edges.get(n) ?? []) visit(x);
      stack.pop();
      state.set(n, 2);
    };
    for (const n of this.m.edges.keys()) if (!n.startsWith('output.')) visit(n);
  }

  // Facts that are not in the schema JSON (taken from the provider's code and the API): see test/data/yandex-constraints.json.
  rules(rules, body, addr) {
    const at = (b, segs, w) => {
      // all values at a dotted path (blocks may repeat)
      if (b === undefined || b === null) return [];
      if (!segs.length) return [[w, b]];
      return arr(b).flatMap((x, i) =>
        isObj(x) ? at(x[segs[0]], segs.slice(1), `${w}${Array.isArray(b) ? `[${i}]` : ''}.${segs[0]}`) : [],
      );
    };
    const holders = (b, segs, w) =>
      segs.length
        ? at(b, segs, w).flatMap(([x, v]) => arr(v).map((o, i) => [Array.isArray(v) ? `${x}[${i}]` : x, o]))
        : [[w, b]];
    const bad = (w, msg) => this.say('provider', 'constraint', w, msg);
    for (const [p, c] of Object.entries(rules)) {
      if (c.platform_table) this.platform(body, addr, bad);
      const segs = p === '.' ? [] : p.split('.'),
        last = segs[segs.length - 1],
        parent = segs.slice(0, -1);
      if (p === '.' || c.one_of_each || c.at_most_one || c.exactly_one)
        for (const [w, o] of holders(body, segs, addr)) {
          if (!isObj(o)) continue;
          for (const g of c.at_most_one ?? []) {
            const n = g.filter((k) => o[k] !== undefined && o[k] !== null);
            if (n.length > 1) bad(w, `only one of ${g.join(', ')} may be set, not ${n.join(' and ')}`);
          }
          for (const g of c.exactly_one ?? []) {
            const n = g.filter((k) => o[k] !== undefined && o[k] !== null);
            if (n.length !== 1)
              bad(w, `exactly one of ${g.join(', ')} must be set, not ${n.length ? n.join(' and ') : 'none'}`);
          }
          for (const [k, need] of Object.entries(c.requires ?? {}))
            if (o[k] != null) for (const q of need) if (o[q] == null) bad(w, `"${k}" also needs "${q}"`);
        }
      for (const [w, v] of segs.length ? at(body, segs, addr) : [])
        for (const [wi, x] of c.each && Array.isArray(v) ? v.map((y, i) => [`${w}[${i}]`, y]) : [[w, v]]) {
          if (typeof x === 'string' && x.includes('${')) continue;
          const fold = (s) => (c.ignore_case ? String(s).toUpperCase() : String(s));
          if (c.enum && !c.enum.map(fold).includes(fold(x)))
            bad(wi, `${JSON.stringify(x)} is not one of ${c.enum.join(', ')}`);
          if (c.min !== undefined && Number(x) < c.min) bad(wi, `${x} is less than ${c.min}`);
          if (c.max !== undefined && Number(x) > c.max) bad(wi, `${x} is more than ${c.max}`);
          if (c.pattern && !new RegExp(`^(?:${c.pattern})$`).test(String(x)))
            bad(wi, `${JSON.stringify(x)} does not match ${c.pattern}`);
          if (c.min_length !== undefined && String(x).length < c.min_length)
            bad(wi, `shorter than ${c.min_length} characters`);
          if (c.max_length !== undefined && String(x).length > c.max_length)
            bad(wi, `longer than ${c.max_length} characters`);
          if (c.max_items !== undefined && arr(x).length > c.max_items)
            bad(wi, `${arr(x).length} elements, at most ${c.max_items}`);
          if (c.map && isObj(x)) {
            const es = Object.entries(x),
              size = (s) => Buffer.byteLength(String(s));
            if (c.map.max_entries && es.length > c.map.max_entries)
              bad(wi, `${es.length} entries, at most ${c.map.max_entries}`);
            for (const [k, y] of es) {
              if (c.map.key && !new RegExp(`^(?:${c.map.key})$`).test(k))
                bad(wi, `key "${k}" does not match ${c.map.key}`);
              if (c.map.key_length && k.length > c.map.key_length)
                bad(wi, `key "${k}" is longer than ${c.map.key_length}`);
              if (typeof y === 'string' && !y.includes('${')) {
                if (c.map.value && !new RegExp(`^(?:${c.map.value})$`).test(y))
                  bad(`${wi}.${k}`, `value does not match ${c.map.value}`);
                if (c.map.value_bytes && size(y) > c.map.value_bytes)
                  bad(`${wi}.${k}`, `${size(y)} bytes, at most ${c.map.value_bytes}`);
              }
            }
            if (c.map.total_bytes) {
              const n = es.reduce((s, [k, y]) => s + size(k) + size(y), 0);
              if (n >= c.map.total_bytes) bad(wi, `${n} bytes in all, less than ${c.map.total_bytes} required`);
            }
          }
        }
      for (const m of c.size_step ?? [])
        for (const [w, o] of holders(body, parent, addr))
          if (isObj(o) && m.types.includes(o.type ?? m.default_type) && typeof o[last] === 'number' && o[last] % m.step)
            bad(`${w}.${last}`, `a ${o.type} disk must be a multiple of ${m.step} GB, not ${o[last]}`);
    }
  }
  platform(body, addr, bad) {
    // cores, core_fraction and memory must fit the platform
    const rows = this.platforms[body.platform_id ?? 'standard-v1'],
      r = arr(body.resources ?? {})[0] ?? {};
    const cores = Number(r.cores),
      memory = Number(r.memory),
      f = r.core_fraction === undefined ? 100 : Number(r.core_fraction);
    if (!rows || [cores, memory, f].some(Number.isNaN)) return;
    const w = `${addr}.resources`,
      name = body.platform_id ?? 'standard-v1',
      byF = rows.filter((x) => x.core_fraction.includes(f));
    if (!byF.length)
      return bad(
        w,
        `${name} has no core_fraction ${f}: only ${[...new Set(rows.flatMap((x) => x.core_fraction))].join(', ')}`,
      );
    const byC = byF.filter((x) => x.cores.includes(cores));
    if (!byC.length)
      return bad(
        w,
        `${name} at core_fraction ${f} has no ${cores} cores: only ${[...new Set(byF.flatMap((x) => x.cores))].sort((a, b) => a - b).join(', ')}`,
      );
    if (!byC.some((x) => x.memory_per_core.includes(+(memory / cores).toFixed(4))))
      bad(
        w,
        `${name} with ${cores} cores at ${f}% takes ${byC
          .flatMap((x) => x.memory_per_core)
          .map((m) => m * cores)
          .join(', ')} GB of memory, not ${memory}`,
      );
  }
}

// ---------- command line ----------
function modules(p) {
  if (fs.statSync(p).isFile()) return [[p]];
  const here = fs
    .readdirSync(p)
    .filter((f) => f.endsWith('.tf.json'))
    .map((f) => path.join(p, f));
  if (here.length) return [here];
  return fs
    .readdirSync(p, { withFileTypes: true })
    .filter((d) => d.isDirectory() && !d.name.startsWith('.'))
    .flatMap((d) => modules(path.join(p, d.name)));
}
if (process.argv[1] && fs.realpathSync(process.argv[1]) === fileURLToPath(import.meta.url)) {
  const args = process.argv.slice(2),
    schemas = [],
    paths = [];
  let json = false,
    con = {};
  for (let i = 0; i < args.length; i++) {
    if (args[i] === '--schema') schemas.push(JSON.parse(fs.readFileSync(args[++i], 'utf8')));
    else if (args[i] === '--constraints') con = JSON.parse(fs.readFileSync(args[++i], 'utf8'));
    else if (args[i] === '--json') json = true;
    else paths.push(args[i]);
  }
  if (!schemas.length || !paths.length) {
    console.error('usage: tfcheck.mjs --schema schema.json [--constraints constraints.json] [--json] FILE|DIR...');
    process.exit(2);
  }
  const c = new Checker(schemas, con.resources, con.platforms);
  let n = 0;
  for (const files of paths.flatMap(modules)) {
    const docs = [];
    for (const f of files)
      try {
        docs.push({ file: f, doc: JSON.parse(fs.readFileSync(f, 'utf8')) });
      } catch (e) {
        c.file = f;
        c.err('syntax', '', `not JSON: ${e.message}`);
      }
    if (docs.length) c.checkModule(docs);
    n++;
  }
  const errors = c.out.filter((x) => x.severity !== 'warning').length;
  if (json) console.log(JSON.stringify({ modules: n, errors, findings: c.out }, null, 1));
  else {
    for (const x of c.out) console.log(`${x.severity}: ${x.file}: ${x.path}: ${x.message} [${x.code}]`);
    console.log(`${n} module(s), ${errors} error(s), ${c.out.length - errors} warning(s)`);
  }
  process.exit(errors ? 1 : 0);
}
