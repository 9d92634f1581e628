/**
 * The events of a program that a step can wait for. Like the properties, they read `leader`, `term` and who sends to
 * whom, so they apply to any solution, however it names its messages and whenever it starts.
 */
import type { NodeId, Step } from '../engine/protocol';
import { formatNodeNames } from '../lib/nodeNames';
import type { ProgramNodeState } from '../programs/programHandlers';
import type { ProgramCondition } from './types';

/** An event that one of the awaited nodes handled. */
interface NodeEvent {
  readonly step: Step;
  readonly isLeader: boolean;
  /** True if the node's term is higher than when the wait began, or than when the node last started. */
  readonly isInNewTerm: boolean;
  readonly sends: boolean;
  /** True if the node sends to a node from which it has received a message since it last sent to it. */
  readonly replies: boolean;
}

interface Definition {
  /** Completes "n1 did not". */
  readonly phrase: string;
  readonly isMet: (event: NodeEvent) => boolean;
}

const getTerm = (state: Step['after']): number => (state as ProgramNodeState | null)?.term ?? 0;

const DEFINITIONS: Readonly<Record<ProgramCondition['when'], Definition>> = {
  answers: {
    phrase: 'answer another node while the election was still open',
    isMet: ({ replies, isLeader }) => replies && !isLeader,
  },
  entersTerm: { phrase: 'enter a new term', isMet: ({ isInNewTerm }) => isInNewTerm },
  sendsInNewTerm: {
    phrase: 'send a message in a new term',
    isMet: ({ isInNewTerm, sends }) => isInNewTerm && sends,
  },
  leads: { phrase: 'become the leader', isMet: ({ isLeader }) => isLeader },
  aboutToAct: {
    phrase: 'start an election',
    isMet: ({ step, sends }) =>
      step.event.kind === 'timer' && (sends || getTerm(step.after) > getTerm(step.before)),
  },
};

export const PROGRAM_CONDITION_NAMES = Object.keys(
  DEFINITIONS,
) as readonly ProgramCondition['when'][];

/** The returned function must see every step from the beginning of the wait. It returns true if the step meets the condition. */
export function watchCondition(condition: ProgramCondition): (step: Step) => boolean {
  const watched = new Map<NodeId | null, { term: number | null; askers: Set<NodeId> }>(
    [condition.node].flat().map((id) => [id, { term: null, askers: new Set() }]),
  );
  return (step) => {
    const { node, event, before, after, from, effects } = step;
    const memory = watched.get(node);
    if (memory === undefined || after === null) return false;
    if (event.kind === 'start' || event.kind === 'restart') memory.term = getTerm(after);
    memory.term ??= getTerm(before);
    if (event.kind === 'deliver' && from !== null) memory.askers.add(from);
    const receivers = effects.flatMap((one) =>
      one.do === 'send' && one.to !== node ? one.to : [],
    );
    return DEFINITIONS[condition.when].isMet({
      step,
      isLeader: (after as ProgramNodeState).leader === node,
      isInNewTerm: getTerm(after) > memory.term,
      sends: receivers.length > 0,
      replies: receivers.filter((id) => memory.askers.delete(id)).length > 0,
    });
  };
}

/** Returns, for example, `n4 and n5 did not enter a new term`. */
export const describeUnmetCondition = ({ when, node }: ProgramCondition): string =>
  `${formatNodeNames(...[node].flat())} did not ${DEFINITIONS[when].phrase}`;
