/** Where the page comes from. */

/** True for the page as one file: nothing stands beside it that could be framed or kept. */
export const isOneFile: boolean = import.meta.env.CONCLAVE_ONE_FILE === true;

/** True if this very machine serves it, which no other can reach at that address. */
export const isOwnMachine = (): boolean =>
  /^(localhost|127\.[\d.]+|\[::1\])$/.test(window.location.hostname);
