/** The translated title and fix of each error code. */
export type CodeCatalogue = Readonly<Record<string, readonly [title: string, fix: string]>>;

/** Translated runbook sentences, by the English sentence. `{name}` is a placeholder for a value. */
export type RunbookCatalogue = Readonly<Record<string, string>>;
