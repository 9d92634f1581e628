/** Loads what a route names, without changing the page. */
import { loadWithLessonPlayer } from '../../features/lesson/player/lessonLauncher';
import type { Route } from '../../lib/route';
import { getSceneUrl } from '../../lib/route';
import type { App } from '../../state/context/appContext';
import type { Commit } from '../../state/context/routerTypes';
import { DEFAULT_SCENARIO } from '../../state/persistence/defaultScenario';
import { loadRunLink, loadScenario } from '../../state/persistence/openRuns';
import { linkedAssignmentStore } from '../../state/programs/assignmentLink';
import { pageStore } from '../../state/stores/globalUiStore';
import { notifyLoadFailed } from '../../state/stores/noticeStore';
import { copyRun } from '../../state/actions/replaceRun';

function showCode({ router }: App, assignmentId: string | null): void {
  const { simulate, code } = router.apps;
  // The editor would otherwise switch to the program of the open run.
  if (assignmentId !== null) router.clear('code');
  // A new program starts with the nodes, network and faults of Simulate.
  else if (router.shown.getState() !== 'code') copyRun(simulate, code);
  code.mode.send({ type: 'closeComparison' });
  router.show('code');
  code.controls.pause();
  pageStore.setState({ dialog: null });
  linkedAssignmentStore.setState({ id: assignmentId }, true);
  code.mode.onLeave(() => linkedAssignmentStore.setState({ id: null }));
}

export async function loadRoute(
  app: App,
  route: Exclude<Route, { kind: 'index' }>,
): Promise<Commit> {
  switch (route.kind) {
    case 'start':
      return loadScenario(app, DEFAULT_SCENARIO, 'firstLeader', { historyMode: 'keep' });
    case 'run':
      return loadRunLink(app, route, 'keep', app.router.readEntry().savedId);
    case 'scenario': {
      const library = await import('../../state/catalog/openExampleScenario').catch(() => null);
      return library?.loadExampleScenarioById(app, route.id) ?? notifyLoadFailed;
    }
    case 'code':
      return () => showCode(app, null);
    case 'assignment':
      return () => showCode(app, route.id);
    default: {
      const href = getSceneUrl(window.location.href);
      return loadWithLessonPlayer(app, (player) => player.loadLessonRoute(app, route, href));
    }
  }
}
