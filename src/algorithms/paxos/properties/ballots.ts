/**
 * Safety properties P5 and P6: each ballot has one value, and no different value can be chosen in a
 * ballot below an accepted one.
 */
import type { NodeId, Step } from '../../../engine/protocol';
import { breach, history, remembering } from '../../../properties/history';
import type { Breach, Property, RunFacts } from '../../../properties/types';
import { DURABLE, accepted, forgotten, formOf, named, promiseOnDisk, proposed, sent } from './view';
import type { Ballotted } from './view';
import { majorityOf } from '../../../properties/steps';

export const oneValue: Property = {
  id: 'P5',
  kind: 'MUST',
  claim:
    'Each ballot belongs to one proposer and carries only one value (one per slot in Multi-Paxos).',
  assumes: DURABLE,
  unless: forgotten,
  source: 'Lamport, Paxos Made Simple, section 2.2; TLA+ specification of Paxos: OneValuePerBallot',
  start: () => {
    const begun = history<number, NodeId>();
    const asked = history<string, { readonly value: string | null }>();

    const begins = (step: Step, node: NodeId): Breach | null => {
      for (const message of sent(step, 'Prepare')) {
        const ballot = Number(message['b']);
        const first = begun.get(ballot);
        if (first !== undefined) {
          return breach(
            step,
            `${node} starts ballot ${ballot}, which ${first} has already started`,
            [node],
          );
        }
        begun.set(ballot, node);
      }
      return null;
    };

    return remembering([begun, asked], {
      see: (step): Breach | null => {
        const { node } = step;
        if (node === null || formOf(step.params) === null) return null;
        for (const { slot, ballot, value } of proposed(step)) {
          const key = `${slot} ${ballot}`;
          const first = asked.get(key);
          if (first === undefined) asked.set(key, { value });
          else if (first.value !== value) {
            const why = `${node} proposes ${named(value)} in ballot ${ballot}, which was already used to propose ${named(first.value)}`;
            return breach(step, why, [node]);
          }
        }
        return begins(step, node);
      },
    });
  },
};

/** A proposal that may still be chosen, with the acceptors that have accepted it. */
interface Open extends Ballotted {
  readonly from: readonly NodeId[];
}

/**
 * Counts the acceptors that accepted the proposal or still could because they have promised no
 * higher ballot.
 */
function supporters(step: Step, run: RunFacts, { ballot, from }: Open): number {
  return run.candidates.filter((id) => from.includes(id) || promiseOnDisk(step, id) <= ballot)
    .length;
}

export const nothingElse: Property = {
  id: 'P6',
  kind: 'MUST',
  claim:
    'No acceptor accepts a value that conflicts with one that was chosen, or could still be chosen, in a lower ballot.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'Lamport, Paxos Made Simple, section 2.2: P2c; TLA+ specification of Paxos: SafeAt',
  start: (run) => {
    /** Proposals that have not been ruled out, by slot. */
    const open = history<number, readonly Open[]>();
    return remembering([open], {
      see: (step): Breach | null => {
        const { node } = step;
        if (node === null || formOf(step.params) === null) return null;
        for (const one of proposed(step)) {
          const known = open.get(one.slot) ?? [];
          if (known.some(({ ballot }) => ballot === one.ballot)) continue;
          open.set(one.slot, [...known, { ...one, from: [] }]);
        }
        for (const { slot, ballot, value } of accepted(step)) {
          const left: Open[] = [];
          for (const other of open.get(slot) ?? []) {
            const isThis = other.ballot === ballot;
            const from = isThis && !other.from.includes(node) ? [...other.from, node] : other.from;
            const now = { ...other, from };
            if (supporters(step, run, now) < majorityOf(run.candidates)) continue;
            left.push(now);
            if (other.ballot >= ballot || other.value === value) continue;
            const why = `${node} accepts ${named(value)} in ballot ${ballot} while ${named(other.value)} can still be chosen in ballot ${other.ballot}`;
            return breach(step, why, [node]);
          }
          open.set(slot, left);
        }
        return null;
      },
    });
  },
};
