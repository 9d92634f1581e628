/**
 * Builds the run summary that the `run` subcommand prints. Times are in milliseconds, and all
 * values come from the same records that the UI shows.
 */
import type { ProgramErrorDetails } from '../lib/programs/programError';
import type { NodeId, Micros } from '../engine/protocol';
import type { InconclusiveKind, PropertyVerdict } from '../properties/types';
import type { Scenario, SimulatorVersions } from '../scenario/types';
import { getCurrentVersions } from '../scenario/versions/simulatorVersions';
import type { CommandRecord, RunEndInfo, Session, TraceView } from './types';
import { measureAfterCommands, measureRun } from '../measure/measureAtPlayhead';
import { hasPrimary, listServers } from '../measure/clusterStatus';
import type { RangeTotals } from '../measure/metrics';
import { RUN_START, listLeaders, listStatusIntervals } from '../measure/statusHistory';
import { DEFAULT_SEED } from '../scenario/defaultSettings';
import { isRunLimitReason } from '../engine/runLimits';
import { COMMAND_SKIP_REASONS } from '../engine/commands/skipReasons';
import { describeCommandOutcome } from './commands/describeCommand';
import { isUncontested } from '../measure/isUncontested';
import { computeElectionMetrics } from '../measure/electionMetrics';
import type { ElectionMetrics } from '../measure/electionMetrics';
import { readNodeStates } from './finalNodeStates';
import type { FinalNodeState } from './finalNodeStates';
import { countElectionProtocolMessages } from '../measure/electionMessageCounts';
import { getRunMetricsEndUs, describeRunEndReason } from './runEndReasonAndTime';

/** The number of messages sent, by message type. */
export type MessageCounts = { readonly [type: string]: number };

export interface Summary extends RangeTotals {
  readonly scenario: Scenario;
  /** The versions that computed this run. */
  readonly made: SimulatorVersions;
  readonly algorithm: string;
  /** The deliberate bug that the scenario switches on; absent if the algorithm is correct. */
  readonly bug?: { readonly id: string; readonly question: string; readonly property: string };
  readonly seed: string;
  /**
   * The time up to which all metrics count: the scenario's end time, unless a limit or an error
   * stopped the run earlier.
   */
  readonly endMs: number;
  /** The reason the run ended. */
  readonly ended: RunEndInfo['reason'];
  /** The end reason in plain English. */
  readonly endedWhy: string;
  /** Set if `ended` is `programError`. */
  readonly programError?: ProgramErrorDetails;
  /** Time of the last event; 0 if there were no events. */
  readonly lastEventMs: number;
  readonly events: number;
  readonly traceHash: string;
  readonly beliefs: {
    readonly [node: NodeId]: { readonly leader: NodeId | null; readonly attempt: number | null };
  };
  /** Each node's state at the end of the run. */
  readonly finalState: { readonly [node: NodeId]: FinalNodeState };
  /** The intervals without a working leader. The last one may end with the run. */
  readonly outages: readonly { readonly fromMs: number; readonly toMs: number }[];
  /** The working leader over time, or null during an outage. The intervals cover the run. */
  readonly leaders: readonly {
    readonly leader: NodeId | null;
    readonly fromMs: number;
    readonly toMs: number;
  }[];
  readonly outageMs: number;
  readonly twoActiveLeadersMs: number;
  /** Each time that a replicated service's own servers elected a leader. Absent if they never did. */
  readonly serverLeaders?: readonly { readonly leader: NodeId; readonly atMs: number }[];
  readonly reigns: readonly {
    readonly leader: NodeId;
    readonly attempt: number;
    readonly fromMs: number;
    readonly toMs: number | null;
  }[];
  readonly elections: readonly (ElectionMetrics & {
    /** All messages sent from the start of the election until a leader is established. */
    readonly messages: MessageCounts;
    /**
     * The election and announcement messages of this election, by type. Announcements sent after
     * the leader is established are included.
     */
    readonly protocolMessages: MessageCounts;
    /** Set if a node only lost contact with the leader. */
    readonly uncontested?: true;
  })[];
  readonly messages: {
    readonly sent: number;
    readonly delivered: number;
    readonly dropped: number;
    readonly byType: MessageCounts;
  };
  readonly commands: readonly {
    readonly index: number;
    readonly atMs: number;
    readonly target: readonly NodeId[];
    readonly effect: 'done' | 'missed' | 'pending';
    /** A description of what the command did; empty if it had no effect. */
    readonly did: string;
    /** The reason the command had no effect; empty if it took effect. */
    readonly why: string;
  }[];
  readonly properties: readonly {
    readonly id: string;
    readonly kind: string;
    readonly verdict: PropertyVerdict;
    readonly assumed: boolean;
    /** Set if the verdict is `holds`, but the run does not confirm the property. */
    readonly inconclusive?: InconclusiveKind;
    readonly atMs?: number;
    readonly why: string;
  }[];
  /** Documented differences from the source or the real system that affected this run; absent if none did. */
  readonly deviations?: readonly { readonly atMs: number; readonly text: string }[];
  /** The workload's metrics by name; absent if there is no workload. */
  readonly workload?: { readonly [name: string]: number };
}

const ms = (us: Micros): number => us / 1000;
const msOrNull = (us: Micros | null): number | null => (us === null ? null : us / 1000);

function toCounts(counts: Iterable<readonly [string, number]>): MessageCounts {
  return Object.fromEntries([...counts].sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Counts the sends by type for the events in [from, to]. If `to` is null, counts to the end. */
export function countSendsBetween(
  trace: TraceView,
  from: number,
  to: number | null,
): MessageCounts {
  const counts = new Map<string, number>();
  if (trace.length === 0) return {};
  const first = trace.event(Math.min(from, trace.length - 1)).sends[0];
  const last = to === null ? trace.sends : trace.event(Math.min(to, trace.length - 1)).sends[1];
  for (let index = first; index < last; index++) {
    // Duplicates are made by the network and do not count as sends.
    if (trace.isCopy(index)) continue;
    const type = trace.typeOf(index);
    counts.set(type, (counts.get(type) ?? 0) + 1);
  }
  return toCounts(counts);
}

function countMessages(trace: TraceView): Summary['messages'] {
  let sent = 0;
  let delivered = 0;
  let dropped = 0;
  for (let index = 0; index < trace.sends; index++) {
    const fate = trace.fateOf(index);
    if (!trace.isCopy(index)) sent += 1;
    if (fate === 'delivered') delivered += 1;
    else if (fate !== 'flying' && fate !== 'waiting') dropped += 1;
  }
  return { sent, delivered, dropped, byType: countSendsBetween(trace, 0, null) };
}

/** Returns a short reason why a command had no effect, or an empty string if it took effect. */
export function describeCommandSkipReason(outcome: CommandRecord['outcome']): string {
  if (outcome === null) return 'the run ended first';
  return outcome.why === '' ? '' : COMMAND_SKIP_REASONS[outcome.why].brief;
}

/** `leaders` describes a service's clients, so it does not show the elections among its servers. */
function listServerLeaders(session: Session): NonNullable<Summary['serverLeaders']> {
  if (hasPrimary(session))
    return session.leadershipPeriods.map(({ leader, fromUs }) => ({ leader, atMs: ms(fromUs) }));
  const servers = listServers(session);
  if (servers.length < 2) return [];
  const { roles } = session.algorithm.presentation;
  return session.facts.flatMap((one) =>
    one.fact === 'role' && servers.includes(one.node) && roles[one.role]?.glyph === 'keeps'
      ? { leader: one.node, atMs: ms(one.us) }
      : [],
  );
}

/** Summarizes the computed part of a run. */
export function buildRunSummary(session: Session): Summary {
  const { trace, leadershipPeriods, elections } = session;
  const endUs = getRunMetricsEndUs(session);
  session.seekEvent(session.frontier.event);
  const protocolMessages = countElectionProtocolMessages(session);
  const { world } = session;
  const { workload, bug } = session.algorithm;
  const ended = session.ended?.reason ?? 'until';
  const end = { event: trace.length, us: endUs };
  const leaders = listLeaders(
    listStatusIntervals(session.statusChanges, { from: RUN_START, to: end }),
  ).map(({ working, fromUs, toUs }) => ({ leader: working, fromMs: ms(fromUs), toMs: ms(toUs) }));
  const serverLeaders = listServerLeaders(session);
  const { outageMs, twoActiveLeadersMs } = measureRun(session, RUN_START, end);
  return {
    scenario: session.toScenario(),
    made: getCurrentVersions(session.algorithm),
    algorithm: session.algorithm.id,
    ...(bug && { bug: { id: bug.id, question: bug.question, property: bug.property } }),
    seed: session.scenario.seed ?? DEFAULT_SEED,
    endMs: ms(endUs),
    ended,
    endedWhy: describeRunEndReason(ended),
    ...(session.ended?.programError && { programError: session.ended.programError }),
    lastEventMs: trace.length === 0 ? 0 : ms(trace.timeUs(trace.length - 1)),
    events: trace.length,
    traceHash: session.hashAt(),
    beliefs: Object.fromEntries(world.candidates.map((id) => [id, { ...world.node(id).belief }])),
    finalState: readNodeStates(session),
    outages: leaders.flatMap(({ leader, ...span }) => (leader === null ? span : [])),
    leaders,
    outageMs,
    twoActiveLeadersMs,
    ...measureAfterCommands(session, end),
    ...(serverLeaders.length > 0 && { serverLeaders }),
    reigns: leadershipPeriods.map(({ leader, attempt, fromUs, toUs }) => ({
      leader,
      attempt,
      fromMs: ms(fromUs),
      toMs: msOrNull(toUs),
    })),
    elections: elections.map((election, index) => ({
      ...computeElectionMetrics(election),
      messages: countSendsBetween(trace, election.startEvent, election.endEvent),
      protocolMessages: toCounts(protocolMessages[index] ?? []),
      ...(isUncontested(election, session) && { uncontested: true }),
    })),
    messages: countMessages(trace),
    commands: session.commands.map((record) => {
      const { index, us, outcome } = record;
      return {
        index,
        atMs: ms(outcome?.us ?? us),
        target: outcome?.targets ?? [],
        effect: outcome?.effect ?? 'pending',
        did: describeCommandOutcome(session, record, { isDetailed: true }),
        why: describeCommandSkipReason(outcome),
      };
    }),
    properties: session
      .findings()
      .map(({ id, kind, verdict, assumed, inconclusive, breach: violation, why }) => ({
        id,
        kind,
        verdict,
        assumed,
        ...(inconclusive && { inconclusive }),
        ...(violation === null ? {} : { atMs: ms(violation.us) }),
        why,
      })),
    ...(session.deviations.length > 0 && {
      deviations: session.deviations.map(({ us, text }) => ({ atMs: ms(us), text })),
    }),
    ...(workload && { workload: workload.metrics(world, session.facts, endUs) }),
  };
}

/**
 * Returns the CLI exit code: 0 for success (including expected violations), 10 for an internal
 * error, 11 for a bug, 12 for a stall, 15 for a run limit, or 16 for an error in a program.
 */
export function getSummaryExitCode(summary: Summary): 0 | 10 | 11 | 12 | 15 | 16 {
  if (summary.ended === 'programError') return 16;
  if (summary.ended === 'error') return 10;
  if (summary.properties.some(({ verdict }) => verdict === 'bug')) return 11;
  if (summary.properties.some(({ verdict }) => verdict === 'stalled')) return 12;
  if (isRunLimitReason(summary.ended)) return 15;
  return 0;
}
