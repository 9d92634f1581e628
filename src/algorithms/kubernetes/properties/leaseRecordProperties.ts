/**
 * Properties of the stored Lease record: writes use compare-and-swap (K1), and `leaderTransitions`
 * counts changes of holder (K4).
 */
import type { UpdateLeaseRequest } from '../protocol/types';
import type { Step } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableValue,
  createRewindableMap,
  createStatefulChecker,
  createStatelessChecker,
} from '../../../properties/rewindableState';
import type { Violation, Property } from '../../../properties/types';
import {
  DURABLE_DISK_ASSUMPTION_TEXT,
  explainDiskWipeViolation,
  getApiServerTransition,
} from './stateAccessors';

/**
 * Returns the reason why this step's change to the record is invalid, or an empty string if it is
 * valid.
 */
function explainInvalidWrite(step: Step): string {
  const transition = getApiServerTransition(step);
  if (transition === null) return '';
  const previous = transition.before.stable;
  const current = transition.after.stable;
  if (previous.record === current.record && previous.resourceVersion === current.resourceVersion)
    return '';
  if (current.resourceVersion !== previous.resourceVersion + 1) {
    return `resourceVersion went from ${previous.resourceVersion} to ${current.resourceVersion}`;
  }
  if (step.event.kind !== 'deliver')
    return `the Lease object changed during an event of type ${step.event.kind}`;
  const type = step.message?.type;
  if (type === 'Create')
    return previous.record === null ? '' : 'a Create overwrote the existing Lease object';
  if (type !== 'Update')
    return `the Lease object was changed by a message of type ${type ?? 'unknown'}`;
  const { resourceVersion } = step.message as unknown as UpdateLeaseRequest;
  if (resourceVersion === previous.resourceVersion && previous.record !== null) return '';
  return `an update based on resourceVersion ${resourceVersion} overwrote version ${previous.resourceVersion}`;
}

export const compareAndSwapProperty: Property = {
  id: 'K1',
  kind: 'MUST',
  isInternal: true,
  claim: 'A write to the Lease object succeeds only if it is based on the latest resourceVersion.',
  assumes: '',
  source: 'Kubernetes API: writes are conditional on resourceVersion',
  start: () =>
    createStatelessChecker((step) => {
      const why = explainInvalidWrite(step);
      return why === '' ? null : createViolation(step, why, ['s1']);
    }),
};

export const leaderTransitionCountProperty: Property = {
  id: 'K4',
  kind: 'MUST',
  claim: 'Each new leader has a higher leaderTransitions count.',
  assumes: DURABLE_DISK_ASSUMPTION_TEXT,
  unless: explainDiskWipeViolation,
  source: 'client-go, leaderelection.go: tryAcquireOrRenew, step 4',
  start: () => {
    const holderByCount = createRewindableMap<number, string>();
    const minCount = createRewindableValue<number>(-1);
    /**
     * The lowest `leaderTransitions` value that no lease holder has had yet. It can decrease if a
     * crash loses a write that had not reached the disk.
     */
    const firstUnusedCount = createRewindableValue<number>(Number.MAX_SAFE_INTEGER);
    const checkStep = (step: Step): Violation | null => {
      const transition = getApiServerTransition(step);
      if (transition !== null && step.event.kind === 'restart') {
        minCount.now = transition.after.stable.record?.leaderTransitions ?? -1;
        firstUnusedCount.now = minCount.now + 1;
        return null;
      }
      if (transition === null || transition.before.stable.record === transition.after.stable.record)
        return null;
      const previous = transition.before.stable.record;
      const current = transition.after.stable.record;
      if (current === null)
        return createViolation(step, 'the Lease object has disappeared', [transition.node]);
      const count = current.leaderTransitions;
      const same =
        previous === null || previous.holder === current.holder || current.holder === null;
      const expected = previous === null ? 0 : previous.leaderTransitions + (same ? 0 : 1);
      const nodes = [transition.node, ...(step.from === null ? [] : [step.from])];
      if (count !== expected) {
        const why = formatClause`${String(current.holder)} was stored with leaderTransitions ${count} instead of ${expected}`;
        return createViolation(step, why, nodes);
      }
      if (count < minCount.now)
        return createViolation(step, `leaderTransitions decreased to ${count}`, nodes);
      minCount.now = count;
      if (current.holder === null) return null;
      const first = count < firstUnusedCount.now ? holderByCount.get(count) : undefined;
      if (first === undefined) holderByCount.set(count, current.holder);
      if (count >= firstUnusedCount.now) firstUnusedCount.now = count + 1;
      if (first === undefined || first === current.holder) return null;
      const why = formatClause`${current.holder} and ${first} both held the lease with leaderTransitions ${count}`;
      return createViolation(step, why, nodes);
    };
    return createStatefulChecker([holderByCount, minCount, firstUnusedCount], { see: checkStep });
  },
};
