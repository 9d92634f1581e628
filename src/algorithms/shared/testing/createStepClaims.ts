/** A short way to write the checks for an algorithm's step captions. */
import type { NodeId, Step } from '../../../engine/protocol';
import { getMessageRecipients } from '../../../narration/testing/captionClaimHelpers';
import type {
  CaptionStatementCheck,
  PhraseChecks,
} from '../../../narration/testing/captionClaimHelpers';

/** What happened in the step that a caption describes. */
export interface StepEvidence<S> {
  readonly step: Step;
  readonly node: NodeId;
  readonly from: NodeId | null;
  readonly ownId: number;
  readonly before: S;
  readonly after: S;
  readonly message: { readonly [field: string]: unknown };
  readonly getRecipients: (type: string) => readonly NodeId[];
}

function readEvidence<S>(step: Step, node: NodeId): StepEvidence<S> {
  return {
    step,
    node,
    from: step.from,
    ownId: step.world.node(node).priority,
    before: step.before as S,
    after: step.after as S,
    message: step.message ?? {},
    getRecipients: (type) => getMessageRecipients({ step }, type),
  };
}

/** Each key is a regular expression, in which `<n>` captures a node and `<#>` a number. */
export function createStepClaims<S>(checks: {
  readonly [pattern: string]: (step: StepEvidence<S>, ...captured: string[]) => boolean;
}): readonly CaptionStatementCheck[] {
  return Object.entries(checks).map(([pattern, check]) => ({
    words: new RegExp(pattern.replaceAll('<n>', '(n\\d+)').replaceAll('<#>', '(\\d+)'), 'g'),
    holds: ({ step }, ...captured) =>
      !!step?.node && check(readEvidence(step, step.node), ...captured),
  }));
}

/**
 * Checks captions by their values. Each key lists the captions that make one statement, as `RULE` or
 * `RULE.variant` with spaces between. A caption must pass every check that lists it.
 */
export function createStepPhraseChecks<S>(checks: {
  readonly [captions: string]: (
    step: StepEvidence<S>,
    values: Parameters<PhraseChecks[string]>[0],
  ) => boolean;
}): PhraseChecks {
  const byKey: Record<string, PhraseChecks[string]> = {};
  for (const [captions, check] of Object.entries(checks)) {
    for (const caption of captions.split(' ')) {
      const earlier = byKey[`say.${caption}`];
      byKey[`say.${caption}`] = (values, world, step) =>
        !!step?.node &&
        values['node'] === step.node &&
        values['from'] === (step.from ?? '') &&
        (earlier?.(values, world, step) ?? true) &&
        check(readEvidence(step, step.node), values);
    }
  }
  return byKey;
}
