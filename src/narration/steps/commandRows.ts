/** The rows of faults, repairs and other commands. */
import type { NodeId } from '../../engine/protocol';
import { groupBy } from '../../lib/collections/groupBy';
import { formatTruncatedCommaList } from '../../lib/formatNameList';
import { getPartitionSides } from '../../lib/graphs/partitionSides';
import {
  capitalizeCommand,
  describeCommandOutcome,
  describeCommand,
} from '../../session/commands/describeCommand';
import type { CommandRecord, RunView } from '../../session/types';
import { findWorkingLeader } from '../cluster-status/workingLeader';
import { getRunHistory } from '../runHistoryIndex';
import { formatActors } from './formatActors';
import { formatNodes } from './rowTemplate';

function describePartition(run: RunView, event: number): string | undefined {
  const facts = getRunHistory(run).factsIn(event, event + 1);
  const links = facts.find((one) => one.fact === 'links');
  if (links === undefined) return undefined;
  const { sides, between } = getPartitionSides(links.groups);
  const shared = between.length === 0 ? '' : ` (all reach ${formatNodes(run.world.ids, between)})`;
  return `Partition: ${sides.map(formatTruncatedCommaList).join(' | ')}${shared}`;
}

/** Returns the event's command. The end of a timed pause is told as a command to resume. */
export function findCommand(run: RunView, event: number): CommandRecord | undefined {
  const record = run.commands[run.trace.event(event).command ?? -1];
  if (record?.command.do !== 'pause' || record.outcome === null) return record;
  const { outcome } = record;
  // What the node handles first is too long for a row.
  const { resumeFirst: _, ...pause } = record.command;
  if (outcome.event === event) return { ...record, command: pause };
  const facts = getRunHistory(run).factsIn(event, event + 1);
  const targets = facts.flatMap((one) => (one.fact === 'resumed' ? [one.node] : []));
  return {
    ...record,
    command: { atMs: 0, do: 'resume', node: [...outcome.targets] },
    outcome: { ...outcome, event, targets, effect: targets.length > 0 ? 'done' : 'missed' },
  };
}

function describeAlike(
  run: RunView,
  records: readonly CommandRecord[],
  startsSentence: boolean,
  leader: NodeId | null,
): string {
  const record = records[0]!;
  const { command, outcome } = record;
  const isPartition = command.do === 'partition';
  if (outcome?.effect !== 'done')
    return `Skipped: ${isPartition ? 'a partition' : describeCommand(command, { scenario: run.scenario })}`;
  const partition = isPartition ? describePartition(run, outcome.event) : undefined;
  if (partition !== undefined) return partition;
  const targets = [...new Set(records.flatMap((one) => one.outcome?.targets ?? []))];
  const isFault = command.do !== 'request' && command.do !== 'act';
  const hitsLeader = isFault && 'node' in command && targets.join() === leader;
  const clause = describeCommandOutcome(run, record, {
    targets,
    formatNodes: (nodes) =>
      hitsLeader && nodes.join() === leader ? `leader ${leader}` : formatActors(run, nodes, false),
  });
  return startsSentence ? capitalizeCommand(clause) : clause;
}

/** Commands that differ only in their nodes share a line: "n1 and n2 crash". */
export function describeCommandRows(
  run: RunView,
  events: readonly number[],
  startsSentence: (line: number) => boolean,
  namesLeader = false,
): readonly string[] {
  const leader = namesLeader ? findWorkingLeader(run, events[0]!) : null;
  const records = events
    .filter((event) => run.trace.kind(event) === 'command')
    .flatMap((event) => findCommand(run, event) ?? []);
  const getKey = (record: CommandRecord): string =>
    'node' in record.command && record.outcome?.effect === 'done'
      ? describeCommandOutcome(run, record, { targets: [''] })
      : String(record.index);
  return [...groupBy(records, getKey).values()].map((alike, at) =>
    describeAlike(run, alike, startsSentence(at), leader),
  );
}
