/** What lists and searches need to know about the built-in lessons and practice templates. */
import type { LessonCatalogEntry } from '../../../lessons/lessonCatalog';
import { getEntryOf } from '../../../scenario/library/algorithmEntries';
import { loadLessonCatalog, loadPracticeCatalog } from '../../../lessons/lessonCatalog';
import { FORMER_STORY } from '../../../lessons/formerStory';
import type { LessonScene } from '../../../lessons/types';

export interface SceneSummary {
  readonly title: string;
  /** The title of the section that the scene belongs to. Empty if the lesson has no sections. */
  readonly part: string;
  readonly say: string;
  /** The text of the question, or null if the scene has none. */
  readonly question: string | null;
  readonly task: string | null;
  /** The ID of the scene's algorithm, followed by that of its workload. */
  readonly owners: readonly string[];
}

export type TopicSummary = Pick<LessonCatalogEntry, 'id' | 'algorithm' | 'title' | 'about'>;

export interface LessonSummary extends TopicSummary {
  readonly scenes: readonly SceneSummary[];
}

function listOwners({ scenario }: LessonScene): readonly string[] {
  if (typeof scenario === 'string') return scenario.split('/', 1);
  return [getEntryOf(scenario).id, ...(scenario.workload ? [scenario.workload.kind] : [])];
}

function summarizeScenes(scenes: readonly LessonScene[]): readonly SceneSummary[] {
  return scenes.map((scene, at) => ({
    title: scene.title,
    part: scenes.slice(0, at + 1).findLast(({ part }) => part !== undefined)?.part ?? '',
    say: scene.say ?? '',
    question: scene.ask?.text ?? null,
    task: scene.task?.text ?? null,
    owners: listOwners(scene),
  }));
}

function summarizeTopic({ id, algorithm, title, about }: LessonCatalogEntry): TopicSummary {
  return { id, algorithm, title, about };
}

export const builtInLessons: readonly LessonSummary[] = (await loadLessonCatalog())
  .filter(({ id }) => id !== FORMER_STORY)
  .map((lesson) => ({ ...summarizeTopic(lesson), scenes: summarizeScenes(lesson.scenes) }));

export const practiceTopics: readonly TopicSummary[] = (await loadPracticeCatalog()).map(
  summarizeTopic,
);
