/** Scenes that have neither a run nor a question: title slides and tables. */
import type { ValidationProblemCollector } from '../scenario/validation/semanticValidation';
import { findPlaceholderNames } from './fillMetricPlaceholders';
import { MAX_TABLE_COLUMNS } from './limits';
import type { Lesson, LessonScene } from './types';

export const isTextSlide = (scene: Pick<LessonScene, 'titleSlide' | 'table'>): boolean =>
  (scene.titleSlide ?? scene.table) !== undefined;

/** Returns the cells of each row. Short rows get empty cells. */
export function splitTable(table: readonly string[]): readonly (readonly string[])[] {
  const rows = table.map((row) => row.split('|').map((cell) => cell.trim()));
  const length = Math.max(...rows.map((cells) => cells.length));
  return rows.map((cells) => Array.from({ length }, (_, at) => cells[at] ?? ''));
}

export function validateTextSlides({ scenes }: Lesson, found: ValidationProblemCollector): void {
  for (const [at, scene] of scenes.entries()) {
    if (!isTextSlide(scene)) continue;
    const { table = [], say, shortSay, notes } = scene;
    const [key, name] = scene.titleSlide ? ['titleSlide', 'A title slide'] : ['table', 'A table'];
    const report = (problem: string, hint: string): void =>
      found.add(['scenes', at, key], `${name} ${problem}.`, hint);
    if (!scene.textOnly) report('has no run', 'Add "textOnly": true.');
    for (const other of ['ask', 'rules', 'table'] as const)
      if (other !== key && scene[other] !== undefined)
        report(`cannot have "${other}"`, `Give "${other}" a scene of its own.`);
    if (table.some((row) => row.split('|').length > MAX_TABLE_COLUMNS))
      report(`can have at most ${MAX_TABLE_COLUMNS} columns`, 'Split it into two tables.');
    if (findPlaceholderNames([say, shortSay, notes, ...table].join(' ')).length > 0)
      report('has no run to fill its placeholders', 'Remove the placeholders.');
  }
}
