/** Identifies a sentence by its key and the values that its text shows. */
import type { TranslatablePhrase } from '../../engine/protocol';
import type { RunView } from '../../session/types';

export function identify(run: RunView, { key, values = {} }: TranslatablePhrase): string {
  const text = run.algorithm.presentation.texts.en[key];
  const shown = Object.entries(values).filter(([name]) => text?.includes(`{{${name}`) ?? true);
  return JSON.stringify([key, shown]);
}
