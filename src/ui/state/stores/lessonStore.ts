/**
 * The lesson that stands on a stage, and how far its scene has come. Slow state: written by `conductor.ts`, read by
 * whoever makes room for a lesson or keeps an answer to itself.
 */
import type { StoreApi } from 'zustand/vanilla';
import { createStore } from 'zustand/vanilla';
import type { LoadedLesson, Rehearsal } from '../../../lessons';
import type { Deed, Scenario } from '../../../scenario/types';
import type { Playhead } from '../../../session/types';
import type { BesideRun } from './comparedRun';
import type { Tried } from './places';

/**
 * `opens`: the run of the scene is being made; `stands`: it waits for the person; `plays`: it is on its way to the
 * end of the scene; `seen`: that was reached, or the task is done; `failed`: there is no run to show.
 */
export type Phase = 'opens' | 'stands' | 'plays' | 'seen' | 'failed';

export interface Standing {
  readonly loaded: LoadedLesson;
  /** Under which its place is kept on this device. */
  readonly id: string;
  /** Index of the scene; after the last one: the end of the lesson. */
  readonly at: number;
  readonly phase: Phase;
  /** The scene as it goes when nobody touches it; null: not known yet. */
  readonly run: Rehearsal | null;
  /** The scenario that stands on the stage for it: it ends with the scene, or where the question is asked. */
  readonly onStage: Scenario | null;
  /** Index of the option that was chosen; null: none was, or a room was asked. */
  readonly chosen: number | null;
  /** The right answer may be said once the scene was seen: somebody has answered, or a lecturer wants it said. */
  readonly revealed: boolean;
  /** Where the scene was over, once it is seen and the playhead is there; nothing after it is shown. */
  readonly end: Playhead | null;
  /** Why the task worked, with the figures of the run that solved it; null: not solved, or nothing is said. */
  readonly solved: string | null;
  /** Which questions were right at the first try. */
  readonly tried: Tried;
  /** Index of the question that somebody left to see what explains it. */
  readonly asker: number | null;
}

/** The run that was open before the lesson, to come back to. */
export interface Before {
  readonly scenario: Scenario;
  /** With all that was done in it. */
  readonly whole: Scenario;
  readonly place: Playhead;
  /** What it was compared with. */
  readonly beside: readonly BesideRun[];
}

export interface LessonState {
  /** One is on its way: its place is kept free. */
  readonly coming: boolean;
  readonly standing: Standing | null;
  readonly before: Before | null;
  /** The one that stands in the address of the page; null: a run does. */
  readonly addressed: LoadedLesson | null;
  /** A lesson is being written; what is played stands before it. */
  readonly writing: boolean;
}

export type LessonStore = StoreApi<LessonState>;

export function createLesson(): LessonStore {
  return createStore<LessonState>(() => ({
    coming: false,
    standing: null,
    before: null,
    addressed: null,
    writing: false,
  }));
}

/** True while a lesson has the place at the right of the stage. */
export const hasPlace = ({ coming, standing, writing }: LessonState): boolean =>
  coming || standing !== null || writing;

/** True while the address of the page is that of the lesson on the stage, and of no run. */
export const isAddressed = ({ standing, addressed }: LessonState): boolean =>
  standing !== null && standing.loaded === addressed;

/** True while one is written there and none played. */
export const isWritten = ({ standing, writing }: LessonState): boolean =>
  writing && standing === null;

/** Keeps the place free while a lesson is loaded. */
export async function keepFree(store: LessonStore, loading: Promise<void>): Promise<void> {
  store.setState({ coming: true });
  try {
    await loading;
  } finally {
    store.setState({ coming: false });
  }
}

/**
 * True while the caption keeps to what happened: that a scene is over is no dead end, and what cannot go on by itself
 * may be the very thing that is asked.
 */
export function isTold({ standing }: LessonState): boolean {
  if (standing === null) return false;
  const { phase, loaded, at } = standing;
  return phase === 'opens' || loaded.lesson.scenes[at]?.task === undefined;
}

/** Deeds after which a person wants to choose what comes next: time stands still. */
const HOLDS: readonly Deed['do'][] = ['hold', 'choose'];

/** True if the run plays on after a deed: in a task one waits for what comes of it, and nobody should look for Play. */
export function playsOnAfter({ standing }: LessonState, deed: Deed): boolean {
  if (standing === null || HOLDS.includes(deed.do)) return false;
  const { phase, loaded, at } = standing;
  return phase !== 'seen' && loaded.lesson.scenes[at]?.task !== undefined;
}

/** True if the playhead stands where the scene was over, though more happens at that very instant. */
export function isThrough({ standing }: LessonState, { event, us }: Playhead): boolean {
  const end = standing?.end ?? null;
  return end !== null && event >= end.event && us >= end.us;
}

/** True while a question waits for its answer: time stands still. */
export function isAsked({ phase, loaded, at }: Standing): boolean {
  return phase === 'stands' && loaded.lesson.scenes[at]?.ask !== undefined;
}

/** What runs, ending when its own document says and not with the scene. */
export function asWritten(store: LessonStore, scenario: Scenario): Scenario {
  const { run = null } = store.getState().standing ?? {};
  if (run === null) return scenario;
  const { untilMs: _scene, ...rest } = scenario;
  const { untilMs } = run.scene.scenario;
  return { ...rest, ...(untilMs !== undefined && { untilMs }) };
}
