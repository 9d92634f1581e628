/** The run that the user has opened from an experiment's results, and the way back to them. */
import { hashText } from '../../../lib/rollingHash';
import { stringifySorted } from '../../../scenario/schema/canonicalKeyOrder';
import { getNavigationType } from '../../lib/navigationType';
import type { App } from '../../state/context/appContext';
import { getActiveApp } from '../../state/context/currentMode';
import {
  chooseExperiment,
  experimentChoiceStore,
  openExperiments,
} from '../../state/stores/experimentChoiceStore';
import { pageStore } from '../../state/stores/globalUiStore';
import { showNotice } from '../../state/stores/noticeStore';
import { latestExperimentStore, updateLatestExperiment } from './latestExperiment';

function hashRun({ session }: App): number {
  const { view: _, ...scenario } = session.toScenario();
  return hashText(stringifySorted(scenario));
}

export const isRunOfExperiment = (app: App): boolean =>
  latestExperimentStore.read()?.openedRun?.hash === hashRun(app);

function offerWayBackToResults(app: App): void {
  if (pageStore.getState().index !== null || !isRunOfExperiment(app)) return;
  const { over, openedRun } = latestExperimentStore.read()!;
  const go = (): void => openExperiments({ kind: over === null ? 'runs' : 'sweep' });
  const values = { seed: openedRun!.seed };
  showNotice({ key: 'notice.batchRun', values, tone: 'info', way: { key: 'batch.back', go } });
}

export function recordOpenedRun(app: App, seed: string): void {
  updateLatestExperiment({ openedRun: { seed, hash: hashRun(app) } });
  offerWayBackToResults(app);
}

/** After a reload, reopens the dialog or offers the way back to it. Call once the page's URL has opened. */
export function resumeExperiments(app: App): void {
  const { dialog, loadError } = pageStore.getState();
  const { isOpen } = experimentChoiceStore.read();
  chooseExperiment({ isOpen: dialog === 'batch' });
  if (getNavigationType() !== 'reload' || loadError !== null) return;
  if (isOpen) openExperiments({});
  else offerWayBackToResults(getActiveApp(app));
}
