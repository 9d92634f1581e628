/** The rules and recaps of the five main algorithms. */
import { loadBuiltInLesson } from '../../../lessons/lessonCatalog';

export interface SummarySection {
  readonly title: string;
  readonly rules: readonly string[];
  readonly recap: readonly string[];
}

async function summarize(id: string): Promise<SummarySection> {
  const { title, scenes, end = '' } = (await loadBuiltInLesson(id)).lesson;
  return { title, rules: scenes.find(({ rules }) => rules)!.rules!, recap: end.split('\n') };
}

/** The front and the back of the sheet. */
export const summaryPages: readonly (readonly SummarySection[])[] = [
  await Promise.all(['bully', 'ring-highest-id', 'successor-watch'].map(summarize)),
  [
    ...(await Promise.all(['chubby-voting', 'raft'].map(summarize))),
    // There is room only for its rules, which include the consistency check and the commit rule.
    { ...(await summarize('raft-log')), recap: [] },
  ],
];
