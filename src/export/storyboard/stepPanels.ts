/** Chooses what a stop's panel shows and says. These functions move the playhead. */
import { isReplyMessage, listSent } from '../../drawing/step-figure/messageCauses';
import { getSentMessageAppearance } from '../../drawing/messages/messageAppearance';
import { findWorkingLeader } from '../../narration/cluster-status/workingLeader';
import { getRoundEndUs, getRoundNumber, hasRounds } from '../../narration/rounds/rounds';
import { findCommand } from '../../narration/steps/commandRows';
import { formatActors } from '../../narration/steps/formatActors';
import { splitSubject } from '../../narration/steps/rowLabels';
import { describeRow } from '../../narration/steps/rowText';
import type { RunStep } from '../../narration/steps/stepList';
import { changesLeadership } from '../../narration/steps/stepList';
import { countExpectedEntries, readLogGrid } from '../../session/logs/logGrid';
import type { Playhead, RunView, Session } from '../../session/types';
import { describeLogGrid } from '../solution/drawLogFigure';
import type { TextLine } from '../steps/wrapStyledText';
import type { Panel, PanelSubject } from './storyboardTypes';

export const toPlainLine = (text: string): TextLine =>
  text === '' ? [] : [{ text, isBold: false }];

export const toSubjectLine = (subject: string): TextLine =>
  splitSubject(subject).map(({ text, isName }) => ({ text, isBold: isName }));

export const joinLine = (line: TextLine): string => line.map(({ text }) => text).join('');

const listElectionSends = (run: RunView, events: readonly number[]) =>
  events
    .flatMap((event) => listSent(run, event))
    .filter(({ index }) => run.trace.isElectionMessage(index));

/** A scenario's author may have lettered a caption already, after a figure in a paper. */
export const isLettered = ({ caption }: Panel): boolean => /^\([a-z]\) /.test(joinLine(caption));

/** False for a node that only starts up, for a branch's start of failure detection, and for a forced timeout, which its timer's event tells. */
export function isActing(run: RunView, event: number): boolean {
  if (run.trace.kind(event) === 'start') return listSent(run, event).length > 0;
  if (run.trace.kind(event) !== 'command') return true;
  const { command, outcome } = findCommand(run, event) ?? {};
  return command?.do !== 'detect' && !(command?.do === 'timeout' && outcome?.effect === 'done');
}

/** A fault's picture no longer shows the crown, so its row says that it happens to the leader. */
function nameLeader(
  run: RunView,
  events: readonly number[],
  row: string,
  startsSentence: boolean,
): string {
  const leader = findWorkingLeader(run, events[0]!);
  const isHit = (event: number): boolean => {
    const record = run.trace.kind(event) === 'command' ? findCommand(run, event) : undefined;
    return record?.outcome?.targets.includes(leader!) === true;
  };
  if (leader === null || !events.some(isHit)) return row;
  const name = `${formatActors(run, [leader], startsSentence)} `;
  return row.startsWith(name) && !row.startsWith(`${name}and `)
    ? `${startsSentence ? 'Leader' : 'leader'} ${leader} ${row.slice(name.length)}`
    : row;
}

/** A program has no rules that say what a node sends, so its row names only what the node gets. */
function describeProgramSends(run: RunView, events: readonly number[]): string {
  if (!run.scenario.program || events.some((event) => run.trace.kind(event) !== 'deliver'))
    return '';
  const sent = listElectionSends(run, events);
  const types = new Set(sent.map(({ type }) => type));
  const { size } = new Set(events.map((event) => run.trace.actorOf(event)));
  if (types.size !== 1 || new Set(sent.map(({ from }) => from)).size !== size) return '';
  return ` and ${size === 1 ? 'sends' : 'send'} ${sent[0]!.type}`;
}

/** The step's row in Steps, with the acting nodes in bold. */
export function describePanelStep(
  run: RunView,
  { events: all }: Pick<RunStep, 'events'>,
  continuesSentence = false,
): TextLine {
  const acting = all.filter((event) => isActing(run, event));
  const events = acting.length > 0 ? acting : all;
  // A row accounts for one type of message. What else the node does explains its other arrows.
  const keepsReason = (event: number, reason: string): boolean =>
    reason.startsWith('and ') &&
    new Set(listElectionSends(run, [event]).map(({ type }) => type)).size > 1;
  const capitals = continuesSentence ? 0 : 1;
  return describeRow(run, { events }, { hasReasons: true, keepsReason, capitals }).flatMap(
    ({ subject, predicate }, at, { length }) => {
      const sends = length === 1 ? describeProgramSends(run, events) : '';
      const rest =
        subject === ''
          ? nameLeader(run, events, predicate, at < capitals)
          : ` ${predicate}${sends}`;
      return [
        ...toSubjectLine(subject),
        ...toPlainLine(at < length - 1 ? `${rest}; ` : rest),
      ].filter(({ text }) => text !== '');
    },
  );
}

export const countElectionSends = (run: RunView, { events }: RunStep): number =>
  listElectionSends(run, events).length;

export const changesLeader = (run: RunView, { events }: RunStep): boolean =>
  events.some((event) => changesLeadership(run, event));

/** True if the step sends nothing but routine replies, fires no timer and changes no leader. */
export function isOnlyReceiving(run: RunView, { events }: RunStep): boolean {
  return events.every(
    (event) =>
      !['command', 'timer'].includes(run.trace.kind(event)) &&
      !changesLeadership(run, event) &&
      listSent(run, event).every(
        (one) => isReplyMessage(run, one) && getSentMessageAppearance(run, one.index).routine,
      ),
  );
}

/** True if the run is about the servers' logs, and not only about who leads. */
export const hasLogPanels = (run: RunView): boolean =>
  !run.algorithm.workload && countExpectedEntries(run) > 0 && readLogGrid(run) !== null;

/** Returns a text that changes with an entry or with what is committed. */
function readLogs(run: Session, event: number): string {
  run.seekEvent(event);
  const grid = readLogGrid(run)!;
  const rows = grid.rows.map((row) => ({ ...row, isUp: true, isLeader: false }));
  const committed = rows.map((row) =>
    Array.from({ length: row.lastIndex }, (_, at) => row.getEntry(at + 1)?.isCommitted),
  );
  return describeLogGrid({ ...grid, rows }) + committed.join(' ');
}

/** An election is told by its messages, even if it also changes a log, and so is a fault. */
export function isAboutLogs(run: Session, { events, first, until, isCommand }: RunStep): boolean {
  if (!hasLogPanels(run) || events.some((event) => changesLeadership(run, event))) return false;
  const isRequest = (event: number): boolean =>
    run.commands[run.trace.event(event).command ?? -1]?.command.do === 'request';
  return (!isCommand || events.some(isRequest)) && readLogs(run, first) !== readLogs(run, until);
}

/** Without a step, the panel shows the state. */
export function chooseSubject(run: Session, step: RunStep | null): PanelSubject {
  if (step === null) return { of: hasLogPanels(run) ? 'logs' : 'state' };
  return { of: isAboutLogs(run, step) ? 'logs' : 'step' };
}

/** A round is drawn at its end, as on the page, so that the figure has all of it. */
export function getPanelPosition(run: RunView, { event, us }: Playhead): Playhead {
  const endUs = getRoundEndUs(getRoundNumber(us));
  return hasRounds(run) && run.trace.countAt(endUs) === event
    ? { event, us: endUs }
    : { event, us };
}
