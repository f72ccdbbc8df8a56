/**
 * Objects that the library refuses, and what the API server says of each with the CRDs of 1.76.
 *
 * - `refused`: the server refuses it as well.
 * - `accepted`: the server lets it pass. Then a webhook of Deckhouse refuses it, or it does harm without an error.
 */
export type ServerSays = 'refused' | 'accepted';

/** A bad object: what is wrong, its name, what is next to its metadata, and what the server says. */
export type BadObject = readonly [wrong: string, name: string, body: object, server: ServerSays];

/** What is next to the metadata of an object with these fields. */
export const spec = (fields: object): object => ({ spec: fields });
