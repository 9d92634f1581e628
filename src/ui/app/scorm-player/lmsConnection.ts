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

/** Returns the HTTP status for a file of the package: 0 for a redirect, as to a login page, and null without an answer. */
function probeHost(): Promise<number | null> {
  const signal = AbortSignal.timeout(REACH_TIMEOUT_MS);
  return fetch('favicon.svg', { cache: 'no-store', redirect: 'manual', signal }).then(
    ({ status }) => status,
    () => null,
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
  // Moodle can report a lost commit as successful. Other hosts may redirect every file.
  const firstStatus = probeHost();
  const isConnected = async (): Promise<boolean> => {
    const status = await probeHost();
    return status === 200 || (status !== null && status === (await firstStatus));
  };
  // Once the student has tried to leave, Moodle no longer reads its server's replies, so a recovery cannot be confirmed.
  let isFailing = false;
  let isLost = false;
  window.addEventListener('beforeunload', () => void (isLost ||= isFailing));
  const commit = async (): Promise<boolean> => {
    isFailing = !call('LMSCommit', '') || isLost || !(await isConnected());
    return !isFailing;
  };
  return {
    read: (element) => `${(api.LMSGetValue(`cmi.${element}`) as string | number | null) ?? ''}`,
    write: (element, value) => call('LMSSetValue', `cmi.${element}`, value),
    commit,
    finish: () => call('LMSFinish', ''),
  };
}
