/** Reads and writes the page's URL, and tells the user's navigation from the page's own writes. */
import { isScormPackage } from './detectHosting';
import { repairFragment } from '../../scenario/repairLink';

const LESSON_PARAMETER = /^lesson=/;

/** The URL that the page last wrote or was told about. */
let knownUrl: string | null = null;

/** Returns the page's absolute URL with the given fragment, and without the name of a hosted lesson. */
export function getUrlWithFragment(fragment: string): string {
  const url = new URL(window.location.href);
  const parameters = url.search.slice(1).split('&');
  url.search = parameters.filter((parameter) => !LESSON_PARAMETER.test(parameter)).join('&');
  url.hash = '';
  return url.href + fragment;
}

/**
 * True if the URL names a lesson, a lecture, a homework submission or a practice topic. If the URL
 * also contains a run, the run takes precedence.
 */
export const isLessonUrl = ({ hash, search }: Pick<Location, 'hash' | 'search'>): boolean =>
  /^#([lh]=|(learn|lecture|practice)=[^&])/.test(hash) ||
  (hash.length <= 1 && /[?&]lesson=/.test(search));

/** The views that list material and show no run. */
export type IndexView = 'learn' | 'practice' | 'teach' | 'grade';

export const getIndexPage = (view: IndexView): 'learn' | 'teach' =>
  view === 'teach' || view === 'grade' ? 'teach' : 'learn';

export const findIndexView = ({ hash }: Pick<Location, 'hash'>): IndexView | null =>
  (/^#(learn|practice|teach|grade)=?(&|$)/.exec(hash)?.[1] as IndexView | undefined) ?? null;

export const CODE_FRAGMENT = '#code';

/** True if the URL names something that the link of a run could not bring back. */
export const namesPageOrMaterial = (location: Pick<Location, 'hash' | 'search'>): boolean =>
  isLessonUrl(location) ||
  findIndexView(location) !== null ||
  location.hash === CODE_FRAGMENT ||
  findAssignmentId(location) !== null;

/** Returns the ID in a link such as `#assignment=bully`, or null for any other link. */
export const findAssignmentId = ({ hash }: Pick<Location, 'hash'>): string | null =>
  /^#assignment=([^&]*)/.exec(hash)?.[1] ?? null;

/** A program's run has the same URL on Simulate and on Code, so its history entry says which it was. */
export interface RunHistoryState {
  readonly showsCode: boolean;
}

export const readRunHistoryState = (): Partial<RunHistoryState> =>
  (window.history.state as RunHistoryState | null) ?? {};

/** Marks a run's fragment as containing a lab's code. `lab` is a built-in assignment's ID, or empty for a file. */
export const addLabToFragment = (run: string, lab: string | undefined): string =>
  lab === undefined ? run : `${run}&lab=${lab}`;

export function splitLabFragment(fragment: string): {
  readonly run: string;
  readonly lab: string | undefined;
} {
  const [run = '', lab] = fragment.split('&lab=');
  return { run, lab };
}

export const getLabFragment = (lab: string): string =>
  lab === '' ? CODE_FRAGMENT : `#assignment=${lab}`;

/** Returns what others may see of a fragment: in place of a lab's run, only its assignment. */
export function hideLabCode(fragment: string): string {
  const { lab } = splitLabFragment(fragment);
  return lab === undefined ? fragment : getLabFragment(lab);
}

/** Returns the URL that was written, including a lab's run, which is in the history entry and not in the address bar. */
export function readPageUrl(): URL {
  const state = window.history.state as { readonly labRun?: string } | null;
  return new URL(state?.labRun ?? window.location.href, window.location.href);
}

/** Changes the URL without opening anything. `push` adds a history entry. */
export function writePageUrl(
  how: 'push' | 'replace',
  url: string,
  state: object | null = null,
): void {
  // A frame shares the browser's Back button with the LMS.
  if (isScormPackage) return;
  const shown = url.replace(/#.*/s, hideLabCode);
  const entry = shown === url ? state : { ...state, labRun: url.slice(url.indexOf('#')) };
  try {
    if (how === 'push') window.history.pushState(entry, '', shown);
    else window.history.replaceState(entry, '', shown);
    knownUrl = readPageUrl().href;
  } catch {
    // Browsers throw if history is updated too often. The next write corrects the URL.
  }
}

function repairPageUrl(): void {
  const { href, hash } = window.location;
  const repaired = repairFragment(hash);
  if (repaired !== hash) writePageUrl('replace', href.slice(0, -hash.length) + repaired);
}

/**
 * Calls `listener` with the previous URL, once each time the user goes to another URL of this page.
 * The current URL and each later one are repaired first.
 */
export function listenForNavigation(listener: (previousUrl: string) => void): void {
  repairPageUrl();
  knownUrl = readPageUrl().href;
  const handleChange = (): void => {
    const previousUrl = knownUrl ?? '';
    repairPageUrl();
    knownUrl = readPageUrl().href;
    if (knownUrl !== previousUrl) listener(previousUrl);
  };
  window.addEventListener('hashchange', handleChange);
  window.addEventListener('popstate', handleChange);
}
