/** Opens and closes the program editor. */
import type { App } from '../context/appContext';
import { getComparison, getPageApp, getShownApp } from '../context/currentMode';
import { pageStore } from '../stores/globalUiStore';
import type { AppId } from '../context/routerTypes';
import { copyRun } from './replaceRun';

function takeRunTo(app: App, id: AppId): void {
  const target = app.router.apps[id];
  copyRun(app, target);
  // Code will continue with the run as Simulate then has it.
  if (id === 'simulate') app.router.clear('code');
  app.router.show(id);
  target.controls.changed('edited');
}

/** Goes to Code with the program of the open run, or else with what Code last had open. */
export function openProgramEditor(from: App): void {
  const app = getPageApp(getShownApp(from));
  const { apps } = app.router;
  const isOnSimulate = app === apps.simulate && pageStore.getState().index === null;
  if (isOnSimulate && app.session.scenario.program !== undefined) return takeRunTo(app, 'code');
  pageStore.setState({ dialog: null });
  void app.modes.showPage('code');
  if (app === apps.code) getComparison(app)?.leave();
}

/** Goes from Code to Simulate, with the program's run if there is one. A comparison stays on Code. */
export function closeProgramEditor({ router }: App): void {
  const { code } = router.apps;
  if (router.shown.getState() !== 'code') return;
  if (code.session.scenario.program === undefined || getComparison(code) !== null)
    return router.returnToSimulate();
  takeRunTo(code, 'simulate');
}
