/** Samples a template's instances, to show an author how varied the answers are. */
import { groupBy } from '../../lib/collections/groupBy';
import type { Result } from '../../scenario/types';
import { computeCorrectResponse } from '../questions/computeCorrectResponse';
import { formatResponse } from '../questions/responses';
import type { AnswerSpread } from '../reportTypes';
import { instantiateScene } from './instantiate';
import type { TemplateScene } from './findAcceptedDraw';

const tally = (texts: readonly string[]): (readonly [string, number])[] =>
  [...groupBy(texts, (text) => text)]
    .map(([text, { length }]) => [text, length] as const)
    .sort(([, a], [, b]) => b - a);

/** Above this share, guessing the most common answer usually works. A fair yes or no stays below it. */
const DOMINANT_SHARE = 0.6;

export const hasDominantAnswer = ({ answers: [top], instances }: AnswerSpread): boolean =>
  top !== undefined && top.count > DOMINANT_SHARE * instances;

/** Draws `count` instances, with the keys "1", "2" and so on. Fails if the template has none. */
export function sampleAnswerSpread(scene: TemplateScene, count = 100): Result<AnswerSpread> {
  const sampling = startSamplingAnswerSpread(scene, count);
  for (;;) {
    const step = sampling.next();
    if (step.done) return step.value;
  }
}

/** Like `sampleAnswerSpread`, but yields after each instance, so that a page can stay responsive. */
export function* startSamplingAnswerSpread(
  scene: TemplateScene,
  count: number,
): Generator<undefined, Result<AnswerSpread>> {
  const hashes = new Set<string>();
  const answers: string[] = [];
  const reasons: string[] = [];
  for (let key = 1; key <= count; key++) {
    const instance = instantiateScene(scene, String(key), (reason) => reasons.push(reason));
    if (!instance.ok) return instance;
    hashes.add(instance.value.instanceHash);
    const answer = scene.scene.ask && computeCorrectResponse(instance.value);
    if (answer) answers.push(formatResponse(answer));
    yield;
  }
  return {
    ok: true,
    value: {
      instances: count,
      distinctInstances: hashes.size,
      answers: tally(answers).map(([answer, times]) => ({ answer, count: times })),
      rejected: tally(reasons).map(([reason, times]) => ({ reason, count: times })),
    },
  };
}
