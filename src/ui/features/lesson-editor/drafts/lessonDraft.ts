/**
 * A lesson being edited. Unlike a lesson document, its scenes have keys and its texts may be empty.
 * `draftToLesson` omits the unfinished parts on export.
 * A part names its source scene by key, and gets `sameRunAs` only on export. A stored draft must
 * pass the lesson schema, or it cannot be read back, so forms write only valid values.
 * `checkDraft.ts` finds the other problems.
 */
import { listShownLinks } from '../../../../lessons/sceneLinks';
import { generateRandomId } from '../../../lib/randomId';
import type {
  Lesson,
  SceneBoundary,
  LessonQuestion,
  LessonScene,
  LessonTask,
} from '../../../../lessons';
import { parseLessonSchema, escapeUnknownPlaceholders } from '../../../../lessons';
import { listScenesSharingRun } from '../../../../lessons/templates/sceneGroups';
import {
  MAX_DESCRIPTION_CODE_POINTS,
  MAX_LABEL_CODE_POINTS,
  MAX_NOTES_CODE_POINTS,
} from '../../../../scenario/limits';

const STOP_CHANGES = ['changed', 'missing', 'answer', 'commentChanged', 'commentMissing'] as const;

export interface DraftScene extends Omit<LessonScene, 'sameRunAs'> {
  /** Stable identity of the scene across edits. */
  readonly key: string;
  /**
   * The lesson scene's end (`until`) before a question or task was added. Null if the scene had no
   * explicit end.
   */
  readonly previousEnd?: SceneBoundary | null;
  /** Stands for `sameRunAs`, because a title can be empty or repeated while it is being edited. */
  readonly sourceKey?: string;
  /** Identifies the ready-made question that this scene is a copy of, or says that it was added for a question or for an exercise's answer. */
  readonly origin?: string;
  /** Says how an edit of the run has changed the scene's end or its answer, until the author has checked it. */
  readonly stop?: (typeof STOP_CHANGES)[number];
}

export interface LessonDraft extends Omit<Lesson, 'v' | 'scenes'> {
  readonly scenes: readonly DraftScene[];
}

export const EMPTY_LESSON_DRAFT: LessonDraft = { title: '', scenes: [], variants: {} };

const hasTemplates = (scenes: readonly LessonScene[]): boolean =>
  scenes.some(({ vary }) => vary !== undefined);

/** Makes the draft new material, with its own variants, saved answers and grading, whatever its title. */
export const giveNewIdentity = (draft: LessonDraft): LessonDraft => ({
  ...draft,
  seed: generateRandomId(),
  ...(draft.variants && { variants: {} }),
});

export const createHomeworkDraft = (): LessonDraft =>
  giveNewIdentity({ ...EMPTY_LESSON_DRAFT, mode: 'homework' });

/** Converts a lesson to an editable draft. Pass `keys` to reuse the scenes' previous keys. */
export function lessonToDraft(document: Lesson, keys: readonly string[] = []): LessonDraft {
  const { v: _v, ...lesson } = document;
  const fits = new Set(keys).size === lesson.scenes.length;
  const sceneKeys = lesson.scenes.map(
    (_, at) => (fits ? keys[at] : undefined) ?? generateRandomId(),
  );
  const scenes = lesson.scenes.map((given, at): DraftScene => {
    const { sameRunAs: _, ...scene } = given;
    const [source = given] = listScenesSharingRun(document, given);
    const sourceKey = sceneKeys[lesson.scenes.indexOf(source)] as string;
    return {
      ...scene,
      key: sceneKeys[at] as string,
      ...(source !== given && { sourceKey, scenario: source.scenario }),
    };
  });
  // Templates without `variants` may have been handed out, and pools would give their students other instances.
  return { ...(!hasTemplates(scenes) && { variants: {} }), ...lesson, scenes };
}

/** Fallback titles for an untitled lesson or scene. */
export interface DefaultLessonTitles {
  readonly lesson: string;
  readonly scene: (number: number) => string;
}

/** Control characters and lone surrogates, which lesson documents must not contain. */
const INVALID_CHARACTERS = /[^\P{Cc}\n\t]|\p{Cs}/gu;

/** Removes invalid characters from user input and truncates it to `max` code points. */
export function sanitizeLessonText(text: string, max: number): string {
  const sanitized = text.replaceAll('\r\n', '\n').replace(INVALID_CHARACTERS, '');
  return sanitized.length <= max ? sanitized : [...sanitized].slice(0, max).join('');
}

/** Like `sanitizeLessonText`, but also replaces line breaks and tabs with spaces. */
export const sanitizeSingleLineText = (text: string, max: number): string =>
  sanitizeLessonText(text.replaceAll(/[\r\n\t]+/g, ' '), max);

const trimAndSanitize = (text: string, max: number): string => sanitizeLessonText(text.trim(), max);

export const sanitizeLabel = (text: string): string =>
  trimAndSanitize(text.replaceAll(/\s+/g, ' '), MAX_LABEL_CODE_POINTS);

type TextTransform = (text: string) => string;

const isFilledIn = ({ text }: { readonly text: string }): boolean => text.trim() !== '';

/** A question needs a text, and multiple choice also needs two options with a text. */
export function isQuestionComplete(ask: LessonQuestion): boolean {
  return (
    isFilledIn(ask) && (ask.options === undefined || ask.options.filter(isFilledIn).length >= 2)
  );
}

/** Prepares a question for export. Returns null if it is incomplete. */
function finalizeQuestion(ask: LessonQuestion, say: TextTransform): LessonQuestion | null {
  if (!isQuestionComplete(ask)) return null;
  const text = say(ask.text);
  if (ask.options === undefined) {
    const { because, shortText, shortBecause, ...question } = ask;
    return { ...question, text, ...nonEmpty({ because, shortText, shortBecause }, say) };
  }
  const options = ask.options.filter(isFilledIn).map(({ shortText, shortBecause, ...option }) => ({
    ...option,
    text: say(option.text),
    ...(option.because !== undefined && { because: say(option.because) }),
    ...nonEmpty({ shortText, shortBecause }, say),
  }));
  const { shortText, ...question } = ask;
  return { ...question, text, options, ...nonEmpty({ shortText }, say) };
}

function finalizeTask(
  { text, hint: first = '', moreHints: later = [], done, ...task }: LessonTask,
  say: TextTransform,
): LessonTask | null {
  if (say(text) === '') return null;
  const [hint, ...more] = [first, ...later].filter((one) => say(one) !== '');
  return {
    ...task,
    text: say(text),
    ...nonEmpty({ hint, done }, say),
    ...(more.length > 0 && { moreHints: more.map(say) }),
  };
}

/** Transforms each text and drops the empty ones. */
function nonEmpty<K extends string>(
  texts: { readonly [key in K]?: string | undefined },
  say: TextTransform,
): { [key in K]?: string } {
  const entries = Object.entries(texts as { readonly [key: string]: string | undefined })
    .map(([key, text = '']) => [key, say(text)] as const)
    .filter(([, text]) => text !== '');
  return Object.fromEntries(entries) as { [key in K]?: string };
}

/** Appends a number to `wanted` if that title is already taken. */
export function makeUniqueTitle(wanted: string, others: readonly string[]): string {
  let name = wanted;
  for (let number = 2; others.includes(name); number++) {
    const end = ` (${number})`;
    name = [...wanted].slice(0, MAX_LABEL_CODE_POINTS - end.length).join('') + end;
  }
  return name;
}

/** Returns the scene titles for export, with no empty or duplicate titles. */
function getUniqueSceneTitles(
  { scenes }: LessonDraft,
  names: DefaultLessonTitles,
): readonly string[] {
  const titles: string[] = [];
  for (const [at, { title }] of scenes.entries()) {
    titles.push(makeUniqueTitle(sanitizeLabel(title) || names.scene(at + 1), titles));
  }
  return titles;
}

/**
 * Builds a valid lesson from any draft. `slots` lists, for each scene key, the metric names that
 * may be used as `{{placeholders}}`. Other names in double braces stay plain text.
 */
export function draftToLesson(
  draft: LessonDraft,
  slots: ReadonlyMap<string, readonly string[]>,
  names: DefaultLessonTitles,
): Lesson {
  const titles = getUniqueSceneTitles(draft, names);
  const plain: TextTransform = (text) =>
    escapeUnknownPlaceholders(trimAndSanitize(text, MAX_DESCRIPTION_CODE_POINTS), []);
  const scenes = draft.scenes.map(
    (
      {
        key,
        previousEnd: _,
        origin: _origin,
        stop: _stop,
        sourceKey,
        say,
        caption,
        shortSay,
        notes,
        ask,
        task,
        freePlay,
        part,
        rules = [],
        table,
        links = [],
        until,
        ...scene
      },
      at,
    ): LessonScene => {
      const known = slots.get(key) ?? [];
      const prose: TextTransform = (text) =>
        escapeUnknownPlaceholders(trimAndSanitize(text, MAX_DESCRIPTION_CODE_POINTS), known);
      const question = ask && finalizeQuestion(ask, prose);
      const finalTask = task && finalizeTask(task, prose);
      const finalRules = rules.map(plain).filter(Boolean);
      const sameRunAs = titles[draft.scenes.findIndex((one) => one.key === sourceKey)];
      const withValidReferences =
        question?.options === undefined
          ? question
          : {
              ...question,
              options: question.options.map(({ see, ...option }) => ({
                ...option,
                ...(see !== undefined && titles.includes(see) && { see }),
              })),
            };
      const texts = {
        ...nonEmpty({ say, shortSay }, prose),
        ...(table && { table: table.map(plain).filter(Boolean) }),
      };
      const shownLinks = listShownLinks({ ...texts, links });
      return {
        ...scene,
        title: titles[at] as string,
        ...(sameRunAs !== undefined && { sameRunAs }),
        ...nonEmpty({ part }, sanitizeLabel),
        ...texts,
        ...(shownLinks.length > 0 && { links: shownLinks }),
        ...nonEmpty({ caption }, (text) => trimAndSanitize(text, MAX_DESCRIPTION_CODE_POINTS)),
        // A scene with rules does not play. The draft keeps its end, in case they are removed.
        ...(finalRules.length > 0 ? { rules: finalRules } : until && { until }),
        ...(withValidReferences && { ask: withValidReferences }),
        ...(finalTask && { task: finalTask }),
        ...(freePlay && question && { freePlay }),
        ...nonEmpty({ notes }, (text) =>
          escapeUnknownPlaceholders(trimAndSanitize(text, MAX_NOTES_CODE_POINTS), known),
        ),
      };
    },
  );
  const { about, end, mode, seed, variants } = draft;
  return {
    v: 1,
    title: sanitizeLabel(draft.title) || names.lesson,
    ...nonEmpty({ about }, plain),
    ...(mode !== undefined && { mode }),
    ...(seed !== undefined && { seed }),
    scenes,
    ...nonEmpty({ end }, plain),
    ...(variants && hasTemplates(scenes) && { variants }),
  };
}

/**
 * Parses a draft with no scenes, which is not yet a valid lesson. Returns null if it is corrupt.
 */
function parseEmptyDraft(lesson: unknown): LessonDraft | null {
  const { title, about, end, mode, seed } = (lesson ?? {}) as { readonly [key: string]: unknown };
  if (typeof title !== 'string') return null;
  return {
    ...EMPTY_LESSON_DRAFT,
    title,
    ...(typeof about === 'string' && { about }),
    ...(typeof end === 'string' && { end }),
    ...(mode === 'homework' && { mode }),
    ...(typeof seed === 'string' && { seed }),
  };
}

/** `sameRuns` has, by the index of each scene that is stored without its run, the index of a scene with it. */
function restoreRuns(lesson: unknown, sameRuns: unknown): unknown {
  const { scenes } = (lesson ?? {}) as { readonly scenes?: unknown };
  if (!Array.isArray(scenes)) return lesson;
  const sources = new Map<string, number>(Object.entries(sameRuns ?? {}));
  const restored = scenes.map((scene: object, at) => {
    const source: Partial<LessonScene> | undefined = scenes[sources.get(String(at)) ?? -1];
    return source ? { ...scene, scenario: source.scenario } : scene;
  });
  return { ...(lesson as object), scenes: restored };
}

/** Parses a stored draft. Returns null if the text is not a valid draft. */
export function parseLessonDraft(text: string): LessonDraft | null {
  let found: unknown;
  try {
    found = JSON.parse(text);
  } catch {
    return null;
  }
  if (typeof found !== 'object' || found === null) return null;
  const { keys, lesson, sameRuns, previousEnds, sourceKeys, origins, stops } = found as {
    readonly [name: string]: unknown;
  };
  if (!Array.isArray(keys) || !keys.every((key) => typeof key === 'string')) return null;
  if (keys.length === 0) return parseEmptyDraft(lesson);
  const shape = parseLessonSchema(restoreRuns(lesson, sameRuns), 'file');
  if (!shape.ok) return null;
  const draft = lessonToDraft(shape.value, keys);
  const scenes = draft.scenes.map((scene, at): DraftScene => {
    const [end, sourceKey, origin, stop] = [previousEnds, sourceKeys, origins, stops].map((byKey) =>
      new Map<string, unknown>(Object.entries(byKey ?? {})).get(scene.key),
    );
    const change = STOP_CHANGES.find((one) => one === stop);
    const source = draft.scenes.slice(0, at).find(({ key }) => key === sourceKey);
    return {
      ...addPreviousEnd(scene, end),
      ...(source && { sourceKey: source.key }),
      ...(typeof origin === 'string' && { origin }),
      ...(change && { stop: change }),
    };
  });
  return { ...draft, scenes };
}

/** Restores a lesson scene's `previousEnd` from storage. An invalid stored value is ignored. */
function addPreviousEnd(scene: DraftScene, until: unknown): DraftScene {
  if (until === undefined) return scene;
  if (until === null) return { ...scene, previousEnd: null };
  const scenes = [{ title: '', scenario: scene.scenario, until }];
  const shape = parseLessonSchema({ v: 1, title: '', scenes }, 'file');
  const previousEnd = shape.ok ? shape.value.scenes[0]?.until : undefined;
  return previousEnd === undefined ? scene : { ...scene, previousEnd };
}

/** Serializes a draft lesson to the text that `parseLessonDraft` reads. Each run is stored once. */
export function serializeLessonDraft({ scenes, ...draft }: LessonDraft): string {
  const keys = scenes.map(({ key }) => key);
  const runs = scenes.map(({ scenario }) => JSON.stringify(scenario));
  const sameRuns: { [at: number]: number } = {};
  const stored = scenes.map(({ scenario, ...own }, at) => {
    const {
      key: _,
      previousEnd: _end,
      sourceKey: _source,
      origin: _origin,
      stop: _stop,
      ...scene
    } = own;
    const first = runs.indexOf(runs[at]!);
    if (first === at || typeof scenario === 'string') return { ...scene, scenario };
    // The lesson format itself gives a step the previous scene's run.
    if (!scene.continues || runs[at - 1] !== runs[at]) sameRuns[at] = first;
    return scene;
  });
  const lesson = { v: 1, ...draft, scenes: stored };
  const [previousEnds, sourceKeys, origins, stops] = (
    ['previousEnd', 'sourceKey', 'origin', 'stop'] as const
  ).map((field) => Object.fromEntries(scenes.map((scene) => [scene.key, scene[field]])));
  return JSON.stringify({ keys, lesson, sameRuns, previousEnds, sourceKeys, origins, stops });
}
