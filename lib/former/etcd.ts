// kvorum/etcd, plus the names that programs for earlier releases import from it.
export * from '../etcd';
export {
  /** @deprecated Import it from `kvorum/deckhouse`. */
  DeckhouseArchiveCopy,
} from '../deckhouse/archive-copy';
export type {
  /** @deprecated Import it from `kvorum/deckhouse`. */
  DeckhouseArchiveCopyProps,
} from '../deckhouse/archive-copy';
