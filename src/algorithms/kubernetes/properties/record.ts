/**
 * Properties of the stored Lease record: writes use compare-and-swap (K1), and `leaderTransitions`
 * counts changes of holder (K4).
 */
import type { UpdateMessage } from '../protocol/types';
import type { Step } from '../../../engine/protocol';
import { breach, cell, history, remembering, stateless } from '../../../properties/history';
import type { Breach, Property } from '../../../properties/types';
import { DURABLE, forgotten, serverOf } from './view';

/**
 * Returns the reason why this step's change to the record is invalid, or an empty string if it is
 * valid.
 */
function wrongly(step: Step): string {
  const seen = serverOf(step);
  if (seen === null) return '';
  const was = seen.before.stable;
  const is = seen.after.stable;
  if (was.record === is.record && was.resourceVersion === is.resourceVersion) return '';
  if (is.resourceVersion !== was.resourceVersion + 1) {
    return `resourceVersion went from ${was.resourceVersion} to ${is.resourceVersion}`;
  }
  if (step.event.kind !== 'deliver')
    return `the Lease object changed during an event of type ${step.event.kind}`;
  const type = step.message?.type;
  if (type === 'Create')
    return was.record === null ? '' : 'a Create overwrote the existing Lease object';
  if (type !== 'Update')
    return `the Lease object was changed by a message of type ${type ?? 'unknown'}`;
  const { resourceVersion } = step.message as unknown as UpdateMessage;
  if (resourceVersion === was.resourceVersion && was.record !== null) return '';
  return `an update based on resourceVersion ${resourceVersion} overwrote version ${was.resourceVersion}`;
}

export const comparedAndSwapped: Property = {
  id: 'K1',
  kind: 'MUST',
  claim: 'A write to the Lease object succeeds only if it is based on the latest resourceVersion.',
  assumes: '',
  source: 'Kubernetes API: writes are conditional on resourceVersion',
  start: () =>
    stateless((step) => {
      const why = wrongly(step);
      return why === '' ? null : breach(step, why, ['s1']);
    }),
};

export const countedTransitions: Property = {
  id: 'K4',
  kind: 'MUST',
  claim: 'Each new leader has a higher leaderTransitions count.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'client-go, leaderelection.go: tryAcquireOrRenew, step 4',
  start: () => {
    const holderOf = history<number, string>();
    const least = cell<number>(-1);
    /**
     * The lowest transition count not assigned to any holder. A crash can lower it by losing a
     * write that had not reached the disk.
     */
    const free = cell<number>(Number.MAX_SAFE_INTEGER);
    const look = (step: Step): Breach | null => {
      const seen = serverOf(step);
      if (seen !== null && step.event.kind === 'restart') {
        least.now = seen.after.stable.record?.leaderTransitions ?? -1;
        free.now = least.now + 1;
        return null;
      }
      if (seen === null || seen.before.stable.record === seen.after.stable.record) return null;
      const was = seen.before.stable.record;
      const is = seen.after.stable.record;
      if (is === null) return breach(step, 'the Lease object has disappeared', [seen.node]);
      const count = is.leaderTransitions;
      const same = was === null || was.holder === is.holder || is.holder === null;
      const wanted = was === null ? 0 : was.leaderTransitions + (same ? 0 : 1);
      const nodes = [seen.node, ...(step.from === null ? [] : [step.from])];
      if (count !== wanted) {
        const why = `${String(is.holder)} was stored with leaderTransitions ${count} instead of ${wanted}`;
        return breach(step, why, nodes);
      }
      if (count < least.now) return breach(step, `leaderTransitions decreased to ${count}`, nodes);
      least.now = count;
      if (is.holder === null) return null;
      const first = count < free.now ? holderOf.get(count) : undefined;
      if (first === undefined) holderOf.set(count, is.holder);
      if (count >= free.now) free.now = count + 1;
      if (first === undefined || first === is.holder) return null;
      const why = `${is.holder} and ${first} both held the lease with leaderTransitions ${count}`;
      return breach(step, why, nodes);
    };
    return remembering([holderOf, least, free], { see: look });
  },
};
