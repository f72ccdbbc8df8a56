import type { ButaneResource } from './resource';

/** Other configs that Ignition reads. */
export interface ButaneConfigReferences {
  /**
   * Configs to merge into this one, in order. Each overrides this config, and later ones override earlier ones.
   *
   * @default - none
   */
  readonly merge?: readonly ButaneResource[];
  /**
   * A config to use in place of this one.
   *
   * @default - none
   */
  readonly replace?: ButaneResource;
}

/** Ignition's timeouts. */
export interface ButaneTimeouts {
  /**
   * Seconds to wait for the response headers.
   *
   * @default 10
   */
  readonly http_response_headers?: number;
  /**
   * Seconds for a complete download; 0 means no limit.
   *
   * @default 0
   */
  readonly http_total?: number;
}

/** Certificates that Ignition trusts. */
export interface ButaneTls {
  /**
   * Certificate authorities, PEM, in addition to those of the image.
   *
   * @default - none
   */
  readonly certificate_authorities?: readonly ButaneResource[];
}

/** Certificates that Ignition trusts. */
export interface ButaneSecurity {
  /**
   * TLS.
   *
   * @default - none
   */
  readonly tls?: ButaneTls;
}

/** A proxy for Ignition's downloads. Since fcos 1.1.0. */
export interface ButaneProxy {
  /**
   * Proxy for http, a URL with http or https.
   *
   * @default - none
   */
  readonly http_proxy?: string;
  /**
   * Proxy for https, a URL with http or https.
   *
   * @default - none
   */
  readonly https_proxy?: string;
  /**
   * Hosts to reach without the proxy.
   *
   * @default - none
   */
  readonly no_proxy?: readonly string[];
}

/** Settings of Ignition itself. */
export interface ButaneIgnition {
  /**
   * Other configs.
   *
   * @default - none
   */
  readonly config?: ButaneConfigReferences;
  /**
   * Timeouts.
   *
   * @default - none
   */
  readonly timeouts?: ButaneTimeouts;
  /**
   * Trusted certificates.
   *
   * @default - none
   */
  readonly security?: ButaneSecurity;
  /**
   * A proxy. Since fcos 1.1.0.
   *
   * @default - none
   */
  readonly proxy?: ButaneProxy;
}
