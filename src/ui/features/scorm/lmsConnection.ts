/** Talks to a learning management system through the SCORM 1.2 run-time API. */

type ScormApi = {
  readonly [name in 'LMSInitialize' | 'LMSFinish' | 'LMSCommit' | 'LMSGetValue' | 'LMSSetValue']: (
    ...args: string[]
  ) => unknown;
};

export interface LmsConnection {
  read(element: string): string;
  /** These return false if the LMS refuses, or cannot be reached. */
  write(element: string, value: string): boolean;
  /** Sends at once, so that it also works while the page unloads. */
  commit(): Promise<boolean>;
  finish(): boolean;
}

/** The API is in a frame above the page, or above the window that opened it. */
function findApi(view: Window | null): ScormApi | null {
  if (view === null) return null;
  try {
    if ('API' in view && view.API) return view.API as ScormApi;
  } catch {
    // This frame is another site's, but one above it may be the LMS's.
  }
  return findApi(view.parent === view ? (view.opener as Window | null) : view.parent);
}

const REACH_TIMEOUT_MS = 20_000;

/** Offline, Moodle reports a commit as successful. Any answer from the package's host will do. */
function isHostReachable(): Promise<boolean> {
  const signal = AbortSignal.timeout(REACH_TIMEOUT_MS);
  return fetch('favicon.svg', { cache: 'no-store', redirect: 'manual', signal }).then(
    () => true,
    () => false,
  );
}

/** Returns null if no LMS has launched the page. */
export function connectToLms(): LmsConnection | null {
  const api = findApi(window);
  if (api === null) return null;
  const call = (name: keyof ScormApi, ...args: string[]): boolean => {
    try {
      return String(api[name](...args)) === 'true';
    } catch {
      return false;
    }
  };
  if (!call('LMSInitialize', '')) return null;
  return {
    read: (element) => `${(api.LMSGetValue(`cmi.${element}`) as string | number | null) ?? ''}`,
    write: (element, value) => call('LMSSetValue', `cmi.${element}`, value),
    commit: async () => call('LMSCommit', '') && isHostReachable(),
    finish: () => call('LMSFinish', ''),
  };
}
