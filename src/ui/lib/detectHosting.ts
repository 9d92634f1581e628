/** Detects how the page is hosted. */

/**
 * The single-file build has no companion files, so embedding and offline caching are unavailable.
 * Browser tests import this file without Vite, which provides `env`.
 */
export const isSingleFileBuild: boolean = import.meta.env?.CONCLAVE_ONE_FILE === true;

/** True if the page's URL works only on this machine. */
export const isLocalhost = (): boolean =>
  /^(localhost|127\.[\d.]+|\[::1\])$/.test(window.location.hostname);

/** A SCORM package plays one activity in the frame of a learning management system, which keeps the work. */
export const isScormPackage: boolean =
  globalThis.document?.documentElement?.dataset?.['scorm'] !== undefined;

/** True in `embed.html`, which shows one run on another site. */
export const isEmbed: boolean =
  globalThis.document?.documentElement?.dataset?.['embed'] !== undefined;

/** True if the site or the single file was uploaded to Moodle, whose origin it then shares. */
export const isMoodleFile = (): boolean => window.location.pathname.includes('/pluginfile.php');

/** True in another site's frame, whose storage Safari deletes when it quits. A page can compare only origins, not sites. */
export function hasTemporaryStorage(): boolean {
  if (isScormPackage) return false;
  try {
    return (window.top ?? window).origin !== window.origin;
  } catch {
    // The top page has another origin.
    return true;
  }
}

/** A run that was saved as a page has its link's fragment, and the URL of a site that others can open, if there was one. */
export const savedPage: { readonly run?: string | undefined; readonly site?: string | undefined } =
  globalThis.document?.documentElement?.dataset ?? {};
