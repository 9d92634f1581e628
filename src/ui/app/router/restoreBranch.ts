/** Reopens a branch after a reload or from the browser's history, on top of what it came from. */
import { replaceRun } from '../../state/actions/replaceRun';
import type { App } from '../../state/context/appContext';
import { getShownApp } from '../../state/context/currentMode';
import type { Commit, HistoryEntry } from '../../state/context/routerTypes';
import { loadLinkCodec, loadRunLink, loadScenarioCode } from '../../state/persistence/openRuns';
import { advanceToTimeOf } from '../../state/player/seekToStart';
import { waitForSceneOpen } from '../../features/lesson/control/waitForSceneOpen';
import { parseRunRoute } from '../../lib/route';
import { pageStore } from '../../state/stores/globalUiStore';

/** `link` is the branch's run. The origin must have been opened. */
export async function loadBranch(
  app: App,
  link: string,
  { branch, replacedRun = null }: HistoryEntry,
  how?: 'revisit',
): Promise<Commit> {
  const { start, undetecting } = branch!;
  const route = parseRunRoute(link);
  await waitForSceneOpen(getShownApp(app));
  const read = await (await loadLinkCodec()).loadRunFromLink(route.fragment);
  // Without its origin, the branch is an ordinary run. A broken link gets the error page.
  if (!read.ok || pageStore.getState().loadError !== null)
    return loadRunLink(app, route, how === 'revisit' ? 'keep' : 'push');
  const { scenario, at, beside } = read.value;
  if ((await loadScenarioCode(scenario)) === null) return () => null;
  const compare = beside && (await app.runAccess.loadComparison(beside));
  return () => {
    replaceRun(app, read.value, 'open', at?.event);
    advanceToTimeOf(app.session, at);
    app.stores.view.setState({ replacedRun });
    compare?.(app, true, 'revise');
    app.router.showBranch({ start, undetecting }, how);
  };
}
