/** Lists the timeouts and intervals of an algorithm, for the exercise form and for questions. */
import { selectAlgorithmVariant } from '../../engine/algorithmVariants';
import type { Algorithm } from '../../engine/protocol';

export interface TimeoutParam {
  readonly name: string;
  readonly label: string;
  readonly isPerNode: boolean;
}

/** A `variant` of null selects the default. */
export function listTimeoutParams(
  algorithm: Algorithm,
  variant: string | null,
): readonly TimeoutParam[] {
  const { params, presentation } = selectAlgorithmVariant(algorithm, { variant });
  return params
    .filter(({ unit, shape }) => unit === 'ms' && shape !== 'numbers')
    .map(({ name, help, perNode }) => ({
      name,
      label: presentation.texts.en[`${help}.label`] ?? name,
      isPerNode: perNode === true,
    }));
}
