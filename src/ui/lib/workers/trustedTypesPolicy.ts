/** The Trusted Types policy for worker scripts. It allows only the URLs listed here. */
import workerUrl from './worker.ts?worker&url';

/** Declared here because not every version of the DOM typings includes Trusted Types. */
interface TrustedTypes {
  createPolicy(
    name: string,
    rules: { readonly createScriptURL: (url: string) => string },
  ): { createScriptURL(url: string): string };
}

/** The service worker must be next to the page, so that its scope covers the page's folder. */
const SCRIPTS = { worker: workerUrl, offline: './sw.js' } as const;

const isAllowedScript = (url: string): boolean => Object.values<string>(SCRIPTS).includes(url);

const policy = (globalThis as { readonly trustedTypes?: TrustedTypes }).trustedTypes?.createPolicy(
  'conclave',
  {
    createScriptURL: (url) => {
      if (!isAllowedScript(url)) throw new TypeError(`${url} is not one of this page's scripts`);
      return url;
    },
  },
);

/** Returns a `TrustedScriptURL` if the browser supports them, and the plain URL otherwise. */
export function getTrustedScriptUrl(script: keyof typeof SCRIPTS): string {
  return policy?.createScriptURL(SCRIPTS[script]) ?? SCRIPTS[script];
}
