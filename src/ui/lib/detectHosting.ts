/** Detects how the page is hosted. */

/**
 * The single-file build has no companion files, so embedding and offline caching are unavailable.
 */
export const isSingleFileBuild: boolean = import.meta.env.CONCLAVE_ONE_FILE === true;

/** True if the page's URL works only on this machine. */
export const isLocalhost = (): boolean =>
  /^(localhost|127\.[\d.]+|\[::1\])$/.test(window.location.hostname);
