/**
 * What the page's keys do to the cluster: to the selected node, else to the leader; to the gathered nodes;
 * to all links. Each says so where there is nothing to do it to.
 */
import type { NodeId } from '../../../engine/protocol';
import { closeActs, openActs } from '../stores/actStore';
import { notify } from '../stores/noticeStore';
import { pageStore } from '../stores/pageStore';
import { clearSelection, meantByKnife, selectMessage, selectNode } from '../stores/selectionStore';
import { holdTool } from '../stores/toolStore';
import type { App } from '../context/app';
import type { Intervention } from '../player/interventions';
import { canHeal, intervention, leaderNow } from '../player/interventions';
import { startMove } from './moveGestures';
import type { Stores } from '../stores/stores';
import { clearLoop } from '../stores/timeStore';
import { openRules } from './doing';

/** Does something to the node of that number, if there is one. */
export function withNumbered({ session, frames }: App, n: number, act: (id: NodeId) => void): void {
  const id = session.world.candidates[n - 1];
  if (id !== undefined) act(id);
  frames.invalidate();
}

export function selectOrNot(stores: Stores, id: NodeId): void {
  selectNode(stores.selection, stores.selection.getState().node === id ? null : id);
}

/** Does the first of two deeds that makes sense for the selected node, or for the leader. */
export function turnNode(
  { session, controls, stores }: App,
  first: 'crash' | 'resume',
  second: 'restart' | 'pause',
): void {
  const { node } = stores.selection.getState();
  const choices: readonly Intervention['id'][] =
    node === null && second === 'restart' ? [first] : [first, second];
  const deed = choices.map(intervention).find((one) => one.appliesTo(session, node));
  if (deed !== undefined) controls.intervene(deed, node);
  else if (node === null && leaderNow(session.world) === null) sayNobodyLeads();
}

function sayNobodyLeads(): void {
  notify({ key: 'notice.noLeader', values: {}, tone: 'info', way: null });
}

/** The selected node, else the leader; says so if there is neither. */
function nodeMeant({ session, stores }: App): NodeId | null {
  const node = stores.selection.getState().node ?? leaderNow(session.world);
  if (node === null) sayNobodyLeads();
  return node;
}

export function forceTimeout(app: App): void {
  const node = nodeMeant(app);
  const deed = intervention('timeout');
  if (node !== null && deed.appliesTo(app.session, node)) app.controls.intervene(deed, node);
}

/** The menu of acts of the node that is meant, at one act's choices if one is named. */
export function openMenu(app: App, act: string | null): void {
  const node = nodeMeant(app);
  if (node === null) return;
  selectNode(app.stores.selection, node);
  openActs(app.stores.acts, { of: 'node', node }, true, act);
}

/** The arrow keys move the node that is meant, until Enter or Esc. */
export function moveNode(app: App): void {
  const node = nodeMeant(app);
  if (node !== null) startMove(app, node);
}

/** Opens the rules of all links. */
export function showRules(stores: Stores): void {
  openRules(stores, { of: 'network' });
}

/** Picks the message on its way that arrives next after the one picked now, and around again. */
export function nextMessage({ session, frames, stores }: App): void {
  const flights = [...session.flights()]
    .filter(({ from, to }) => from !== to)
    .sort((a, b) => a.arrivesUs - b.arrivesUs || a.sent - b.sent);
  const at = flights.findIndex(({ sent }) => sent === stores.selection.getState().message);
  const next = flights[(at + 1) % flights.length];
  if (next === undefined) notify({ key: 'message.none', values: {}, tone: 'info', way: null });
  else {
    closeActs(stores.acts);
    selectMessage(stores.selection, next.sent);
    stores.selection.setState({ byKey: true });
  }
  frames.invalidate();
}

/** Holds time to choose what happens next, shows the choices, or lets go. */
export function chooseNext({ session, controls, stores }: App): void {
  pageStore.setState({ dialog: null });
  if (session.world.holding.length === 0) controls.hold();
  else if (stores.view.getState().panel === 'choosing') controls.unhold();
  else stores.view.setState({ panel: 'choosing' });
}

export function heal({ session, controls }: App): void {
  if (canHeal(session)) controls.act({ do: 'heal' });
  else notify({ key: 'notice.nothingCut', values: {}, tone: 'info', way: null });
}

/** What was done in this run, or the stage alone again. */
export function showDone({ stores }: App): void {
  const isOpen = stores.view.getState().panel === 'done';
  pageStore.setState({ dialog: null });
  stores.view.setState({ panel: isOpen ? null : 'done' });
}

export function turnKnife(stores: Stores): void {
  holdTool(stores.tool, stores.tool.getState().tool === 'knife' ? 'hand' : 'knife');
}

/** With the knife in hand: cuts the gathered nodes, or the selected one, off from the rest. */
export function cutGathered({ controls, stores }: App): void {
  const group = meantByKnife(stores.selection.getState());
  if (stores.tool.getState().tool !== 'knife' || group.length === 0) return;
  controls.act({ do: 'partition', groups: [group, ['rest']] });
  stores.selection.setState({ gathered: [] });
  holdTool(stores.tool, 'hand');
}

/** Esc: lets go of one thing at a time. */
export function letGo({ frames, modes, stores }: App): void {
  const { node, message, gathered } = stores.selection.getState();
  if (stores.tool.getState().tool === 'knife') holdTool(stores.tool, 'hand');
  else if (stores.acts.getState().subject !== null) closeActs(stores.acts);
  else if (node !== null || message !== null || gathered.length > 0)
    clearSelection(stores.selection);
  else if (clearLoop(stores.time)) frames.invalidate();
  else if (pageStore.getState().present && stores.view.getState().panel === null)
    modes.togglePresentation(stores);
  else stores.view.setState({ panel: null });
  frames.invalidate();
}
