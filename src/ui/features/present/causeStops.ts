/**
 * Finds the steps that explain how a presenter's fault plays out. The important steps leave out
 * whatever the script has shown before, such as a second timeout, but here it is the cause.
 */
import i18next from 'i18next';
import type { Stop } from '../../../comments/stopTypes';
import { capitalizeNodeName, formatNodeNames } from '../../../lib/nodeNames';
import { listInterventions } from '../../../measure/elections';
import { RUN_START } from '../../../measure/statusHistory';
import type { Caption } from '../../../narration/captions/runStepCaption';
import { describeRunStep } from '../../../narration/captions/runStepCaption';
import { HIGHLIGHT_PHRASE_KEY } from '../../../narration/key-events/keyEventList';
import { iterateListedSteps } from '../../../narration/outcomes/listedSteps';
import { hasRounds } from '../../../narration/rounds/rounds';
import { getRunHistory } from '../../../narration/runHistoryIndex';
import type { RunStep } from '../../../narration/steps/stepList';
import type { RunView } from '../../../session/types';

/** The causes come early, and a cluster without a quorum has steps forever. */
const MAX_SEARCHED_STEPS = 40;

const getLeader = (run: RunView, id: string, events: number): string | null =>
  getRunHistory(run).node(id).belief.after(events).leader;

/** Returns the leader that a node begins to follow in the step. */
function findAcceptedLeader(run: RunView, { first, until }: RunStep): string | undefined {
  for (const id of run.world.candidates) {
    const leader = getLeader(run, id, until);
    if (leader !== null && leader !== id && leader !== getLeader(run, id, first)) return leader;
  }
  return undefined;
}

/** Names the nodes that a dropped message has left with another leader. */
function describeUninformed(run: RunView, step: RunStep, leader: string): Caption['more'] {
  const { until } = step;
  const receivers = run.commands.flatMap(({ command, outcome }) =>
    command.do === 'drop' && outcome?.message !== undefined && outcome.event < until
      ? run.trace.sent(outcome.message).to
      : [],
  );
  const sentences = [...new Set(receivers)].flatMap((id) => {
    const old = getLeader(run, id, until);
    const isUp = getRunHistory(run).node(id).up.after(until);
    if (!isUp || old === null || old === id || old === leader) return [];
    const names = { node: formatNodeNames(id), leader: formatNodeNames(old) };
    return capitalizeNodeName(i18next.t('present.stillFollows', names));
  });
  return sentences[0] ? { key: HIGHLIGHT_PHRASE_KEY, values: { say: sentences.join(' ') } } : null;
}

/** Yields the first step of each kind in which a timer fires, or a node accepts another leader. */
function* iterateCauses(run: RunView, from: number, to: number): Generator<Stop, void> {
  const told = new Set<string>();
  let left = MAX_SEARCHED_STEPS;
  for (const step of iterateListedSteps(run, from, 1)) {
    const { events, until, us, isCommand } = step;
    if (until > to || left-- === 0) return;
    const leader = findAcceptedLeader(run, step);
    if (isCommand || (leader === undefined && run.trace.kind(events[0]!) !== 'timer')) continue;
    const own = describeRunStep(run, step);
    if (told.has(own.phrase.key)) continue;
    told.add(own.phrase.key);
    const more = leader === undefined ? null : describeUninformed(run, step, leader);
    const caption = more ? { ...own, more } : own;
    const comment = { comments: [], say: null, title: null };
    yield { ...comment, kinds: ['step'], event: until, us, step, caption, toldAt: until };
  }
}

const cache = new WeakMap<RunView, { readonly key: string; readonly stops: readonly Stop[] }>();

/** Lists the causes in order, as far as the run has been simulated. A workload's steps replace the algorithm's. */
export function listCauseStops(run: RunView): readonly Stop[] {
  if (hasRounds(run) || run.scenario.workload !== undefined) return [];
  const key = `${run.revision} ${run.trace.length}`;
  if (cache.get(run)?.key !== key) {
    const faults = listInterventions(run, { from: RUN_START, to: run.frontier });
    const stops = faults.flatMap(({ origin, outcome }, at) => {
      const to = faults[at + 1]?.outcome!.event ?? Infinity;
      return origin === 'hand' ? [...iterateCauses(run, outcome!.event + 1, to)] : [];
    });
    cache.set(run, { key, stops });
  }
  return cache.get(run)!.stops;
}
