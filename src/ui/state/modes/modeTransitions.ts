/** What a page can have open, and which event leads from one mode to which. Has no side effects. */
import type { Scenario } from '../../../scenario/types';

/** The part of a comparison that the modes need. */
export interface ClosableComparison {
  /** Stops the comparison's playback and subscriptions. */
  readonly close: () => void;
}

export type PageId = 'simulate' | 'learn' | 'code' | 'teach';

/** The modes that show one run, and that a comparison can return to. */
export type SingleRunMode =
  | { readonly kind: 'run' | 'exercise' | 'program' }
  | {
      readonly kind: 'counterexample';
      readonly property: string;
      /** True if the user had left the explanation when a comparison began. */
      readonly isExplored?: boolean;
    };

export interface LessonMode<Comparison> {
  /** Practice, and an author's preview of homework, are lessons. */
  readonly kind: 'lesson' | 'homework';
  /** The page that shows the lesson, and that the user returns to. A draft's preview stays on Simulate. */
  readonly page: Exclude<PageId, 'code'>;
  /** The URL that names the lesson. Null if the page's URL holds the run of the current scene. */
  readonly url: string | null;
  /** The clusters that the current scene compares. */
  readonly comparison: Comparison | null;
}

export type Mode<Comparison = ClosableComparison> =
  | SingleRunMode
  | LessonMode<Comparison>
  | {
      readonly kind: 'comparison';
      readonly comparison: Comparison;
      readonly previous: SingleRunMode;
    };

/**
 * `open`: the user chose something else. `revise`: the user changed what is open, for example its
 * seed or its code, or undid such a change. `scene`: the lesson shows one of its own runs.
 */
export type OpenCause = 'open' | 'revise' | 'scene';

export type ModeEvent<Comparison = ClosableComparison> =
  | { readonly type: 'openRun'; readonly scenario: Scenario; readonly cause: OpenCause }
  | { readonly type: 'explain'; readonly property: string }
  | { readonly type: 'compare'; readonly comparison: Comparison; readonly cause: OpenCause }
  | { readonly type: 'closeComparison' }
  /** Another `App` is shown. `cause` is set if a run has opened there. */
  | { readonly type: 'hide'; readonly cause?: OpenCause | undefined }
  | ({ readonly type: 'openLesson' } & Pick<LessonMode<Comparison>, 'kind' | 'page' | 'url'>);

export interface ModeTransition<Comparison> {
  readonly next: Mode<Comparison>;
  /** True if what the current mode owns must be disposed of, even if `next` is of the same kind. */
  readonly isLeaving: boolean;
}

export const isLessonMode = <C>(mode: Mode<C>): mode is LessonMode<C> =>
  mode.kind === 'lesson' || mode.kind === 'homework';

/** True for the modes that add nothing to the page's usual layout. */
export const isPlainMode = ({ kind }: Mode<unknown>): boolean =>
  kind === 'run' || kind === 'exercise';

export function getModePage(mode: Mode<unknown>): PageId {
  if (mode.kind === 'comparison') return getModePage(mode.previous);
  return isLessonMode(mode) ? mode.page : mode.kind === 'program' ? 'code' : 'simulate';
}

export const getModeComparison = <C>(mode: Mode<C>): C | null =>
  'comparison' in mode ? mode.comparison : null;

/** Returns the mode in which Simulate shows a scenario. */
export function getScenarioMode({ view, timing, branch }: Scenario): SingleRunMode {
  if (view?.explain !== undefined) return { kind: 'counterexample', property: view.explain };
  return { kind: timing === 'textbook' && branch === undefined ? 'exercise' : 'run' };
}

const stayIn = <C>(next: Mode<C>): ModeTransition<C> => ({ next, isLeaving: false });
const leaveFor = <C>(next: Mode<C>): ModeTransition<C> => ({ next, isLeaving: true });

function openRun<C>(
  mode: Mode<C>,
  { scenario, cause }: Extract<ModeEvent<C>, { type: 'openRun' }>,
): ModeTransition<C> {
  if (isLessonMode(mode)) return stayIn<C>({ ...mode, comparison: null });
  if (mode.kind === 'program') return stayIn(mode);
  if (getModePage(mode) === 'code') return leaveFor({ kind: 'program' });
  const next = getScenarioMode(scenario);
  return cause === 'revise' && isPlainMode(mode) ? stayIn(next) : leaveFor(next);
}

/** `isExplaining` says whether an explanation is shown. An event that does not apply changes nothing. */
export function getModeTransition<C>(
  mode: Mode<C>,
  event: ModeEvent<C>,
  isExplaining: boolean,
): ModeTransition<C> {
  switch (event.type) {
    case 'openRun':
      return openRun(mode, event);
    case 'explain':
      // The editor and lessons show an explanation without giving up their place.
      return isPlainMode(mode) || mode.kind === 'counterexample'
        ? stayIn({ kind: 'counterexample', property: event.property })
        : stayIn(mode);
    case 'compare': {
      const { comparison } = event;
      if (isLessonMode(mode)) return stayIn({ ...mode, comparison });
      if (mode.kind === 'comparison') return leaveFor({ ...mode, comparison });
      const previous =
        mode.kind === 'counterexample' ? { ...mode, isExplored: !isExplaining } : mode;
      return leaveFor({ kind: 'comparison', comparison, previous });
    }
    case 'closeComparison':
      if (isLessonMode(mode)) return stayIn<C>({ ...mode, comparison: null });
      return mode.kind === 'comparison' ? leaveFor(mode.previous) : stayIn(mode);
    case 'openLesson': {
      const { kind, page, url } = event;
      return leaveFor<C>({ kind, page, url, comparison: null });
    }
    case 'hide':
      return isLessonMode(mode) ? leaveFor({ kind: 'run' }) : stayIn(mode);
  }
}
