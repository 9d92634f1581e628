/** Says which value is chosen, who has to adopt it, and why the node that it names may not lead. */
import type { NodeId } from '../../engine/protocol';
import { groupBy } from '../../lib/collections/groupBy';
import { formatFullList } from '../../lib/formatNameList';
import type { RunView } from '../types';
import type { BallotResult, Consensus } from './consensus';
import { getMajority, readConsensus } from './consensus';
import { formatNodes, formatNodesInSentence } from './describeExercise';
import { findBelievedLeader, isUpAfter } from '../../measure/beliefs';
import { findLeadership } from './exerciseElections';
import { formatInstant } from './exerciseTime';

/** Dueling proposers can start any number of ballots. */
const MAX_LISTED_BALLOTS = 3;

const keepFirst = (
  ballots: readonly BallotResult[],
  getKey: (one: BallotResult) => string,
): readonly BallotResult[] => [...groupBy(ballots, getKey).values()].map(([first]) => first!);

function formatAcceptors(run: RunView, { acceptors }: BallotResult): string {
  const { length } = acceptors;
  if (length > 2 && length === run.world.candidates.length) return `all ${length} nodes accept`;
  return `${formatNodesInSentence(run, acceptors)} accept${length === 1 ? 's' : ''}`;
}

function explainNoChoice(run: RunView, { ballots }: Consensus, events: number): string {
  if (!run.facts.some(({ fact, event }) => fact === 'attempt' && event < events))
    return 'No node started an election.';
  const majority = `a majority (${getMajority(run)} of ${run.world.candidates.length})`;
  if (ballots.length === 0)
    return `No value is chosen, because no proposer gets promises from ${majority}.`;
  const accepted = ballots.filter(({ acceptors }) => acceptors.length > 0);
  const listed = accepted
    .slice(-MAX_LISTED_BALLOTS)
    .map((one) => ` In ballot ${one.ballot}, only ${formatAcceptors(run, one)} ${one.value}.`);
  return `No value is chosen, because no single ballot is accepted by ${majority}.${listed.join('')}`;
}

/** A second value can be chosen if a disk is lost or a rule is broken. */
function describeChoice(run: RunView, consensus: Consensus, events: number): string {
  const chosen = consensus.ballots
    .filter(({ chosenAt }) => chosenAt !== null)
    .sort((a, b) => a.chosenAt! - b.chosenAt!);
  if (chosen.length === 0) return explainNoChoice(run, consensus, events);
  return keepFirst(chosen, ({ value }) => value)
    .map((one, at) =>
      one.proposer === null
        ? `The value ${one.value} is chosen from the start.`
        : `The value ${one.value} is ${at > 0 ? 'also ' : ''}chosen at ${formatInstant(run.scenario, one.chosenAt!)}: ${formatAcceptors(run, one)} it in ballot ${one.ballot}.`,
    )
    .join(' ');
}

/** Returns '' unless a proposer has to propose another node than itself. */
export function describeAdoptions(run: Pick<RunView, 'scenario'>, { ballots }: Consensus): string {
  const adopted = ballots.filter(({ proposer, value }) => proposer !== null && proposer !== value);
  return keepFirst(adopted, ({ proposer, value }) => `${proposer} ${value}`)
    .map(
      ({ proposer, value, ballot, reportedBy }) =>
        `${formatNodes(run, [proposer!])} has to adopt the value ${value} in ballot ${ballot}, because the promise${reportedBy.length > 1 ? 's' : ''} of ${formatFullList(reportedBy)} report${reportedBy.length > 1 ? '' : 's'} it.`,
    )
    .join(' ');
}

function explainIdleChoice(run: RunView, value: NodeId, events: number): string {
  const subject = formatNodes(run, [value]);
  if (!isUpAfter(run, value, events))
    return `${subject} is down, so no node leads: a chosen value is never replaced.`;
  return findBelievedLeader(run, value, events) === value
    ? `${subject} knows that its name is chosen, but too few nodes both know this and can reach it.`
    : `${subject} does not know that its name is chosen, so it does not lead.`;
}

/** Explains the result of the first `events` events. */
export function explainConsensus(run: RunView, events = run.trace.length): readonly string[] {
  const consensus = readConsensus(run, events);
  const { value } = consensus;
  const isIdle = value !== null && findLeadership(run, events) === undefined;
  return [
    describeChoice(run, consensus, events),
    describeAdoptions(run, consensus),
    isIdle ? explainIdleChoice(run, value, events) : '',
  ].filter(Boolean);
}
