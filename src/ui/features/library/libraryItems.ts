/** Builds the library's items with their searchable text: lessons, scenarios, glossary terms and lesson scenes. */
import type { TFunction } from 'i18next';
import { groupAlgorithms } from '../../../scenario/algorithmCatalog';
import { glossaryPhrases } from '../../../i18n/en/glossaryPhrases';
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { workloadRegistry } from '../../../workloads/registry';
import type { LessonSummary, SceneSummary } from '../../state/catalog/lessons.precomputed';
import { builtInLessons } from '../../state/catalog/lessons.precomputed';
import type { ExampleScenario } from '../../state/catalog/scenarios.precomputed';
import { exampleScenarios, libraryListings } from '../../state/catalog/scenarios.precomputed';
import type { SearchableItem } from './search';

interface ItemBase extends SearchableItem {
  readonly id: string;
  readonly title: string;
  /** The line below the title. For a glossary term, its definition. */
  readonly subtitle: string;
}

export interface LibraryLessonItem extends ItemBase {
  readonly kind: 'lesson';
  readonly lesson: LessonSummary;
  /** The index of the scene that the thumbnail shows. */
  readonly at: number;
}

export interface LibraryScenarioItem extends ItemBase {
  readonly kind: 'scenario';
  readonly example: ExampleScenario;
  readonly isEssential: boolean;
}

/** A scene of a built-in lesson, which an author can copy into a draft. */
export interface LibraryLessonSceneItem extends ItemBase {
  readonly kind: 'scene';
  readonly lesson: LessonSummary;
  readonly at: number;
}

export interface LibraryGlossaryItem extends ItemBase {
  readonly kind: 'term';
}

export type RunnableLibraryItem = LibraryLessonItem | LibraryScenarioItem | LibraryLessonSceneItem;
export type LibraryItem = RunnableLibraryItem | LibraryGlossaryItem;

/** The display names of all algorithms and workloads by ID, in display order. */
export const ALGORITHM_AND_WORKLOAD_NAMES: ReadonlyMap<string, string> = new Map([
  ...groupAlgorithms().flatMap(({ algorithms }) =>
    algorithms.map(({ id, name }) => [id, name] as const),
  ),
  ...workloadRegistry.map(({ kind, name }) => [kind, name] as const),
]);

/** The title of the scene that a lesson's thumbnail shows, if that is not its first scene. */
export const COVER_SCENES: { readonly [lesson: string]: string } = {
  'course/1-start-here': 'A partition: two against three',
  'course/2-leases-and-clocks': 'A clock that runs at half speed',
  'course/6-consensus-consistency-availability': 'A partition: choosing availability',
  'course/7-why-every-rule-matters': 'Count each voter once',
  raft: 'Split vote',
  paxos: 'Dueling proposers',
  chubby: 'A partitioned primary',
  etcd: 'Stale leader after a pause',
  kubernetes: 'Leader crash',
  zookeeper: 'Partitioned leader',
};

const getSearchNames = (owner: string): readonly string[] => [
  owner,
  ...(libraryListings[owner]?.names ?? []),
];

function getVariantSearchNames(
  { algorithm, variant }: ExampleScenario,
  list: 'variantNames' | 'variantBooks',
): readonly string[] {
  if (variant === null) return [];
  return getOwnProperty(libraryListings[algorithm]?.[list] ?? {}, variant) ?? [];
}

function createScenarioItem(example: ExampleScenario, t: TFunction): LibraryScenarioItem {
  const { id, title, owner, algorithm, variant, level, question, watch, point, citation } = example;
  const essentials = libraryListings[owner.id]?.essentials ?? [];
  const isWorkload = owner.id !== algorithm;
  // A book's exercises rank first for its author. For the algorithm's own author, the lesson does.
  const isFromOtherAuthor =
    citation !== undefined &&
    !getSearchNames(owner.id).some((name) => citation.author.includes(name));
  const levelName = t(`library.level.${level}`);
  return {
    kind: 'scenario',
    id,
    title,
    subtitle: citation
      ? `${citation.author}, ${citation.section}`
      : t('library.scenarioSubtitle', { owner: owner.name, level: levelName }),
    example,
    isEssential: essentials.some((preset) => id === `${owner.id}/${preset}`),
    owners: [owner.id],
    fields: {
      names: [
        ...getSearchNames(owner.id),
        ...(isWorkload ? [] : getVariantSearchNames(example, 'variantNames')),
        ...(citation ? [citation.author] : []),
      ],
      qualifiers: isWorkload ? [] : getVariantSearchNames(example, 'variantBooks'),
      title: isFromOtherAuthor ? [title, citation.author] : [title],
      // Index a variant's ID as a topic, which ranks below names, because the ID may be a common
      // word such as `lease`.
      topics: [
        levelName,
        t(`library.keywords.${question}`),
        isWorkload ? algorithm : (variant ?? ''),
        ...(citation ? [citation.section, t('library.keywords.textbook')] : []),
      ],
      text: [owner.name, watch, point, citation?.work ?? ''],
    },
  };
}

const getSceneTexts = ({ say, question, task }: SceneSummary): readonly string[] => [
  say,
  question ?? '',
  task ?? '',
];

function createLessonItem(lesson: LessonSummary, t: TFunction): LibraryLessonItem {
  const { id, algorithm, title, about, scenes } = lesson;
  const cover = scenes.findIndex((scene) => scene.title === COVER_SCENES[id]);
  const owners = algorithm === null ? [] : [algorithm];
  return {
    kind: 'lesson',
    id: `lesson:${id}`,
    title,
    subtitle: t('library.lessonSubtitle', { count: scenes.length }),
    lesson,
    at: Math.max(cover, 0),
    owners,
    fields: {
      names: [...owners.flatMap(getSearchNames), t('library.lesson')],
      title: [title],
      topics: [...new Set(scenes.flatMap((scene) => [scene.title, scene.part]))],
      text: [about, ...scenes.flatMap(getSceneTexts)],
    },
  };
}

function createTermItem(id: string, t: TFunction): LibraryGlossaryItem {
  const [title, definition] = [t(`term.${id}.name`), t(`term.${id}.text`)];
  return {
    kind: 'term',
    id: `term:${id}`,
    title,
    subtitle: definition,
    owners: [],
    fields: {
      names: [],
      title: [title],
      topics: [t('glossary.title')],
      text: [definition, t(`term.${id}.source`, { defaultValue: '' })],
    },
  };
}

/** Returns the lessons, the essential scenarios, the other scenarios and the glossary terms, in that order. */
export function buildLibraryItems(t: TFunction): readonly LibraryItem[] {
  const scenarios = exampleScenarios.map((example) => createScenarioItem(example, t));
  return [
    ...builtInLessons.map((lesson) => createLessonItem(lesson, t)),
    ...scenarios.filter(({ isEssential }) => isEssential),
    ...scenarios.filter(({ isEssential }) => !isEssential),
    ...Object.keys(glossaryPhrases).map((id) => createTermItem(id, t)),
  ];
}

/**
 * Builds a library item for each lesson scene that has a question or task. Other scenes are
 * skipped, because they make no sense without the scenes around them.
 */
export function buildLibraryItemsForLessonScenes(
  lesson: LessonSummary,
  t: TFunction,
): readonly LibraryLessonSceneItem[] {
  return lesson.scenes.flatMap((scene, at): readonly LibraryLessonSceneItem[] => {
    const { title, part, question, task, owners } = scene;
    const text = question ?? task;
    if (text === null) return [];
    const values = { owner: ALGORITHM_AND_WORKLOAD_NAMES.get(owners.at(-1)!), text };
    const item: LibraryLessonSceneItem = {
      kind: 'scene',
      id: `scene:${lesson.id}/${at}`,
      title,
      subtitle: t(task === null ? 'library.questionSubtitle' : 'library.taskSubtitle', values),
      lesson,
      at,
      owners,
      fields: {
        names: owners.flatMap(getSearchNames),
        title: [title],
        topics: [lesson.title, part],
        text: getSceneTexts(scene),
      },
    };
    return [item];
  });
}
