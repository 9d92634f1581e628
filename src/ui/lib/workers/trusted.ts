/** The scripts that the page starts by their address. Its policy trusts these, and no other. */
import manyUrl from './worker.ts?worker&url';

/** Of the browser's trusted types, which not every library of types knows. */
interface TrustedTypes {
  createPolicy(
    name: string,
    rules: { readonly createScriptURL: (url: string) => string },
  ): { createScriptURL(url: string): string };
}

/** `offline` stands beside the page: it answers for that folder and all below. */
const SCRIPTS = { many: manyUrl, offline: './sw.js' } as const;

const isOurs = (url: string): boolean => Object.values<string>(SCRIPTS).includes(url);

const policy = (globalThis as { readonly trustedTypes?: TrustedTypes }).trustedTypes?.createPolicy(
  'conclave',
  {
    createScriptURL: (url) => {
      if (!isOurs(url)) throw new TypeError(`${url} is not one of this page's scripts`);
      return url;
    },
  },
);

/** The address of a script as the browser wants it. */
export function trusted(script: keyof typeof SCRIPTS): string {
  return policy?.createScriptURL(SCRIPTS[script]) ?? SCRIPTS[script];
}
