/**
 * Builds the library's cards: scenarios and, for lesson authors, the built-in lessons' scenes with
 * their exercises.
 */
import type { TFunction } from 'i18next';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { CatalogLesson } from '../../../lessons';
import type { DifficultyLevel, ScenarioTopic } from '../../../scenario/classifyScenario';
import type { App } from '../../state/context/app';
import { useApp } from '../../state/context/app';
import { closeDialogAndFocusCaption } from '../../state/actions/closeDialog';
import { loadLessonEditor } from '../lesson-editor/openEditor';
import { openCatalogLesson, useLessonCatalog } from '../lesson/openLessons';
import type { ExampleScenario } from './exampleScenarios';
import { openExampleScenario } from './exampleScenarios';
import type { SearchableItem } from './search';

export interface LibraryItem extends SearchableItem {
  readonly id: string;
  /** The item's algorithm or workload, followed by its level or exercise. */
  readonly subtitle: string;
  /** Null for lesson scenes, which are listed in their own group. */
  readonly question: ScenarioTopic | null;
  readonly level: DifficultyLevel | null;
  readonly open: () => void;
  /** Adds the item to the draft lesson. */
  readonly add: () => Promise<void>;
}

/**
 * The title ranks higher in search than the description. `synonyms` are extra keywords for the
 * scenario's question.
 */
export function toSearchableScenario(
  { title, watch, point, shelf }: Pick<ExampleScenario, 'title' | 'watch' | 'point' | 'shelf'>,
  synonyms: string,
): SearchableItem {
  return { title, more: `${shelf.name} ${watch} ${point} ${synonyms}`, shelves: [shelf.name] };
}

export function useScenarioItems(examples: readonly ExampleScenario[]): readonly LibraryItem[] {
  const app = useApp();
  const { t } = useTranslation();
  return useMemo(
    () =>
      examples.map((example): LibraryItem => {
        const { id, shelf, level, question } = example;
        return {
          ...toSearchableScenario(example, t(`library.also.${question}`)),
          id,
          level,
          question,
          subtitle: t('library.of', { shelf: shelf.name, level: t(`library.level.${level}`) }),
          open: () => openExampleScenario(app, example),
          add: async () => (await loadLessonEditor()).addLibraryScenario(example),
        };
      }),
    [app, examples, t],
  );
}

/**
 * `shelves` maps algorithm and workload IDs to names. Scenes without an exercise are skipped,
 * because they depend on their neighbors.
 */
function createSceneItems(
  app: App,
  lesson: CatalogLesson,
  shelves: ReadonlyMap<string, string>,
  t: TFunction,
): readonly LibraryItem[] {
  let part = '';
  return lesson.scenes.flatMap((scene, at): readonly LibraryItem[] => {
    const { title, scenario, say = '', ask, task } = scene;
    part = scene.part ?? part;
    const text = ask?.text ?? task?.text;
    if (text === undefined) return [];
    const owners =
      typeof scenario === 'string'
        ? [scenario.split('/')[0]]
        : [scenario.algorithm, scenario.workload?.kind];
    const names = owners.flatMap((id) => shelves.get(id ?? '') ?? []);
    const item: LibraryItem = {
      id: `${lesson.id} ${at}`,
      title,
      question: null,
      level: null,
      more: `${lesson.title} ${part} ${say} ${text}`,
      shelves: names,
      subtitle: t(task ? 'library.task' : 'library.asks', { shelf: names.at(-1), text }),
      open: () => {
        closeDialogAndFocusCaption();
        void openCatalogLesson(app, lesson, at);
      },
      add: async () => (await loadLessonEditor()).addScene(scene),
    };
    return [item];
  });
}

export function useLessonSceneItems(
  shelves: ReadonlyMap<string, string>,
): readonly LibraryItem[] | 'failed' {
  const app = useApp();
  const { t } = useTranslation();
  const lessons = useLessonCatalog();
  return useMemo(() => {
    if (lessons === 'failed') return lessons;
    return (lessons ?? []).flatMap((lesson) => createSceneItems(app, lesson, shelves, t));
  }, [app, lessons, shelves, t]);
}
