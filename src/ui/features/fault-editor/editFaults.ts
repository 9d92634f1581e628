/** Decides which commands the user may edit, and applies an edit unless it would make the scenario invalid. */
import i18next from 'i18next';
import type { Command, Micros } from '../../../engine/protocol';
import { msToUs } from '../../../scenario/buildRunSpec';
import {
  getCommandTimeShiftUs,
  getRunEndUs,
  getScenarioTimeShiftUs,
} from '../../../scenario/editing/commandTimeShift';
import { validateScenario } from '../../../scenario/validation/validateScenario';
import { sortCommands } from '../../../session/commands/editCommands';
import type { CommandRecord } from '../../../session/types';
import { getRoomAfterCommand } from '../../state/actions/branchActions';
import type { App } from '../../state/context/appContext';
import { isPresentingSaved } from '../../state/player/undoManager';

/** The most events that are simulated at once to reach the last command. */
const MAX_EVENTS_AHEAD = 100_000;

/** The script of a lesson or a presentation stays as it is, and so does a saved scenario that is presented. */
export function canEdit(app: App, { origin }: Pick<Command, 'origin'>): boolean {
  const { ownsRun, isProjected } = app.guide.getState();
  return origin === 'hand' ? !isPresentingSaved(app) : !(ownsRun || isProjected);
}

export const listEditableCommands = (app: App): readonly CommandRecord[] =>
  app.session.commands
    .filter(({ command }) => canEdit(app, command))
    .sort((a, b) => a.us - b.us || a.index - b.index);

/** Simulates up to the last editable command, and returns the event count after it. */
export function reachLastCommand(app: App): number {
  const { session } = app;
  const last = listEditableCommands(app).at(-1);
  if (last === undefined) return 0;
  if (last.outcome === null) session.computeTo(last.us, MAX_EVENTS_AHEAD);
  return (session.commands[last.index]?.outcome?.event ?? session.frontier.event - 1) + 1;
}

/** Returns 0 if the run's time limit cannot move. */
const getRoomUs = (app: App): Micros => getRoomAfterCommand(app, { do: 'heal' });

export const getLatestCommandUs = (app: App): Micros | null =>
  getRoomUs(app) > 0 ? null : getRunEndUs(app.session.scenario);

/** Returns a later time limit if a command has moved past the old one. */
function moveLimit(app: App, commands: readonly Command[]): number | undefined {
  const { scenario } = app.session;
  const shiftUs = getScenarioTimeShiftUs(scenario);
  const times = commands.map(
    (one) => msToUs(Math.max(...[one.atMs].flat())) + getCommandTimeShiftUs(one, shiftUs),
  );
  const [lastUs, roomUs] = [Math.max(...times), getRoomUs(app)];
  const fits = roomUs === 0 || lastUs < (getRunEndUs(scenario) ?? Infinity);
  return fits ? scenario.untilMs : Math.ceil((lastUs + roomUs - shiftUs) / 1000);
}

/** Shows the command's fields, and the cluster just after it. */
export function openCommand(app: App, index: number): void {
  const { session, stores, controls } = app;
  stores.steps.setState({ editedCommand: index, editedComment: null });
  reachLastCommand(app);
  const { us, outcome } = session.commands[index]!;
  if (outcome === null) controls.seekUs(us);
  else controls.seekEvent(outcome.event + 1);
}

/** Keeps `edited` open, if given. Returns what is wrong with the commands, or null once they are applied. */
export function applyCommands(
  app: App,
  changed: readonly Command[],
  edited?: Command,
): string | null {
  const { session, stores, controls } = app;
  if (isPresentingSaved(app)) return i18next.t('faultEditor.presenting');
  const commands = sortCommands(changed);
  const untilMs = moveLimit(app, commands);
  const scenario = { ...session.toScenario(), commands, ...(untilMs !== undefined && { untilMs }) };
  const checked = validateScenario(scenario, session.algorithm, 'link');
  if (!checked.ok) return `${checked.problems[0]!.problem} ${checked.problems[0]!.hint}`.trim();
  controls.amend(commands, untilMs);
  if (edited === undefined) stores.steps.setState({ editedCommand: 'new' });
  else openCommand(app, commands.indexOf(edited));
  return null;
}
