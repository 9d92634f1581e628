/** Shows an ending in place of the one before it, or goes back to the original run. */
import type { Ending } from './findEndings';
import { addFault } from './trials';
import { getRunEndUs } from '../../../scenario/editing/commandTimeShift';
import { getSettleUs } from '../../../session/settleTime';
import { openRunInBranch, returnFromBranch } from '../../state/actions/branchActions';
import type { App } from '../../state/context/appContext';
import { pageStore } from '../../state/stores/globalUiStore';
import type { Sweep } from './endingsStore';
import { choices, findChoice } from './endingsStore';

/** A lesson, a presentation, an exercise and a saved demo stay as they are. Later faults would change the ending. */
function needsBranch(app: App, { whole, scenario }: Sweep): boolean {
  const { ownsRun, isProjected, getFaultRule } = app.guide.getState();
  const hasLaterCommands = (whole.commands?.length ?? 0) > scenario.commands!.length;
  const isKept = ownsRun || isProjected || app.session.isOwnWork || getFaultRule(app) !== 'ownRun';
  return isKept || hasLaterCommands || app.stores.branch.getState() !== null;
}

export function chooseEnding(app: App, sweep: Sweep, ending: Ending): void {
  const { session, controls, stores } = app;
  const { whole, scenario } = sweep;
  const { shownAt, trial, command } = ending;
  const isBranched = needsBranch(app, sweep);
  const hasBranched =
    findChoice(session)?.hasBranched ?? (isBranched && stores.branch.getState() === null);
  let shown = app;
  if (isBranched) {
    const changed = { ...scenario, commands: addFault(scenario.commands, ending) };
    shown = openRunInBranch(app, { scenario: changed, algorithm: session.algorithm }, shownAt);
  } else {
    const endUs = trial.to.us + getSettleUs(session);
    const fits = endUs <= (getRunEndUs(whole) ?? Infinity);
    controls.amend(
      addFault(whole.commands, ending),
      fits ? whole.untilMs : Math.ceil(endUs / 1000),
    );
  }
  const runKey = JSON.stringify(shown.session.toScenario());
  choices.set(command, { sweep, ending, runKey, hasBranched });
  shown.controls.seekEvent(shownAt.event, shownAt.us);
}

export function restoreOriginal(app: App): void {
  const { session, controls, stores } = app;
  const choice = findChoice(session);
  if (choice === undefined) return;
  // Leaving a branch closes What if?, which may hold the list.
  const { dialog } = pageStore.getState();
  if (choice.hasBranched && returnFromBranch(app)) return pageStore.setState({ dialog });
  const { whole, position } = choice.sweep;
  if (stores.branch.getState() === null) controls.amend(whole.commands ?? [], whole.untilMs);
  else openRunInBranch(app, { scenario: whole, algorithm: session.algorithm }, position);
  controls.seekEvent(position.event, position.us);
}
