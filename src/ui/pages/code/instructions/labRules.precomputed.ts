/** The rules that each built-in lab's lesson teaches, as a Markdown list, by the lab's ID. */
import { loadLessonCatalog } from '../../../../lessons/lessonCatalog';
import { SYLLABUS } from '../../../../lessons/syllabus';

const lessons = await loadLessonCatalog();

function formatRules(lesson: string): string {
  const { scenes } = lessons.find(({ id }) => id === lesson)!;
  const rules = scenes.find((scene) => scene.rules)!.rules!;
  return rules.map((rule, at) => `${at + 1}. ${rule}`).join('\n');
}

export const labRules: Readonly<Record<string, string>> = Object.fromEntries(
  SYLLABUS.flatMap(({ topics }) => topics).flatMap(({ lab, lesson }) =>
    lab ? [[lab.id, formatRules(lesson)]] : [],
  ),
);
