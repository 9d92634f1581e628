/** Applies the filter of the Steps tab to steps and messages. */
import type { Algorithm, SentMessageRecord } from '../../../engine/protocol';
import type { RunStep } from '../../../narration/steps/stepList';
import { tellStep } from '../../../narration/steps/stepRecord';
import type { RunView } from '../../../session/types';
import type { StepFilter } from '../../state/stores/stepsStore';

export interface StepMatcher {
  hasStep(step: RunStep): boolean;
  hasMessage(message: SentMessageRecord): boolean;
}

const MAX_REMEMBERED_STEPS = 50_000;

/** Lists all message types as the trace names them. Those of inner layers have the layer's name as a prefix. */
export function listMessageTypes({ kinds }: Algorithm): readonly string[] {
  const types = Object.values(kinds).flatMap(({ parts, order }) =>
    order.flatMap((part, depth) =>
      Object.keys(parts[part]?.messages ?? {}).map((type) =>
        depth === 0 ? type : `${part}/${type}`,
      ),
    ),
  );
  return [...new Set(types)];
}

/** Returns null if the filter lets everything pass. The matcher holds for one revision of the run. */
export function createStepMatcher(
  run: RunView,
  { search, node, type }: StepFilter,
): StepMatcher | null {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0 && node === null && type === null) return null;
  const test = (step: RunStep): boolean => {
    const told = tellStep(run, step);
    const types = told.messages.map((one) => one.type);
    if (node !== null && !told.actors.includes(node)) return false;
    if (type !== null && !types.includes(type)) return false;
    if (words.length === 0) return true;
    // A row counts its nodes if they are many, but the search still finds them by name.
    const text = [told.text, ...told.actors, ...types].join(' ').toLowerCase();
    return words.every((word) => text.includes(word));
  };
  const known = new Map<string, boolean>();
  return {
    hasStep(step) {
      const key = `${step.first} ${step.until}`;
      const isMatch = known.get(key) ?? test(step);
      if (known.size > MAX_REMEMBERED_STEPS) known.clear();
      known.set(key, isMatch);
      return isMatch;
    },
    hasMessage: (message) =>
      (node === null || message.from === node || message.to === node) &&
      (type === null || message.type === type),
  };
}
