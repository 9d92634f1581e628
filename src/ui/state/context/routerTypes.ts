/** The interface through which features change what is shown. `app/router/createRouter.ts` implements it. */
import type { StoreApi } from 'zustand/vanilla';
import type { OpenCause } from '../modes/modeTransitions';
import type { ActiveLesson, LessonInstance, ReviewPlan } from '../stores/lessonStore';
import type { Branch } from '../stores/branchStore';
import type { ReplacedRun } from '../stores/runViewSettingsStore';

/** Three pages and the branch each own an `App`. That of Learn plays all lessons, including lectures and previews. */
export type AppId = Branch['origin'] | 'branch';

/** Shows what has been loaded, in one synchronous step. */
export type Commit<T = unknown> = () => T;

/** What a history entry knows besides its URL. It is there after Back or a reload, but not for a new link. */
export interface HistoryEntry {
  /** A program's run has the same URL on Simulate and on Code. */
  readonly showsCode?: boolean;
  /** The entry of My scenarios that the run continues. */
  readonly savedId?: string | null;
  /** Set if the URL is that of a branch. */
  readonly branch?: Branch;
  readonly replacedRun?: ReplacedRun | null;
  /** Set in the copy of an entry that a dialog has added. The original has the same number in `coveredBy`. */
  readonly covers?: number | undefined;
  readonly coveredBy?: number;
  /** The title of the lesson. */
  readonly lesson?: string;
  /** Opens it without its saved place and answers. */
  readonly startsOver?: boolean;
  /** The index of its scene. */
  readonly at?: number;
  readonly practice?: Pick<ActiveLesson, 'at' | 'tried' | 'responses'> &
    Pick<LessonInstance, 'earlierResults' | 'misses'>;
  readonly review?: Pick<ActiveLesson, 'tried' | 'responses'> & { readonly plan: ReviewPlan };
}

export interface Router<App> {
  readonly apps: Readonly<Record<AppId, App>>;
  readonly shown: Omit<StoreApi<AppId>, 'setState'>;
  /** Aborts the previous load, and commits this one. Resolves to null if it is aborted in turn. */
  readonly open: <T>(load: (signal: AbortSignal) => Promise<Commit<T>>) => Promise<T | null>;
  /** Shows an `App` at once, and aborts what is loading. Pass `cause` if a run has just opened in it. */
  readonly show: (id: AppId, cause?: OpenCause) => void;
  /**
   * Covers the shown `App` with that of the branch, which has its run already. `resume` keeps the
   * undo history, and `revisit` is for a branch whose history entry is the current one.
   */
  readonly showBranch: (
    details: Pick<Branch, 'start' | 'undetecting'>,
    how?: 'resume' | 'revisit',
  ) => void;
  /** The branch that the user has returned from, until the run that it covered changes, or has left for a list. */
  readonly getLeftBranch: () => Branch | null;
  /** Uncovers the `App` that the branch came from. Returns false outside a branch. */
  readonly leaveBranch: () => boolean;
  /** Brings the current history entry up to date, and adds one for the run that `showRun` shows. */
  readonly returnTo: (showRun: Commit) => Promise<void>;
  /** Shows the run that Simulate has, and puts it back into the URL. */
  readonly returnToSimulate: () => void;
  /** Gives an `App` the default run. */
  readonly clear: (id: AppId) => void;
  readonly readEntry: () => HistoryEntry;
  /** Changes the URL of what is shown. Does nothing if the user has gone on to another URL. */
  readonly writeUrl: (how: 'push' | 'replace', url: string, entry?: HistoryEntry) => void;
  /** Leaves the error page for what was open before, or else for the last run stored in this browser. */
  readonly keepWork: () => Promise<void>;
  readonly hasWork: () => boolean;
}
