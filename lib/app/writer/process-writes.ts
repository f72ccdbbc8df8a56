interface Written {
  readonly owner: WeakRef<object>;
  readonly hashes: ReadonlyMap<string, string>;
}

/**
 * The files that this process has written to each folder.
 *
 * The list on disk does not distinguish a second app in the same program from a later run, so the second app would
 * treat the first app's files as stale.
 */
export class ProcessWrites {
  /**
   * Whether writes are recorded. Tests whose apps represent separate runs turn it off.
   * @internal
   */
  public static isKept = true;
  private static readonly folders = new Map<string, Written>();

  /**
   * The files that another app of this process has written to a folder, with the hash of each.
   *
   * @param folder Identifies the folder and its owner.
   * @param owner The app that is about to write.
   */
  public static ofOthers(folder: string, owner: object): ReadonlyMap<string, string> {
    const written = ProcessWrites.isKept ? ProcessWrites.folders.get(folder) : undefined;
    return written === undefined || written.owner.deref() === owner ? NONE : written.hashes;
  }

  /** Remembers what an app has written. */
  public static add(folder: string, owner: object, hashes: ReadonlyMap<string, string>): void {
    if (ProcessWrites.isKept) ProcessWrites.folders.set(folder, { owner: new WeakRef(owner), hashes });
  }

  private constructor() {
    // The class only has static members.
  }
}

const NONE: ReadonlyMap<string, string> = new Map();
