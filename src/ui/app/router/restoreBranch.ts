/** Reopens a branch after a reload, on top of what it came from. */
import { replaceRun } from '../../state/actions/replaceRun';
import type { App } from '../../state/context/appContext';
import { getShownApp } from '../../state/context/currentMode';
import { loadLinkCodec, loadScenarioCode } from '../../state/persistence/openRuns';
import type { Branch } from '../../state/stores/branchStore';
import { waitForSceneOpen } from '../../features/lesson/control/waitForSceneOpen';
import { parseRunRoute } from '../../lib/route';
import { pageStore } from '../../state/stores/globalUiStore';

/** `link` is the branch's run. The origin must have been opened. */
export async function restoreBranch(app: App, link: string, branch: Branch): Promise<void> {
  const { router, runAccess } = app;
  await waitForSceneOpen(getShownApp(app));
  const read = await (await loadLinkCodec()).loadRunFromLink(parseRunRoute(link).fragment);
  // Without its origin, the branch is an ordinary run. A broken link gets the error page.
  if (!read.ok || pageStore.getState().loadError !== null)
    return void (await runAccess.openLink(link));
  const { scenario, at, beside } = read.value;
  if ((await loadScenarioCode(scenario)) === null) return;
  const compare = beside && (await runAccess.loadComparison(beside));
  replaceRun(app, read.value, 'open', at?.event);
  compare?.(app, true, 'revise');
  router.showBranch({ start: branch.start, undetecting: branch.undetecting });
}
