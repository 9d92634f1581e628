/** Lists who voted for each candidate and why, for algorithms in which the logs decide. */
import type { NodeId, VotePredictor } from '../../engine/protocol';
import { formatNode } from '../../lib/nodeNames';
import { describeStep } from '../../narration/captions/stepCaptions';
import { formatAttemptSuffix } from '../../session/exercises/exerciseElections';
import { findDefinition } from '../../scenario/exercise/definitions';
import type { ExerciseAnswer } from '../../session/exercises/exerciseAnswer';
import { readLogGrid } from '../../session/logs/logGrid';
import { viewAfter } from '../../session/replay/viewAfter';
import type { RunView } from '../../session/types';
import type { ExportTextFormatter } from '../exportTextFormatter';
import { countStartupEvents } from '../../lib/countStartupEvents';

export interface VoteTable {
  readonly candidate: NodeId;
  /** Says which attempt the table shows, if there were several. */
  readonly attemptSuffix?: string;
  readonly votes: readonly {
    readonly node: NodeId;
    readonly isGranted: boolean;
    readonly reason: string;
  }[];
  readonly needed: number;
  /** True if the attempt did not make the candidate the leader, whatever the votes. */
  readonly hasFailed?: boolean;
}

/**
 * The votes are the ones cast in the run. The predictor only supplies the reasons, from the state in
 * which each server got the request.
 */
export function listVoteTables(
  run: RunView,
  { votes, winner, total }: ExerciseAnswer,
  { predict }: VotePredictor,
  say: ExportTextFormatter['say'],
): readonly VoteTable[] {
  const { trace } = run;
  const servers = readLogGrid(run)?.rows.map(({ node }) => node) ?? [];
  const predictAt = (event: number, candidate: NodeId, node: NodeId) => {
    const { votes: predicted, needed } = predict(viewAfter(run, event).world, servers, candidate);
    const vote = predicted.find((one) => one.node === node);
    if (vote === undefined) throw new Error(`No vote was predicted for ${node}`);
    return { isGranted: vote.isGranted, reason: say(vote.reason), needed };
  };
  // Where servers converge on the best vote, the winner is compared with each server's first vote.
  const converges = findDefinition(run.scenario)?.majority === 'agreement';
  if (
    converges &&
    run.scenario.initial?.leader !== winner &&
    winner !== null &&
    total > 0 &&
    run.elections.length <= 1
  ) {
    const rows = servers.map((node) => {
      const predicted = predictAt(countStartupEvents(run), winner, node);
      const { up, belief } = viewAfter(run, trace.length).world.node(node);
      const isGranted = up && belief.leader === winner;
      if (isGranted === predicted.isGranted) return { ...predicted, node };
      const reason = `${isGranted ? 'Follows' : 'Does not follow'} ${formatNode(winner, run.nodeWord)} when the run ends`;
      return { ...predicted, node, isGranted, reason };
    });
    return [{ candidate: winner, votes: rows, needed: rows[0]?.needed ?? 0 }];
  }
  const sends = Array.from({ length: trace.sends }, (_, index) => trace.sent(index));
  return votes.map(({ candidate, voters }) => {
    const attempt = run.facts.findLast((one) => one.fact === 'attempt' && one.node === candidate);
    const started = attempt?.event ?? 0;
    const rows = servers.map((node) => {
      const request = sends.find(
        ({ from, to, sentBy }) => from === candidate && to === node && sentBy >= started,
      );
      const ended = request === undefined || request.endedBy < 0 ? null : request.endedBy;
      const predicted = predictAt(ended ?? started + 1, candidate, node);
      const isGranted = node === candidate ? predicted.isGranted : voters.includes(node);
      if (predicted.isGranted === isGranted) return { ...predicted, node };
      // A lost message or a deliberate bug has changed the outcome.
      const caption = ended === null ? '' : say(describeStep(run.step(ended), run));
      const reason = isGranted
        ? caption
        : `${caption} No vote reaches ${formatNode(candidate, run.nodeWord)}.`.trim();
      return { ...predicted, node, isGranted, reason };
    });
    return {
      candidate,
      hasFailed: !run.selfBeliefs.some(
        ({ node, fromUs }) => node === candidate && fromUs >= (attempt?.us ?? 0),
      ),
      attemptSuffix: formatAttemptSuffix(run, candidate),
      votes: rows,
      needed: rows[0]?.needed ?? 0,
    };
  });
}
