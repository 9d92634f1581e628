/**
 * A lesson being edited. Unlike a lesson document, its scenes have keys and its texts may be empty.
 * `draftToLesson` omits the unfinished parts on export.
 */
import { newKey } from '../../lib/newKey';
import type { Lesson, Moment, Question, Scene, Task } from '../../../lessons';
import { lessonShape, withSlots } from '../../../lessons';
import { ABOUT_POINTS_MAX, LABEL_POINTS_MAX, NOTES_POINTS_MAX } from '../../../scenario/limits';

export interface DraftScene extends Scene {
  /** Stable identity of the scene across edits. */
  readonly key: string;
  /** `until` as it was before a question or task moved it; null if it was not set. */
  readonly previousEnd?: Moment | null;
}

export interface Draft extends Omit<Lesson, 'v' | 'scenes'> {
  readonly scenes: readonly DraftScene[];
}

export const EMPTY: Draft = { title: '', scenes: [] };

/** Converts a lesson to an editable draft. Pass `keys` to reuse the scenes' previous keys. */
export function draftOf({ v: _v, ...lesson }: Lesson, keys: readonly string[] = []): Draft {
  const fits = new Set(keys).size === lesson.scenes.length;
  const scenes = lesson.scenes.map((scene, at) => ({
    ...scene,
    key: (fits ? keys[at] : undefined) ?? newKey(),
  }));
  return { ...lesson, scenes };
}

/** Fallback titles for an untitled lesson or scene. */
export interface Names {
  readonly lesson: string;
  readonly scene: (number: number) => string;
}

/** Control characters and lone surrogates, which lesson documents must not contain. */
const UNSEEN = /[^\P{Cc}\n\t]|\p{Cs}/gu;

/** Removes invalid characters from user input and truncates it to `max` code points. */
export function typed(text: string, max: number): string {
  const whole = text.replaceAll('\r\n', '\n').replace(UNSEEN, '');
  return whole.length <= max ? whole : [...whole].slice(0, max).join('');
}

/** Like `sanitizeText`, but also replaces line breaks and tabs with spaces. */
export const typedLine = (text: string, max: number): string =>
  typed(text.replaceAll(/[\r\n\t]+/g, ' '), max);

const cleaned = (text: string, max: number): string => typed(text.trim(), max);

const label = (text: string): string => cleaned(text.replaceAll(/\s+/g, ' '), LABEL_POINTS_MAX);

type Say = (text: string) => string;

/** Returns null unless the question has a text and at least two non-empty answers. */
function questionOf({ text, options }: Question, say: Say): Question | null {
  const told = options
    .map((option) => ({ ...option, text: say(option.text), because: say(option.because) }))
    .filter((option) => option.text !== '');
  return say(text) === '' || told.length < 2 ? null : { text: say(text), options: told };
}

function taskOf({ text, hint, done, ...task }: Task, say: Say): Task | null {
  if (say(text) === '') return null;
  return { ...task, text: say(text), ...told({ hint, done }, say) };
}

/** Transforms each text and drops the empty ones. */
function told<K extends string>(
  texts: { readonly [key in K]?: string | undefined },
  say: Say,
): { [key in K]?: string } {
  const said = Object.entries(texts as { readonly [key: string]: string | undefined })
    .map(([key, text = '']) => [key, say(text)] as const)
    .filter(([, text]) => text !== '');
  return Object.fromEntries(said) as { [key in K]?: string };
}

/** Appends a number to `wanted` if that title is already taken. */
function apart(wanted: string, others: readonly string[]): string {
  let name = wanted;
  for (let number = 2; others.includes(name); number++) {
    const end = ` (${number})`;
    name = [...wanted].slice(0, LABEL_POINTS_MAX - end.length).join('') + end;
  }
  return name;
}

/** Returns the scene titles for export, with no empty or duplicate titles. */
function titlesOf({ scenes }: Draft, names: Names): readonly string[] {
  const titles: string[] = [];
  for (const [at, { title }] of scenes.entries()) {
    titles.push(apart(label(title) || names.scene(at + 1), titles));
  }
  return titles;
}

/**
 * Builds a valid lesson from any draft. `slots` maps each scene key to the metrics of its run. Any
 * other name in double braces is treated as plain text.
 */
export function lessonOf(
  draft: Draft,
  slots: ReadonlyMap<string, readonly string[]>,
  names: Names,
): Lesson {
  const titles = titlesOf(draft, names);
  const scenes = draft.scenes.map(
    ({ key, previousEnd: _, say, notes, ask, task, part, ...scene }, at): Scene => {
      const known = slots.get(key) ?? [];
      const prose: Say = (text) => withSlots(cleaned(text, ABOUT_POINTS_MAX), known);
      const asked = ask && questionOf(ask, prose);
      const set = task && taskOf(task, prose);
      const seeable = asked && {
        ...asked,
        options: asked.options.map(({ see, ...option }) => ({
          ...option,
          ...(see !== undefined && titles.includes(see) && { see }),
        })),
      };
      return {
        ...scene,
        title: titles[at] as string,
        ...told({ part }, label),
        ...told({ say }, prose),
        ...(seeable && { ask: seeable }),
        ...(set && { task: set }),
        ...told({ notes }, (text) => withSlots(cleaned(text, NOTES_POINTS_MAX), known)),
      };
    },
  );
  const plain: Say = (text) => withSlots(cleaned(text, ABOUT_POINTS_MAX), []);
  const { about, end } = draft;
  return {
    v: 1,
    title: label(draft.title) || names.lesson,
    ...told({ about }, plain),
    scenes,
    ...told({ end }, plain),
  };
}

/**
 * Parses a draft with no scenes, which is not yet a valid lesson. Returns null if it is corrupt.
 */
function readEmpty(lesson: unknown): Draft | null {
  const { title, about, end } = (lesson ?? {}) as { readonly [key: string]: unknown };
  if (typeof title !== 'string') return null;
  return {
    ...EMPTY,
    title,
    ...(typeof about === 'string' && { about }),
    ...(typeof end === 'string' && { end }),
  };
}

/** Parses a stored draft. Returns null if the text is not a valid draft. */
export function readDraft(text: string): Draft | null {
  let found: unknown;
  try {
    found = JSON.parse(text);
  } catch {
    return null;
  }
  if (typeof found !== 'object' || found === null) return null;
  const { keys, lesson, previousEnds } = found as { readonly [name: string]: unknown };
  if (!Array.isArray(keys) || !keys.every((key) => typeof key === 'string')) return null;
  if (keys.length === 0) return readEmpty(lesson);
  const shape = lessonShape(lesson, 'file');
  if (!shape.ok) return null;
  const draft = draftOf(shape.value, keys);
  const ends = new Map<string, unknown>(Object.entries(previousEnds ?? {}));
  return {
    ...draft,
    scenes: draft.scenes.map((scene) => addPreviousEnd(scene, ends.get(scene.key))),
  };
}

/** Ignores a stored value that is not a valid `until`. */
function addPreviousEnd(scene: DraftScene, until: unknown): DraftScene {
  if (until === undefined) return scene;
  if (until === null) return { ...scene, previousEnd: null };
  const scenes = [{ title: '', scenario: scene.scenario, until }];
  const shape = lessonShape({ v: 1, title: '', scenes }, 'file');
  const previousEnd = shape.ok ? shape.value.scenes[0]?.until : undefined;
  return previousEnd === undefined ? scene : { ...scene, previousEnd };
}

/** The inverse of `parseDraft`. */
export function draftText({ scenes, ...draft }: Draft): string {
  const keys = scenes.map(({ key }) => key);
  const lesson = {
    v: 1,
    ...draft,
    scenes: scenes.map(({ key: _, previousEnd: _end, ...scene }) => scene),
  };
  const previousEnds = Object.fromEntries(scenes.map(({ key, previousEnd }) => [key, previousEnd]));
  return JSON.stringify({ keys, lesson, previousEnds });
}
