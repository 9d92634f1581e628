/** The sentence with which the editor states the faults that a question's picture does not show yet. */
import type { NodeId } from '../engine/protocol';
import type { LessonScene } from './types';

const START = 'What happens next: ';
const SENTENCE = new RegExp(`^${START}.*?\\.(?:\\s+|$)`);

export const describeNextFaults = (faults: readonly string[]): string =>
  `${START}${faults.join('; ')}.`;

/** Removes the sentence if it names one of `nodes`. A variant has other nodes, and its givens state its own faults. */
export function omitNextFaults(scene: LessonScene, nodes: readonly NodeId[]): LessonScene {
  const { say = '', ...rest } = scene;
  const [sentence = ''] = SENTENCE.exec(say) ?? [];
  const words = sentence.split(/[^\p{L}\p{N}_-]+/u);
  if (!nodes.some((id) => words.includes(id))) return scene;
  return sentence === say ? rest : { ...rest, say: say.slice(sentence.length) };
}
