/** Writes the text of a step's row: who did what, with one line for each thing done. */
import { groupBy } from '../../lib/collections/groupBy';
import type { RunView } from '../../session/types';
import { getRunHistory } from '../runHistoryIndex';
import { describeCommandRows } from './commandRows';
import { formatActors } from './formatActors';
import { getRowClause } from './rowClause';
import type { RowClause } from './rowClause';
import { addReason, fillRowTemplate, getLineKey, omitShortReason } from './rowTemplate';
import { changesLeadership } from './stepList';
import type { RunStep } from './stepList';

export interface RowLine {
  /** "n1", "Nodes 3 and 5", "Server s1" or "4 nodes". Empty for a command, and for the count of omitted events. */
  readonly subject: string;
  readonly predicate: string;
}

/** The events that one line tells. */
type Line = readonly (RowClause & { readonly event: number })[];

const MAX_LINES = 3;
/** More lines of the same kind, such as votes for three candidates, are summarized in one. */
const MAX_ALIKE_LINES = 2;

const isTally = ({ template }: RowClause): boolean => template.includes(', last}}');

const split = (line: Line, getKey: (clause: Line[number]) => string): readonly Line[] => [
  ...groupBy(line, getKey).values(),
];

/** Splits a line until its details are true of each node: "n3 votes for n1", "n4 votes for n2". */
function splitByDetails(run: RunView, line: Line): readonly Line[] {
  const actions = split(line, (one) => `${one.node} ${one.kind}`);
  const getText = (own: Line): string => {
    const { template } = own[0]!;
    // Without a node, no name becomes "itself". Without placeholders, only the count would differ.
    const anonymous = own.map(({ values }) => ({ node: null, values }));
    return template.includes('{{') ? fillRowTemplate(run.world.ids, template, anonymous) : '';
  };
  return [...groupBy(actions, getText).values()].map((alike) => alike.flat());
}

function listLines(run: RunView, clauses: Line): readonly Line[] {
  const summaries = split(clauses, ({ template, values }) => getLineKey(template, values));
  let spare = MAX_LINES - summaries.length;
  return summaries.flatMap((summary) => {
    const detailed = spare > 0 ? splitByDetails(run, summary) : [summary];
    if (detailed.length > MAX_ALIKE_LINES) return [summary];
    spare -= detailed.length - 1;
    return detailed;
  });
}

const IMPORTANCE = { leadership: 3, change: 2, sending: 1, none: 0 };

function getImportance(run: RunView, line: Line): number {
  if (line.some(({ event }) => changesLeadership(run, event))) return IMPORTANCE.leadership;
  if (line.some(({ event }) => getRunHistory(run).hasFacts(event))) return IMPORTANCE.change;
  const sends = line.map(({ event }) => run.trace.event(event).sends);
  return sends.some(([from, to]) => to > from) ? IMPORTANCE.sending : IMPORTANCE.none;
}

/** Leaves room for a line that counts the rest, but never omits a change of leadership. */
function selectLines(run: RunView, lines: readonly Line[]): readonly Line[] {
  if (lines.length <= MAX_LINES) return lines;
  const kept = lines
    .map((line) => ({ line, importance: getImportance(run, line) }))
    .sort((a, b) => b.importance - a.importance || b.line.length - a.line.length)
    .filter(
      ({ importance }, place) => place < MAX_LINES - 1 || importance === IMPORTANCE.leadership,
    );
  if (kept.length >= lines.length - 1) return lines;
  return lines.filter((line) => kept.some((one) => one.line === line));
}

/** A line before it is put into words. */
interface Telling {
  readonly line: Line;
  readonly template: string;
  /** True if the line before it has given the same reason. */
  readonly isLikewise?: boolean;
}

/** Splits lines by their reasons, and gives a reason only once. */
function explainLines(run: RunView, lines: readonly Line[]): readonly Telling[] {
  const alike = lines.flatMap((line) => {
    const byReason = split(line, ({ reason }) => reason);
    return byReason.length > MAX_ALIKE_LINES
      ? [line.map((one) => ({ ...one, reason: '' }))]
      : byReason;
  });
  const reasons = alike.map((line) => {
    const anonymous = line.map(({ values }) => ({ node: null, values }));
    return fillRowTemplate(run.world.ids, line[0]!.reason, anonymous);
  });
  return alike.map((line, at) => {
    const { template, reason } = line[0]!;
    return reason === '' || reasons[at - 1] !== reasons[at]
      ? { line, template: addReason(template, reason) }
      : { line, template: omitShortReason(template), isLikewise: true };
  });
}

/** True for the step of a restart while messages are held, which has both the command and the node's start. */
export const isRestartMove = ({ trace }: RunView, events: readonly number[]): boolean =>
  events.length === 2 &&
  trace.kind(events[0]!) === 'command' &&
  trace.kind(events[1]!) === 'restart';

/** Leaves out a running tally, such as "has 3, needs 4", if its node goes on to win in the same row. */
function omitOutdatedTallies(run: RunView, clauses: Line): Line {
  if (!clauses.some(isTally)) return clauses;
  const changes = clauses.filter(({ event }) => changesLeadership(run, event));
  return clauses.filter(
    (one) =>
      !isTally(one) || !changes.some(({ node, event }) => node === one.node && event > one.event),
  );
}

export interface RowOptions {
  readonly hasReasons?: boolean;
  /** The number of lines that begin with a capital: 1 in a sentence, and 0 in the rest of one. By default, all do. */
  readonly capitals?: number;
  /** A subject of more nodes is only a count. */
  readonly maxNamed?: number;
  /** Says that a fault happens to the leader, for a picture that no longer shows the crown. */
  readonly namesLeader?: boolean;
  /** Selects the reasons to give. By default, all are given. */
  readonly keepsReason?: (event: number, reason: string) => boolean;
}

/** Nodes share a line only if it is true of each: "n3 and n4 vote for n1 and n2" would be false. */
export function describeRow(
  run: RunView,
  { events }: Pick<RunStep, 'events'>,
  { hasReasons, capitals = Infinity, maxNamed, keepsReason, namesLeader }: RowOptions = {},
): readonly RowLine[] {
  const all = events
    .map((event) => ({ ...getRowClause(run, event), event }))
    .map((one) => (keepsReason?.(one.event, one.reason) === false ? { ...one, reason: '' } : one))
    .filter(({ node }) => node !== null);
  const clauses = omitOutdatedTallies(run, all);
  const lines = selectLines(run, listLines(run, clauses));
  const tell = ({ line, template, isLikewise = false }: Telling, at: number): RowLine => {
    const nodes = line.map(({ node }) => node);
    const actors = formatActors(run, nodes, at < capitals && !isLikewise, maxNamed);
    return {
      subject: isLikewise ? `likewise, ${actors}` : actors,
      predicate: fillRowTemplate(run.world.ids, template, line),
    };
  };
  if (isRestartMove(run, events)) {
    const { subject, predicate } = tell({ line: clauses, template: clauses[0]!.template }, 0);
    return [{ subject, predicate: `restarts, and ${predicate}` }];
  }
  const omitted = clauses.length - lines.flat().length;
  const commands = describeCommandRows(run, events, (at) => at < capitals, namesLeader);
  const tellings = hasReasons
    ? explainLines(run, lines)
    : lines.map((line) => ({ line, template: line[0]!.template }));
  return [
    ...commands.map((predicate) => ({ subject: '', predicate })),
    ...tellings.map((telling, at) => tell(telling, commands.length + at)),
    ...(omitted > 0 ? [{ subject: '', predicate: `and ${omitted} more events` }] : []),
  ];
}

/** The row as one line of text. */
export const formatRow = (lines: readonly RowLine[]): string =>
  lines.map(({ subject, predicate }) => `${subject} ${predicate}`.trim()).join('; ');
