import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** The stand-in for Deckhouse starts with a master. Until dhctl has run, its address leads to an empty machine, etcd-9. */
export const SSH_TO_NEW_MASTER = `#!/bin/bash
lab=\${0%/programs/ssh}
echo "ssh $*" >> "$lab/calls"
if [[ $* = *' -T -G '* ]]; then printf 'user %s\\nidentityfile ~/key\\n' "$2" && exit; fi
set -- "\${@: -2}"
case $1 in
  10.77.0.11) if [ -e "$lab/installed" ]; then address=$1; else address=10.77.0.19; fi ;;
  192.0.2.1[01]) address=10.77.0.1$((\${1: -1} + 1)) ;;
  *) address=$1 ;;
esac
exec "$lab/../../ssh" "$address" "$2"
`;

/** The stand-ins for docker and for dhctl in its image. `installer/docker` lists the files of their state. */
export class InstallerContainer {
  /** The folder to put on the PATH. */
  public readonly programs: string;

  /** @param image The only image that the registry has. */
  public constructor(
    public readonly folder: string,
    image: string,
  ) {
    this.programs = join(folder, 'programs');
    mkdirSync(this.programs, { recursive: true });
    cpSync(join(__dirname, 'installer/docker'), join(this.programs, 'docker'));
    cpSync(join(__dirname, 'installer/dhctl'), join(folder, 'in-image/dhctl'));
    this.write('image', image);
  }

  /** Writes a file of the state, or a program. */
  public write(name: string, text: string): void {
    writeFileSync(join(this.folder, name), text, { mode: 0o700 });
  }

  /** The command lines of docker, or what dhctl has done. */
  public lines(name: 'calls' | 'deeds'): readonly string[] {
    const file = join(this.folder, name);
    return existsSync(file) ? readFileSync(file, 'utf8').trimEnd().split('\n') : [];
  }
}

/**
 * Gives an operator a key, and an ssh that names it as its login.
 *
 * @param ssh The program that reaches the hosts, with an address and a command.
 * @returns The value of KVORUM_SSH.
 */
export function addSshLogin(container: InstallerContainer, ssh: string): string {
  const key = join(container.folder, 'key');
  execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', key]);
  const settings = `if [[ $* = *'-T -G '* ]]; then printf 'user ubuntu\\nidentityfile %s\\n%s\\n' '${key}' "\${SSH_SETTING-}" && exit; fi`;
  container.write('programs/ssh', `#!/bin/bash\n${settings}\nexec '${ssh}' "\${@: -2}"\n`);
  return 'ssh';
}
