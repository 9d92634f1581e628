/** Questions that are not about a run. */
import type { ValidationProblemCollector } from '../../scenario/validation/semanticValidation';
import type { Scenario } from '../../scenario/types';
import { findPlaceholderNames } from '../fillMetricPlaceholders';
import { isTextSlide } from '../textSlides';
import type { Lesson } from '../types';

/** Every loaded scene has a run. Nothing happens in this one, and it is never shown. */
export const IDLE_SCENARIO = {
  v: 2,
  algorithm: 'raft',
  nodes: 3,
  timing: 'textbook',
} as const satisfies Scenario;

const RUN_KEYS = ['vary', 'sameRunAs', 'beside', 'from', 'until', 'task'] as const;

export function validateTextOnlyQuestions(
  { scenes }: Lesson,
  found: ValidationProblemCollector,
): void {
  for (const [at, scene] of scenes.entries()) {
    if (!scene.textOnly) continue;
    const kind = isTextSlide(scene) ? 'scene' : 'question';
    const report = (key: string, problem: string, hint: string): void =>
      found.add(['scenes', at, key], `A text-only ${kind} ${problem}.`, hint);
    for (const key of RUN_KEYS.filter((one) => scene[one] !== undefined))
      report(key, `cannot have "${key}"`, `Remove "${key}" or "textOnly".`);
    if (kind === 'scene') continue;
    const { say, ask } = scene;
    if (!ask?.options?.every(({ right }) => typeof right !== 'object'))
      report(
        'ask',
        'needs a text and at least two answers',
        'Write them, and mark one as correct ("right": true).',
      );
    const texts = [
      say,
      ask?.text,
      ...(ask?.options ?? []).flatMap((one) => [one.text, one.because]),
    ];
    if (findPlaceholderNames(texts.join(' ')).length > 0)
      report('ask', 'has no run to fill its placeholders', 'Remove the placeholders.');
  }
}
