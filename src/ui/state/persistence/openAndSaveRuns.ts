/** Creates the `runAccess` of an `App`, which opens runs, and writes its own run to a link or a file. */
import type { ShareLinkContent } from '../../../scenario/types';
import type { Session } from '../../../session/types';
import { shortenNumberedNodes } from '../../../scenario/shortenNumberedNodes';
import { addVersionsToScenario } from '../../../scenario/versions/simulatorVersions';
import { downloadText } from '../../lib/download';
import { runExportAndReportErrors } from '../actions/runExportAndReportErrors';
import { formatRoute, parseRunRoute } from '../../lib/route';
import type { RunOpenSaveApi } from '../context/runOpenSaveApiTypes';
import { DEFAULT_SCENARIO } from './defaultScenario';
import type { App } from '../context/appContext';
import type { OpenCause } from '../modes/modeTransitions';
import { getModeComparison } from '../modes/modeTransitions';
import { getNonDefaultViewSettings } from '../stores/scenarioViewSettings';
import { findLabOfRun } from '../programs/assignmentLink';
import { getPageApp, getShownApp } from '../context/currentMode';
import type { RunCommit } from './openRuns';
import { linkCodec, loadAtPosition, loadLinkCodec, loadRunLink, loadScenario } from './openRuns';
import { runFragments } from '../actions/replaceRun';

/**
 * The user's latest choice of something else always opens. A revision or a scene belongs to what is
 * shown, so it never displaces that choice.
 */
async function openRun(
  app: App,
  load: () => Promise<RunCommit>,
  cause: OpenCause = 'open',
): Promise<App | null> {
  if (cause === 'open') return app.router.open(load);
  if (app !== getShownApp(app)) return null;
  const signal = app.mode.beginLoad();
  const commit = await load();
  return signal.aborted ? null : commit();
}

export function createRunOpenSaveApi(
  getApp: () => App,
  loadComparison: RunOpenSaveApi<App>['loadComparison'],
): RunOpenSaveApi<App> {
  const openScenario: RunOpenSaveApi<App>['openScenario'] = (scenario, from, options) =>
    openRun(getApp(), () => loadScenario(getApp(), scenario, from, options), options?.cause);
  const content: RunOpenSaveApi<App>['content'] = (withPosition) =>
    getLinkContent(getApp(), withPosition);
  return {
    openStart: () => openScenario(DEFAULT_SCENARIO, 'firstLeader'),
    openScenario,
    openAtPosition: (scenario, position, history, beside, cause) =>
      openRun(
        getApp(),
        () => loadAtPosition(getApp(), scenario, position, history, beside, cause),
        cause,
      ),
    openLink: (fragment) =>
      openRun(getApp(), () => loadRunLink(getApp(), parseRunRoute(fragment), 'push')),
    openFile: (text) =>
      openRun(getApp(), () => loadRunLink(getApp(), { kind: 'file', text }, 'push')),
    loadComparison,
    content,
    link: async (reader) => {
      const { encodeShareLink, encodeLinkForStudents } = await loadLinkCodec();
      return (reader === 'author' ? encodeShareLink : encodeLinkForStudents)(content());
    },
    getUrlFragmentSync: (withPosition = true, isNew = false) => {
      if (linkCodec === null) return null;
      const { session } = getApp();
      const { mode } = getPageApp(getApp());
      const run = content(withPosition);
      const previous = isNew ? undefined : runFragments.get(session);
      const fragment = linkCodec.getUrlFragmentForRun(run, previous ?? '');
      runFragments.set(session, fragment);
      const lab = findLabOfRun(run, mode.getState().kind === 'program');
      return formatRoute({ kind: 'run', fragment, lab });
    },
    saveFile: () =>
      void runExportAndReportErrors(() => {
        const { scenario, made } = content(false);
        downloadText(
          `${getRunFileName(getApp().session)}.json`,
          JSON.stringify(addVersionsToScenario(scenario, made), shortenNumberedNodes, 2),
        );
        linkCodec?.markRunInFile(scenario);
      }),
  };
}

/** Returns the run in share link format, including its view settings. */
function getLinkContent(
  { session, stores, mode, guide }: App,
  withPosition = true,
): ShareLinkContent {
  const { at, scenario, made } = session.toLink();
  const view = getNonDefaultViewSettings(stores, session.scenario.view);
  const beside = getModeComparison(mode.getState())?.runs(withPosition);
  return {
    scenario: {
      ...guide.getState().restoreLimit(scenario),
      ...(view !== null && { view }),
    },
    made,
    ...(withPosition && at !== undefined && { at }),
    ...(beside && { beside }),
  };
}

/** Builds a name from the algorithm, node count and seed, such as `conclave-raft-5-7`. */
export function getRunFileName({ scenario }: Pick<Session, 'scenario'>): string {
  const { algorithm, nodes, seed } = scenario;
  const count = typeof nodes === 'number' ? nodes : nodes.length;
  const safe = (seed ?? '1').replaceAll(/[^\w-]+/g, '_');
  return `conclave-${algorithm}-${count}-${safe}`;
}
