/**
 * Checks that nodes learn IDs from messages. The run is repeated with one node's ID changed. Until a node that is not its
 * neighbor receives something different, only `node.all` and `node.peers` can show it the change. So if it acts
 * differently before that, it has used them, however the program encodes its messages.
 */
import type { NodeId, Step } from '../engine/protocol';
import { PropertyCheckedRun } from '../fuzz/propertyCheckedRun';
import { capitalizeNodeName, formatNode } from '../lib/nodeNames';
import { ProgramError } from '../lib/programs/programError';
import { observeCalls } from '../programs/callObserver';
import type { Access } from '../programs/callObserver';
import type { ProgramNodeState } from '../programs/programHandlers';
import type { WorkBudget } from '../programs/workBudget';
import { buildRunSpec } from '../scenario/buildRunSpec';
import { getCandidateIds, getCandidatePriorities } from '../scenario/expandNodeList';
import type { Scenario } from '../scenario/types';
import type { RunFailure, TestSubject } from './playSteps';

/** An event that a node handled. */
interface Reaction {
  readonly event: Step['event'];
  /** All that the event tells the node. */
  readonly input: string;
  /** What the node did, as a phrase. It leaves out the contents of messages, which may repeat the lists harmlessly. */
  readonly action: string;
}

interface CheckedIdSources {
  readonly failure: RunFailure | null;
  readonly notes: readonly string[];
}

const REQUIREMENT = 'Nodes learn the IDs from messages, not from `node.all` or `node.peers`.';

function describeReaction(step: Step): Reaction {
  const { event, from, message, after, effects, world } = step;
  const { leader } = after as ProgramNodeState;
  const sends = effects.filter((effect) => effect.do === 'send');
  const sent = sends.map(({ to, message: { type } }) => `${type} to ${formatNode(to)}`);
  const named = leader === null ? 'no leader' : `the leader ${world.node(leader).priority}`;
  return {
    event,
    input: JSON.stringify([event.us, event.kind, event.timer?.name, from, message]),
    action: `sent ${sent.join(' and ') || 'nothing'} and named ${named}`,
  };
}

/** An error of the program ends the list. */
function listReactions(
  { algorithm }: TestSubject,
  scenario: Scenario,
  budget: WorkBudget,
): ReadonlyMap<NodeId, readonly Reaction[]> {
  const reactions = new Map(getCandidateIds(scenario.nodes).map((id) => [id, [] as Reaction[]]));
  const { kernel } = new PropertyCheckedRun(buildRunSpec(scenario, algorithm), [], (step) => {
    if (step.node !== null && step.after !== null)
      reactions.get(step.node)?.push(describeReaction(step));
  });
  budget.renew();
  budget.apply(() => {
    try {
      while (kernel.step());
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
    }
  });
  return reactions;
}

/** Reading an ID proves nothing: the program may only look up its own position, or print the list. */
function noteIdReads(
  subject: TestSubject,
  scenario: Scenario,
  budget: WorkBudget,
): readonly string[] {
  const reads: Access[] = [];
  observeCalls(
    (call) => {
      if (reads.length === 0) reads.push(...call.trace().filter(({ kind }) => kind === 'id'));
    },
    () => listReactions(subject, scenario, budget),
  );
  return reads.slice(0, 1).map(({ lines: [line] }) => {
    const where = line === undefined ? '' : `, at line ${line}`;
    return `The program read other nodes' IDs from \`node.all\` or \`node.peers\`${where}. It must not rely on them, and the tests could not tell whether it does.`;
  });
}

/** Pairs a node's reactions in two runs, for as long as it gets the same inputs in both. */
function* pairReactions(
  first: readonly Reaction[] = [],
  second: readonly Reaction[] = [],
): Generator<readonly [Reaction, Reaction]> {
  for (const [index, one] of first.entries()) {
    const other = second[index];
    if (other?.input !== one.input) return;
    yield [one, other];
  }
}

/** `scenario` is a run that has passed, and has an end time. */
export function checkIdSources(
  subject: TestSubject,
  scenario: Scenario,
  budget: WorkBudget,
): CheckedIdSources {
  const ids = getCandidateIds(scenario.nodes);
  const priorities = getCandidatePriorities(scenario.nodes);
  const { topology } = buildRunSpec(scenario, subject.algorithm);
  const original = listReactions(subject, scenario, budget);
  // The changed node becomes the winner.
  const lowest = Math.min(...priorities);
  const newId =
    subject.rules.winner === 'lowest' && lowest > 1 ? lowest - 1 : Math.max(...priorities) + 1;
  for (const [changed, changedId] of ids.entries()) {
    const oldId = priorities[changed] as number;
    const nodes = ids.map((id, at) => ({
      id,
      priority: at === changed ? newId : (priorities[at] as number),
    }));
    const twin = listReactions(subject, { ...scenario, nodes }, budget);
    // `node.next` and `node.previous` name the adjacent nodes of the list, on any graph.
    const near = [-1, 0, 1].map((offset) => ids.at((changed + offset) % ids.length));
    near.push(...(topology?.neighbors.get(changedId) ?? ids));
    for (const node of ids.filter((id) => !near.includes(id))) {
      for (const [one, other] of pairReactions(original.get(node), twin.get(node))) {
        if (one.action === other.action) continue;
        const { number: event, us } = one.event;
        const actual = `${capitalizeNodeName(formatNode(node))} ${one.action}. In a second run, in which the ID ${oldId} was changed to ${newId}, it ${other.action} at the same point. It had received the same messages in both runs, and the changed node is not its neighbor, so it took that ID from \`node.all\` or \`node.peers\`.`;
        const where = { event, atMs: us / 1000, scenario, kind: 'known' } as const;
        return { failure: { expected: REQUIREMENT, actual, property: null, ...where }, notes: [] };
      }
    }
  }
  return { failure: null, notes: noteIdReads(subject, scenario, budget) };
}
