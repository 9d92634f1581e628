/**
 * Builds the library's cards: scenarios and, for lesson authors, the built-in lessons' scenes with
 * their exercises.
 */
import type { TFunction } from 'i18next';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { ShelfLesson } from '../../../lessons';
import type { Level, Question } from '../../../scenario/questions';
import type { App } from '../../state/context/app';
import { useApp } from '../../state/context/app';
import { leaveSheet } from '../../state/actions/leaveSheet';
import { loadWriting } from '../lesson-editor/openEditor';
import { openFromShelf, useShelf } from '../lesson/shelfWays';
import type { Example } from './examples';
import { openExample } from './examples';
import type { Findable } from './search';

export interface Offer extends Findable {
  readonly id: string;
  /** The item's algorithm or workload, followed by its level or exercise. */
  readonly of: string;
  /** Null for lesson scenes, which are listed in their own group. */
  readonly question: Question | null;
  readonly level: Level | null;
  readonly open: () => void;
  /** Adds the item to the draft lesson. */
  readonly add: () => Promise<void>;
}

/**
 * The title ranks higher in search than the description. `synonyms` are extra keywords for the
 * scenario's question.
 */
export function findable(
  { title, watch, point, shelf }: Pick<Example, 'title' | 'watch' | 'point' | 'shelf'>,
  also: string,
): Findable {
  return { title, more: `${shelf.name} ${watch} ${point} ${also}`, shelves: [shelf.name] };
}

export function useScenarioOffers(examples: readonly Example[]): readonly Offer[] {
  const app = useApp();
  const { t } = useTranslation();
  return useMemo(
    () =>
      examples.map((example): Offer => {
        const { id, shelf, level, question } = example;
        return {
          ...findable(example, t(`library.also.${question}`)),
          id,
          level,
          question,
          of: t('library.of', { shelf: shelf.name, level: t(`library.level.${level}`) }),
          open: () => openExample(app, example),
          add: async () => (await loadWriting()).addListed(example),
        };
      }),
    [app, examples, t],
  );
}

/**
 * `shelves` maps algorithm and workload IDs to names. Scenes without an exercise are skipped,
 * because they depend on their neighbors.
 */
function sceneOffers(
  app: App,
  lesson: ShelfLesson,
  shelves: ReadonlyMap<string, string>,
  t: TFunction,
): readonly Offer[] {
  let part = '';
  return lesson.scenes.flatMap((scene, at): readonly Offer[] => {
    const { title, scenario, say = '', ask, task } = scene;
    part = scene.part ?? part;
    const text = ask?.text ?? task?.text;
    if (text === undefined) return [];
    const owners =
      typeof scenario === 'string'
        ? [scenario.split('/')[0]]
        : [scenario.algorithm, scenario.workload?.kind];
    const names = owners.flatMap((id) => shelves.get(id ?? '') ?? []);
    const offer: Offer = {
      id: `${lesson.id} ${at}`,
      title,
      question: null,
      level: null,
      more: `${lesson.title} ${part} ${say} ${text}`,
      shelves: names,
      of: t(task ? 'library.task' : 'library.asks', { shelf: names.at(-1), text }),
      open: () => {
        leaveSheet();
        void openFromShelf(app, lesson, at);
      },
      add: async () => (await loadWriting()).addScene(scene),
    };
    return [offer];
  });
}

export function useSceneOffers(shelves: ReadonlyMap<string, string>): readonly Offer[] | 'failed' {
  const app = useApp();
  const { t } = useTranslation();
  const lessons = useShelf();
  return useMemo(() => {
    if (lessons === 'failed') return lessons;
    return (lessons ?? []).flatMap((lesson) => sceneOffers(app, lesson, shelves, t));
  }, [app, lessons, shelves, t]);
}
