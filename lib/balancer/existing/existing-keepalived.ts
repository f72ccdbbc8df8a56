import type { Construct } from 'constructs';

import { OutputFile } from '../../core/output/output-file';
import type { Fields } from '../../core/schema/fields-at';
import { checkProps } from '../../core/schema/props';
import type { ObjectSchema } from '../../core/schema/schema';
import { object } from '../../core/schema/schema';
import { SecretValue } from '../../core/secrets/secret-value';
import { renderBlock } from '../keepalived/vrrp-instance';
import type { ExistingKeepalivedProps } from './keepalived-props';
import { KEEPALIVED_FILE } from './keepalived-props';
import { reportTolerated, validateFatal } from './tolerated';
import { validateHost } from './validate-keepalived';

/**
 * A keepalived configuration that is already in use on one host, with keepalived's own keywords. Unlike `Keepalived`,
 * it adds nothing, and allows multicast, a password and router ID 51. A host with the new file therefore still receives
 * VRRP advertisements from hosts with the old one.
 */
export class ExistingKeepalived {
  // It may hold a password in plain text.
  readonly #props: ExistingKeepalivedProps;

  /** @throws KV12xx for invalid props, KV61xx for a configuration that cannot work. */
  public constructor(props: ExistingKeepalivedProps) {
    this.#props = checkProps('', object<ExistingKeepalivedProps>(KEEPALIVED_FILE), props, (given) =>
      validateFatal(validateHost(given)),
    );
  }

  /**
   * Writes the configuration to a file in the output folder. With a password, the file is a secret.
   *
   * @param scope The parent construct.
   * @param id Its id.
   * @param path The path below the output folder, for example `prod/lb-1/keepalived.conf`.
   * @returns The file.
   */
  public writeTo(scope: Construct, id: string, path: string): OutputFile {
    const props = this.#props;
    const given = props.vrrp_instance.flatMap(({ authentication }) => authentication?.auth_pass ?? []);
    const passwords = given.map((one) =>
      (typeof one === 'string' ? SecretValue.unsafePlainText(one) : one).checked(passwordProblem),
    );
    const render = (values: readonly string[]): string => renderKeepalived(props, values);
    const file = new OutputFile(scope, id, {
      path,
      content: passwords.length === 0 ? render([]) : SecretValue.combine(passwords, render),
    });
    reportTolerated(file, validateHost(props));
    return file;
  }
}

/** The text of keepalived.conf, with the passwords of its instances in order. */
export function renderKeepalived(props: ExistingKeepalivedProps, passwords: readonly string[]): string {
  return `${renderFields(KEEPALIVED_FILE, { ...props }, [...passwords]).join('\n')}\n`;
}

function passwordProblem(value: string): string | undefined {
  return /^(?:\S+|"[^"\r\n]+")$/.test(value) ? undefined : 'one word, as it stands after auth_pass';
}

/** @param passwords The passwords that have not been written yet, in order. */
function renderFields(table: ObjectSchema['fields'], fields: Fields, passwords: string[]): readonly string[] {
  return Object.entries(table).flatMap(([keyword, { shape }]): readonly string[] => {
    const value = fields[keyword];
    if (value === undefined || value === false || keyword === 'name') return [];
    if (keyword === 'extra') return value as readonly string[];
    if (shape.type === 'secret') return [`${keyword} ${passwords.shift()}`];
    if (shape.type === 'object') return renderBlock(keyword, renderFields(shape.fields, value as Fields, passwords));
    if (shape.type !== 'list') return [value === true ? keyword : `${keyword} ${value as string}`];
    const { item } = shape;
    if (item.type !== 'object') return renderBlock(keyword, value as readonly string[]);
    return (value as readonly Fields[]).flatMap((one) =>
      renderBlock(`${keyword} ${String(one.name)}`, renderFields(item.fields, one, passwords)),
    );
  });
}
