import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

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
