/** Finds the steps without which the main steps of a violation's explanation cannot be understood. */
import type { Fact, NodeId } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { getActor, listMessageChain } from './causalPast';
import { listLogChanges } from './logChangeSteps';
import { isNotableEvent } from '../key-events/notableEvents';
import { getRunHistory } from '../runHistoryIndex';
import { listEventSends } from '../steps/traffic';

type BeliefFact = Extract<Fact, { fact: 'belief' }>;

interface Subject {
  readonly last: number;
  readonly nodes: readonly NodeId[];
  readonly isAboutLogs: true | undefined;
}

interface MainSteps {
  /** The causal past of the violation. */
  readonly past: readonly number[];
  readonly events: readonly number[];
  /** Those of `events` in which a bug takes effect. */
  readonly bugSteps: readonly number[];
}

/** Each kind of context is limited to its latest steps. */
const MAX_STEPS_OF_ONE_KIND = 6;
/** Reading a step requires a replay. */
const MAX_STEPS_READ = 500;

function listEarlierSteps(run: RunView, past: readonly number[], event: number): readonly number[] {
  const node = getActor(run, event);
  return past.filter((one) => one < event && getActor(run, one) === node).slice(-MAX_STEPS_READ);
}

/** If a timer fires in this event, lists the request that started it and a message that it lost. */
function listUnansweredRequest(run: RunView, past: readonly number[], event: number): number[] {
  const { trace } = run;
  const name = run.step(event).event.timer?.name;
  if (name === undefined) return [];
  const request = listEarlierSteps(run, past, event).findLast((one) => {
    // A timer that only extends itself still belongs to the earlier request.
    if (trace.kind(one) === 'timer' && listEventSends(run, one).length === 0) return false;
    return run.step(one).effects.some((effect) => effect.do === 'setTimer' && effect.name === name);
  });
  if (request === undefined || !isNotableEvent(run, request)) return [];
  const drops = listEventSends(run, request)
    .filter(({ fate, endedBy }) => fate !== 'delivered' && endedBy >= 0 && endedBy < event)
    .map(({ endedBy }) => endedBy);
  return [request, ...drops.slice(-1)];
}

/** Lists how a node came to follow a leader that is one of `nodes`, and how that leader was elected. */
function listBeliefSteps(
  beliefs: readonly BeliefFact[],
  id: NodeId,
  nodes: readonly NodeId[],
): number[] {
  const belief = beliefs.findLast(({ node }) => node === id);
  if (!belief?.leader || !nodes.includes(belief.leader)) return [];
  const claim = beliefs.findLast(
    ({ node, leader, event }) => node === belief.leader && leader === node && event <= belief.event,
  );
  return claim === undefined ? [belief.event] : [claim.event, belief.event];
}

/** Lists the context, most important first. An event may occur more than once. */
export function listContextSteps(
  run: RunView,
  { last, nodes, isAboutLogs }: Subject,
  { past, events, bugSteps }: MainSteps,
): readonly number[] {
  const isNotable = (event: number): boolean => isNotableEvent(run, event);
  const facts = getRunHistory(run).factsIn(0, last + 1);
  const beliefs = facts.filter((fact) => fact.fact === 'belief');
  const claims = beliefs.filter(({ node, leader }) => node === leader).map(({ event }) => event);
  const listedClaims = events.filter((event) => claims.includes(event));
  // A commit can matter without being in the causal past, because nobody may have heard of it.
  const recent = Array.from({ length: Math.min(last + 1, MAX_STEPS_READ) }, (_, age) => last - age);
  const logHistory =
    isAboutLogs && run.algorithm.presentation.logs
      ? [listLogChanges(run, recent.toReversed()), claims]
      : [];
  const networkChanges = facts.filter(({ fact }) => fact === 'links').map(({ event }) => event);
  const origins = [...bugSteps, ...listedClaims]
    .flatMap((event) => listMessageChain(run, event).slice(-1))
    .filter(isNotable);
  // If the bug is a node's only listed step, the step before it shows what the node was doing.
  const isOnlyStep = events.every(
    (one) => one === last || getActor(run, one) !== getActor(run, last),
  );
  const introductions =
    bugSteps.includes(last) && isOnlyStep
      ? listEarlierSteps(run, past, last).filter(isNotable).slice(-1)
      : [];
  return [
    ...logHistory,
    networkChanges,
    nodes.flatMap((id) => listBeliefSteps(beliefs, id, nodes)),
    listedClaims.flatMap((event) => listUnansweredRequest(run, past, event)),
    origins,
    introductions,
  ].flatMap((group) => [...new Set(group)].slice(-MAX_STEPS_OF_ONE_KIND));
}
